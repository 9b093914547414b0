// From an announced job over a course to an application, and from recorded work to a badge: in a real browser.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const JOB = "Ward <b>lead</b>";
const COURSES = `title,gains,cost,days
Leading <i>teams</i>,manage staff,640 EUR,12
Leading in a hurry,manage staff,990 EUR,3
Without a price,first aid,,1
`;

/** @type {Home} */
let hospital;
/** @type {Home} */
let nurse;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  hospital = await new Home().up();
  nurse = await new Home().up(...hospital.listen);
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await Promise.all([hospital, nurse].map((home) => home?.end()));
});

/**
 * @param {Page} page
 * @param {string} name
 */
const go = (page, name) => page.getByRole("navigation").getByRole("link", { name }).click();

/**
 * @param {Page} page
 * @param {string} name
 */
const press = (page, name) => page.getByRole("button", { name }).click();

/**
 * A screen that everybody can use, and that leads to no stranger's address.
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await page.waitForLoadState();
  await accessible(page);
  assert.equal(await page.locator("main a:not([href^='/'])").count(), 0);
  await shot(page, name);
}

/**
 * The path of the file that a button gives.
 * @param {Page} page
 * @param {string} name
 */
async function save(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, name)]);
  const file = join(nurse.folder, download.suggestedFilename());
  await download.saveAs(file);
  return file;
}

test("an employer drafts a job, is warned of its title, and announces what it made of it", async () => {
  const page = await enter(chromium, hospital);
  await go(page, "Announce jobs and courses");
  await page.getByLabel("A job text, pasted here").fill("Ward\n- carry out wound care\n- manage staff\n- manage budgets\n");
  await press(page, "Draft the job");
  await page.getByLabel("How much it is needed: manage budgets").selectOption("strike out");
  await page.getByLabel("with a badge: carry out wound care").check();
  await page.getByRole("combobox", { name: "Add a skill" }).fill("first aid");
  await page.getByLabel("Region").fill("DE-HH");
  await press(page, "Update the draft");
  await page.getByLabel("How much it is needed: first aid").selectOption("welcome");
  await page.getByLabel("Title").fill("Young ward lead");
  await page.getByLabel("Page on which people apply").fill("https://hospital.example/jobs/7");
  await press(page, "Announce this job");
  await page.getByText("The title says “young”").waitFor();
  assert.deepEqual(hospital.run("role", "list"), []);
  await look(page, "hire");
  await page.getByLabel("Title").fill(JOB);
  await press(page, "Announce this job");
  await page.getByRole("heading", { name: JOB }).waitFor();
  const role = hospital.run("role", "show", JOB);
  const lines = role.must.map((/** @type {{label: string, tier: string}} */ line) => `${line.label}: ${line.tier}`);
  assert.deepEqual(lines.sort(), ["carry out wound care: issuer", "manage staff: claimed"]);
  assert.deepEqual([role.nice[0].label, role.terms.region], ["first aid", "DE-HH"]);
});

test("a school announces courses, and of guessed skills those that it ticks", async () => {
  const page = await enter(chromium, hospital);
  await go(page, "Announce jobs and courses");
  const offers = { "@type": "Offer", price: "0", priceCurrency: "EUR" };
  const course = { "@type": "Course", name: "Data", description: "Learn SQL and Kubernetes.", timeRequired: "P5D", offers };
  const [table, site] = [join(hospital.folder, "courses.csv"), join(hospital.folder, "course.json")];
  writeFileSync(table, COURSES);
  writeFileSync(site, JSON.stringify(course));
  await page.getByLabel("Courses", { exact: true }).setInputFiles([table, site]);
  await press(page, "Look at the courses");
  await page.getByText("Without a price: it states no price").waitFor();
  await page.getByRole("checkbox", { name: "SQL (skilled)", exact: true }).check();
  assert.ok((await page.getByRole("checkbox").count()) > 1);
  await page.getByLabel("Page on which people register").fill("https://hospital.example/academy");
  await look(page, "courses-draft");
  await press(page, "Announce these courses");
  await page.getByRole("button", { name: /Withdraw.*Data/ }).waitFor();
  await look(page, "announce");
  for (const row of hospital.run("offer", "list")) assert.equal(row.content.offer.gains.length, 1);
});

test("somebody sees why a job fits, the way there, and what an application shows", async () => {
  for (const skill of ["carry out wound care", "welding"]) {
    const file = join(nurse.folder, `${skill}.json`);
    hospital.run("issue", "--to", nurse.run("status").did, "--skill", skill, "--level", "4", "--out", file);
    nurse.run("import", file);
  }
  const page = await enter(chromium, nurse);
  await go(page, "Courses on offer");
  await page.getByRole("combobox", { name: "Skill or title" }).fill("manage staff");
  await press(page, "Show");
  await page.waitForURL(/q=/);
  for (const name of ["Leading <i>teams</i>", "Leading in a hurry"]) await until(page, page.getByRole("heading", { name }));
  assert.equal(await page.getByRole("heading", { name: "Data" }).count(), 0);
  await look(page, "courses");

  await go(page, "Jobs that fit");
  await until(page, page.getByRole("link", { name: JOB }));
  await look(page, "jobs");
  await page.getByLabel("Region").fill("FR");
  await press(page, "Show");
  await page.getByText("No job is announced here").waitFor();
  await go(page, "Jobs that fit");
  await page.getByRole("link", { name: JOB }).click();
  await page.getByText("You have 1 of the 2 skills").waitFor();
  await page.getByText("No course is announced by a school that you").waitFor();
  await page.getByLabel("Count schools that I do not recognise").check();
  await press(page, "Find the way");
  await page.getByText("640 EUR and 12 days together").waitFor();
  await page.getByLabel("What do you want to save?").selectOption("time");
  await press(page, "Find the way");
  await page.getByText("990 EUR and 3 days together").waitFor();
  await look(page, "job");

  assert.equal(await page.getByRole("region", { name: "What an application shows" }).getByRole("listitem").count(), 1);
  assert.deepEqual(nurse.run("disclosures"), []);
  const application = readFileSync(await save(page, "Save the application"), "utf8");
  assert.ok(application.includes("wound care") && !application.includes("weld"));
  assert.equal(nurse.run("disclosures")[0].to, hospital.run("status").did);

  const german = await enter(chromium, hospital, { locale: "de-DE" });
  await go(german, "Stellen und Kurse ausschreiben");
  await shot(german, "announce-de");
  await press(german, JOB);
  await until(page, page.getByRole("heading", { name: "This job is no longer announced" }));
  await press(german, "Data");
  await german.getByRole("heading", { name: "Data" }).waitFor({ state: "detached" });
  assert.equal(hospital.run("offer", "list").length, 2);
});

test("an attestor signs what was ticked of recorded work, and it counts as evidence", async () => {
  const folder = join(hospital.folder, "work");
  mkdirSync(folder);
  const lines = ["SQL", "Rust"].flatMap((skill) => [1, 2, 9].map((day) => `${skill},reports,1,2026-03-0${day}`));
  writeFileSync(join(folder, "results.csv"), ["skill,measure,value,day", ...lines, "Kubernetes,uptime,99,2026-03-01"].join("\n"));
  const page = await enter(chromium, hospital);
  await go(page, "Evidence from work");
  await page.getByLabel("Folder").fill(join(folder, "none"));
  await press(page, "Count");
  await page.getByRole("alert").waitFor();
  await page.getByLabel("Folder").fill(folder);
  await press(page, "Count");
  await page.getByRole("checkbox", { name: /^SQL, beginner.*Days with work: 3 of 9/ }).check();
  assert.ok(await page.getByRole("checkbox", { name: /not enough yet/ }).isDisabled());
  await page.getByLabel("Badge address of the person").fill(hospital.run("status").did);
  await press(page, "Sign what I ticked");
  await page.getByText("What you sign of yourself counts as your own word").waitFor();
  await look(page, "evidence");
  await page.getByLabel("Badge address of the person").fill(nurse.run("status").did);
  const had = nurse.run("credentials").length;
  nurse.run("import", await save(page, "Sign what I ticked"));
  assert.equal(nurse.run("credentials").length, had + 1);

  const own = await enter(chromium, nurse);
  await go(own, "What others see");
  await own.getByRole("checkbox", { name: /^SQL.*Evidence$/ }).waitFor();
  nurse.run("publish", "--present", "anyone");
  await go(page, "Find people");
  await page.getByRole("combobox", { name: "Skill or occupation" }).fill("SQL");
  await page.keyboard.press("Escape");
  await press(page, "Search");
  await page.locator("dt:text-is('Evidence') + dd", { hasText: "SQL" }).waitFor();
});
