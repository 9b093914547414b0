// A nurse who also translates looks for work unrecognised, and erases everything. What counts is what a recruiter's browser
// shows. Everybody is sample data.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { Home } from "./home.mjs";
import { Hub } from "./hub.mjs";
import { accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const NAME = "Maren <i>Sample</i>";
const [guild, school, nurse, clinic] = [new Hub(), new Home(), new Home(), new Home()];
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Page} */
let own;
/** @type {Page} */
let recruiter;

/** @type {(page: Page, path: string) => Promise<unknown>} */
const go = (page, path) => page.goto(new URL(path, page.url()).href);
/** @type {(page: Page, name: string | RegExp) => Promise<unknown>} */
const press = (page, name) => page.getByRole("button", { name }).first().click();
/** @type {(page: Page, name: string | RegExp) => Promise<unknown>} */
const open = (page, name) => page.getByRole("link", { name }).first().click();
/** @type {(page: Page, text: string | RegExp) => Promise<unknown>} */
const sees = (page, text) => until(page, page.getByText(text));
/** @type {(page: Page) => Promise<string>} */
const shown = (page) => page.locator("main").innerText();
/** @type {(name: string) => Promise<unknown>} */
const isIn = (name) => own.locator(".profiles > summary").getByText(name).waitFor();

/** @param {Page} page @param {string} name */
async function look(page, name) {
  await accessible(page);
  await shot(page, `privacy-${name}`);
}

/** @param {string} name */
async function switchTo(name) {
  await own.locator(".profiles > summary").click();
  await own.locator(".profiles").getByRole("button", { name }).click();
  await isIn(name);
}

async function publish() {
  await go(own, "/others-see");
  // A profile that has only a certificate is asked for its job first.
  if (own.url().includes("/start/cv")) {
    await open(own, "Start without a CV");
    await own.getByRole("combobox", { name: "Job title" }).fill("translator");
    await own.keyboard.press("Escape");
    await press(own, "Continue");
    await own.waitForURL(/start\/check/);
    await own.getByRole("combobox", { name: "Town" }).fill("Hamburg");
    await own.keyboard.press("Escape");
    await press(own, "Continue");
    await own.waitForURL(/start\/hide/);
  }
  if (own.url().includes("/start/hide")) await press(own, "Continue");
  await press(own, "Publish my profile");
  await own.locator(".sign.on").waitFor();
}

/**
 * Searches until a number of people is found, and returns what the page says.
 * @param {string} words
 * @param {number} count
 */
async function find(words, count) {
  for (const end = Date.now() + 60_000; ; ) {
    await go(recruiter, "/find");
    const field = recruiter.getByRole("combobox", { name: "Job title or skills" });
    await field.fill(words);
    await Promise.all([recruiter.waitForEvent("load"), field.press("Enter")]);
    const found = await recruiter.locator(".candidate").count();
    if (found === count) return shown(recruiter);
    assert.ok(Date.now() < end, `${words}: ${await shown(recruiter)}`);
  }
}

/** @param {string} role */
async function contact(role) {
  await recruiter.getByRole("checkbox", { name: /^Select / }).check();
  await press(recruiter, "Contact 1 person");
  await recruiter.getByLabel("Job title").fill(role);
  await recruiter.getByLabel("Message").fill("Shall we talk?");
  await press(recruiter, "Send request");
  await recruiter.getByRole("link", { name: role }).waitFor();
}

/** @param {string} role @param {RegExp} certificate @param {string} caution */
async function reply(role, certificate, caution) {
  await go(own, "/inbox");
  await until(own, own.getByRole("link", { name: role }));
  assert.equal(await own.locator("main a[href^='/inbox/']").count(), 1, "each inbox has its own request alone");
  await open(own, role);
  await open(own, "I'm interested");
  await own.getByText(caution).waitFor();
  assert.equal(await own.getByRole("checkbox", { checked: true }).count(), 0);
  await own.getByLabel("Your name").fill(NAME);
  await own.getByRole("checkbox", { name: certificate }).check();
  await press(own, "Send my reply");
  await own.getByText("You replied").waitFor();
}

/**
 * Downloads an export, unpacks it with another program, and returns what its page says.
 * @param {Page} page
 * @param {string} link
 * @param {string} name
 */
async function exported(page, link, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), open(page, link)]);
  const folder = join(school.folder, name);
  execFileSync("python3", ["-m", "zipfile", "-e", await download.path(), folder]);
  const reader = await chromium.newPage();
  await reader.goto(pathToFileURL(join(folder, "index.html")).href);
  await look(reader, name);
  return shown(reader);
}

before(async () => {
  [chromium] = await Promise.all([browser(), guild.serve()]);
  for (const [skill, title] of [["carry out wound care", "Wound Course 2031"], ["translate texts", "Translation Diploma"]]) {
    const badge = join(school.folder, `${skill}.json`);
    const named = ["--achievement", title, "--issuer-name", "Weser School", "--out", badge];
    school.run("issue", "--to", nurse.run("status").did, "--skill", skill, "--level", "4", ...named);
    nurse.run("import", badge);
  }
  nurse.run("profile", "--claim", "nurse", "--town", "Delmenhorst", "--available", "2031-03-01", "--title", "Ward sister");
  nurse.run("node", "config", "set", "fetch.allow_loopback", "true");
  await nurse.ask("hub", "use", guild.invite());
  clinic.run("inquiry", "organisation", "--name", "Sample Clinic", "--contact", "jobs@clinic.example");
  await guild.admit(clinic);
  await Promise.all([nurse.up(), clinic.up(guild.listen[0])]);
  [own, recruiter] = [await enter(chromium, nurse), await enter(chromium, clinic)];
  await go(recruiter, "/welcome");
  await press(recruiter, /^Hire people/);
});

after(async () => {
  await chromium?.close();
  await Promise.all([guild, school, nurse, clinic].map((home) => home.end()));
});

test("a discreet card has no issuer, month or area, and is verified after acceptance", async () => {
  await go(own, "/others-see");
  await press(own, "Continue");
  await own.getByText("Who sees it, and for how long").click();
  await own.getByRole("radio", { name: /^Everybody/ }).check();
  await press(own, "Publish my profile");
  await own.getByText("Nothing was published yet").first().waitFor();
  assert.equal(await own.locator("#exposed li").count(), 5);
  await look(own, "exposed");
  await own.getByRole("switch", { name: "My employer must not recognise me", checked: false }).click();
  await own.getByRole("switch", { checked: true }).waitFor();
  assert.doesNotMatch(await shown(own), /\bsafe|anonymous/i);
  for (const fold of ["Who sees it, and for how long", "Leave out the job title"]) await own.getByText(fold).click();
  await own.getByRole("checkbox", { name: /translate/i }).uncheck();
  await look(own, "discreet");
  await own.locator("button.main-action").click();

  assert.match(await find("nurse", 1), /Germany/);
  await look(recruiter, "card");
  assert.doesNotMatch(await recruiter.content(), /Weser|Wound Course|near Bremen|Ward sister|2031|on request/i);
  await contact("Night nurse");
  await reply("Night nurse", /wound care/i, "Your profile is discreet");
  await go(recruiter, "/inbox/1");
  await until(recruiter, recruiter.getByRole("heading", { name: /^Wound Course 2031, Weser School/ }));
  await look(recruiter, "verified");
  const { presented } = clinic.run("inquiry", "show", "1");
  assert.deepEqual([presented.verified, presented.failures], [true, []]);
  await recruiter.getByLabel("Notes").fill("Calm on the phone");
  await press(recruiter, "Add to shortlist");
  await recruiter.getByText("Calm on the phone").waitFor();
});

test("the recruiter finds nurse and translator, and each request reaches its own inbox", async () => {
  await go(own, "/seen-by");
  await open(own, /^Add or manage profiles/);
  await own.getByLabel("Name of the profile").fill("<b>");
  await own.getByRole("checkbox", { name: /^My employer/, checked: true }).uncheck();
  await own.getByRole("checkbox", { name: "Translation Diploma" }).check();
  await press(own, "Add the profile");
  await own.locator("#name-fault").waitFor();
  await own.getByLabel("Name of the profile").fill("Translator");
  await press(own, "Add the profile");
  await isIn("Translator");
  await publish();
  await switchTo("Main profile");

  const cards = [await find("carry out wound care", 1), await find("translate texts", 1)];
  assert.match(cards[0], /carry out wound/i);
  assert.doesNotMatch(cards[0], /Maren/, "her name stays in her conversation");
  assert.doesNotMatch(cards[1], /Maren|general care|carry out wound/i);
  const [first, second] = nurse.run("profile", "list").map((/** @type {{name: string, view: string}} */ { name, view }) => {
    const { published } = nurse.run("--profile", name, "status");
    return [view, ...(JSON.stringify(published).match(/[0-9a-f]{64}|did:key:\w+/g) ?? [])];
  });
  assert.ok(second.length > 1 && second.every((/** @type {unknown} */ one) => !first.includes(one)), `${first} ${second}`);
  await contact("Medical translator");
  await go(own, "/inbox");
  await until(own, own.locator(".profiles > summary .count"));
  await go(own, "/profiles");
  await look(own, "profiles");
  await switchTo("Translator");
  await reply("Medical translator", /translate texts/i, "already has data from your profile “Main profile”");
  await go(recruiter, "/inbox/2");
  await until(recruiter, recruiter.getByRole("heading", { name: /^Translation Diploma/ }));

  await go(own, "/seen-by");
  await press(own, /^Ask Sample Clinic/);
  await own.getByText("knows you from your profile “Main profile” too").waitFor();
  await look(own, "along");
  await switchTo("Main profile");
});

test("after renewal the shortlist shows her hidden, and the open conversation continues", async () => {
  await go(own, "/home");
  await own.locator("form[action='/hide'] button").first().click();
  await own.getByText("Your profile “Translator” is visible.").waitFor();
  assert.doesNotMatch(await shown(own), /Nobody can find you/);
  await go(own, "/others-see");
  await open(own, "Get a new candidate number");
  await look(own, "renew");
  await press(own, "Get a new candidate number");
  // The second profile has used this month's invitation.
  await own.locator("#hub-fault").getByText("Ask its operator for a link").waitFor();
  await own.getByLabel("The hub's invitation link").fill(guild.invite());
  await press(own, "Get a new candidate number");
  await isIn("main-2");
  await go(own, "/seen-by");
  await own.getByText("These have data from your profile “Main profile”: Sample Clinic").waitFor();
  await publish();
  await go(recruiter, "/shortlist");
  await sees(recruiter, "Their profile is not published.");
  assert.doesNotMatch(await find("carry out wound care", 1), /Maren/);

  await go(recruiter, "/inbox/1");
  await recruiter.getByLabel("Your message").fill("Tuesday at ten?");
  await recruiter.getByRole("button", { name: "Send", exact: true }).click();
  await switchTo("Main profile");
  await go(own, "/inbox/1");
  await sees(own, "Tuesday at ten?");
  await look(own, "replaced");
  await own.getByLabel("Your message").fill("Ten suits me.");
  await own.getByRole("button", { name: "Send", exact: true }).click();
  await sees(recruiter, "Ten suits me.");
});

test("both sides download what they hold, and read it without Knack", async () => {
  await go(own, "/seen-by");
  const mine = await exported(own, "Download my data", "my-data");
  for (const fact of ["Delmenhorst", "2031-03-01", "Weser School", "Ward sister", "Translation Diploma", "Tuesday at ten?", "Medical translator"]) {
    assert.ok(mine.includes(fact), fact);
  }
  const number = mine.match(/Candidate number\s+(\S+)/)?.[1] ?? assert.fail(mine);
  assert.ok(clinic.run("inquiry", "export", number, "--out", join(school.folder, "by-number.zip")).size > 0);
  const theirs = await exported(recruiter, "Download all data on this candidate", "candidate");
  for (const fact of [NAME, "Calm on the phone", "Ten suits me.", "Medical translator"]) assert.ok(theirs.includes(fact), fact);
});

test("after erasing there is no result, no data at the recruiter, and a dead link", async () => {
  const [{ id }] = nurse.run("credential", "list");
  const { link } = await nurse.ask("credential", "portfolio", "create", "--name", "Maren Sample", id);
  const stranger = await chromium.newPage();
  assert.equal((await stranger.goto(link.url))?.status(), 200);

  await clinic.down();
  await switchTo("Translator");
  await go(own, "/settings");
  await open(own, "Erase everything");
  await own.getByText("Your 2 certificates become unusable.").waitFor();
  await look(own, "erase");
  await own.getByLabel("I understand").check();
  await press(own, "Erase everything");
  await own.getByText("Sample Clinic has not confirmed deleting your data.").first().waitFor();
  await look(own, "unconfirmed");

  await clinic.up(guild.listen[0]);
  recruiter = await enter(chromium, clinic);
  await go(recruiter, "/inbox/1");
  await sees(recruiter, "The candidate asked for deletion");
  await press(own, "Check again and erase");
  await own.getByRole("heading", { name: "Everything is erased" }).waitFor();
  await look(own, "erased");
  await nurse.down();
  assert.ok(!existsSync(nurse.folder));

  for (const words of ["carry out wound care", "translate texts"]) await find(words, 0);
  for (const path of ["/inbox", "/inbox/1", "/inbox/2", "/shortlist"]) {
    await go(recruiter, path);
    assert.doesNotMatch(await recruiter.content(), /Maren|Calm on|Ten suits|Weser/, path);
  }
  assert.equal((await stranger.goto(link.url))?.status(), 404);
  assert.equal(guild.run("hub", "status").mailboxes, 0);
});
