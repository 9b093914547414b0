// The whole loop, as three people walk it: gap, course, certificate, a project staffed by that certificate, its outcome, found again.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const CASES = join(import.meta.dirname, "cases");
const [HOSPITAL, SCHOOL, COURSE] = ["Roland Park Hospital", "Weser Nursing School", "Ward Management Certificate"];
const [PROJECT, POSITION, EARNED] = ["Open the <b>day surgery</b> unit", "Ward lead", "project management"];
/** A DID, a peer id, or the id of a contract. */
const IDENTIFIER = /did:|12D3Koo|[0-9a-f]{32}/;

const homes = [new Home(), new Home(), new Home()];
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Page} */
let employer;
/** @type {Page} */
let school;
/** @type {Page} */
let nurse;

before(async () => {
  [chromium] = await Promise.all([browser(), homes[0].up()]);
  await Promise.all(homes.slice(1).map((home) => home.up(...homes[0].listen)));
  [employer, school, nurse] = await Promise.all(homes.map((home) => enter(chromium, home)));
});

after(async () => {
  await chromium?.close();
  await Promise.all(homes.map((home) => home.end()));
});

/**
 * Every text that anybody enters goes through here.
 * @param {Page} page
 * @param {string} label
 * @param {string} text
 */
async function type(page, label, text) {
  assert.doesNotMatch(text, IDENTIFIER);
  const field = page.getByLabel(label, { exact: true }).and(page.locator("input, textarea")).first();
  await field.fill(text);
  await field.blur();
}

/**
 * @param {Page} page
 * @param {string} label
 * @param {string} text
 */
function upload(page, label, text) {
  assert.doesNotMatch(text, IDENTIFIER);
  return page.getByLabel(label).setInputFiles({ name: "list.csv", mimeType: "text/csv", buffer: Buffer.from(text) });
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

/**
 * @param {Page} page
 * @param {string} name
 */
const menu = (page, name) => page.getByRole("navigation").getByRole("link", { name }).click();

/**
 * The screen shows no identifier and no command.
 * @param {Page} page
 * @param {string} name
 */
async function read(page, name) {
  await page.waitForLoadState();
  await shot(page, `loop-${name}`);
  const text = await page.locator("main").innerText();
  assert.doesNotMatch(text, IDENTIFIER, name);
  assert.doesNotMatch(text, /`|knack [a-z]|Unnamed|project-[a-z]/, name);
  return text;
}

/**
 * The same, and it is accessible.
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  const text = await read(page, name);
  await accessible(page);
  assert.ok((await page.locator(".main-action:visible").count()) <= 1, name);
  return text;
}

/** @param {string} words */
async function search(words) {
  await menu(employer, "Search");
  await type(employer, "Job title or skills", words);
  await press(employer, /^Search$/);
  await employer.locator("#found").waitFor();
}

/** She publishes what is new, and waits until the employer's search has it. */
async function publish(/** @type {string} */ words) {
  await press(nurse, "Publish my profile");
  await nurse.getByRole("heading", { name: "You can be found until" }).waitFor();
  for (const end = Date.now() + 30_000; ; ) {
    await search(words);
    if ((await employer.locator(".match").count()) > 0) return;
    assert.ok(Date.now() < end, `the employer finds ${words}`);
  }
}

test("a nurse sees what she lacks for a posted job, and the course that teaches it", async () => {
  await press(employer, "Hire people");
  await type(employer, "Job advert", readFileSync(join(CASES, "job-charge-nurse.txt"), "utf8"));
  await type(employer, "Organisation name", HOSPITAL);
  await type(employer, "Contact e-mail or phone", "jobs@rolandpark.example");
  await press(employer, "Read the advert");
  await press(employer, "Save and find matches");
  await follow(employer, "Post this job");
  await press(employer, "Post this job");

  await press(school, /^Issue certificates/);
  await menu(school, "Courses");
  await follow(school, "Add your organisation");
  await type(school, "Organisation name", SCHOOL);
  await type(school, "Contact e-mail or phone", "office@weser-school.example");
  await press(school, "Save");
  await upload(school, "Course list", `Course,Skills,Price,Days\n${COURSE},manage budgets,640 EUR,12\n`);
  await press(school, "Review the courses");
  await press(school, "Post these courses");

  await press(nurse, "Find work");
  await follow(nurse, "Continue");
  await nurse.getByLabel("Choose my CV").setInputFiles(join(CASES, "cv-nurse.txt"));
  await press(nurse, "Continue with these words");
  await publish("nurse");
  await menu(nurse, "Jobs");
  await until(nurse, nurse.getByRole("link", { name: "Charge Nurse" }));
  await follow(nurse, "Charge Nurse");
  await nurse.getByRole("checkbox", { name: /Registered Nurse licence/ }).check();
  await press(nurse, "Save and publish");
  await nurse.getByRole("heading", { name: "Not on your profile" }).waitFor();
  const job = await read(nurse, "gap");
  assert.match(job, /2 of 3 requirements/);
  assert.match(job, /Not on your profile\s+manage budgets/i);
  await follow(nurse, "Courses that close the gap");
  await until(nurse, nurse.locator("#way").getByRole("heading", { name: COURSE }));
  assert.match(await read(nurse, "path"), /Weser Nursing School \(not verified\) · 640 EUR, 12 days/);
  await follow(nurse, "Back to the job");
  await follow(nurse, "Find a course: manage budgets");
  await nurse.getByRole("heading", { name: COURSE }).waitFor();
});

test("the school awards its certificate to her name, and she collects it and closes the gap", async () => {
  await menu(school, "Certificates");
  await type(school, "Title", COURSE);
  await type(school, "Skills (optional)", "manage budgets");
  await upload(school, "Upload your class list", "Name,E-mail\nMaren Okafor,maren.okafor@example.org\n");
  await press(school, "Preview");
  await press(school, "Issue 1 certificate");
  await follow(school, "Maren Okafor");
  await follow(school, "Print");
  const code = await school.locator(".certificate code").innerText();
  await school.goBack();

  await menu(nurse, "My profile");
  await follow(nurse, "Collect a certificate");
  await type(nurse, "Collection code", code);
  await press(nurse, "Collect my certificate");
  await nurse.getByText(`${COURSE} from ${SCHOOL} (not verified)`).waitFor();
  await menu(nurse, "Jobs");
  await nurse.getByText("3 of 3 requirements").waitFor();

  await search(COURSE);
  assert.equal(await employer.locator(".match").count(), 0, "nothing is published without her");
  await follow(nurse, "Review and publish");
  const proof = nurse.getByRole("checkbox", { name: /show as verified at once/ });
  assert.equal(await proof.isChecked(), false, "a profile for everybody has only the proofs that she ticks");
  await proof.check();
  await publish(COURSE);
  assert.match(await read(employer, "found-by-certificate"), /Certificate from an issuer that you have not verified.*Ward Management Certificate/s);
});

test("she trusts the school from its certificate, and the employer from its course, by name", async () => {
  await menu(school, "Organisation");
  const code = await school.locator("#check-code").innerText();
  await look(school, "organisation");

  await menu(nurse, "My profile");
  await nurse.locator("#certificates summary").first().click();
  await nurse.getByText("Do you trust this issuer?").click();
  assert.ok((await look(nurse, "trust-certificate")).includes(code));
  await press(nurse, "Trust this issuer");
  await nurse.getByText(`Issued by ${SCHOOL} on`).waitFor();

  await follow(employer, "More tools");
  await employer.getByRole("main").getByRole("link", { name: "Courses" }).click();
  await employer.getByText("Do you trust this school?").click();
  const question = await look(employer, "trust-course");
  assert.ok(question.includes(code) && question.includes("Anybody can claim a name"), question);
  await press(employer, "Trust this issuer");
  await employer.getByRole("heading", { name: COURSE }).waitFor();
  await employer.getByText(SCHOOL, { exact: true }).waitFor();
});

test("the employer staffs a project by that certificate, with an invitation from the search results", async () => {
  await menu(employer, "Projects");
  await look(employer, "projects-none");
  await follow(employer, "New project");
  await type(employer, "Project title", PROJECT);
  await type(employer, "Position", POSITION);
  await type(employer, "Skills earned", "projcet managment zz");
  await press(employer, "Add another position");
  await employer.getByRole("group", { name: "Position 2" }).waitFor();
  await press(employer, "Create project");
  await employer.getByRole("heading", { name: "There are 3 problems" }).waitFor();
  await look(employer, "project-faults");
  await type(employer, "Required certificates", COURSE);
  await type(employer, "Skills earned", EARNED);
  await employer.getByRole("checkbox", { name: SCHOOL }).check();
  await press(employer, "Create project");
  await employer.getByRole("heading", { name: PROJECT }).waitFor();
  await look(employer, "project-created");

  await press(employer, "Find people for this position");
  await employer.getByRole("checkbox", { name: /^Select Candidate/ }).check();
  await press(employer, "Contact 1 person");
  await type(employer, "Job title", POSITION);
  assert.equal(await employer.getByLabel("Invite to a project").locator(":checked").textContent(), PROJECT);
  await look(employer, "contact");
  await press(employer, "Send request");

  await menu(nurse, "Messages");
  await until(nurse, nurse.getByRole("link", { name: POSITION }));
  await follow(nurse, POSITION);
  await look(nurse, "invitation");
  await follow(nurse, "I'm interested");
  await type(nurse, "Your name", "Maren Okafor");
  await press(nurse, "Send my reply");
  await menu(employer, "Messages");
  await follow(employer, POSITION);
  await until(employer, employer.locator("#write textarea"));
  await type(employer, "Your message", "Thank you. Please apply by Friday.");
  await employer.getByLabel("Invite to a project").selectOption({ label: PROJECT });
  await look(employer, "conversation");
  await press(employer, "Send");
  const again = nurse.getByRole("log").getByRole("button", { name: "Open project" });
  await until(nurse, again);
  await again.click();
  await nurse.getByText(`You have: ${COURSE}`).waitFor();
  const offered = await look(nurse, "project-invited");
  assert.ok(offered.includes(`${HOSPITAL} (not verified)`) && offered.includes(`Accepts certificates from ${SCHOOL}.`), offered);
  await press(nurse, "Apply for this position");
  await nurse.getByText("You have applied").waitFor();
  assert.equal(await nurse.getByRole("button", { name: "Apply for this position" }).count(), 0);

  await menu(employer, "Projects");
  await follow(employer, PROJECT);
  await until(employer, employer.getByRole("listitem").getByText("Maren Okafor"));
  assert.match(await look(employer, "project-applicant"), /Maren Okafor\s+Requirements met\s+Ward Management Certificate/);
  await press(employer, "Assign position");
  await until(nurse, nurse.getByText("You are on the team"));
  await nurse.getByText("Fully staffed").waitFor();
});

test("they finish, and the employer's search finds her by what she earned, proven", async () => {
  await press(employer, "Mark as completed");
  await employer.getByText("0 of 1 confirmations").waitFor();
  await menu(nurse, "Home");
  await until(nurse, nurse.getByText("Confirm that it is completed"));
  await look(nurse, "home");
  await follow(nurse, PROJECT);
  await press(nurse, "Confirm completion");
  await until(employer, employer.getByText("Completed", { exact: true }));
  await until(nurse, nurse.getByText("You earned a certificate"));
  await look(nurse, "project-complete");

  await search(EARNED);
  assert.equal(await employer.locator(".match").count(), 0);
  // The award may have arrived in the live part of a page whose banner is older.
  await until(nurse, nurse.getByRole("link", { name: "Review and publish" }));
  await follow(nurse, "Review and publish");
  await nurse.getByText("For how long, and more").click();
  await nurse.getByText("Who gets your certificates?").first().click();
  await nurse.getByRole("radio", { name: "Anyone who asks" }).check();
  await publish(EARNED);
  await employer.getByText("Why this match?").click();
  const found = await look(employer, "found-again");
  assert.ok(!found.includes("Maren Okafor"), "her name stays in her conversation");
  assert.ok(found.includes(`${EARNED} (Verified by ${HOSPITAL})`), found);
  await employer.getByRole("heading", { name: `${PROJECT}: ${POSITION}, ${HOSPITAL}` }).waitFor();
  await employer.locator(".match .side .tag.good").getByText("Signature valid; issued by you").waitFor();
});

test("the project's screens are in German too", async () => {
  await menu(employer, "Projects");
  await press(employer, "Deutsch");
  await follow(employer, PROJECT);
  assert.match(await read(employer, "project-de"), /Abgeschlossen.*Projektmanagement/s);
  await menu(employer, "Projekte");
  await follow(employer, "Neues Projekt");
  assert.match(await read(employer, "project-new-de"), /Erforderliche Nachweise/);
});
