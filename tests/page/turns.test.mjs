// An organisation and a person, both sample data, take turns in a real browser: their nodes never run together.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { Hub } from "./hub.mjs";
import { tool } from "./tools.mjs";
import { accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const CASES = join(import.meta.dirname, "cases");
const CV = join(CASES, "cv-nurse.txt");

const [guild, hospital, nurse] = [new Hub(), new Home(), new Home()];
/** @type {import("playwright-core").Browser} */
let chromium;

/** @type {(page: Page, name: string) => Promise<unknown>} */
const go = (page, name) => page.goto(new URL(name, page.url()).href);
/** @type {(page: Page, name: string) => Promise<unknown>} */
const press = (page, name) => page.getByRole("button", { name }).click();
/** @type {(page: Page, name: string) => Promise<unknown>} */
const open = (page, name) => page.getByRole("link", { name }).first().click();
/** @type {(page: Page, text: string) => Promise<unknown>} */
const sees = (page, text) => until(page, page.getByText(text));

/**
 * Starts Knack, does something in its web UI, and quits.
 * @template T
 * @param {Home} home
 * @param {(page: Page) => Promise<T>} act
 */
async function turn(home, act) {
  await home.up();
  const page = await enter(chromium, home);
  try {
    return await act(page);
  } catch (error) {
    throw new Error(`${page.url()} shows:\n${await page.locator("main").innerText()}`, { cause: error });
  } finally {
    await page.context().close();
    await home.down();
  }
}

before(async () => {
  [chromium] = await Promise.all([browser(), guild.serve()]);
  for (const home of [hospital, nurse]) {
    home.run("node", "config", "set", "fetch.allow_loopback", "true");
    await turn(home, async (page) => {
      await press(page, home === hospital ? "Hire people" : "Find work");
      await go(page, "/settings");
      await page.locator("#join").getByLabel("Invitation").fill(guild.invite());
      await page.locator("#join").getByRole("button", { name: "Connect" }).click();
      await page.getByText("This hub keeps no backups").waitFor();
      await page.locator("#join").getByRole("button", { name: "Connect" }).click();
      await page.getByRole("link", { name: /^Leave / }).waitFor();
    });
  }
});

after(async () => {
  await chromium?.close();
  await Promise.all([guild, hospital, nurse].map((home) => home.end()));
});

test("a job is posted, read, applied to with a CV, and answered", async () => {
  await turn(hospital, async (page) => {
    await go(page, "/announce");
    await open(page, "Add your organisation");
    await page.getByLabel("Organisation name").fill("Sample Hospital");
    await page.getByLabel("Contact e-mail or phone").fill("jobs@hospital.example");
    await press(page, "Save");
    await page.getByText("Post a job").click();
    await page.getByLabel("Or upload the advert").setInputFiles(join(CASES, "job-nurse.txt"));
    await press(page, "Review the job");
    const advert = page.getByRole("textbox", { name: "Job advert" });
    await advert.fill(`${await advert.inputValue()}\nFree <b>parking</b>.`);
    await press(page, "Post this job");
    await page.getByText("keeps it posted while your computer is off").waitFor();
    await shot(page, "turns-posted");
  });

  nurse.run("profile", "--claim", "infection control=3", "--claim", "nurse responsible for general care=4");
  await turn(nurse, async (page) => {
    await go(page, "/jobs");
    await until(page, page.getByRole("link", { name: "Registered Nurse" }));
    await open(page, "Registered Nurse");
    await until(page, page.getByText("Show the rest of the advert"));
    await page.getByText("Show the rest of the advert").click();
    await page.getByText("Free <b>parking</b>.").waitFor();
    await open(page, "Apply");
    await open(page, "Confirm an e-mail address");
    await page.getByLabel("Your e-mail address").fill("maren.okafor@example.org");
    await press(page, "Continue");
    const code = page.getByLabel("Code from the e-mail");
    await code.waitFor();
    const mails = guild.codes("maren.okafor@example.org");
    await code.fill(mails().match(/^\d{8}(?=\r?$)/m)?.[0] ?? "");
    await page.getByLabel("Your name").fill("Maren Okafor");
    await page.getByLabel("E-mail or phone").fill("maren.okafor@example.org");
    await page.getByLabel("CV", { exact: true }).setInputFiles(CV);
    await press(page, "Send my application");
    await sees(page, "You need to do nothing more");
    await accessible(page);
    await shot(page, "turns-applied");
    for (const screen of ["/", "/seen-by"]) {
      await go(page, screen);
      await page.getByText("You need to do nothing more").waitFor();
    }
  });

  await turn(hospital, async (page) => {
    await go(page, "/inbox");
    await sees(page, "Maren Okafor");
    await open(page, "Registered Nurse");
    await until(page, page.getByRole("link", { name: "Download CV" }));
    const [download] = await Promise.all([page.waitForEvent("download"), open(page, "Download CV")]);
    assert.deepEqual(readFileSync(await download.path()), readFileSync(CV));
    await page.getByLabel("Your message").fill("Tuesday at ten?");
    await page.getByRole("button", { name: "Send", exact: true }).click();
    await sees(page, "At the hub");
    await shot(page, "turns-answered");
  });

  const [listed] = hospital.run("shortlist", "add", "--inquiry", "1");
  assert.deepEqual([listed.consent, listed.consent_until], [true, listed.kept_until]);

  await turn(nurse, async (page) => {
    await go(page, "/inbox");
    await open(page, "Registered Nurse");
    await sees(page, "Tuesday at ten?");
  });
});

test("a project goes from its invitation to the outcome badge", async () => {
  const [badge, contract] = [join(nurse.folder, "badge.json"), join(hospital.folder, "contract.toml")];
  hospital.run("issue", "--to", nurse.run("status").did, "--skill", "first aid", "--level", "4", "--out", badge);
  nurse.run("import", badge);
  const seat = `[[seats]]\nname = "lead"\nneeds = ["first aid=3"]\ngains = ["manage staff=4"]`;
  writeFileSync(contract, `title = "New ward"\nends = "30days"\nissuers = ["${hospital.run("status").did}"]\n${seat}`);
  hospital.run("team", "new", contract);

  /**
   * A turn on the project's page, which ends when the page says that Knack can be closed.
   * @type {(home: Home, act: (page: Page) => Promise<unknown>) => Promise<unknown>}
   */
  const step = (home, act) =>
    turn(home, async (page) => {
      await tool(page, "Projects");
      await until(page, page.getByRole("link", { name: "New ward" }));
      await open(page, "New ward");
      await act(page);
      await sees(page, "You can close Knack");
    });
  /** @type {(page: Page, name: string) => Promise<void>} */
  const choose = async (page, name) => {
    await until(page, page.getByRole("button", { name }));
    await press(page, name);
    await page.getByRole("button", { name }).waitFor({ state: "detached" });
  };

  const invitation = await turn(hospital, async (page) => {
    await tool(page, "Projects");
    await open(page, "New ward");
    await sees(page, "You can close Knack");
    await page.getByText("Invite others").click();
    return page.locator("#invite").evaluate((/** @type {HTMLInputElement} */ field) => field.value ?? field.textContent);
  });
  await turn(nurse, async (page) => {
    await tool(page, "Projects");
    await page.getByLabel("Project invitation").fill(invitation);
    await press(page, "Open project");
    await choose(page, "Apply for this position");
    await sees(page, "You can close Knack");
    await accessible(page);
  });
  await step(hospital, async (page) => {
    await choose(page, "Assign position");
    await page.getByLabel("Result", { exact: true }).fill("Opened on time");
    await choose(page, "Mark as completed");
    await shot(page, "turns-project");
  });
  await step(nurse, (page) => choose(page, "Confirm completion"));
  await step(hospital, (page) => sees(page, "The members get their certificates from you"));
  await turn(nurse, async (page) => {
    await tool(page, "Projects");
    await open(page, "New ward");
    await sees(page, "You earned a certificate");
  });
  assert.match(JSON.stringify(nurse.run("credential", "list")), /New ward/);
  await step(hospital, async (page) => {
    await page.getByText("Revoke this certificate").click();
    await accessible(page);
    await choose(page, "Revoke");
    await shot(page, "turns-project-revoked");
  });
  await step(nurse, (page) => sees(page, "The sponsor has revoked your certificate"));
});
