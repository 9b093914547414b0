// A project from its seats to what was earned, and an organisation in numbers: in a real browser.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { tool } from "./tools.mjs";
import { accessible, browser, enter, shot, until } from "./visit.mjs";

const CONTRACT = `
title = "Move the <b>payroll</b>"
ends = "30days"

[[seats]]
name = "migration"
needs = ["kubernetes=3"]
gains = ["migrate existing data=4"]
`;

/** @type {Home} */
let mill;
/** @type {Home} */
let ada;
/** @type {Home[]} */
const staff = [];
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  mill = await new Home().up();
  ada = await new Home().up(...mill.listen);
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await Promise.all([mill, ada, ...staff].map((home) => home?.end()));
});

test("a seat goes to who proves what it needs, and gives what it says", async () => {
  const school = await new Home().up(...mill.listen);
  staff.push(school);
  const badge = join(ada.folder, "badge.json");
  school.run("issue", "--to", ada.run("status").did, "--skill", "kubernetes", "--level", "4", "--out", badge);
  ada.run("import", badge);
  mill.run("trust", "add", school.run("status").did, "--name", "City college");
  const file = join(mill.folder, "contract.toml");
  writeFileSync(file, CONTRACT);
  const { invitation } = mill.run("team", "new", file);

  const [sponsor, member] = [await enter(chromium, mill), await enter(chromium, ada)];
  await tool(member, "Projects");
  await accessible(member);
  await member.getByLabel("Project invitation").fill("see you on Monday");
  await member.getByRole("button", { name: "Open project" }).click();
  await member.locator("#line-fault").getByText("This is not a project invitation").waitFor();
  await member.getByLabel("Project invitation").fill(`knack team join ${invitation}`);
  await member.getByRole("button", { name: "Open project" }).click();
  await until(member, member.getByText("You have: Kubernetes"));
  await member.getByRole("heading", { name: "Move the <b>payroll</b>" }).waitFor();
  await accessible(member);
  await shot(member, "project");
  await member.getByRole("button", { name: "Apply for this position" }).click();

  await tool(sponsor, "Projects");
  await sponsor.getByRole("link", { name: "Move the <b>payroll</b>" }).click();
  const give = sponsor.getByRole("button", { name: "Assign position" });
  await until(sponsor, give);
  await accessible(sponsor);
  await give.click();
  await sponsor.getByText("Fully staffed").waitFor();
  await sponsor.getByLabel("Result", { exact: true }).fill("Live <i>early</i>");
  await sponsor.getByLabel("Level reached").selectOption("5");
  await accessible(sponsor);
  await sponsor.getByRole("button", { name: "Mark as completed" }).click();
  const agree = member.getByRole("button", { name: "Confirm completion" });
  await until(member, agree);
  await member.getByText("Live <i>early</i>").waitFor();
  await accessible(member);
  await agree.click();
  await until(member, member.getByText("You earned a certificate"));
  await member.getByText("Completed", { exact: true }).waitFor();
  const award = ada.run("credential", "list").find((/** @type {any} */ row) => row.issuer === mill.run("status").did);
  assert.equal(award.skills[0].level, 5);
});

test("two organisations are compared, and nobody is named", async () => {
  const organisation = mill.run("status").did;
  const { invitation } = mill.run("workforce", "survey", organisation);
  const counted = await Promise.all(Array.from({ length: 5 }, () => new Home().up(...mill.listen)));
  staff.push(...counted);
  for (const home of counted) {
    home.run("profile", "--claim", "first aid=4");
    home.run("workforce", "consent", invitation);
  }
  for (const end = Date.now() + 30_000; mill.run("workforce", "survey", organisation).people < 5; ) assert.ok(Date.now() < end);
  mill.run("workforce", "build");
  const map = join(mill.folder, "staff.map");
  mill.run("workforce", "export", "--out", map);

  const page = await enter(chromium, ada);
  await tool(page, "Workforce planning");
  await accessible(page);
  await page.getByLabel(/^One map file/).setInputFiles(map);
  await page.getByRole("button", { name: "Show" }).click();
  await page.getByRole("cell", { name: /first aid/ }).first().waitFor();
  await accessible(page);
  await page.getByLabel(/^One map file/).setInputFiles([map, map]);
  await page.getByRole("combobox", { name: "Planned job title" }).fill("specialist nurse");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Show" }).click();
  await page.getByRole("heading", { name: "100 % of the skills overlap" }).waitFor();
  await page.getByRole("heading", { name: "Missing skills" }).waitFor();
  await accessible(page);
  await shot(page, "organisations");
});
