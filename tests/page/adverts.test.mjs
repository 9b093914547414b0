// From an advert without a known title to its settled requirements. The advert is sample data.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

const ADVERT = `Zorbler
Location: Leeds, United Kingdom
Salary: from £40,000 a year

Requirements:
- A degree in finance
- Three years of experience in month-end close
- CPA license to be obtained within six months
- A head for heights
- Experience with Moorepay
`;
const firm = new Home();
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  firm.run("inquiry", "organisation", "--name", "Sample Books", "--contact", "jobs@books.example");
  await firm.up();
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await firm.end();
});

test("the advert's words and the recruiter's decisions survive an edit", async () => {
  const page = await enter(chromium, firm);
  /** @param {string} name */
  const field = (name) => page.locator(`[name="${name}"]`);
  await page.goto(new URL("/hire/new", page.url()).href);
  await field("advert").fill(ADVERT);
  await page.getByRole("button", { name: "Read the advert" }).click();
  await page.getByText("Which occupation is this job?").waitFor();
  await field("occupation").fill("accountant");
  await shot(page, "advert-review");
  await page.getByRole("button", { name: "Save and find matches" }).click();
  await page.locator("#uncompared").getByText("A degree in finance").waitFor();
  await accessible(page);
  await shot(page, "advert-uncompared");

  await page.getByRole("link", { name: "Review requirements" }).click();
  await field("skill-2").fill("CPA");
  await field("skill-2").blur();
  assert.equal(await field("skill-4").inputValue(), "Moorepay");
  await shot(page, "advert-names");
  for (const [line, choice] of [
    ["CPA license", "Require it"],
    ["A degree", "Ask at interview"],
    ["Three years", "Not needed"],
    ["Moorepay", "Require it"],
  ]) {
    const group = page.getByRole("group", { name: line });
    await group.getByRole("button", { name: choice }).click();
    await group.getByRole("button", { name: "Undo" }).waitFor();
  }
  await accessible(page);
  await shot(page, "advert-settle");

  await page.goto(new URL("/hire/1/edit", page.url()).href);
  assert.equal(await field("pay").inputValue(), "from £40,000 a year");
  assert.equal(await field("required").inputValue(), "month-end close\nCPA license\nMoorepay");
  await field("text").fill(ADVERT.replace("A head for heights", "Knowledge of SQL"));
  await page.getByRole("button", { name: "Save", exact: true }).click();
  assert.equal(
    await page.locator("#uncompared").innerText(),
    "Not compared: Knowledge of SQL Ask at interview: A degree in finance Review requirements",
  );
});
