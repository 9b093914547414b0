// One visit is enough: to be found, to apply, and to get back in. Everybody is sample data.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "../home.mjs";
import { Hub } from "../hub.mjs";
import { browser } from "../visit.mjs";
import { ADDRESS_CODE, CVS, eventually, found, Phone, schoolAnswers } from "./phone.mjs";

const CV = join(CVS, "icu-nurse.pdf");
const COOK = `Curriculum vitae (sample data)
LEAD COOK

Nine years of kitchen experience. Trained by an Executive Chef.
Skills: mother sauces, knife skills

Experience
Lead Cook, 2012 to now, Sample Hotel
- Prepare the menu for the day service`;
// A passkey needs a domain.
const [guild, clinic, school] = [new Hub("localhost"), new Home(), new Home()];
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  [chromium] = await Promise.all([browser(), guild.serve()]);
  for (const home of [clinic, school]) home.run("node", "config", "set", "fetch.allow_loopback", "true");
  clinic.run("inquiry", "organisation", "--name", "Sample Clinic", "--contact", "jobs@clinic.example");
  school.run("node", "config", "set", "issuer.name", "Sample College");
  for (const [home, name] of /** @type {const} */ ([[clinic, "Sample Clinic"], [school, "Sample College"]])) {
    await home.ask("join", `${guild.origin}/join#${guild.run("hub", "invite", "--employer", "--name", name).code}`);
  }
});

after(async () => {
  await chromium?.close();
  await Promise.all([guild, clinic, school].map((home) => home.end()));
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
 * @param {string} address
 * @param {(phone: Phone) => Promise<T>} work
 */
async function visit(address, work) {
  guild.sent = 0;
  const phone = await Phone.open(chromium, address);
  try {
    const result = await work(phone);
    assert.deepEqual(phone.errors, []);
    return result;
  } catch (error) {
    console.log(phone.page.url(), await phone.text().catch(String), phone.errors, error);
    throw error;
  } finally {
    await phone.close();
  }
}

/**
 * What matches in the newest e-mail to an address that has it.
 * @param {string} address
 * @param {RegExp} wanted
 */
function mailed(address, wanted) {
  return eventually(() => {
    const mails = existsSync(guild.mails) ? readFileSync(guild.mails, "utf8").replace(/=\r?\n/g, "").split(/^(?=From: )/m) : [];
    return mails.filter((mail) => mail.includes(address)).map((mail) => wanted.exec(mail)?.[1]).findLast(Boolean);
  });
}

/**
 * The school has its hub send the code for a certificate's address, and the account with this sign-in link enters it.
 * @param {string} link
 * @param {string} address
 */
async function proveAddress(link, address) {
  const code = () => mailed(address, ADDRESS_CODE);
  await schoolAnswers(school, code);
  await visit(link, async (phone) => phone.proveAddress(await code()));
}

/** @type {(phone: Phone, address: string) => Promise<void>} */
const signIn = (phone, address) => phone.signIn(address, guild.codes(address));

/**
 * An employer asks the one person of a job, and returns the link of the hub's e-mail and the request's number.
 * @param {string} title
 * @param {string} address
 * @param {string[]} more
 */
async function askFor(title, address, ...more) {
  const number = await online(clinic, async () => {
    await found(clinic, `${title} in Leeds`, 1);
    const [{ number }] = await clinic.ask("inquiry", "send", "1", "--role", `Day ${title}`, "--contact", "jobs@clinic.example", ...more);
    await mailed(address, /(http\S+\/app\/inbox)/);
    return String(number);
  });
  return { number, link: await mailed(address, /(http\S+\/app\/inbox)/) };
}

/** @type {(phone: Phone, title: string, name: string) => Promise<void>} */
async function reply(phone, title, name) {
  await phone.follow(`Day ${title}`);
  await phone.look(`request-${title}`);
  await phone.follow("I'm interested");
  await phone.fill("Your name", name);
  await phone.look(`reply-${title}`);
  await phone.press("Send my reply");
  await phone.sees(/You replied/);
}

/** @type {(number: string, text: string) => Promise<unknown>} */
const arrives = (number, text) => online(clinic, () => eventually(async () => JSON.stringify(await clinic.ask("inquiry", "show", number)).includes(text)));

/**
 * Up to the screen that publishes, with an address and without giving the hub her key.
 * @type {(phone: Phone, title: string, address: string) => Promise<void>}
 */
async function begin(phone, title, address) {
  await phone.follow("Create my profile");
  await phone.follow("Start without a CV");
  await phone.fill("Job title", title);
  await phone.fill(/^Town/, "Leeds");
  await phone.page.keyboard.press("Escape");
  await phone.press("Continue");
  await phone.look("address");
  await phone.unfold("Other ways");
  await phone.page.getByLabel("Do not keep my key").check();
  await phone.look("register", 2);
  await signIn(phone, address);
  await phone.confirm();
}

test("without a CV she is findable, with town and address, in 12 actions with the code, 6 MB and 60 s at 1.6 Mbit/s", async (t) => {
  guild.bytesPerSecond = process.env.CALLS || process.env.UNTHROTTLED ? Infinity : 200_000;
  const began = performance.now();
  await visit(guild.invite(), async (phone) => {
    assert.equal(await phone.page.locator("main .button:visible").count(), 1);
    await phone.follow("Create my profile");
    await signIn(phone, "cook@example.org");
    await phone.describe("line cook");
    await phone.press("Publish my profile");
    const [seconds, bytes] = [(performance.now() - began) / 1000, guild.sent];
    guild.bytesPerSecond = Infinity;
    t.diagnostic(`${phone.actions.count} actions, ${bytes} bytes, ${seconds.toFixed(1)} s`);
    assert.ok(phone.actions.count <= 12);
    await phone.sees(/You can be found\s+until/i);
    assert.doesNotMatch(await phone.text(), /get back in/);
    await phone.spent("first", bytes);
  }).finally(() => {
    guild.bytesPerSecond = Infinity;
  });
});

test("an e-mailed code opens her profile, a wrong one does not, and she answers after the deadline", async () => {
  const { link, number } = await askFor("cook", "cook@example.org", "--reply-by", "1s");
  await visit(link, async (phone) => {
    await phone.look("sign-in");
    await phone.fill("Your e-mail address", "cook@example.org");
    await phone.press("Send me a code");
    await phone.fill("Code from the e-mail", "00000000");
    await phone.idle();
    await phone.sees(/This code is wrong/);
    await phone.page.reload();
    await phone.idle();
    await phone.look("code");
    await phone.fill("Code from the e-mail", await eventually(() => guild.codes("cook@example.org")().match(/^\d{8}(?=\r?$)/gm)?.[1]));
    await phone.idle();
    await phone.sees(/You can still reply/);
    await phone.go("/home");
    await phone.look("home-waiting");
    await reply(phone, "cook", "Cleo Sample");

    await phone.go("/others-see");
    await phone.turnDiscreet();
    await phone.sees(/no code by e-mail can sign you in/);
    await phone.saveKey();
    await phone.go("/notify");
    assert.equal(await phone.page.getByRole("radio", { name: /code by e-mail/ }).count(), 0);
    await phone.go("/settings#sign-in");
    await phone.sees(/Only with my sign-in link/);
  });
  await arrives(number, "Cleo Sample");
  await visit(link, async (phone) => {
    await signIn(phone, "cook@example.org");
    await phone.sees(/The hub does not keep the key/);
    await phone.look("locked");
  });
});

test("a passkey opens her profile in an empty browser", async () => {
  await visit(guild.invite(), async (phone) => {
    const device = await phone.page.context().newCDPSession(phone.page);
    await device.send("WebAuthn.enable");
    const options = { protocol: "ctap2", transport: "internal", hasResidentKey: true, hasUserVerification: true, isUserVerified: true, hasPrf: true };
    await device.send("WebAuthn.addVirtualAuthenticator", { options: /** @type {any} */ (options) });
    await begin(phone, "accountant", "books@example.org");
    await phone.page.getByRole("radio", { name: /With a passkey/ }).check();
    await phone.press("Publish my profile");
    await phone.go("/key");
    const key = (await phone.page.locator("#sign-in-link").innerText()).split("#")[1];

    // The authenticator belongs to this tab, so its storage is emptied instead.
    await phone.page.goto("about:blank");
    await device.send("Storage.clearDataForOrigin", { origin: guild.origin, storageTypes: "all" });
    const { link, number } = await askFor("accountant", "books@example.org");
    await phone.page.goto(link);
    await phone.idle();
    await signIn(phone, "books@example.org");
    await phone.sees(/You already have an account/);
    await phone.press("Use my passkey");
    await reply(phone, "accountant", "Bea Sample");
    await arrives(number, "Bea Sample");
    assert.ok(!guild.requests.some((bytes) => bytes.includes(key)));
  });
});

test("the saved file opens her profile, drafts survive, and the next reply is filled in", async () => {
  const saved = await visit(guild.invite(), async (phone) => {
    await begin(phone, "electrician", "sparks@example.org");
    await phone.page.getByRole("radio", { name: /Only with my sign-in link/ }).check();
    await phone.press("Publish my profile");
    await phone.look("key");
    const [file] = await Promise.all([phone.page.waitForEvent("download"), phone.proceed(/among your downloads/)]);
    await phone.saveKey();
    return /href="(.*?)"/.exec(readFileSync(await file.path(), "utf8"))?.[1] ?? "";
  });
  const [first, second] = [await askFor("electrician", "sparks@example.org"), await askFor("electrician", "sparks@example.org")];
  await visit(first.link, async (phone) => {
    await phone.unfold("Other ways");
    await phone.fill("Sign-in key", saved);
    await phone.press(/^Sign in$/);
    await phone.go("/inbox/1/reply");
    await phone.fill("Your name", "Eli Sample");
    await phone.fill("E-mail or phone", "0113 496 0000");
    await phone.page.getByLabel("CV", { exact: true }).setInputFiles({ name: "cv.png", mimeType: "image/png", buffer: await phone.page.screenshot() });
    await phone.fill("Message", "From Monday");
    for (const leave of [() => phone.page.reload(), () => phone.go("/home").then(() => phone.page.goBack())]) {
      await leave();
      await phone.page.getByLabel("Your name").waitFor();
      await phone.idle();
      const values = ["Your name", "Message", "CV"].map((label) => phone.page.getByLabel(label, { exact: true }).inputValue());
      assert.match((await Promise.all(values)).join(), /^Eli Sample,From Monday,.*cv\.png$/);
    }
    await phone.press("Send my reply");
  });
  await visit(saved, async (phone) => {
    await phone.go("/inbox/2/reply");
    await phone.sees(/Attach my CV: cv\.png/);
    await phone.look("reply-kept");
    await phone.press("Send my reply");

    await visit(saved, async (other) => {
      await Promise.all([phone, other].map((one) => one.go("/profile")));
      await other.fill(/^Town/, "York, England");
      await other.press(/^Save/);
      await phone.unfold("Experience, skills and more");
      await phone.fill("Languages", "Polish");
      await phone.press(/^Save/);
      assert.match(`${await phone.page.locator("#town").inputValue()} ${await phone.page.getByLabel("Languages").inputValue()}`, /^York.* Polish$/);
    });
  });
  for (const text of ["Eli Sample", "cv.png"]) await arrives(second.number, text);
});

test("a CV's card survives a reload, asks for a missing town, and no screen is longer than three", async () => {
  await visit(guild.invite(), async (phone) => {
    await phone.look("invitation");
    await phone.follow("Create my profile");
    await phone.look("start", 3);
    await phone.upload({ name: "cook.txt", mimeType: "text/plain", buffer: Buffer.from(COOK) });
    await phone.page.reload();
    await phone.idle();
    assert.equal(await phone.page.locator("#title").inputValue(), "Lead Cook");
    await phone.proceed(/Enter your town/);
    for (const name of ["icu-nurse.pdf", "ward-nurse.docx"]) {
      await phone.go("/start/cv");
      await phone.page.evaluate("sessionStorage.clear()");
      await phone.upload(join(CVS, name));
      await phone.look("card", 3);
    }
    await phone.fill(/^Town/, "Bristol");
    await phone.proceed(/Who should not see you/);
    await phone.look("hide", 1.2);
    await phone.proceed(/Is this you/);
    // The candidate code is random, and its width decides where a line wraps.
    await phone.page.getByText(/^Candidate \w+-\w+$/).evaluate((/** @type {Element} */ code) => code.replaceChildren("Candidate PKV-C1"));
    await phone.look("tell", 3);
    await phone.publish();
    await phone.look("home", 3);
    await phone.follow(/^Seen by$/);
    await phone.look("seen", 1.2);
    await phone.follow(/^Profile$/);
    await phone.look("profile", 3);
  });
});

test("from the board a newcomer applies in one visit and at most 8 actions with the code, while the employer is offline", async (t) => {
  await online(clinic, async () => {
    await clinic.ask("job", "publish", join(CVS, "advert.txt"), "--town", "Leeds", "--board", "--until", new Date(Date.now() + 20 * 86_400_000).toISOString().slice(0, 10));
    await eventually(async () => (await (await fetch(`${guild.origin}/jobs`)).text()).includes("Staff Nurse"));
  });
  const [job] = /\/jobs\/\w{11}/.exec(await (await fetch(`${guild.origin}/jobs`)).text()) ?? [];
  const before = guild.run("hub", "status").series;
  await visit(guild.origin + job, async (phone) => {
    await phone.look("board-job");
    await phone.follow(/^Apply$/);
    await signIn(phone, "nora@example.org");
    await phone.look("apply-newcomer");
    await phone.fill("Your name", "Nora Sample");
    await phone.actions.do(phone.page.getByLabel("CV", { exact: true }).setInputFiles(CV));
    await phone.proceed(/Your application is sent/);
    t.diagnostic(`${phone.actions.count} actions, ${guild.sent} bytes`);
    assert.ok(phone.actions.count <= 8);
    await phone.sees(/You need to do nothing more/);
    await phone.look("job-applied");
  });
  await online(clinic, async () => {
    const { number } = await eventually(async () => (await clinic.ask("inquiry", "list")).find((/** @type {{role: string}} */ row) => row.role.includes("Staff Nurse")));
    const file = join(clinic.folder, "cv.pdf");
    await eventually(() => clinic.ask("inquiry", "cv", String(number), "--out", file).catch(() => false));
    assert.deepEqual(readFileSync(file), readFileSync(CV));
    assert.match(JSON.stringify(await clinic.ask("inquiry", "show", String(number))), /Nora Sample/);
    await clinic.ask("inquiry", "message", String(number), "Can you come on Monday?");
    await mailed("nora@example.org", /(http\S+\/app\/inbox)/);
  });
  assert.equal(guild.run("hub", "status").series, before);
  await visit(`${guild.origin}/app/inbox`, async (phone) => {
    await signIn(phone, "nora@example.org");
    await phone.sees(/Can you come on Monday/);
    await phone.look("inbox-applicant");

    await phone.go("/start/cv");
    await phone.describe("midwife");
    await phone.sees(/publishes only its members' profiles/);
    await phone.fill("Invitation link", guild.invite());
    await phone.proceed();
  });
});

test("a school's link admits its student, and Home says when the certificate has arrived", async () => {
  const out = join(school.folder, "out");
  const person = ["--name", "Sam Sample", "--email", "sam@example.org", "--achievement", "Wound Course"];
  await online(school, () => school.ask("issue", "--pickup", ...person, "--skill", "carry out wound care", "--level", "4", "--out", out));
  const mail = readFileSync(join(out, readdirSync(out).find((name) => name.endsWith(".eml")) ?? ""), "utf8").replace(/=\r?\n/g, "");
  const link = await visit(/http\S+\/app\/collect#\S+/.exec(mail)?.[0] ?? assert.fail(mail), async (phone) => {
    await phone.skip();
    await phone.look("collect-newcomer");
    await phone.proceed(/How shall we tell you/);
    await phone.proceed(/Save your sign-in link/);
    return phone.saveKey();
  });
  await proveAddress(link, "sam@example.org");
  await schoolAnswers(school, async () => (await school.ask("issuer", "pickup", "list", "--state", "collected")).length === 1);
  await visit(link, async (phone) => {
    await phone.sees(/Your certificate has arrived\s+Wound Course/);
    await phone.look("home-certificate");
    await phone.press("Share");
    await phone.sees(/portfolio/i);
  });
});

test("a second account's certificate is collected again into her profile, while the school is never online with her", async () => {
  const [out, address] = [join(school.folder, "again"), "wes@example.org"];
  const person = ["--name", "Wes Sample", "--email", address, "--achievement", "Ladder Course"];
  await online(school, () => school.ask("issue", "--pickup", ...person, "--skill", "first aid", "--level", "3", "--out", out));
  const mail = readFileSync(join(out, readdirSync(out).find((name) => name.endsWith(".eml")) ?? ""), "utf8").replace(/=\r?\n/g, "");
  const link = /http\S+\/app\/collect#\S+/.exec(mail)?.[0] ?? assert.fail(mail);
  /** @param {(row: {state: string, is_released?: boolean}) => unknown} holds */
  const answers = (holds) => schoolAnswers(school, async () => holds((await school.ask("issuer", "pickup", "list")).find((/** @type {{email: string}} */ row) => row.email === address)));
  await visit(guild.invite(), async (phone) => {
    await phone.follow("Create my profile");
    await signIn(phone, address);
    await phone.publishAs("welder");
  });
  const second = await visit(link, async (phone) => {
    await phone.skip();
    await phone.proceed(/How shall we tell you/);
    await phone.fill("Your e-mail address", address);
    await phone.proceed(/Enter the code/);
    await phone.fill("Code from the e-mail", await mailed(address, /confirmation code.*?^(\d{8})\r?$/ms));
    await phone.idle();
    await phone.go("/key");
    return phone.saveKey();
  });
  await proveAddress(second, address);
  await answers((row) => row.state === "collected");
  await visit(`${guild.origin}/app/`, async (phone) => {
    await signIn(phone, address);
    await phone.sees(/welder.*Visible until.*Not visible.*Ladder Course/is);
    await phone.look("accounts", 2);
    await phone.press("Move all certificates here");
    await phone.sees(/Ladder Course\s+The issuer has not answered yet/);
    await phone.look("collect-again");
  });
  await answers((row) => row.is_released);
  const key = await visit(link, async (phone) => {
    await signIn(phone, address);
    await phone.proceed(/Collect my certificate/);
    await phone.proceed(/waiting for the issuer/);
    await phone.go("/key");
    return phone.saveKey();
  });
  await answers((row) => !row.is_released);
  await visit(key, (phone) => phone.sees(/^(?=.*You can be found\s+until).*Your certificate has arrived\s+Ladder Course/is));
});

test("a browser without light-dark() has plain colours, and one without WebAssembly is told", async () => {
  const page = await chromium.newPage({ serviceWorkers: "block", locale: "en-GB" });
  await page.route(/style\.css$/, async (/** @type {any} */ route) => route.fulfill({ contentType: "text/css", body: (await (await route.fetch()).text()).replaceAll("light-dark(", "unknown(") }));
  const colours = (/** @type {string} */ selector) => page.locator(selector).first().evaluate((/** @type {Element} */ one) => [getComputedStyle(one).color, getComputedStyle(one).backgroundColor].join());
  await page.goto(guild.invite());
  assert.equal(await colours("a.button"), "rgb(255, 255, 255),rgb(10, 90, 104)");
  await page.getByRole("link", { name: "Create my profile" }).click();
  assert.equal(await colours("label.main-action"), "rgb(255, 255, 255),rgb(58, 64, 187)");
  await page.addInitScript("delete globalThis.WebAssembly");
  await page.reload();
  await page.getByText("This browser cannot run this app").waitFor();
  await page.close();
});
