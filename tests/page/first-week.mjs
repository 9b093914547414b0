// An association's first week, from the set-up of its hub to a restore. Only the operator uses a command line, on the server.
// All people and organisations are samples.
import assert from "node:assert/strict";
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { eventually, Phone } from "./phone/phone.mjs";
import { browser, enter, shot, until } from "./visit.mjs";
import { CV, found, restored, Setting, totp } from "./workspace.mjs";

/** @typedef {import("playwright-core").Page} Page */

const HOSPITAL = "Sample Lakeside Hospital";
const ADVERT = "Ward Nurse\nLocation: Leeds, United Kingdom\n\nRequirements:\n- Registered Nurse licence\n- carry out wound care\n";
let bensLink = "";
const setting = new Setting();
const backups = join(setting.folder, "second-disk");
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Awaited<ReturnType<Setting["hub"]>>} */
let guild;
/** The operator, two recruiters, the school's office and a visitor. @type {Record<string, Page>} */
const pages = {};
/** @type {Phone} */
let maren;
/** The key of the operator's authenticator app. */
let secret = "";
/** The check link of the nurse's certificate. */
let checkLink = "";
let hasFailed = false;

const press = (/** @type {Page} */ page, /** @type {string | RegExp} */ name) => page.getByRole("button", { name, exact: true }).first().click();
const follow = (/** @type {Page} */ page, /** @type {string | RegExp} */ name) => page.getByRole("link", { name }).first().click();
const menu = (/** @type {Page} */ page, /** @type {string} */ name) => page.locator("nav.menu").getByRole("link", { name }).click();
const verifiedBy = (/** @type {Page} */ page, /** @type {string} */ issuer) => page.locator("#detail li", { hasText: `Verified by ${issuer}` });
const invitationOf = async (/** @type {string} */ email) => found(await setting.mail(email), /(https:\S+#\S+~\S+)/);
const table = (/** @type {string} */ text) => ({ name: "list.csv", mimeType: "text/csv", buffer: Buffer.from(text) });

/**
 * @param {string} name
 * @param {string} link
 */
async function open(name, link) {
  pages[name] = await (await chromium.newContext({ locale: "en-GB" })).newPage();
  await pages[name].goto(link, { waitUntil: "commit" });
  return pages[name];
}

/**
 * @param {Page} page
 * @param {string} email
 */
async function enterCode(page, email) {
  await page.getByLabel("Code").fill(await setting.code(email));
  await press(page, "Continue");
}

/**
 * @param {string} name
 * @param {string} link
 * @param {string} email
 */
async function accept(name, link, email) {
  const page = await open(name, link);
  await page.getByLabel("Your name").fill(`${name} Sample`);
  await press(page, "Continue");
  await enterCode(page, email);
  return page;
}

/**
 * The operator invites an organisation by its name, and its owner opens a workspace.
 * @param {string} organisation
 * @param {string} name
 * @param {"Hire people" | "Issue certificates"} purpose
 */
async function invite(organisation, name, purpose) {
  const [{ Olga }, email] = [pages, `${name.toLowerCase()}@example.org`];
  await menu(Olga, "Invitations");
  await Olga.getByLabel("Organisation’s name").fill(organisation);
  await Olga.getByLabel("It is").selectOption(purpose === "Issue certificates" ? "school" : "employer");
  await press(Olga, "Make its link");
  const page = await open(name, await Olga.locator("#new-link code").innerText());
  assert.equal(await page.locator("#organisation[readonly]").inputValue(), organisation);
  await page.getByLabel("Work e-mail").fill(email);
  await page.getByLabel("Your name").fill(`${name} Sample`);
  await press(page, purpose);
  await enterCode(page, email);
}

/**
 * @param {Page} page
 * @param {string} advert
 */
async function saveJob(page, advert) {
  await page.getByLabel("Job advert").fill(advert);
  await press(page, "Read the advert");
  await press(page, "Save and find matches");
}

/** @param {Page} page */
async function findMatch(page) {
  await eventually(async () => {
    if (await page.locator("tr[data-person]").count()) return true;
    await press(page, "Search now");
    return false;
  });
}

/** Opens the workspace again in a browser that is signed in. @param {string} name */
async function reopen(name) {
  const page = pages[name];
  await eventually(async () => (await page.goto(guild.work).catch(() => undefined))?.ok() && !page.url().includes("/sign-in"));
  return page;
}

/**
 * A step of the week. If it fails, it says what each screen shows.
 * @param {string} name
 * @param {() => Promise<void>} work
 */
function step(name, work) {
  test(name, async (t) => {
    if (hasFailed) return t.skip("an earlier step failed");
    await work().catch(async (error) => {
      hasFailed = true;
      for (const [who, page] of Object.entries({ ...pages, ...(maren && { Maren: maren.page }) })) {
        t.diagnostic(`${who} at ${page.url()}: ${(await page.locator("body").innerText()).replace(/\s+/g, " ")}`);
      }
      throw error;
    });
  });
}

before(async () => {
  [chromium] = await Promise.all([browser("--ignore-certificate-errors"), setting.start()]);
  mkdirSync(backups);
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

step("the operator sets up a hub, imports a member list, and confirms a hospital and a school", async () => {
  guild = await (await setting.hub("--backup-to", backups)).up();
  await eventually(async () => (await open("Visitor", guild.report.console)).getByLabel("Your name").isVisible());
  const olga = await accept("Olga", guild.report.console, "office@guild.example");
  secret = await olga.locator("#secret").innerText();
  await olga.getByRole("textbox", { name: "Code" }).fill(totp(secret, 0));
  await press(olga, "Add");

  await menu(olga, "Members");
  await olga.getByLabel("Licence", { exact: true }).selectOption({ label: "Registered Nurse licence (RN)" });
  await olga.getByLabel("Member list").setInputFiles(table("Name,Email\nMaren Sample,maren@example.org\nBen Sample,ben@example.org\n"));
  await press(olga, "Preview");
  await press(olga, "Apply the list");
  // He leaves it unused.
  bensLink = await invitationOf("ben@example.org");

  await invite(HOSPITAL, "Marta", "Hire people");
  await invite("Sample College", "Sven", "Issue certificates");
  await menu(olga, "Overview");
  await olga.getByText("Employers: 1 · Schools: 1").waitFor();
  await shot(olga, "week-console");
});

step("a nurse is findable from her phone with a confirmed licence, and collects a certificate", async () => {
  maren = await Phone.open(chromium, await invitationOf("maren@example.org"));
  await maren.signIn("maren@example.org", setting.codes("maren@example.org"));
  await maren.page.getByText(/licence seen by Sample Guild/).waitFor();
  await maren.describe("nurse");
  await maren.proceed();

  const { Sven } = pages;
  await Sven.getByLabel("Title", { exact: true }).fill("Modern Wound Care");
  await Sven.getByRole("combobox", { name: "Skills" }).fill("wound care");
  await Sven.getByLabel("Upload your class list").setInputFiles(table("Name,Email\nMaren Sample,maren@example.org\n"));
  await press(Sven, "Preview");
  await press(Sven, /^Issue (1|one) /);
  await press(Sven, /^Send /);
  const mail = await setting.mail("maren@example.org");
  checkLink = found(mail, /(https:\S+\/c\/\S+)/);
  await maren.close();
  maren = await Phone.open(chromium, found(mail.slice(mail.indexOf("Dear ")), /(https:\S+)/));
  await maren.signIn("maren@example.org", setting.codes("maren@example.org"));
  await maren.press("Collect my certificate");
  await maren.page.getByText("Modern Wound Care").first().waitFor();
  await maren.follow("Review and publish");
  await maren.proceed();
});

step("two recruiters share a job, see her as verified, and hire her", async () => {
  const { Marta } = pages;
  await saveJob(Marta, ADVERT);
  await menu(Marta, "Team");
  await Marta.getByLabel("Work e-mail").fill("priya@example.org");
  await press(Marta, "Invite");
  let priya = await accept("Priya", await setting.invitation("priya@example.org"), "priya@example.org");
  await menu(Marta, "Jobs");
  for (const page of [Marta, priya]) {
    await follow(page, "Ward Nurse");
    await findMatch(page);
    for (const issuer of ["Sample Guild", "Sample College"]) await until(page, verifiedBy(page, issuer));
  }
  await shot(priya, "week-verified");
  await press(Marta, "Contact");
  await press(Marta, "Send to 1 person");

  await maren.awaits("/inbox", /Ward Nurse/);
  await maren.sees(/confirmed by Sample Guild/i);
  await maren.follow("Ward Nurse");
  await maren.follow("I'm interested");
  await maren.fill("Your name", "Maren Sample");
  await maren.page.getByLabel("CV", { exact: true }).setInputFiles(CV);
  await maren.press("Send my reply");

  await priya.context().close();
  priya = await open("Priya", found(await setting.notification("priya@example.org"), /replied or applied: (\S+)/));
  await priya.getByLabel(/e-mail/i).fill("priya@example.org");
  await priya.locator("button.main-action").click();
  await enterCode(priya, "priya@example.org");
  await until(priya, priya.getByRole("link", { name: /Maren Sample/ }));
  await follow(priya, /Maren Sample/);
  await until(priya, priya.getByRole("link", { name: "Download CV" }));
  assert.doesNotMatch(await priya.locator("main").innerText(), /beginner/);
  await priya.getByLabel("Your message").fill("We would like to offer you the position.");
  await press(priya, "Send");
  await maren.awaits("/inbox/1", /offer you the position/);
  await menu(Marta, "Jobs");
  await follow(Marta, "Ward Nurse");
  await follow(Marta, "Position filled");
  await Marta.locator("main button.main-action").click();
  await Marta.getByText("Tick who got the job").first().waitFor();
  await Marta.getByRole("checkbox", { name: "Maren Sample" }).check();
  await Marta.locator("main button.main-action").click();
  await Marta.getByText("Hired: Maren Sample").waitFor();
});

step("a night passes, in which the hub backs itself up", async () => {
  const archives = () => readdirSync(backups).filter((name) => name.endsWith(".age"));
  const first = await eventually(() => archives()[0]);
  await guild.down();
  const earlier = new Date(Date.now() - 2 * 86_400_000).toISOString().slice(0, 10);
  renameSync(join(backups, first), join(backups, first.replace(/\d{4}-\d\d-\d\dT/, `${earlier}T`)));
  await guild.up();
  await eventually(() => archives().length === 2);
});

step("an impostor is reported and barred", async () => {
  const home = await setting.home().up();
  const impostor = await enter(chromium, home);
  pages.Impostor = impostor;
  await press(impostor, /^Hire people/);
  await impostor.goto(new URL("/settings#join", impostor.url()).href);
  await impostor.getByLabel("Invitation", { exact: true }).fill(guild.origin);
  await press(impostor, "Connect");
  await menu(impostor, "Organisation");
  await impostor.getByLabel(/name/i).first().fill(HOSPITAL);
  await impostor.getByLabel(/contact|e-mail/i).first().fill("impostor@example.org");
  await impostor.locator("main button.main-action").click();
  assert.deepEqual((await home.ask("query", "nurse")).results, []);
  // Only a profile for everybody is within its reach.
  await maren.go("/others-see");
  await maren.chooseEverybody();
  await maren.proceed();
  await impostor.goto(new URL("/hire/new", impostor.url()).href);
  await saveJob(impostor, ADVERT.replace("Ward Nurse", "Private Nurse"));
  await findMatch(impostor);
  await press(impostor, "Contact");
  await press(impostor, "Send to 1 person");

  await maren.awaits("/inbox", /unknown sender|not confirmed/i);
  await maren.go("/inbox/2");
  await maren.sees(/not the confirmed Sample Lakeside Hospital/);
  await maren.follow("Report this message");
  await maren.page.getByRole("radio", { name: "False identity" }).check();
  for (const box of await maren.page.getByRole("checkbox").all()) await box.uncheck();
  await maren.press("Send report");

  const { Olga } = pages;
  assert.match(await setting.notification("office@guild.example"), /wait for your decision/);
  await menu(Olga, "Reports");
  await until(Olga, Olga.getByRole("link", { name: /^Review/ }));
  await follow(Olga, /^Review/);
  await Olga.getByRole("radio", { name: "Bar the organisation" }).check();
  await Olga.getByRole("textbox", { name: "Reason" }).fill("It is not the hospital.");
  await press(Olga, "Decide");
  await maren.awaits("/association", /has acted on your report/);
  await maren.go("/inbox");
  assert.doesNotMatch((await maren.page.locator("main").textContent()) ?? "", /Private Nurse/);
});

step("the hub loses its disk and is restored, and everybody goes on", async () => {
  await maren.go("/inbox/1");
  await maren.fill("Your message", "I accept your offer.");
  await maren.press(/^Send$/);
  await maren.awaits("/inbox/1", /I accept your offer\.\s+Delivered/);

  const { report, origin, work } = guild;
  // The replica has all that was confirmed five seconds ago.
  await maren.page.waitForTimeout(5000);
  guild.node?.kill("SIGKILL");
  await guild.down();
  rmSync(guild.folder, { recursive: true });
  const home = restored(setting, backups, report.backup_passphrase);
  home.run("hub", "set-up", new URL(origin).host);
  guild = Object.assign(await home.up(), { report, origin, work });

  const priya = await reopen("Priya");
  await menu(priya, "Messages");
  await follow(priya, /Maren Sample/);
  const [download] = await Promise.all([priya.waitForEvent("download"), follow(priya, "Download CV")]);
  assert.deepEqual(readFileSync(await download.path()), readFileSync(CV));
  await priya.getByLabel("Your message").fill("Can you start on Monday?");
  await press(priya, "Send");
  await maren.awaits("/inbox/1", /start on Monday/);
  await maren.fill("Your message", "Yes, gladly.");
  await maren.press(/^Send$/);
  for (const text of ["I accept your offer.", "Yes, gladly."]) await until(priya, priya.locator("#letters").getByText(text));

  const marta = await reopen("Marta");
  await marta.goto(new URL("/hire/new", work).href);
  await saveJob(marta, ADVERT.replace("Ward Nurse", "Night Nurse"));
  await findMatch(marta);
  await verifiedBy(marta, "Sample Guild").first().waitFor();

  await (await reopen("Sven")).getByText("1 issued, 1 collected").waitFor();
  await pages.Visitor.goto(checkLink);
  await until(pages.Visitor, pages.Visitor.getByText("Not revoked"));

  const olga = await reopen("Olga");
  const ben = await Phone.open(chromium, bensLink);
  pages.Ben = ben.page;
  await ben.signIn("ben@example.org", setting.codes("ben@example.org"));
  await ben.page.getByText(/licence seen by Sample Guild/).waitFor();

  await menu(olga, "Organisations");
  await olga.getByText("Barred").first().waitFor();
  await maren.go("/inbox");
  assert.doesNotMatch((await maren.page.locator("main").textContent()) ?? "", /Private Nurse/);
});
