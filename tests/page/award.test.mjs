// An issuer in a real browser: from a spreadsheet to badges that verify, and one that is revoked.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

/** @type {Home} */
let school;
/** @type {Home} */
let ada;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  [school, ada] = [new Home(), new Home()];
  school.run("node", "config", "set", "issuer.status_url", "https://school.example/status");
  await school.up();
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await Promise.all([school, ada].map((home) => home?.end()));
});

test("a school corrects a table of DIDs, issues badges that verify, and revokes one", async () => {
  const page = await enter(chromium, school);
  const did = ada.run("status").did;
  const table = join(school.folder, "people.csv");

  const choose = async (/** @type {string} */ rows) => {
    writeFileSync(table, `name;did;level\n${rows}`);
    await page.locator("input[type=file]").setInputFiles(table);
    await accessible(page);
    await page.getByRole("button", { name: "Preview", exact: true }).click();
  };
  await page.goto(new URL("/certificates", page.url()).href);
  await page.getByRole("link", { name: "My list has Knack IDs" }).click();
  await page.getByLabel("Certificate", { exact: true }).fill("First aid {course}");
  const skill = page.getByRole("combobox", { name: "Skill" });
  await skill.fill("frist aidd");
  await page.getByLabel("Level").selectOption("table");
  await choose(`=cmd|x;${did};3\n`);
  await page.locator("#skill-fault").waitFor();
  assert.equal(await skill.inputValue(), "frist aidd");

  // Everything else is entered once: each refusal keeps it.
  await skill.fill("first aid");
  await choose(`=cmd|x;${did};3\nBen;did:key:z6Mk;2\n`);
  await page.getByText("Row 3: The Knack ID is missing or not valid").waitFor();
  await accessible(page);
  await shot(page, "award-faults");
  assert.deepEqual(school.run("issuer", "list"), []);

  await choose(`=cmd|x;${did};3\n`);
  await page.getByRole("heading", { name: "1 certificate is ready to issue" }).waitFor();
  await page.getByRole("rowheader", { name: "=cmd|x" }).waitFor();
  await accessible(page);
  await shot(page, "award-check");
  assert.deepEqual(school.run("issuer", "list"), []);
  await page.getByRole("button", { name: "Issue 1 certificate" }).click();
  const saving = page.waitForEvent("download");
  await page.getByRole("link", { name: "Download all (zip)" }).click();
  const saved = join(school.folder, "badges.zip");
  await (await saving).saveAs(saved);
  const imported = ada.run("import", saved);
  assert.equal(imported[0].imported.credential.credential, "First aid {course}");
  assert.equal(imported[0].imported.credential.untampered, "PASS");

  await page.getByRole("link", { name: "Recipients" }).first().click();
  await page.getByRole("heading", { name: "Issued to Knack IDs" }).waitFor();
  await accessible(page);
  await shot(page, "awarded");
  await page.locator("td summary").click();
  await page.getByRole("button", { name: /Revoke permanently/ }).click();
  await page.getByText("Revoked", { exact: true }).waitFor();
  assert.equal(school.run("issuer", "list")[0].standing, "revoked");
  const list = page.waitForEvent("download");
  await page.getByRole("link", { name: "Download list" }).first().click();
  await (await list).saveAs(join(school.folder, "list.json"));
});
