// From a hub's pasted link to an employer's search, while the member's computer is off.
import assert from "node:assert/strict";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { Home } from "./home.mjs";
import { Hub } from "./hub.mjs";
import { accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const [guild, nurse, clinic] = [new Hub(), new Home(), new Home()];
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  nurse.run("node", "config", "set", "fetch.allow_loopback", "true");
  nurse.run("profile", "--claim", "carry out wound care=4");
  [chromium] = await Promise.all([browser(), guild.serve(), nurse.up()]);
  await guild.admit(clinic);
  await clinic.up(guild.listen[0]);
});

after(async () => {
  await chromium?.close();
  await Promise.all([guild, nurse, clinic].map((home) => home.end()));
});

/**
 * @param {Page} page
 * @param {string} path
 */
const visit = (page, path) => page.goto(new URL(path, page.url()).href);

/**
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await shot(page, `hub-${name}`);
  await accessible(page);
  assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name);
}

/**
 * A part of an e-mail from the hub, by default a confirmation code.
 * @param {RegExp} [pattern]
 */
async function mailed(pattern = /in the app:\s+(\S+)\s/) {
  for (const end = Date.now() + 30_000; Date.now() < end; await setTimeout(100)) {
    const code = existsSync(guild.mails) && readFileSync(guild.mails, "utf8").match(pattern)?.[1];
    if (code) return code;
  }
  return assert.fail("no e-mail");
}

test("a pasted link makes a member, who is found while her computer is off", async () => {
  const page = await enter(chromium, nurse, { viewport: { width: 360, height: 740 } });
  await visit(page, "/start");
  await page.getByRole("textbox", { name: "Invitation" }).fill(`${guild.origin}/join#wrong`);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await page.getByText("This hub keeps no backups").waitFor();
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  assert.match(await page.locator("#invitation-fault").innerText(), /used up or expired/);
  await look(page, "start");
  await page.getByRole("textbox", { name: "Invitation" }).fill(guild.invite());
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await page.getByText("You have not joined yet").waitFor();
  await look(page, "caveat");
  assert.equal(await page.getByRole("link", { name: "Continue" }).count(), 0);
  assert.equal(guild.run("hub", "status").mailboxes, 0);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await page.getByLabel("Choose my CV").waitFor();

  await visit(page, "/others-see");
  await page.getByRole("heading", { name: "Who should not see you?" }).waitFor();
  await page.getByRole("combobox", { name: "Add an employer" }).fill("Sample Lakeside Hospital");
  await look(page, "hide");
  await page.getByRole("button", { name: "Continue" }).click();
  await page.getByText("The public sees nothing").waitFor();
  await look(page, "preview");
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByText("Last contact").waitFor();
  assert.equal(await page.getByText("Keep Knack running").count(), 0);
  await look(page, "home");

  await page.getByRole("link", { name: "Seen by" }).click();
  await page.getByText("Sample Lakeside Hospital").waitFor();
  await look(page, "seen");
  await visit(page, "/home");

  await page.getByRole("link", { name: "Hub settings" }).click();
  await page.getByLabel("Your e-mail address").fill("maren@example.org");
  await page.getByRole("button", { name: "Send me a code" }).click();
  await page.getByLabel("Code from the e-mail").fill(await mailed());
  await look(page, "settings");
  await page.getByRole("button", { name: "Confirm the address" }).click();
  await page.getByText("You get an e-mail at maren@example.org").waitFor();
  await page.getByRole("link", { name: /^Leave / }).click();
  await page.getByText("Without a hub you are reached only while Knack runs").waitFor();
  await look(page, "leave");
  await nurse.down();

  const search = await enter(chromium, clinic);
  await visit(search, "/find");
  await search.getByRole("combobox", { name: "Job title or skills" }).fill("carry out wound care");
  await search.getByLabel("Town", { exact: true }).first().press("Enter");
  await until(search, search.getByText(/\b[0-9A-Z]{3}-[0-9A-Z]{2}\b/));
});

test("an employer gets an e-mail about a reply while her computer is off", async () => {
  await clinic.down();
  await clinic.up(guild.listen[0]);
  await clinic.ask("query", "carry out wound care");
  await clinic.ask("inquiry", "send", "1", "--role", "Ward nurse", "--contact", "jobs@clinic.example");
  rmSync(guild.mails);
  const page = await enter(chromium, clinic);
  await visit(page, "/settings");
  await page.locator("#joined-hubs").getByLabel("Your e-mail address").fill("jobs@clinic.example");
  await page.getByRole("button", { name: "Send me a code" }).click();
  await page.getByLabel("Code from the e-mail").fill(await mailed(/To: <jobs@.*?in the app:\s+(\S+)\s/s));
  await look(page, "employer");
  await page.getByRole("button", { name: "Confirm the address" }).click();
  await page.getByText("You get an e-mail at jobs@clinic.example").waitFor();
  await visit(page, "/inbox");
  await until(page, page.getByText("At the hub"));
  await clinic.down();

  rmSync(guild.mails);
  await nurse.up();
  const [{ number }] = await nurse.ask("inquiry", "inbox");
  await nurse.ask("inquiry", "accept", String(number), "--name", "Sam Example", "--contact", "sam@example.org", "--bare");
  assert.doesNotMatch(await mailed(/(To: <jobs@clinic.example.*unsubscribe.*)/is), /Sam Example|Ward nurse/);
});
