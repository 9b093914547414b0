// A hosted recruiter goes through twelve applicants, most of whom sent only a CV. All people are samples.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { eventually } from "./phone/phone.mjs";
import { accessible, browser, shot, until } from "./visit.mjs";
import { founded, Setting } from "./workspace.mjs";

const NEEDS = ["manage payroll", "accounting", "Microsoft Excel"];
const NAMES = ["Ada", "Ben", "Cleo", "Dan", "Eva", "Finn", "Gia", "Hal", "Ida", "Jon", "Kim", "Lev"];
const PHOTO = Buffer.from("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==", "base64");

const setting = new Setting();
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {import("playwright-core").Page} */
let page;
/** @type {import("./home.mjs").Home[]} */
const people = [];

before(async () => {
  [chromium] = await Promise.all([browser(), setting.start()]);
  const guild = await (await setting.hub()).up();
  const marta = await founded(setting, guild, "Sample Mills", "Marta");
  await marta.api("/saved-jobs", { advert: `Bookkeeper\nLocation: Leeds, United Kingdom\n\nRequirements:\n- ${NEEDS.join("\n- ")}\n` });
  await marta.api("/saved-jobs/1/posting", {});
  for (const [n, name] of NAMES.entries()) {
    const [home, cv] = [setting.home(), join(setting.folder, `${name}.${name === "Lev" ? "png" : "txt"}`)];
    const skills = NEEDS.slice(0, n < 2 ? 3 : 1);
    writeFileSync(cv, name === "Lev" ? PHOTO : `${name} Sample\n\nExperience\nBookkeeper, <i>Sample</i> Works, 2019 to 2026\n\nSkills\n- ${skills.join("\n- ")}\n`);
    await home.ask("join", (await guild.ask("hub", "invite")).link);
    if (name === "Ada") {
      await home.ask("profile", "--town", "Leeds, GB", ...["bookkeeper", ...skills].flatMap((one) => ["--claim", `${one}=4`]));
      await home.ask("publish");
    }
    await eventually(async () => JSON.stringify(await home.ask("job", "list")).includes("Bookkeeper"));
    await home.ask("job", "apply", "Bookkeeper", "--send", "--name", `${name} Sample`, "--contact", `${name}@example.org`, "--message", "I can start in May.", "--cv", cv);
    await eventually(async () => {
      await home.ask("inquiry", "inbox");
      const { candidates } = await marta.api("/saved-jobs/1/candidates?stage=interested");
      return candidates.filter((/** @type {{has_cv: boolean}} */ one) => one.has_cv).length > n;
    });
    people.push(home);
  }
  const context = await chromium.newContext({ locale: "en-GB", ignoreHTTPSErrors: true, viewport: { width: 1280, height: 800 } });
  await context.addCookies([...marta.cookies].filter(([, value]) => value).map(([name, value]) => ({ name, value, url: guild.work })));
  page = await context.newPage();
  await page.goto(`${guild.work}/hire`);
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

const row = (/** @type {string} */ name) => page.locator("tr[data-person]", { hasText: `${name} Sample` });

/** @param {string} name */
async function press(name) {
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name, exact: true }).click()]);
}

/** @param {string} name */
async function look(name) {
  await page.waitForLoadState();
  await accessible(page);
  await shot(page, `applicants-${name}`);
}

test("a job opens on its unread applicants, with each CV beside the list", async () => {
  await page.getByRole("link", { name: "Bookkeeper" }).click();
  await page.locator(".stages [aria-current]", { hasText: "Interested 12 (12 new)" }).waitFor();
  await page.waitForLoadState();
  assert.equal(await page.getByRole("img", { name: "The CV as a photo" }).evaluate((/** @type {HTMLImageElement} */ one) => one.naturalWidth), 1);
  await row("Ben").locator(".who button").click();
  await page.locator("#detail .cv").getByText("Bookkeeper, <i>Sample</i> Works").waitFor();
  assert.equal(await row("Ben").locator(".has").innerText(), "3/3");
  await look("list");
});

test("turning down ten people takes the ticks and two more actions, and each is told by name", async () => {
  for (const name of NAMES.slice(2)) await row(name).getByRole("checkbox").check();
  await press("Turn down");
  await look("turn-down");
  await press("Send to 10 people");
  await page.getByText("10 people were turned down").waitFor();
  assert.equal(await page.locator("tr[data-person]").count(), 2);
  for (const [n, home] of people.entries()) {
    if (n < 2) continue;
    await eventually(async () => (await home.ask("inquiry", "inbox"))[0].state === "ended");
    assert.match(JSON.stringify(await home.ask("inquiry", "show", "1")), new RegExp(`Hello ${NAMES[n]} Sample, thank you`));
  }
});

test("the others move on together, the hire stays on the job, and its copy knows her", async () => {
  await press("Select all");
  await page.getByLabel("Move to").selectOption("interview");
  await press("Move");
  await page.getByRole("link", { name: "Shortlist 2" }).click();
  await row("Ben").getByText("Interview", { exact: true }).waitFor();
  await look("shortlist");
  await page.getByRole("link", { name: "Position filled" }).click();
  await page.getByRole("checkbox", { name: "Ada Sample" }).check();
  await press("Send and close the job");
  await row("Ada").getByText("Hired", { exact: true }).waitFor();
  await look("filled");
  await press("Reopen job");
  await page.getByRole("link", { name: "Post this job" }).waitFor();
  await press("Copy job");
  await until(page, page.locator("tr[data-person]").getByText("Already hired"));
  await look("copy");
});

test("a hire that fell through is taken back, and the runner-up is hired in her place", async () => {
  await page.goto(new URL("/hire/1?tab=shortlist", page.url()).href);
  await press("Undo hire");
  await page.getByRole("heading", { name: /^Take back the hire of / }).waitFor();
  await press("Undo hire");
  await page.getByText("and they are told").waitFor();
  await page.getByRole("link", { name: "Position filled" }).click();
  await page.getByText("Somebody whom you turned down").click();
  await page.getByRole("checkbox", { name: "Ben Sample" }).check();
  await press("Send and close the job");
  await page.getByText("Hired: Ben Sample").waitFor();
  await row("Ada").getByText("Turned down", { exact: true }).waitFor();
});

test("an unsaved note waits beside its person, and an advert's corrections outlast a reload", async () => {
  await page.goto(new URL("/hire/1?tab=closed", page.url()).href);
  const [note, first] = [page.locator("#note"), await page.locator("#person").innerText()];
  await note.fill("Ask again in May");
  await page.locator(".stages a", { hasText: "Matches" }).click();
  await page.locator(".stages a", { hasText: "Closed" }).click();
  await page.locator(".restored").waitFor();
  assert.equal(await note.inputValue(), "Ask again in May");
  await Promise.all([page.waitForEvent("load"), page.locator("tr[data-person]", { hasNotText: first }).locator("[name=open]").first().click()]);
  assert.notEqual(await note.inputValue(), "Ask again in May");

  await page.goto(new URL("/hire/new", page.url()).href);
  await page.getByLabel("Job advert", { exact: true }).fill("Cook\nLocation: Leeds, United Kingdom\n\nRequirements:\n- plan menus\n");
  await press("Read the advert");
  await page.locator("#title").fill("Head Cook");
  await page.reload();
  await page.locator(".restored").waitFor();
  await press("Save and find matches");
  await page.getByRole("heading", { name: "Head Cook" }).waitFor();
  await page.goBack();
  await page.getByRole("heading", { name: "You have saved this job" }).waitFor();
});
