// From the welcome screen to a recruiter's search, with nothing but an invitation and a CV.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { Home } from "./home.mjs";
import { Actions, accessible, browser, enter, shot } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @type {Home[]} */
const homes = [];
/** @type {Home} */
let clinic;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  clinic = await start();
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await Promise.all(homes.map((home) => home.end()));
});

function start() {
  const home = new Home();
  homes.push(home);
  return home.up();
}

/** @param {string} name */
const file = (name) => fileURLToPath(new URL(`cases/${name}`, import.meta.url));

/**
 * The screen is accessible, does not scroll sideways, has at most one filled button, and shows no identifier or command.
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await shot(page, `work-${name}`);
  await accessible(page);
  assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name);
  assert.ok((await page.locator(".main-action:visible").count()) <= 1, name);
  assert.doesNotMatch(await page.locator("main").innerText(), /did:|urn:|https?:|`| --[a-z]|\bDE\b/, name);
}

const ENGLISH = {
  tag: "en",
  cv: "cv-nurse.txt",
  role: "Find work",
  invitation: "Invitation",
  connect: "Connect",
  upload: "Choose my CV",
  check: "What are you looking for?",
  more: "Experience, skills and more",
  fields: { "Job title": /nurse/i, Town: /^Delmenhorst/, Languages: /^German, English$/ },
  skills: [/wound care/, /medication/, /blood samples/],
  save: "Continue with these words",
  card: "What everybody sees",
  week: "7 days",
  publish: "Publish my profile",
  visible: "You can be found until",
};

const GERMAN = {
  tag: "de",
  cv: "cv-nurse-de.txt",
  role: "Arbeit finden",
  invitation: "Einladung",
  connect: "Verbinden",
  upload: "Lebenslauf auswählen",
  check: "Was suchen Sie?",
  more: "Erfahrung, Kenntnisse und mehr",
  fields: { Beruf: /pflege/i, Ort: /^Delmenhorst/, Sprachen: /^Deutsch, Englisch$/ },
  skills: [/Wundversorgung/, /Medikament/, /Blut/],
  save: "Weiter mit diesen Worten",
  card: "Was alle sehen",
  week: "7 Tage",
  publish: "Profil veröffentlichen",
  visible: "Sie sind auffindbar",
};

/**
 * Publishes a profile, and returns the candidate number on its card.
 * @param {Page} page
 * @param {typeof ENGLISH | typeof GERMAN} words
 */
async function publish(page, words) {
  const actions = new Actions();
  await actions.do(page.getByRole("button", { name: words.role }).click());
  await actions.do(page.getByRole("textbox", { name: words.invitation }).fill(clinic.listen[0]));
  await look(page, `invitation-${words.tag}`);
  await actions.do(page.getByRole("button", { name: words.connect, exact: true }).click());
  await page.getByLabel(words.upload).waitFor();
  await look(page, `cv-${words.tag}`);
  await actions.do(page.getByLabel(words.upload).setInputFiles(file(words.cv)));

  await page.getByRole("heading", { name: words.check }).waitFor();
  await page.reload();
  await look(page, `check-${words.tag}`);
  await page.getByText(words.more).click();
  await look(page, `edit-${words.tag}`);
  for (const [label, value] of Object.entries(words.fields)) {
    assert.match(await page.getByLabel(label, { exact: true }).first().inputValue(), value);
  }
  for (const name of words.skills) assert.ok(await page.getByRole("checkbox", { name }).first().isChecked(), `${name}`);
  assert.equal(await page.getByRole("checkbox", { name: /swim|photo|choir|schwimm|foto|chor\b/i }).count(), 0);
  assert.equal(await page.locator("#level").inputValue(), "");
  assert.equal(await page.locator("#hours :checked").count(), 0, "hours are only asked");
  assert.equal(await page.locator("#licences :checked").count(), 0, "only she ticks a licence");
  await actions.do(page.getByRole("button", { name: words.save }).click());

  const card = await page.getByRole("region", { name: words.card }).innerText();
  await look(page, `review-${words.tag}`);
  assert.doesNotMatch(card, /Maren|Okafor|Lindenweg|27749/);
  assert.ok(await page.getByRole("radio", { name: words.week, includeHidden: true }).isChecked());
  await actions.do(page.getByRole("button", { name: words.publish }).click());
  await page.getByRole("heading", { name: words.visible }).waitFor();
  await look(page, `home-${words.tag}`);
  assert.ok(actions.count <= 12, `${actions.count} actions`);
  return card.match(/\b[0-9A-Z]{3}-[0-9A-Z]{2}\b/)?.[0] ?? assert.fail(card);
}

/**
 * A recruiter finds this candidate as a nurse near Bremen.
 * @param {string} number
 */
async function find(number) {
  const search = await enter(chromium, clinic);
  await search.goto(new URL("/find", search.url()).href);
  await search.getByRole("combobox", { name: "Job title or skills" }).fill("nurse");
  await search.getByLabel("Town", { exact: true }).first().fill("Bremen");
  await search.getByLabel("Town", { exact: true }).first().press("Enter");
  await search.getByText(number).first().waitFor();
  await shot(search, "work-found");
}

test("a nurse is findable in at most 12 actions, and is told about edits that are not published", async () => {
  const page = await enter(chromium, await start());
  await find(await publish(page, ENGLISH));

  const menu = page.getByRole("navigation");
  await menu.getByRole("link", { name: "My profile" }).click();
  await page.getByRole("group", { name: "Your skills" }).getByRole("checkbox", { name: "Microsoft Excel" }).uncheck();
  await page.getByRole("combobox", { name: "Add a skill or job title" }).fill("first aid");
  await page.getByRole("combobox", { name: "Add a skill or job title" }).press("Enter");
  await page.getByText("Removed, but still visible: Microsoft Excel").waitFor();
  await look(page, "profile");
  await menu.getByRole("link", { name: "Privacy" }).click();
  // The keyword went with its skill.
  await page.getByText("3 changes are not published yet.").waitFor();
  await look(page, "privacy");
  await page.getByRole("link", { name: "Review and publish" }).click();
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByRole("heading", { name: ENGLISH.visible }).waitFor();
  assert.equal(await page.getByText("not published yet").count(), 0);
});

test("the same in German on a phone", async () => {
  await find(await publish(await enter(chromium, await start(), { locale: "de-DE", viewport: { width: 360, height: 740 } }), GERMAN));
});

test("on a phone any title is taken, and she taps where it is filed", async () => {
  const home = await start();
  const page = await enter(chromium, home, { viewport: { width: 360, height: 740 } });
  await page.getByRole("button", { name: "Find work" }).click();
  await page.getByRole("link", { name: "Skip for now" }).click();
  await page.getByRole("link", { name: "Start without a CV" }).click();
  await page.getByRole("combobox", { name: "Job title" }).fill("teaching assistant");
  await page.getByRole("combobox", { name: "Town" }).fill("Delmenhorst");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Continue" }).click();
  await page.getByRole("radio", { name: "primary school teaching assistant", exact: true }).check();
  await look(page, "filing");
  const [yes, no] = await Promise.all((await page.locator("#words button").all()).map((/** @type {import("playwright-core").Locator} */ button) => button.boundingBox()));
  assert.deepEqual([yes?.width, yes?.height], [no?.width, no?.height]);
  await page.getByRole("button", { name: ENGLISH.save }).click();
  assert.match(await page.getByRole("region", { name: ENGLISH.card }).innerText(), /primary school teaching assistant/i);
  assert.deepEqual(home.run("profile").own_words.titles, ["teaching assistant"]);
});

test("without a script, an invitation or a CV she gets a profile, and an error keeps what she entered", async () => {
  const nurse = await start();
  const page = await enter(chromium, nurse, { javaScriptEnabled: false });
  await page.getByRole("button", { name: "Find work" }).click();
  await page.getByRole("link", { name: "Skip for now" }).click();
  await page.getByRole("button", { name: "Read my CV" }).waitFor();
  await page.getByRole("link", { name: "Start without a CV" }).click();
  await page.getByLabel("Job title").fill("nurse");
  await page.getByRole("button", { name: "Continue" }).click();
  await page.getByText(ENGLISH.more).click();
  const offered = page.locator("#can [type=checkbox]");
  await offered.nth(1).check();
  await page.getByLabel("Town", { exact: true }).fill("Nowherestead");
  await page.getByLabel("Languages").fill("German");
  await page.getByLabel("Do not show my area").check();
  await page.getByRole("button", { name: "Continue", exact: true }).click();

  await page.getByRole("heading", { name: "There is a problem" }).waitFor();
  assert.deepEqual([await offered.nth(0).isChecked(), await offered.nth(1).isChecked()], [false, true]);
  assert.equal(await page.getByLabel("Town", { exact: true }).inputValue(), "Nowherestead");
  assert.equal(await page.getByLabel("Languages").inputValue(), "German");
  assert.deepEqual(nurse.run("profile").claims, []);
  await page.getByLabel("Town", { exact: true }).fill("Delmenhorst");
  await page.getByRole("button", { name: "Continue", exact: true }).click();
  assert.doesNotMatch(await page.getByRole("region", { name: ENGLISH.card }).innerText(), /near|Germany/);
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByRole("heading", { name: "Not visible yet: you are not connected" }).waitFor();
  assert.equal(nurse.run("profile").claims.length, 2);
});
