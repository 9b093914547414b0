// From an announced job over a course to an application, and from recorded work to a badge: in a real browser.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { Actions, accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const CASES = join(import.meta.dirname, "cases");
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
const go = (page, name) => page.goto(new URL(name, page.url()).href);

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
  assert.equal(await page.locator("main a:not([href^='/'], [href^='#'])").count(), 0);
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
  await go(page, "/announce");
  await page.getByText("Post a job").click();
  await page.getByLabel("Paste a job advert").fill("Ward\n- carry out wound care\n- manage staff\n- manage budgets\n");
  await press(page, "Review the job");
  await page.getByLabel("Importance: manage budgets").selectOption("Remove");
  await page.getByLabel("with certificate: carry out wound care").check();
  await page.getByRole("combobox", { name: "Add a requirement" }).fill("first aid");
  await page.getByRole("combobox", { name: "Town" }).fill("Hamburg");
  await page.keyboard.press("Escape");
  await press(page, "Update the draft");
  await page.getByLabel("Importance: first aid").selectOption("Preferred");
  await page.getByLabel("Job title").fill("Young ward lead");
  await page.getByText("More details").click();
  await page.getByLabel("Application page").fill("https://hospital.example/jobs/7");
  await press(page, "Post this job");
  await page.getByText("The title says “young”").waitFor();
  assert.deepEqual(hospital.run("job", "list"), []);
  await look(page, "announce-job");
  await page.getByLabel("Pay").fill("a lot");
  await press(page, "Post this job");
  await page.locator("#pay-fault").waitFor();
  await page.getByLabel("Pay").fill("");
  await page.getByLabel("Job title").fill(JOB);
  await press(page, "Post this job");
  await page.getByRole("heading", { name: JOB }).waitFor();
  const role = hospital.run("job", "show", JOB);
  const lines = role.must.map((/** @type {{label: string, tier: string}} */ line) => `${line.label}: ${line.tier}`);
  assert.deepEqual(lines.sort(), ["carry out wound care: issuer", "manage staff: claimed"]);
  assert.deepEqual([role.nice[0].label, role.terms.region], ["first aid", "DE"]);
});

test("a school announces courses, and of guessed skills those that it ticks", async () => {
  const page = await enter(chromium, hospital);
  await go(page, "/announce");
  const offers = { "@type": "Offer", price: "0", priceCurrency: "EUR" };
  const course = { "@type": "Course", name: "Data", description: "Learn SQL and Kubernetes.", timeRequired: "P5D", offers };
  const [table, site] = [join(hospital.folder, "courses.csv"), join(hospital.folder, "course.json")];
  writeFileSync(table, COURSES);
  writeFileSync(site, JSON.stringify(course));
  await page.getByLabel("Course list").setInputFiles([table, site]);
  await press(page, "Review the courses");
  await page.getByText("Without a price: it states no price").waitFor();
  await page.getByRole("checkbox", { name: /^SQL \(\w+\)$/ }).check();
  assert.ok((await page.getByRole("checkbox").count()) > 1);
  await page.getByRole("textbox", { name: "Registration page" }).fill("https://hospital.example/academy");
  await look(page, "courses-draft");
  await press(page, "Post these courses");
  await page.getByRole("button", { name: /Withdraw.*Data/ }).waitFor();
  await look(page, "announce");
  for (const row of hospital.run("course", "list")) assert.equal(row.content.offer.gains.length, 1);
});

test("somebody sees why a job fits, the way there, and what an application shows", async () => {
  for (const skill of ["carry out wound care", "welding"]) {
    const file = join(nurse.folder, `${skill}.json`);
    hospital.run("issue", "--to", nurse.run("status").did, "--skill", skill, "--level", "4", "--out", file);
    nurse.run("import", file);
  }
  const page = await enter(chromium, nurse);
  await go(page, "/courses");
  await page.getByRole("combobox", { name: "Skill or course title" }).fill("manage staff");
  await page.keyboard.press("Escape");
  await press(page, "Search");
  await page.waitForURL(/q=/);
  for (const name of ["Leading <i>teams</i>", "Leading in a hurry"]) await until(page, page.getByRole("heading", { name }));
  assert.equal(await page.getByRole("heading", { name: "Data" }).count(), 0);
  await look(page, "courses");

  await go(page, "/jobs");
  await until(page, page.getByRole("link", { name: JOB }));
  await page.getByLabel("Country").fill("France");
  await press(page, "Search");
  await page.getByText("No jobs found").waitFor();
  await go(page, "/jobs");
  await page.getByRole("link", { name: JOB }).click();
  await press(page, "None of these");
  await page.getByText("1 of 2 requirements").waitFor();
  await page.getByRole("link", { name: "Courses that close the gap" }).click();
  await page.getByText("640 EUR and 12 days in total").waitFor();
  await page.getByText("Course options").click();
  await page.getByLabel("Choose courses by").selectOption("shortest time");
  await press(page, "Update courses");
  await page.getByText("990 EUR and 3 days in total").waitFor();
  await look(page, "job-external");
  await page.getByLabel("Include schools that are not verified").uncheck();
  await press(page, "Update courses");
  await page.getByText("Courses left out: 3").waitFor();
  await page.getByRole("link", { name: "Back to the job" }).click();
  await page.getByRole("heading", { name: "Not on your profile" }).waitFor();

  assert.equal(await page.getByRole("region", { name: "Your certificates as a file" }).getByRole("listitem").count(), 1);
  assert.deepEqual(nurse.run("credential", "disclosures"), []);
  const application = readFileSync(await save(page, "Download the file"), "utf8");
  assert.ok(application.includes("wound care") && !application.includes("weld"));
  assert.equal(nurse.run("credential", "disclosures")[0].to, hospital.run("status").did);

  const german = await enter(chromium, hospital, { locale: "de-DE" });
  await go(german, "/announce");
  await shot(german, "announce-de");
  await press(german, JOB);
  await press(german, "Zurückziehen");
  await until(page, page.getByRole("heading", { name: "This job is no longer posted" }));
  await press(german, "Data");
  await german.getByRole("button", { name: "Zurückziehen", exact: true }).click();
  await german.getByRole("heading", { name: "Data" }).waitFor({ state: "detached" });
  assert.equal(hospital.run("course", "list").length, 2);
});

test("a nurse who is not published applies, and the employer reads it under Messages", async () => {
  const employer = await enter(chromium, hospital);
  await go(employer, "/announce");
  await employer.getByRole("link", { name: "Add your organisation" }).click();
  await employer.getByLabel("Organisation name").fill("Roland <i>Park</i> Hospital");
  await employer.getByLabel("Contact e-mail or phone").fill("jobs@rolandpark.example");
  await press(employer, "Save");
  await employer.getByText("Post a job").click();
  await employer.getByLabel("Or upload the advert").setInputFiles(join(CASES, "job-nurse.txt"));
  await press(employer, "Review the job");
  assert.equal(await employer.getByLabel("Pay").inputValue(), "EUR 3,900 to 4,600 a month");
  await employer.getByLabel("Hours").selectOption("Part time");
  const advert = employer.getByRole("textbox", { name: "Job advert" });
  await advert.fill(`${await advert.inputValue()}\nFree <b>parking</b>.`);
  await look(employer, "announce-advert");
  await press(employer, "Post this job");

  const claims = ["infection control=3", "monitor patient's vital signs=4", "nurse responsible for general care=4"];
  nurse.run("profile", ...claims.flatMap((claim) => ["--claim", claim]), "--town", "Delmenhorst", "--travel", "30");
  const page = await enter(chromium, nurse);
  await go(page, "/jobs");
  await until(page, page.getByRole("link", { name: "Registered Nurse" }));
  const card = await page.locator(".job-card").first().innerText();
  for (const words of [/Roland <i>Park<\/i> Hospital \(not verified\)/, /Bremen · \d+ km away · part time · EUR 3,900/, /to check/, /New/]) {
    assert.match(card, words);
  }
  await look(page, "jobs");
  const actions = new Actions();
  await actions.do(page.getByRole("link", { name: "Registered Nurse" }).click());
  await page.getByRole("group", { name: "Which of these can you do?" }).waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /did:|knack=1|knack\.invalid/);
  await look(page, "job");
  await hospital.down();
  await press(page, "Read the advert");
  await page.getByText("The employer's computer is offline").waitFor();
  await look(page, "job-offline");
  await hospital.up(...nurse.listen);
  await press(page, "Read the advert");
  await page.getByText("Show the rest of the advert").click();
  await page.getByText("Free <b>parking</b>.").waitFor();
  await look(page, "job-advert");
  await actions.do(page.getByRole("link", { name: "Apply", exact: true }).click());
  await actions.do(page.getByLabel("Your name").fill("Maren Okafor"));
  await actions.do(page.getByLabel("E-mail or phone").fill("maren.okafor@example.org"));
  await actions.do(page.getByLabel("CV", { exact: true }).setInputFiles(join(CASES, "cv-nurse.txt")));
  await look(page, "job-apply");
  await hospital.down();
  await actions.do(press(page, "Send my application"));
  assert.equal(actions.count, 6);
  await page.getByText("Waiting to send").waitFor();
  await look(page, "job-waiting");
  const german = await enter(chromium, nurse, { locale: "de-DE" });
  await go(german, "/jobs");
  await german.getByRole("button", { name: "Bewerbung abbrechen" }).waitFor();
  await look(german, "jobs-de");

  await hospital.up(...nurse.listen);
  const messages = await enter(chromium, hospital);
  await go(messages, "/inbox");
  await until(messages, messages.getByText("Maren Okafor"));
  await messages.getByRole("link", { name: "Registered Nurse" }).click();
  await until(messages, messages.getByRole("link", { name: "Download CV" }));
  await messages.getByText("maren.okafor@example.org").first().waitFor();
  await shot(messages, "job-application-received");
  await page.reload();
  await page.getByRole("link", { name: "Open the conversation" }).waitFor();
  await go(german, (await page.getByRole("link", { name: "Open the conversation" }).getAttribute("href")) ?? "");
  await german.getByText("3.900 bis 4.600 EUR im Monat").waitFor();
  assert.doesNotMatch((await german.locator("main").textContent()) ?? "", /job application|a month/);
});

test("an applicant without a profile is not shown as lacking the job's skills", async (t) => {
  const employer = await enter(chromium, hospital);
  await go(employer, "/hire/new");
  await employer.getByLabel("Job advert").fill("Cook\nLocation: Bremen\nRequirements:\n- food safety\n- plan menus");
  for (const name of ["Read the advert", "Save and find matches"]) await press(employer, name);
  await employer.getByRole("link", { name: "Post this job" }).click();
  await press(employer, "Post this job");
  await employer.getByText("Posted until").waitFor();

  const cook = await new Home().up(...hospital.listen);
  t.after(() => cook.end());
  const page = await enter(chromium, cook);
  await go(page, "/jobs");
  await until(page, page.getByRole("link", { name: "Cook" }));
  for (const name of ["Cook", "Apply"]) await page.getByRole("link", { name, exact: true }).click();
  await page.getByLabel("Your name").fill("Cleo Sample");
  await press(page, "Send my application");
  await go(employer, "/hire/1?tab=interested");
  await until(employer, employer.getByRole("row", { name: /Cleo Sample.*Applied without a profile/ }));
  await employer.getByRole("button", { name: /^Cleo Sample/ }).click();
  await employer.locator("#detail").getByText("Applied without a profile").waitFor();
  const wrong = /no-profile|0\/\d|0 of \d|self-declared\./;
  assert.doesNotMatch(await employer.locator("main").innerText(), wrong);
  await employer.locator("#detail a.button").first().click();
  await employer.locator("#answer").waitFor();
  assert.doesNotMatch(await employer.locator("main").innerText(), wrong);
});

test("an attestor signs what was ticked of recorded work, and it counts as evidence", async () => {
  const folder = join(hospital.folder, "work");
  mkdirSync(folder);
  const lines = ["SQL", "Rust"].flatMap((skill) => [1, 2, 9].map((day) => `${skill},reports,1,2026-03-0${day}`));
  writeFileSync(join(folder, "results.csv"), ["skill,measure,value,day", ...lines, "Kubernetes,uptime,99,2026-03-01"].join("\n"));
  const page = await enter(chromium, hospital);
  await go(page, "/evidence");
  await page.getByLabel("Folder").fill(join(folder, "none"));
  await press(page, "Count");
  await page.getByRole("alert").waitFor();
  await page.getByLabel("Folder").fill(folder);
  await press(page, "Count");
  await page.getByText(/reports.* has no threshold/).waitFor();
  await page.getByText("Use my own rules", { exact: true }).click();
  const rules = ["reports", "uptime"].map((measure) => `[[measures]]\nmeasure = "${measure}"\nat_least = 1`);
  await page.getByRole("textbox", { name: /^Rules/ }).fill(rules.join("\n"));
  await press(page, "Count");
  await page.getByText("results.csv, line 4, 2026-03-09").waitFor();
  await page.getByRole("checkbox", { name: /^SQL, beginner.*Days with work: 3 of 9/ }).check();
  assert.ok(await page.getByRole("checkbox", { name: /not enough yet/ }).isDisabled());
  await page.getByLabel("Knack ID of the person").fill(hospital.run("status").did);
  await press(page, "Sign and download");
  await page.getByText("This is your own Knack ID").first().waitFor();
  await look(page, "evidence");
  await page.getByLabel("Knack ID of the person").fill(nurse.run("status").did);
  const had = nurse.run("credential", "list").length;
  nurse.run("import", await save(page, "Sign and download"));
  assert.equal(nurse.run("credential", "list").length, had + 1);

  const own = await enter(chromium, nurse);
  await go(own, "/others-see");
  await own.locator("#options > summary").click();
  await own.getByText(/^SQL.*\(Work evidence\)$/).waitFor();
  nurse.run("publish", "--present", "anyone");
  await go(page, "/find");
  await page.getByRole("combobox", { name: "Job title or skills" }).fill("SQL");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Search", exact: true }).click();
  await page.locator("dt:text-is('Evidence') + dd", { hasText: "SQL" }).waitFor();
});
