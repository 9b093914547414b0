// What somebody lacks for a job, what others see of it, and a home that comes back from its backup: in a real browser.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

/** @type {Home} */
let nurse;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  nurse = new Home();
  nurse.run("profile", "--claim", "first aid=3", "--claim", "carry out wound care=4");
  await nurse.up();
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await nurse?.end();
});

test("somebody sees what a job asks for, which skill opens most, and which course closes the gap", async () => {
  const page = await enter(chromium, nurse);
  await page.getByRole("navigation").getByRole("link", { name: "What is missing for a job?" }).click();
  await accessible(page);
  await page.getByRole("combobox", { name: "Occupation" }).pressSequentially("special");
  await page.getByRole("option", { name: /^specialist nurse/ }).first().click();
  await page.getByRole("button", { name: "Compare" }).click();
  await page.getByText(/You have \d+ of the \d+ skills/).waitFor();
  await accessible(page);
  await shot(page, "grow");

  const job = join(nurse.folder, "job.txt");
  writeFileSync(job, "Ward nurse\nYou carry out wound care, give first aid and manage staff.\n");
  const other = join(nurse.folder, "other.txt");
  writeFileSync(other, "Care at home\nWe need first aid and somebody who can manage staff.\n");
  const courses = join(nurse.folder, "courses.csv");
  writeFileSync(courses, 'title,gains,cost,days,provider\n"Leading <b>teams</b>",manage staff,"640 EUR",12,Hanse College\n');
  await page.getByText("Use job texts, and find courses").click();
  await page.getByLabel("Or files with job texts").setInputFiles([job, other]);
  await page.getByLabel("Courses", { exact: true }).setInputFiles(courses);
  await page.getByRole("button", { name: "Compare" }).click();
  await page.getByRole("heading", { name: "Which skill opens most" }).waitFor();
  await page.getByText("All that you lack for 2 jobs").waitFor();
  await page.getByRole("heading", { name: "Leading <b>teams</b>" }).waitFor();
  await accessible(page);
  await shot(page, "grow-jobs");
});

test("a line that was unticked is not published, and stays unticked", async () => {
  const page = await enter(chromium, nurse);
  await page.goto(new URL("/others-see", page.url()).href);
  await page.getByRole("checkbox", { name: /first aid/ }).uncheck();
  await page.getByText("For specialists: the exact record").click();
  await page.getByRole("button", { name: "Look again with what I ticked" }).click();
  assert.ok(!(await page.getByRole("checkbox", { name: /first aid/ }).isChecked()));
  assert.ok(await page.getByRole("checkbox", { name: /wound care/ }).isChecked());
  await accessible(page);
  await shot(page, "untick");
  await page.getByRole("button", { name: "Show exactly this" }).click();
  await page.getByRole("heading", { name: "Not visible yet: you are not connected" }).waitFor();
  const shown = nurse.run("preview").content.claims.length;
  assert.equal(shown, 1);
  await page.goto(new URL("/others-see", page.url()).href);
  assert.ok(!(await page.getByRole("checkbox", { name: /first aid/ }).isChecked()));
});

test("whoever has a backup begins with it, in the same window", async () => {
  const phrase = join(nurse.folder, "phrase");
  writeFileSync(phrase, "seven quiet rivers\n");
  const backup = join(nurse.folder, "knack.age");
  nurse.run("backup", backup, "--passphrase-file", phrase);
  const fresh = new Home();
  try {
    const page = await enter(chromium, await fresh.up());
    await page.getByRole("link", { name: "I have a backup" }).click();
    await accessible(page);
    await page.getByLabel("Your backup file").setInputFiles(backup);
    await page.getByLabel("The passphrase you chose for it").fill("wrong");
    await page.getByRole("button", { name: "Restore it" }).click();
    await page.getByRole("alert").waitFor();
    await page.goBack();
    await page.getByLabel("Your backup file").setInputFiles(backup);
    await page.getByLabel("The passphrase you chose for it").fill("seven quiet rivers");
    await shot(page, "restore");
    await page.getByRole("button", { name: "Restore it" }).click();
    await page.getByRole("heading", { name: "Nobody can find you" }).waitFor({ timeout: 60_000 });
    assert.equal(fresh.run("status").did, nurse.run("status").did);
    await page.getByRole("navigation").getByRole("link", { name: "Skills and badges" }).click();
    await page.getByText("carry out wound care").first().waitFor();
  } finally {
    await fresh.end();
  }
});
