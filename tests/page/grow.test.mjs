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
  await page.goto(new URL("/jobs", page.url()).href);
  await page.getByRole("link", { name: "Skills gap" }).click();
  await page.getByRole("button", { name: "Compare" }).click();
  await page.locator("#role-fault").waitFor();
  await accessible(page);
  await page.getByRole("combobox", { name: "Job title" }).pressSequentially("special");
  await page.getByRole("option", { name: /^specialist nurse/ }).first().click();
  await page.getByRole("button", { name: "Compare" }).click();
  await page.getByText(/\d+ (requirements )?to check/).waitFor();
  await accessible(page);
  await shot(page, "grow");

  const job = join(nurse.folder, "job.txt");
  writeFileSync(job, "Ward nurse\nYou must carry out wound care, give first aid and manage staff.\n");
  const other = join(nurse.folder, "other.txt");
  writeFileSync(other, "Care at home\nWe need first aid and somebody who can manage staff.\n");
  const courses = join(nurse.folder, "courses.csv");
  writeFileSync(courses, 'title,gains,cost,days,provider\n"Leading <b>teams</b>",manage staff,"640 EUR",12,Hanse College\n');
  await page.getByRole("combobox", { name: "Job title" }).fill("");
  await page.getByText("Use job adverts and course lists").click();
  await page.getByLabel("Or upload job adverts").setInputFiles([job, other]);
  await page.getByLabel("Course list").setInputFiles(courses);
  await page.getByRole("button", { name: "Compare" }).click();
  await page.getByRole("heading", { name: "Skills in demand" }).waitFor();
  await page.getByText("The only skill missing for 2 jobs").waitFor();
  await page.getByRole("heading", { name: "Leading <b>teams</b>" }).waitFor();
  await accessible(page);
  await shot(page, "grow-jobs");
});

test("a line that was unticked is not published, and stays unticked", async () => {
  const page = await enter(chromium, nurse);
  await page.goto(new URL("/others-see", page.url()).href);
  await page.getByText("For how long, and more").click();
  await page.getByText("Leave out the job title or single skills").click();
  await page.getByRole("checkbox", { name: /first aid/ }).uncheck();
  await page.getByRole("button", { name: "Update the card" }).click();
  assert.ok(!(await page.getByRole("checkbox", { name: /first aid/ }).isChecked()));
  assert.ok(await page.getByRole("checkbox", { name: /wound care/ }).isChecked());
  await accessible(page);
  await shot(page, "untick");
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByRole("heading", { name: "Not visible yet: you are not connected" }).waitFor();
  const shown = nurse.run("preview").content.claims.length;
  assert.equal(shown, 1);
  await page.goto(new URL("/others-see", page.url()).href);
  assert.ok(!(await page.getByRole("checkbox", { name: /first aid/ }).isChecked()));
});

test("whoever has a backup begins with it, in the same window", async () => {
  const phrase = join(nurse.folder, "phrase");
  writeFileSync(phrase, "insecure passphrase for tests\n");
  const backup = join(nurse.folder, "knack.age");
  nurse.run("node", "backup", backup, "--passphrase-file", phrase);
  const fresh = new Home();
  try {
    const page = await enter(chromium, await fresh.up());
    await page.getByRole("link", { name: "Restore a backup" }).click();
    await accessible(page);
    await page.getByLabel("Backup file").setInputFiles(backup);
    await page.getByLabel("Passphrase").fill("wrong");
    await page.getByRole("button", { name: "Restore" }).click();
    await page.getByRole("alert").waitFor();
    await page.goBack();
    await page.getByLabel("Backup file").setInputFiles(backup);
    await page.getByLabel("Passphrase").fill("insecure passphrase for tests");
    await shot(page, "restore");
    await page.getByRole("button", { name: "Restore" }).click();
    await page.getByRole("heading", { name: "Nobody can find you" }).waitFor({ timeout: 60_000 });
    assert.equal(fresh.run("status").did, nurse.run("status").did);
    await page.getByRole("navigation").getByRole("link", { name: "My profile" }).click();
    await page.getByText("carry out wound care").first().waitFor();
  } finally {
    await fresh.end();
  }
});
