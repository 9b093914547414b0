// From a job advert to ten nearby people contacted, and on to a filled position.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { Crowd, TITLES } from "./crowd.mjs";
import { Actions, accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @param {string} name */
const read = (name) => readFileSync(new URL(`cases/${name}`, import.meta.url), "utf8");
const ADVERT = read("job-nurse.txt");
const PEOPLE = read("people.tsv")
  .trimEnd()
  .split("\n")
  .slice(1)
  .map((line) => line.split("\t"));

const crowd = new Crowd();
const [maren, recruiter, school] = [crowd.add(), crowd.add(), crowd.add()];
/** @type {import("playwright-core").Browser} */
let chromium;

/** @param {string[][]} rows */
const publish = (rows) => crowd.publish(rows, { keeper: maren, school });

/**
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await accessible(page);
  assert.ok((await page.locator(".main-action").count()) <= 1, name);
  // A region's code stands alone: a candidate's random number may be "7DE-AB".
  const jargon = (await page.locator("main").innerText()).match(/.*(did:|\bDE-[A-Z]{2}|`|knack [a-z]|hire-|find-).*/);
  assert.equal(jargon?.[0], undefined, name);
  await shot(page, `hire-${name}`);
}

/**
 * @param {Page} page
 * @param {string | RegExp} name
 */
const press = (page, name) => page.getByRole("button", { name }).click();
/**
 * @param {Page} page
 * @param {string | RegExp} name
 */
const follow = (page, name) => page.getByRole("link", { name }).first().click();

before(async () => {
  chromium = await browser();
  // The nurse of cv-nurse.txt.
  const skills = [TITLES.nurse, "wound care", "infection control", "administer prescribed medication"];
  maren.run("profile", "--town", "Delmenhorst", "--hours", "part-time", ...skills.flatMap((name) => ["--claim", `${name}=4`]));
  await maren.up();
  maren.run("publish");
  await publish(PEOPLE.slice(0, -2));
  await recruiter.up(...maren.listen);
});

after(async () => {
  await chromium?.close();
  await crowd.end();
});

test("a recruiter goes from an advert to the best nearby nurses contacted in at most 10 actions", async (t) => {
  const [page, actions] = [await enter(chromium, recruiter), new Actions()];
  await actions.do(press(page, "Hire people"));
  await look(page, "first");
  await actions.do(page.getByRole("textbox", { name: "Job advert" }).fill(ADVERT));
  await actions.do(page.getByLabel("Organisation name").fill("Roland Park <b>Hospital</b>"));
  await actions.do(page.getByLabel("Website").fill("rolandpark.example"));
  await actions.do(page.getByLabel("Contact e-mail or phone").fill("jobs@rolandpark.example"));
  await actions.do(press(page, "Read the advert"));
  await page.getByRole("heading", { name: "Is this right?" }).waitFor();
  await look(page, "review");
  await actions.do(press(page, "Save and find matches"));
  await page.getByRole("heading", { name: "Registered Nurse" }).waitFor();
  await page.getByText("Bremen + 30 km").waitFor();
  await look(page, "matches");
  await page.getByRole("link", { name: "Matches 10 (10 new)" }).waitFor();
  for (const headline of await page.locator("tbody:not(.further) .who b").allInnerTexts()) assert.match(headline, /^Nurse/);
  await page.locator(".further").getByText("Physiotherapist").first().waitFor();
  await page.getByText("5 people fit but live farther away.").waitFor();

  await actions.do(press(page, /^Select best/));
  for (const box of await page.locator("tbody:not(.further)").getByRole("checkbox").all()) await box.check();
  await press(page, "Compare");
  assert.equal(await page.locator("tbody tr").count(), 10);
  await look(page, "compare");
  await page.goBack();
  await actions.do(press(page, "Contact 10 people"));
  assert.match(await page.getByRole("textbox", { name: "Message" }).inputValue(), /Registered Nurse.*wound care/s);
  await look(page, "contact");
  await actions.do(press(page, "Send to 10 people"));
  await page.getByRole("link", { name: "Contacted 10" }).waitFor();
  await look(page, "contacted");
  t.diagnostic(`${actions.count} actions`);
  assert.ok(actions.count <= 10);

  const hers = await enter(chromium, maren);
  await follow(hers, "Messages");
  await until(hers, hers.getByRole("link", { name: "Registered Nurse" }));
  await hers.getByText("Roland Park <b>Hospital</b> (not verified)").first().waitFor();
  await hers.getByText("EUR 3,900 to 4,600 a month").first().waitFor();
});

test("after a restart, the job shows the two nurses who published meanwhile as new", async () => {
  await recruiter.down();
  await publish(PEOPLE.slice(-2));
  await recruiter.up(...maren.listen);
  const page = await enter(chromium, recruiter);
  await until(page, page.getByText("2 new matches, 0 replies, 10 waiting"));
  await look(page, "jobs");
  await follow(page, "Registered Nurse");
  await page.reload();
  await page.getByRole("link", { name: "Matches 2 (2 new)" }).waitFor();
  assert.equal(await page.locator("tbody:not(.further)").getByRole("checkbox").count(), 2);
  await page.getByRole("checkbox").first().check();
  await page.getByRole("button", { name: "Contact 1 person" }).waitFor();
  await look(page, "new");
  await follow(page, "Jobs");
  await page.getByText("2 matches, 0 replies, 10 waiting").waitFor();
});

test("a search names its faults at the field, says why it is empty, and can be saved as a job", async () => {
  const page = await enter(chromium, recruiter);
  const [what, town] = ["Job title or skills", "Town"].map((name) => page.getByRole("combobox", { name }));
  /** @param {string} text @param {string} place */
  const search = async (text, place) => {
    await what.fill(text);
    await town.fill(place);
    await page.keyboard.press("Escape");
    await press(page, /^Search$/);
  };
  await follow(page, "Search");
  await search("nurse", "Qqqxyz");
  await page.getByRole("alert").waitFor();
  assert.deepEqual([await town.getAttribute("aria-invalid"), await what.inputValue()], ["true", "nurse"]);
  await search("qzxwvk", "Bremen");
  await page.getByText("Knack does not know this job title or skill").waitFor();
  await look(page, "unknown-word");
  await search("nurse AND (triage", "Bremen");
  assert.deepEqual([await what.getAttribute("aria-invalid"), await page.locator("#mistake mark").innerText()], ["true", "("]);
  await look(page, "mistake");
  await search("(nurse OR welder) NOT midwife", "Bremen");
  await page.getByRole("list", { name: "Read as" }).getByText("Without midwife").waitFor();
  await look(page, "strict-search");
  await search("welder", "Munich");
  await look(page, "nobody");
  await press(page, "Search at any distance (1 person)");
  await page.getByRole("heading", { name: "1 person" }).waitFor();
  await page.getByLabel("Distance").selectOption("30");
  await search("nurse", "Bremen");
  await page.getByRole("heading", { name: "12 people" }).waitFor();
  await look(page, "search");

  await search("welder", "Munich");
  await press(page, "Save as a job");
  await page.getByText("1 person fits but lives farther away.").waitFor();
  await look(page, "no-matches");
  await press(page, "Search at any distance");
  await page.getByRole("link", { name: "Matches 1" }).waitFor();
  await follow(page, "Delete job");
  await look(page, "delete");
  await press(page, "Delete job");
  assert.deepEqual(await page.getByRole("main").getByRole("heading", { level: 2 }).allInnerTexts(), ["Registered Nurse"]);
});

test("a nurse who says yes is shortlisted, and hears when the position is filled", async () => {
  const [page, hers] = [await enter(chromium, recruiter), await enter(chromium, maren)];
  await follow(page, "Registered Nurse");
  await follow(page, "Edit");
  await page.getByLabel("Pay").fill("a lot");
  await page.getByLabel("Closing date").fill(new Date(Date.now() + 20 * 86_400_000).toISOString().slice(0, 10));
  await press(page, "Save");
  assert.equal(await page.getByLabel("Pay").getAttribute("aria-invalid"), "true");
  await look(page, "edit");
  await page.getByLabel("Pay").fill("EUR 4,000 to 4,700 a month");
  await press(page, "Save");
  await follow(page, "Post this job");
  await look(page, "post");
  await press(page, "Post this job");
  await page.getByText("Posted until").waitFor();

  await follow(hers, "Messages");
  await follow(hers, "Registered Nurse");
  await follow(hers, "I'm interested");
  await hers.getByLabel("Your name").fill("Maren Okafor");
  await hers.getByLabel("E-mail or phone").fill("maren.okafor@example.org");
  await press(hers, "Send my reply");
  await until(page, page.getByRole("link", { name: "Interested 1" }));
  await follow(page, "Interested 1");
  await press(page, "Add to shortlist");
  await page.getByRole("textbox", { name: "Notes" }).fill("Prefers <night> shifts");
  await press(page, "Save notes");
  assert.equal(await page.getByRole("textbox", { name: "Notes" }).inputValue(), "Prefers <night> shifts");
  await look(page, "shortlist");
  const german = await enter(chromium, recruiter, { locale: "de-DE", viewport: { width: 360, height: 800 } });
  await follow(german, "Registered Nurse");
  await german.getByRole("link", { name: "Engere Auswahl 1" }).waitFor();
  assert.ok(await german.evaluate("document.documentElement.scrollWidth <= 360"));
  await look(german, "german");
  await follow(page, "Jobs");
  await follow(page, "Shortlist of all jobs");
  await page.getByRole("heading", { name: "Maren Okafor" }).waitFor();
  await look(page, "all-shortlists");

  await follow(page, "Jobs");
  await follow(page, "Registered Nurse");
  await follow(page, "Position filled");
  await look(page, "fill");
  await press(page, "Send and close the job");
  await page.getByRole("alert").getByText("Tick who got the job").waitFor();
  await page.getByRole("checkbox", { name: "None of these people" }).check();
  await press(page, "Send and close the job");
  await page.getByRole("link", { name: "Closed 10" }).waitFor();
  assert.equal(await page.getByText("Posted until").count(), 0);
  await until(hers, hers.getByText("The position has been filled."));
});
