// The sample network in a real browser: from the association's site, a visitor alone tries each side.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { Home } from "./home.mjs";
import { Actions, accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const CASES = fileURLToPath(new URL("cases", import.meta.url));
/** How long the start may take on a busy machine. */
const START_MS = 240_000;

/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
});

/** @param {Page} page */
const banner = (page) => page.getByRole("region", { name: "Sample data" });

/**
 * @param {Page} page
 * @param {string} name
 */
const menu = (page, name) => page.locator("#menu").getByRole("link", { name }).click();

/**
 * @param {Page} page
 * @param {string} name
 */
const arrived = (page, name) => banner(page).locator("[aria-current]", { hasText: name }).waitFor({ timeout: START_MS });

/**
 * @param {Page} page
 * @param {string} name
 */
async function viewAs(page, name) {
  await banner(page).getByRole("button", { name }).click();
  await arrived(page, name);
}

/**
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await accessible(page);
  await shot(page, `sample-${name}`);
}

test("a visitor contacts sample people, gets replies, and switches to the nurse, the school and the operator", async (t) => {
  const demo = spawn(process.env.KNACK ?? "", ["--json", "demo", "--open", "--print"], { stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(demo, "exit");
  t.after(() => demo.kill("SIGTERM"));
  let said = "";
  for await (const part of demo.stdout) {
    said += part;
    if (said.includes("\n}\n")) break;
  }
  const { url, site, homes } = JSON.parse(said);
  const page = await (await chromium.newContext({ locale: "en-GB", viewport: { width: 1280, height: 800 } })).newPage();
  await page.goto(url);
  await page.getByRole("heading", { name: "Work in care, in and around Bremen" }).waitFor({ timeout: START_MS });
  await page.getByRole("listitem").filter({ hasText: "Ward Nurse" }).getByText("Confirmed by Sample Guild").waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /Private Nurse/);
  await look(page, "site");
  const door = (await banner(page).getByRole("link", { name: "Operator" }).getAttribute("href")) ?? "";
  const outsider = await fetch(door);
  assert.deepEqual([new URL(page.url()).origin, outsider.status, outsider.headers.get("refresh")], [site, 401, null]);
  await banner(page).getByRole("link", { name: "What is Knack?" }).click();
  await page.getByRole("heading", { name: "Three things to try" }).waitFor();
  await look(page, "welcome");
  await page.getByRole("button", { name: "Start as the recruiter" }).click();
  await arrived(page, "Recruiter");
  await page.getByRole("heading", { name: /^Ward Nurse/ }).waitFor();
  for (const name of [/^Matches \d+ \(2 new\)/, "Contacted 2", "Interested 2", "Shortlist 1", "Closed 1"]) {
    await page.getByRole("link", { name }).waitFor();
  }
  for (const at of [0, 1, 2]) await page.locator("tr[data-person]").nth(at).getByRole("img", { name: "Verified" }).first().waitFor();
  await page.locator("#detail li", { hasText: "Staatsexamen Pflegefachkraft" }).getByRole("img", { name: "Verified" }).waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /no public job board/);
  await look(page, "candidates");
  const stranger = await fetch(url);
  assert.equal(stranger.status, 401, "the link works once");
  const forged = await fetch(new URL("/role", url), { method: "POST", headers: { origin: new URL(url).origin }, body: "role=work" });
  assert.deepEqual([forged.status, forged.headers.get("refresh")], [401, null]);

  const actions = new Actions();
  for (const at of [0, 1]) await actions.do(page.getByRole("checkbox").nth(at).check());
  await actions.do(page.getByRole("button", { name: "Contact 2 people" }).click());
  await shot(page, "sample-contact");
  await actions.do(page.locator("main .main-action").click());
  await until(page, page.getByRole("link", { name: "Interested 4" }));
  await actions.do(page.getByRole("link", { name: "Interested 4" }).click());
  await look(page, "interested");
  await actions.do(page.getByRole("button", { name: /Lucia Ferrante/ }).click());
  await actions.do(page.locator("#detail").getByRole("link", { name: /^(Read new reply|Open conversation)/ }).click());
  await until(page, page.getByRole("link", { name: "Download CV" }));
  await page.getByText("lucia.ferrante@example.org").first().waitFor();
  t.diagnostic(`${actions.count} actions from the first screen to a reply`);
  await page.getByLabel("Your message").fill("Could we talk this week?");
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await until(page, page.getByText("Afternoons suit me best"));
  await page.getByText("Propose an interview").click();
  await page.getByLabel("Day").fill(new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10));
  await page.getByLabel("Time", { exact: true }).fill("14:00");
  await page.getByRole("button", { name: "Send the proposal" }).click();
  await until(page, page.getByRole("link", { name: "Add to calendar" }));
  await look(page, "conversation");

  await viewAs(page, "Nurse");
  await look(page, "nurse");
  await menu(page, "Jobs");
  await look(page, "jobs");
  await page.getByRole("link", { name: "Nursing Assistant" }).click();
  await page.getByRole("link", { name: "Apply", exact: true }).click();
  await page.getByLabel("Your name").fill("Maren Okafor");
  await page.getByRole("button", { name: "Send my application" }).click();
  await menu(page, "Messages");
  await until(page, page.getByRole("link", { name: "Nursing Assistant" }));
  await page.getByRole("link", { name: "Nursing Assistant" }).click();
  await until(page, page.getByText("We would like to meet you"));
  await menu(page, "Messages");
  await page.getByRole("link", { name: "Ward Nurse" }).click();
  await page.getByRole("link", { name: "I'm interested" }).click();
  await page.getByLabel("Your name").fill("Maren Okafor");
  await page.getByRole("button", { name: "Send my reply" }).click();
  await menu(page, "Jobs");
  await page.getByRole("link", { name: "Hospice Nurse" }).click();
  await page.getByRole("button", { name: "None of these" }).click();
  await page.getByText("1 of 2 requirements").waitFor();
  await look(page, "gap");
  await page.getByRole("link", { name: "Courses that close the gap" }).click();
  await page.getByRole("button", { name: /^Enrol/ }).click();
  await page.getByText("Your certificate is reserved").waitFor();
  await look(page, "enrolled");

  await page.getByRole("banner").locator("summary", { hasText: "Switch role" }).click();
  await page.getByRole("banner").getByRole("button", { name: "Issue certificates" }).click();
  await arrived(page, "School");
  await page.getByText("8 issued, 6 collected").waitFor();
  await look(page, "school");
  await page.getByRole("link", { name: "Record results" }).click();
  await page.getByRole("checkbox", { name: "Maren Okafor" }).check();
  await look(page, "results");
  await page.getByRole("button", { name: "Passed: issue certificates" }).click();
  await page.getByRole("heading", { name: "Issue certificates to these people?" }).waitFor();
  await page.getByRole("button", { name: "Passed: issue certificates" }).click();
  await page.getByText("1 certificate was issued.").waitFor();
  await menu(page, "Certificates");
  await page.getByRole("main").getByRole("link", { name: "Issue certificates" }).click();
  await page.waitForURL("**/certificates/new");
  await page.getByLabel("Title", { exact: true }).fill("Night Duty");
  await page.getByLabel("Upload your class list").setInputFiles(join(CASES, "class-list.xlsx"));
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Preview" }).click()]);
  assert.match(await page.locator("body").innerText(), /Issue 6 certificates/);
  await page.getByRole("button", { name: "Issue 6 certificates" }).click();
  await until(page, page.getByText(/6 issued, [45] collected/));

  await page.goto(new URL("/settings#join", page.url()).href);
  await page.getByLabel("Invitation", { exact: true }).fill("an invitation");
  await page.getByRole("button", { name: "Connect" }).click();
  await page.getByRole("heading", { name: "Not available with sample data" }).waitFor();
  await look(page, "unavailable");

  await viewAs(page, "Recruiter");
  await until(page, page.getByRole("link", { name: "Interested 5" }));
  await menu(page, "Jobs");
  await page.getByRole("link", { name: "Hospice Nurse" }).click();
  await until(page, page.locator("tbody .verifiers", { hasText: "palliative care" }));

  await banner(page).getByRole("link", { name: "Association’s site" }).click();
  await banner(page).getByRole("link", { name: "Operator" }).click();
  await arrived(page, "Operator");
  await page.getByRole("link", { name: /^Review ?: Nordkai Logistics/ }).waitFor();
  await look(page, "operator");
  await page.getByRole("link", { name: /^Review ?: Asks for money/ }).click();
  await page.getByRole("radio", { name: "Bar the organisation" }).check();
  await page.getByRole("textbox", { name: "Reason" }).fill("It asks for a deposit.");
  await shot(page, "sample-decision");
  await page.getByRole("button", { name: "Decide" }).click();
  await viewAs(page, "Nurse");
  await page.goto(new URL("/association", page.url()).href);
  await until(page, page.getByText("has acted on your report"));
  await menu(page, "Jobs");
  await page.getByRole("link", { name: "Hospice Nurse" }).waitFor();
  assert.doesNotMatch((await page.locator("main").textContent()) ?? "", /Private Nurse/);

  demo.kill("SIGINT");
  assert.deepEqual(await ended, [0, null]);
  assert.equal(existsSync(dirname(homes.nurse)), false, "the homes are removed");
});

test("the welcome screen starts the sample beside a real home, and it ends with that node", async (t) => {
  const home = new Home();
  t.after(() => home.end());
  await home.up();
  const page = await enter(chromium, home);
  await page.getByRole("button", { name: /^Explore with sample data/ }).click();
  await page.getByRole("progressbar").waitFor();
  await accessible(page);
  await banner(page).getByRole("link", { name: "Recruiter" }).click({ timeout: START_MS });
  await arrived(page, "Recruiter");
  const sample = new URL(page.url()).origin;

  await banner(page).getByRole("link", { name: "Back to my own data" }).click();
  await page.getByRole("link", { name: "Restore a backup" }).waitFor();
  assert.equal(home.run("status").peers, 0);
  await page.getByRole("button", { name: /^Explore with sample data/ }).click();
  await arrived(page, "Recruiter");
  assert.equal(new URL(page.url()).origin, sample, "it starts once");

  await home.down();
  assert.equal(home.node?.exitCode, 0);
});
