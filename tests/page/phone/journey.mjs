// A nurse has only a phone. Her browser is empty at each visit, and nobody else is online with her. Everybody is sample data.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, before, test } from "node:test";
import { Home } from "../home.mjs";
import { Hub } from "../hub.mjs";
import { browser, enter, scan } from "../visit.mjs";
import { ADDRESS_CODE, CVS, eventually, found, Phone, schoolAnswers } from "./phone.mjs";

const [NAME, CV] = ["Maren <i>Sample</i>", join(CVS, "icu-nurse.pdf")];
/** What she confirms at her hub. Employers and her school have another address. */
const ACCOUNT = "nights@example.org";
/** In that CV, and in no profile. */
const CV_WORDS = ["Northgate", "northgate", "wean them from", "hill walking"];
const GERMAN_CV = `Lebenslauf (Beispiel)
27777 Ganderkesee

Berufserfahrung
2016 - heute: Elektriker
- Elektrische Anlagen installieren und warten
- Schaltpläne lesen, Schaltschränke verdrahten`;
const GERMAN_ADVERT = `Elektriker (m/w/d)
Ort: Bremen
Vollzeit, 3.400 bis 3.900 EUR im Monat

Ihre Aufgaben
- Elektrische Anlagen installieren und warten
- Schaltpläne lesen`;
const [guild, clinic, school, desktop] = [new Hub(), new Home(), new Home(), new Home()];
/** @type {import("playwright-core").Browser} */
let chromium;
let [link, key] = ["", ""];

before(async () => {
  [chromium] = await Promise.all([browser(), guild.serve()]);
  for (const home of [clinic, school, desktop]) home.run("node", "config", "set", "fetch.allow_loopback", "true");
  clinic.run("inquiry", "organisation", "--name", "Sample Clinic", "--contact", "jobs@clinic.example");
  school.run("node", "config", "set", "issuer.name", "Sample College");
  for (const home of [clinic, school]) await home.ask("hub", "use", guild.invite());
  await guild.confirm(clinic);
});

after(async () => {
  await chromium?.close();
  await Promise.all([guild, clinic, school, desktop].map((home) => home.end()));
});

/**
 * @template T
 * @param {Home} home
 * @param {() => Promise<T>} work
 */
async function online(home, work) {
  await home.up();
  return work().finally(() => home.down());
}

/**
 * @template T
 * @param {(phone: Phone) => Promise<T>} work
 * @param {string} [address]
 * @param {string} [locale]
 */
async function visit(work, address = link, locale = undefined) {
  guild.sent = 0;
  const phone = await Phone.open(chromium, address, locale);
  try {
    const result = await work(phone);
    assert.deepEqual(phone.errors, []);
    return result;
  } catch (error) {
    console.log(phone.page.url(), (await phone.text()).replace(/\s+/g, " "), phone.errors);
    throw error;
  } finally {
    await phone.close();
  }
}

/**
 * Searches what the hub was sent. Its store is encrypted, so `tests/node/year/ways_in.rs` searches that.
 * @param {string[]} secrets
 */
function assertHubLacks(secrets) {
  for (const bytes of guild.requests) {
    for (const secret of secrets) assert.ok(!bytes.includes(secret), `the hub has ${secret}`);
  }
}

/** @type {(home: Home, number: string, text: string) => Promise<unknown>} */
const getsMessage = (home, number, text) => eventually(async () => JSON.stringify(await home.ask("inquiry", "show", number)).includes(text));

test("from an invitation and a PDF to an employer's search result in at most 15 actions and 21 MB", async (t) => {
  await visit(async (phone) => {
    await phone.follow("Create my profile");
    await phone.upload(CV);
    await phone.confirm();
    link = await phone.publish();
    key = new URL(link).hash.slice(1);
    t.diagnostic(`${phone.actions.count} actions, ${guild.sent} bytes`);
    assert.ok(phone.actions.count <= 15);
    await phone.spent("profile", guild.sent);
    assert.ok((await phone.progress()).some((text) => /^Downloading: [\d.]+ MB$/.test(text)));
    assert.deepEqual([...phone.origins], [guild.origin]);
  }, guild.invite());
  await online(clinic, async () => {
    await found(clinic, "intensive care nurse", 1);
    await clinic.ask("inquiry", "send", "1", "--role", "Night nurse", "--contact", "jobs@clinic.example");
    await clinic.ask("job", "publish", join(CVS, "advert.txt"), "--until", new Date(Date.now() + 20 * 86_400_000).toISOString().slice(0, 10));
  });
  assertHubLacks([key, key.replaceAll("-", ""), "%PDF", ...CV_WORDS]);
});

test("she answers with her name and CV within 6 MB, and applies for a job", async (t) => {
  await visit(async (phone) => {
    await phone.awaits("/inbox", /Night nurse/);
    await phone.look("inbox");
    await phone.follow("Night nurse");
    await phone.look("request");
    await phone.follow("I'm interested");
    await phone.fill("Your name", NAME);
    await phone.page.getByLabel("CV", { exact: true }).setInputFiles(CV);
    await phone.look("reply");
    await phone.press("Send my reply");
    await phone.sees(/You replied/);
    await phone.look("replied");
    t.diagnostic(`${guild.sent} bytes`);
    await phone.spent("inquiry", guild.sent);

    await phone.awaits("/jobs", /Sample Clinic/);
    await phone.look("jobs");
    await phone.page.locator(".job-card a").first().click();
    await phone.idle();
    await phone.page.locator(".job-advert").first().waitFor();
    await phone.look("job");
    await phone.follow(/^Apply$/);
    await phone.follow("Confirm an e-mail address");
    await phone.fill("Your e-mail address", ACCOUNT);
    await phone.page.getByRole("radio", { name: /Only with my sign-in link/ }).check();
    await phone.proceed(/Enter the code/);
    await phone.fill("Code from the e-mail", await eventually(() => guild.codes(ACCOUNT)().match(/^\d{8}(?=\r?$)/m)?.[0]));
    await phone.idle();
    await phone.fill("E-mail or phone", "maren@example.org");
    await phone.page.getByLabel("CV", { exact: true }).setInputFiles(join(CVS, "ward-nurse.docx"));
    await phone.look("apply");
    await phone.press("Send my application");
    await phone.look("applied");
  });
  await online(clinic, async () => {
    await getsMessage(clinic, "1", NAME);
    assert.deepEqual(await cvOf("1"), readFileSync(CV));
    await eventually(async () => (await clinic.ask("inquiry", "list")).length === 2);
    await getsMessage(clinic, "2", "maren@example.org");
    assert.deepEqual(await cvOf("2"), readFileSync(join(CVS, "ward-nurse.docx")));
  });
  assertHubLacks([key, "%PDF", NAME, "maren@example.org"]);
});

/** @param {string} number */
async function cvOf(number) {
  const file = join(clinic.folder, `cv-${number}`);
  await eventually(() => clinic.ask("inquiry", "cv", number, "--out", file).catch(() => false));
  return readFileSync(file);
}

test("she collects a certificate from the school's link, and an employer verifies it", async (t) => {
  const out = join(school.folder, "out");
  const address = await online(school, async () => {
    const person = ["--name", "Maren Sample", "--email", "maren@example.org", "--achievement", "Wound Course"];
    await school.ask("issue", "--pickup", ...person, "--skill", "carry out wound care", "--level", "4", "--out", out);
    const paper = await chromium.newPage({ deviceScaleFactor: 3 });
    await paper.goto(`file://${out}/${readdirSync(out).find((name) => name.endsWith(".html"))}`);
    return scan(paper, (await paper.getByRole("img", { name: "QR code" }).count()) - 1);
  });
  await visit(async (phone) => {
    await phone.look("arrival");
    await phone.unfold("Other ways");
    await phone.fill("Sign-in key", key);
    await phone.press(/^Sign in$/);
    await phone.sees(/It is kept in your profile/);
    await phone.look("collect");
    await phone.press("Collect my certificate");
    await phone.sees(/Your request is waiting for the issuer/);
    await phone.look("collect-waiting");
  }, address);
  const code = await schoolAnswers(school, () => ADDRESS_CODE.exec(guild.codes("maren@example.org")())?.[1]);
  await visit((phone) => phone.proveAddress(code));
  await online(school, () => eventually(async () => (await school.ask("issuer", "pickup", "list", "--state", "collected")).length === 1));
  // Her request for copies follows the claim, and the node may have stopped between the two. A command catches up.
  await school.ask("inquiry", "inbox");
  await visit(async (phone) => {
    await phone.awaits("/profile", /Wound Course/);
    await phone.look("profile");
    await phone.follow("Review and publish");
    await phone.sees(/Sample College can tell that this profile is yours/);
    await phone.proceed();
  });
  await clinic.ask("trust", "add", (await school.ask("status")).did, "--name", "Sample College");
  await online(clinic, async () => {
    await found(clinic, "wound care tier:issuer", 1);
    await clinic.ask("job", "save", join(CVS, "advert.txt"));
    const desk = await enter(chromium, clinic);
    await eventually(async () => {
      await desk.goto(new URL("/hire/1", desk.url()).href);
      return (await desk.locator("tbody .verifiers").allInnerTexts()).some((/** @type {string} */ text) => text.endsWith(": Verified by Sample College"));
    });
    await found(clinic, "intensive care nurse", 1);
    await clinic.ask("inquiry", "send", "1", "--role", "Wound nurse", "--contact", "jobs@clinic.example");
  });
  await visit(async (phone) => {
    await phone.awaits("/inbox", /Wound nurse/);
    await phone.follow("Wound nurse");
    await phone.follow("I'm interested");
    await phone.fill("Your name", NAME);
    await phone.page.getByRole("checkbox", { name: /wound care/i }).check();
    await phone.press("Send my reply");
    await phone.sees(/You replied/);
    t.diagnostic(`${guild.sent} bytes`);
    await phone.spent("inquiry", guild.sent);
  });
  await online(clinic, async () => {
    const presented = await eventually(async () => (await clinic.ask("inquiry", "show", "3")).presented);
    assert.deepEqual([presented.verified, presented.failures], [true, []]);
  });
});

test("a stranger opens the QR code of her portfolio: valid, then revoked, then gone", async () => {
  const address = await visit(async (phone) => {
    await phone.go("/profile");
    await phone.follow("Share a portfolio");
    await phone.fill("Your name", "Maren Sample");
    for (const box of await phone.page.getByRole("checkbox").all()) await box.check();
    await phone.press("Create portfolio");
    await phone.look("portfolios");
    return scan(phone.page);
  });
  const stranger = await chromium.newPage({ viewport: { width: 360, height: 740 }, locale: "en-GB" });
  await stranger.goto(address);
  await stranger.getByRole("region", { name: "Confirmed by issuers" }).getByText("Wound Course").waitFor();
  await stranger.getByText("Not revoked as of").waitFor();
  await online(school, () => school.ask("issuer", "pickup", "revoke", "1"));
  await stranger.reload();
  assert.match(await stranger.locator("main").innerText(), /Revoked/);
  await visit(async (phone) => {
    await phone.go("/profile");
    await phone.press("Check for revocations");
    await phone.sees(/revoked/i);
    await phone.follow(/portfolio/i);
    await phone.press("End the link");
    await phone.press("Delete the portfolio");
  });
  assert.equal((await stranger.reload())?.status(), 404);
});

test("in German, a first profile and an answer from the link of an e-mail stay within the budgets", async (t) => {
  const cv = { name: "Lebenslauf.txt", mimeType: "text/plain", buffer: Buffer.from(GERMAN_CV) };
  const own = await visit(async (phone) => {
    await phone.follow("Mein Profil anlegen");
    await phone.upload(cv);
    await phone.confirm();
    await phone.sees(/Elektr/);
    const own = await phone.publish();
    t.diagnostic(`${guild.sent} bytes`);
    await phone.spent("profile", guild.sent);
    return own;
  }, guild.invite(), "de-DE");
  await online(clinic, async () => {
    writeFileSync(join(clinic.folder, "advert.txt"), GERMAN_ADVERT);
    await clinic.ask("job", "save", join(clinic.folder, "advert.txt"));
    await clinic.ask("job", "contact", "2", "--first", "1");
  });
  await visit(async (phone) => {
    await phone.unfold("Andere Wege");
    await phone.fill("Anmeldeschlüssel", own);
    await phone.press(/^Anmelden$/);
    await phone.follow(/Elektriker/);
    await phone.sees(/Bremen/);
    await phone.look("request-de");
    await phone.page.locator("a.main-action").click();
    await phone.fill("Ihr Name", "Olaf Beispiel");
    await phone.proceed(/Olaf Beispiel/);
    await phone.fill("Ihre Nachricht", "Passt Dienstag?");
    await phone.press(/^Senden$/);
    await phone.go("/home");
    t.diagnostic(`${guild.sent} bytes`);
    await phone.spent("inquiry", guild.sent);
  }, `${guild.origin}/app/inbox`, "de-DE");
  await online(clinic, () => getsMessage(clinic, "4", "Passt Dienstag?"));
});

test("every link leads to a screen of the app, in English and German", async () => {
  for (const locale of ["en-GB", "de-DE"]) {
    await visit(async (phone) => {
      const paths = new Set(["/home"]);
      for (const path of paths) {
        await phone.go(path);
        assert.doesNotMatch(await phone.text(), /not in the phone app|nicht in der Handy-App|`|knack \w+ --/, path);
        await phone.look(`${locale}${path.slice(0, 30).replace(/\W+/g, "-")}`);
        const links = await phone.page.locator('a[href^="/app/"]:not([download])').evaluateAll((/** @type {HTMLAnchorElement[]} */ all) => all.map((a) => a.pathname + (a.pathname.endsWith("/report") ? a.search : "")));
        for (const next of links) paths.add(next.slice("/app".length));
      }
      assert.ok(paths.size > 15, [...paths].join(" "));
    }, link, locale);
  }
});

test("the same CV gives the same claims as on the desktop", async (t) => {
  const laptop = new Home();
  t.after(() => laptop.end());
  await laptop.up();
  const page = await enter(chromium, laptop);
  /** @type {(page: import("playwright-core").Page) => Promise<string[]>} */
  const fields = (page) => page.evaluate(`[...new FormData(document.querySelector("main form:has(#wanted)"))].map(String)`);
  await visit(async (phone) => {
    await phone.follow("Create my profile");
    for (const name of ["icu-nurse.pdf", "ward-nurse.docx", "electrician.pdf", "carer.docx"]) {
      await Promise.all([page.goto(new URL("/start/cv", page.url()).href), phone.go("/start/cv")]);
      await Promise.all([page.locator("#files").setInputFiles(join(CVS, name)), phone.upload(join(CVS, name))]);
      await page.getByRole("button", { name: "Continue with these words" }).waitFor();
      // A phone ranks its unticked suggestions without embeddings.
      const [wanted, got] = [await fields(page), await fields(phone.page)].map((all) => all.filter((field) => !/^(asked|asks-words|ticket),/.test(field)).sort());
      assert.ok(wanted.filter((field) => field.includes("esco")).length >= 3, `${wanted}`);
      assert.deepEqual(got, wanted, name);
    }
    await phone.spent("profile", guild.sent);
  }, guild.invite());
});

test("she turns discreet, then hides, and the employer finds nothing", async () => {
  await online(clinic, () => found(clinic, "nurse in Leeds", 1));
  await visit(async (phone) => {
    await phone.go("/others-see");
    await phone.turnDiscreet();
    await phone.page.getByRole("switch", { checked: true }).waitFor();
    await phone.look("discreet");
    await phone.proceed();
  });
  await online(clinic, () => found(clinic, "nurse in Leeds", 0).then(() => found(clinic, "nurse", 1)));
  await visit(async (phone) => {
    await phone.page.getByRole("button", { name: "Pause" }).click();
    await phone.idle();
    await phone.sees(/Nobody can find you/);
    await phone.look("hidden");
  });
  await online(clinic, () => found(clinic, "nurse", 0));
});

test("after the move the desktop continues the conversation, and the phone refuses", async () => {
  await online(clinic, () => clinic.ask("inquiry", "message", "1", "Tuesday at ten?"));
  await visit(async (phone) => {
    await phone.go("/others-see");
    await phone.proceed();
    await desktop.ask("node", "restore", link);
    await phone.page.getByRole("button", { name: "Pause" }).click();
    await phone.idle();
    await phone.sees(/This profile has moved to a computer/);
    await phone.look("moved");
  });
  await visit((phone) => phone.sees(/This profile has moved to a computer/));
  await online(desktop, async () => {
    assert.ok((await desktop.ask("status")).published_until);
    await getsMessage(desktop, "1", "Tuesday at ten?");
    await desktop.ask("inquiry", "message", "1", "Ten suits me.");
  });
  await online(clinic, async () => {
    await getsMessage(clinic, "1", "Ten suits me.");
    await found(clinic, "nurse", 1);
  });
});

test("the demo offers the app", async () => {
  const demo = spawn(process.env.KNACK ?? "", ["--json", "demo", "--open", "--print"], { stdio: ["ignore", "pipe", "ignore"] });
  try {
    let said = "";
    for await (const line of createInterface(demo.stdout)) {
      said += line;
      if (line === "}") break;
    }
    await visit(async (phone) => {
      await phone.follow("Create my profile");
      await phone.describe("nurse", "Bremen, Germany");
      await phone.publish();
      await phone.awaits("/jobs", /\d requirements? to check/);
    }, JSON.parse(said).phone);
  } finally {
    demo.kill();
  }
});
