// Two HR exports and a catalogue become a costed training plan, without a command. The firms are sample data.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { tool } from "./tools.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

/**
 * @param {string} name
 * @param {string[]} lines
 */
const file = (name, lines) => ({ name, mimeType: "text/csv", buffer: Buffer.from(`${lines.join("\n")}\n`) });

/**
 * @param {number} count
 * @param {(number: number) => string} line
 */
const times = (count, line) => Array.from({ length: count }, (_, number) => line(number));

const DAIRY = file("dairy.csv", [
  "Employee ID,Work Email,Department,Job Title,Skill,Proficiency",
  ...times(6, (n) => `A${n},a${n}@dairy.example,Finance,Accountant,IFRS,Advanced`),
  ...times(4, (n) => `S${n},s${n}@dairy.example,<b>IT</b>,Software Developer,Security,Expert`),
]);
const BAKERY = file("bakery.csv", [
  "Personalnummer;Name;Abteilung;Stellenbezeichnung;Excel;Python;Austritt",
  ...times(3, (n) => `${n};Erika Muster${n};Finanzen;Accountant;sehr gut;;`),
  ...times(2, (n) => `1${n};Max Muster${n};EDV;Software Developer;;gut;`),
  "20;Otto Muster;EDV;Software Developer;;gut;31.01.2020",
]);
const CATALOGUE = file("catalogue.csv", [
  "Course title,Description,Fee,Duration,Provider",
  "IFRS update,International Financial Reporting Standards for preparers of accounts.,£380,2 days,Sample College",
  'Incident response,"Detect, contain and recover from cyber security incidents.",£1600,5 days,Sample College',
]);

/** @type {Home} */
let hr;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  hr = await new Home().up();
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await hr?.end();
});

test("two exports become a merger analysis with a costed training plan", async () => {
  const page = await enter(chromium, hr);
  const show = page.getByRole("button", { name: "Show" });
  await tool(page, "Workforce planning");
  await page.getByLabel(/^One map file/).setInputFiles(CATALOGUE);
  await show.click();
  await page.locator("#maps-fault").getByText("cannot be read as a list of staff").waitFor();

  await page.getByLabel(/^One map file/).setInputFiles([DAIRY, BAKERY]);
  await page.getByLabel("Course catalogue").setInputFiles(CATALOGUE);
  await show.click();
  await page.getByRole("heading", { name: /^Training plan: .*1,140/ }).waitFor();
  await page.locator("#uncovered li").getByText(/^Security \(level: /).waitFor();
  await page.locator("#assumed summary").click();
  await page.getByText("bakery: leavers were not counted (1)").waitFor();
  await page.getByText("<b>IT</b> (4)", { exact: true }).waitFor();
  assert.equal(await page.getByText("Employer's own data, without the staff's consent").count(), 4);
  assert.doesNotMatch(await page.content(), /Muster|dairy\.example/);
  await accessible(page);

  await shot(page, "workforce-plan");
  await page.getByLabel("Security: Or type another").fill("cyber security");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Save names" }).click();
  await page.getByRole("heading", { name: "Names to check: 0" }).waitFor();
  await page.getByRole("heading", { name: /^Training plan: .*4,340/ }).waitFor();
  assert.equal(hr.run("workforce", "names")[0].name, "Security");
  await accessible(page);
  await shot(page, "merger");

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download the plan" }).click();
  assert.match(readFileSync(await (await download).path(), "utf8"), /^Incident response,Sample College,Software Developer,cyber security 3,2,/m);

  await page.getByRole("combobox", { name: "Planned job title" }).fill("IFRS");
  await page.keyboard.press("Escape");
  await show.click();
  await page.getByRole("heading", { name: /^Training plan: .*1,520/ }).waitFor();
  await page.getByRole("checkbox", { name: "IFRS: 10" }).waitFor();
  await accessible(page);
});

test("posts are counted, and a title is settled for one department", async () => {
  const page = await enter(chromium, hr);
  await tool(page, "Workforce planning");
  const posts = ["Unit,Generic Job Title,Number of Posts in FTE", "Finance,Analyst,33", "Science,Analyst,2.5", "Estates,Analyst,4"];
  await page.getByLabel(/^One map file/).setInputFiles(file("posts.csv", posts));
  await page.getByLabel("Course catalogue").setInputFiles(CATALOGUE);
  await page.getByRole("button", { name: "Show" }).click();
  await page.getByText("39.5 posts, held by at least 40 people.").waitFor();
  await page.getByText(/^No training plan was made/).waitFor();
  await accessible(page);

  await page.getByLabel("Analyst: Department").selectOption({ label: "Only in Science" });
  await page.getByLabel("Analyst: Meaning").selectOption("data analyst");
  await shot(page, "workforce-department");
  await page.getByRole("button", { name: "Save names" }).click();
  await page.getByLabel("Analyst, Science: Meaning").waitFor();
  const meaning = (/** @type {string} */ name) => page.getByLabel(`${name}: Meaning`).locator("option:checked").innerText();
  assert.match(await meaning("Analyst, Science"), /^data analyst$/i);
  assert.match(await meaning("Analyst, Finance"), /^financial analyst$/i);
  assert.equal(await meaning("Analyst"), "Decide later");
});

test("two payrolls are settled by families of titles, and compared by their usual skills", async () => {
  const page = await enter(chromium, hr);
  await tool(page, "Workforce planning");
  const head = "Department,Job Title,Headcount";
  const port = [head, "Fire,Firefighter,30", "Fire,Fire Private II,45", "Fire,Fire Private I,15", "Finance,Accountant,10"];
  const mall = [head, "Security,Security Guard,40", "Finance,Accountant,10", ...times(12, (n) => `Shops,Zone ${n + 10},1`)];
  await page.getByLabel(/^One map file/).setInputFiles([file("port.csv", port), file("mall.csv", mall)]);
  await page.getByLabel("Course catalogue").setInputFiles(file("courses.csv", ["Course title,Skills,Fee,Duration", "First aid,provide first aid,£100,1 day"]));
  await page.getByRole("button", { name: "Show" }).click();
  await page.getByText("port: 40 % of the staff have an occupation").waitFor();
  assert.ok(await page.getByLabel("Fire Private I (15)").isChecked());
  await page.getByText("Fire Private I (15) · port").waitFor();
  await page.getByLabel("Fire Private II: Meaning").selectOption("firefighter");
  await page.getByLabel("Zone 10: Meaning").selectOption({ label: "No occupation fits" });
  await accessible(page);
  await shot(page, "workforce-questions");
  await page.getByRole("button", { name: "Save names" }).click();
  await page.getByText("port: 100 % of the staff have an occupation").waitFor();
  await page.getByRole("heading", { name: /^Training plan: .*4,000.*, covers 1 of \d+ missing skills/ }).waitFor();
  await page.getByRole("cell", { name: "provide first aid (usual for firefighter, of whom port has 90)" }).waitFor();
  await page.locator("#uncovered li").getByText("fire safety regulations").waitFor();
  assert.equal(await page.locator("#unsettled").count(), 0);
  await accessible(page);
  await shot(page, "book-workforce");
});
