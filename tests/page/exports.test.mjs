// Tables as other programs export them, read and corrected in a real browser. The files are sample data.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

const CASES = join(import.meta.dirname, "cases/exports");

const school = new Home();
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {import("playwright-core").Page} */
let page;

before(async () => {
  await school.up();
  chromium = await browser();
  page = await enter(chromium, school);
});

after(async () => {
  await chromium?.close();
  await school.end();
});

/** @param {string} path */
const go = (path) => page.goto(new URL(path, page.url()).href);
/** @param {string} name */
const press = (name) => page.getByRole("button", { name, exact: true }).first().click();
/** @param {string | RegExp} text */
const see = (text) => page.getByText(text).first().waitFor();
/** @param {string} text */
const csv = (text) => ({ name: "table.csv", mimeType: "text/csv", buffer: Buffer.from(text) });

/** @param {string} name */
async function look(name) {
  await accessible(page);
  await shot(page, name);
}

/** @param {string | ReturnType<typeof csv>} file */
async function classList(file) {
  await go("/certificates/new");
  if (await page.getByLabel("School name").count()) {
    await page.getByLabel("School name").fill("Sample School");
    await page.getByLabel("School e-mail").fill("office@school.example");
  }
  await page.getByLabel("Title", { exact: true }).fill("First aid course");
  await page.getByLabel("Upload your class list").setInputFiles(typeof file === "string" ? join(CASES, file) : file);
  await press("Preview");
}

test("rows that are no people are named, and get no certificate", async () => {
  for (const [file, said] of [
    ["class-canvas.csv", "a label or a note: Points Possible"],
    ["class-classroom.csv", "a label or a note: Date"],
    ["class-teams.csv", "a second table: 3. In-Meeting Activities"],
    ["class-html.xls", "Rows with data: 3"],
    ["class-xml.xls", "Rows with data: 3"],
  ]) {
    await classList(file);
    await see(said);
    if (file.endsWith(".csv")) {
      await page.getByRole("checkbox", { name: "Everybody on this list" }).check();
      await look(file.replace(".csv", "-questions"));
      await press("Save and check again");
    }
    await page.getByRole("button", { name: "Issue 3 certificates" }).waitFor();
    await page.locator(".certificate").getByText("Ada Voigt").waitFor();
  }
  await classList("class-siblings.csv");
  await see("An earlier row has the same address");
});

test("nothing is issued until the school has chosen who passed", async () => {
  for (const [file, ticks, button] of /** @type {const} */ ([
    ["class-failed.csv", ["Result: Passed"], "Issue 1 certificate"],
    ["class-webinar.csv", ["Attended: Yes"], "Issue 2 certificates"],
    ["results.csv", ["Result: Pass", "Result: Distinction"], "Issue 2 certificates"],
  ])) {
    await classList(file);
    await page.getByRole("heading", { name: "Choose who gets a certificate" }).waitFor();
    await press("Save and check again");
    await see("Knack does not guess this");
    assert.equal(await page.getByRole("button", { name: /^Issue/ }).count(), 0);
    for (const tick of ticks) await page.getByRole("checkbox", { name: tick }).check();
    if (file === "results.csv") await look("class-outcome");
    await press("Update preview");
    await page.getByRole("button", { name: button }).waitFor();
  }
  await see("not chosen: Callum, Reddaway");
  await page.locator(".certificate").getByText("11 December 2026").waitFor();
  await look("class-chosen");
  await press("Issue 2 certificates");
  await see("2 issued, 0 collected");

  const table = csv("Who,Final score\nAda Voigt,80\nBen Okoro,20\nCleo Lind,35\n");
  await classList(table);
  await page.getByLabel("Read as: Who").selectOption("Full name");
  await page.getByLabel("Final score: At least").fill("50");
  await press("Update preview");
  await page.getByRole("button", { name: "Issue 1 certificate" }).waitFor();
  await classList(table);
  await see("Remembered from an earlier table");

  await go("/award");
  await page.getByLabel("Certificate", { exact: true }).fill("First aid");
  await page.locator("input[type=file]").setInputFiles(csv(`did,Result\n${school.run("status").did},Pass\ndid:web:b.example,Fail\n`));
  await press("Preview");
  await page.getByRole("checkbox", { name: "Result: Pass" }).check();
  await press("Update preview");
  await see("not chosen: did:web:b.example");
});

test("a remembered answer is asked again for a new value, and corrections survive turning the page", async () => {
  const rows = Array.from({ length: 102 }, (_, n) => `Sample Person ${n},p${n}@example.org,hyvä\n`).join("");
  const everybody = page.getByRole("checkbox", { name: "Everybody on this list" });
  await classList(csv(`Name,Email,Tulos\n${rows}`));
  await everybody.check();
  await press("Save and check again");
  await classList(csv(`Name,Email,Tulos\n${rows}`));
  await page.getByRole("checkbox", { name: "Leave out, Row 2", exact: true }).check();
  await press("Next");
  await page.getByRole("checkbox", { name: "Leave out, Row 103", exact: true }).check();
  // This button is offered only because turning the page has not checked the list again.
  await press("Save and check again");
  await page.getByRole("button", { name: "Issue 100 certificates" }).waitFor();
  await classList(csv(`Name,Email,Tulos\n${rows}Ada Voigt,ada@example.org,hylätty\n`));
  assert.equal(await everybody.isChecked(), false);
});

test("HR exports show their reading, and an unknown column is named", async () => {
  /** @param {Parameters<import("playwright-core").Locator["setInputFiles"]>[0]} files */
  const show = async (files) => {
    await go("/organisation");
    await page.getByLabel(/^One map file/).setInputFiles(files);
    await press("Show");
  };
  for (const [file, said] of [
    ["hr-odoo.csv", "`Advanced` is 4, `Expert` is 5"],
    ["hr-frappe.csv", "`0.8` is 4, `1.0` is 5"],
    ["hr-two-statuses.csv", "leavers were not counted (1)"],
    ["hr-rehired.csv", "leavers were not counted (1)"],
    ["payroll.csv", "Police Officer; Librarian"],
  ]) {
    await show(join(CASES, file));
    if (file !== "payroll.csv") await page.locator("#assumed summary").click();
    await see(said);
  }
  await show(["firm-a.csv", "firm-b.csv"].map((file) => join(CASES, file)));
  await see(/(100|7[5-9]|[89]\d) % of the jobs overlap/);
  await show(csv("Who,Can do\nAda,SQL\n"));
  await page.getByLabel("Read as: Can do").selectOption("Skills");
  await look("staff-columns");
  await press("Update preview");
  await page.locator("#assumed summary").click();
  await see("skills without a proficiency (1)");
});

test("a catalogue keeps its courses, and a missing price is asked for", async () => {
  /** @param {string | ReturnType<typeof csv>} file */
  const draft = async (file) => {
    await go("/announce");
    await page.locator("#courses").setInputFiles(file);
    await page.locator("form[action='/announce/courses/draft'] button").click();
  };
  await draft(join(CASES, "catalogue.csv"));
  await see("`1 - 3 Months` was read as 90 days");
  assert.equal(await page.locator("form.shown h3").count(), 5);
  await draft(csv("Course,Skills,Duration\nData,SQL,2 days\n"));
  await page.getByLabel("Price of courses that state none").fill("49 EUR");
  await look("catalogue-columns");
  await press("Update preview");
  await page.locator("form.shown").getByText(/49/).waitFor();
});

test("results count by their rate, and for one person", async () => {
  /** @param {string} folder */
  const count = async (folder) => {
    await go("/evidence");
    await page.getByLabel("Folder").fill(join(CASES, folder));
    await page.getByText("Use my own rules", { exact: true }).click();
    const rules = ['measure = "seams passing X-ray (%)"\nat_least = 95', 'measure = "CSAT (%)"\nat_least = 85\nskill = "customer service"'];
    await page.getByRole("textbox", { name: /^Rules/ }).fill(rules.map((rule) => `[[measures]]\n${rule}`).join("\n"));
    await press("Count");
  };
  await count("failing-results");
  await page.getByRole("checkbox", { name: /beginner.*Passed: 73. Failed: 213/ }).waitFor();
  await look("results-columns");
  await count("wide-results");
  await page.getByRole("checkbox", { name: /^customer service/i }).waitFor();
  await count("team-results");
  await page.locator("#person-fault").waitFor();
  await page.getByLabel("Whose results?").fill("Welder A");
  await press("Count");
  await see("Passed: 70. Failed: 0.");
});

test("a Europass PDF and a converted Word file give their skills", async () => {
  for (const [file, skill] of [
    ["europass-skills.pdf", /SQL/],
    ["europass-digital-skills.pdf", /SQL/],
    ["cv-from-html.docx", /first aid/i],
  ]) {
    await go("/profile/upload");
    await page.locator("input[type=file]").first().setInputFiles(join(CASES, String(file)));
    await page.getByText("Experience, skills and more").click();
    await page.getByRole("checkbox", { name: skill }).first().waitFor();
  }
});
