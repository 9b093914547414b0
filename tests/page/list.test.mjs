// A job's list on a laptop's screen: licences, long titles and further people. Everybody is sample data.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { Home } from "./home.mjs";
import { Hub } from "./hub.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

const TITLE = "Senior Revenue and Fixed Assets Accountant";
const SKILLS = ["Bank reconciliations", "Microsoft Excel", "Payroll", "Tax law", "Financial statements", "Budgeting", "Leading a team"];
const ADVERT = `Accountant\nLocation: Columbus, Ohio\n\nRequirements:\n- ${SKILLS.join("\n- ")}\n\nPreferred:\n- CPA license\n`;
const [guild, firm, accountant, cook] = [new Hub(), new Home(), new Home(), new Home()];
const chromium = await browser();

after(async () => {
  await chromium.close();
  await Promise.all([guild, firm, accountant, cook].map((home) => home.end()));
});

test("the licence has the first column, no row is cut off, and further people follow", async () => {
  await guild.serve();
  for (const home of [firm, accountant, cook]) {
    home.run("node", "config", "set", "fetch.allow_loopback", "true");
    await home.ask("join", guild.invite());
  }
  await guild.confirm(firm, "Sample Firm");
  await accountant.ask("profile", "--town", "Columbus, Ohio", "--claim", "accountant", "--claim", "CPA", "--title", TITLE);
  await cook.ask("profile", "--town", "Columbus, Ohio", "--claim", "cook", "--claim", "Microsoft Excel=3");
  for (const home of [accountant, cook]) await home.ask("publish");
  writeFileSync(join(firm.folder, "advert.txt"), ADVERT);
  await firm.ask("job", "save", join(firm.folder, "advert.txt"));
  await firm.ask("inquiry", "organisation", "--name", "Sample Firm", "--contact", "jobs@example.org");
  await firm.up();
  const desk = await enter(chromium, firm);
  await desk.setViewportSize({ width: 1280, height: 800 });
  await desk.goto(new URL("/hire/1", desk.url()).href);
  await shot(desk, "further");

  assert.match(await desk.locator("thead .need").first().innerText(), /CPA/);
  assert.deepEqual(await desk.locator("tbody :is(.who b, h3)").allInnerTexts(), [TITLE, "Further people", "Cook"]);
  assert.match(await desk.locator("tbody .far").first().innerText(), /miles/);
  const cut = await desk
    .locator("tbody .who :is(b, small)")
    .evaluateAll((/** @type {Element[]} */ all) => all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent));
  assert.deepEqual(cut, []);
  await accessible(desk);

  await desk.locator("tbody .tick input").first().focus();
  await desk.keyboard.press("ArrowDown");
  await desk.keyboard.press("Space");
  assert.ok(await desk.locator(".further .tick input").isChecked());
  await desk.getByRole("button", { name: "Contact 1 person" }).click();
  await desk.getByRole("button", { name: "Send to 1 person" }).waitFor();
});
