// The skills checklist on a job's page, on a narrow screen. Everybody is sample data.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

const ADVERT = `Maintenance Electrician
Location: Leeds, United Kingdom
Full time, 38,000 to 42,000 GBP a year

${"Sample advert. You keep the lines of our bottling plant running. ".repeat(20)}

Requirements:
- Install and repair wiring
- Read electrical wiring plans
- Test electrical equipment and find faults
- Programmable logic controllers
- First aid
`;
const [plant, electrician] = [new Home(), new Home()];
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  const advert = join(plant.folder, "advert.txt");
  writeFileSync(advert, ADVERT);
  plant.run("inquiry", "organisation", "--name", "Sample Bottling", "--contact", "jobs@bottling.example");
  plant.run("job", "publish", advert, "--until", new Date(Date.now() + 20 * 86_400_000).toISOString().slice(0, 10));
  electrician.run("profile", "--claim", "electrician");
  await plant.up();
  await electrician.up(...plant.listen);
  electrician.run("publish");
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await Promise.all([plant.end(), electrician.end()]);
});

/** @param {string} locale */
async function openJob(locale) {
  const page = await enter(chromium, electrician, { locale, viewport: { width: 360, height: 740 } });
  const link = page.getByRole("link", { name: "Maintenance Electrician" });
  const end = Date.now() + 60_000;
  do await page.goto(new URL("/jobs", page.url()).href);
  while (!(await link.count()) && Date.now() < end);
  await link.click();
  await page.locator("#requirements").waitFor();
  return page;
}

/**
 * @param {import("playwright-core").Page} page
 * @param {string} name
 */
async function look(page, name) {
  await accessible(page);
  await shot(page, name);
  assert.ok(Number(await page.evaluate("document.documentElement.scrollWidth")) <= 360);
  const screens = Number(await page.evaluate("document.documentElement.scrollHeight / innerHeight"));
  assert.ok(screens <= 3, `${name}: ${screens} screens`);
}

test("a job's page asks in at most three screens, and an answer can be taken back", async () => {
  const page = await openJob("en-GB");
  await page.getByRole("button", { name: "Read the advert" }).click();
  await page.getByText("Show the rest of the advert").waitFor();
  assert.equal(await page.getByRole("checkbox", { checked: true }).count(), 0);
  await look(page, "checklist-job");
  const german = await openJob("de-DE");
  await german.getByRole("group", { name: "Was davon können Sie?" }).waitFor();
  await look(german, "checklist-job-de");

  const aid = page.getByRole("checkbox", { name: /^First aid/ });
  await aid.check();
  await page.getByRole("button", { name: "Save and publish" }).click();
  await page.getByText(/^1 of \d requirements/).waitFor();
  await look(page, "checklist-answered");
  await page.getByRole("link", { name: "Change my answers" }).click();
  await aid.uncheck();
  await look(page, "checklist-answers");
  await page.locator("#answers").getByRole("button", { name: "Save and publish" }).click();
  await page.getByText(/^0 of \d requirements/).waitFor();
  assert.equal(await page.locator(".unpublished").count(), 0);
  assert.equal(electrician.run("profile").claims.length, 1);
});
