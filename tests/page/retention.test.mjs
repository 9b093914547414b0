// An application from its form to the decision, with the employer's period and its extension. All people are samples.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @type {(page: Page, path: string) => Promise<unknown>} */
const go = (page, path) => page.goto(new URL(path, page.url()).href);
/** @type {(page: Page, name: string) => Promise<void>} */
const press = (page, name) => page.getByRole("button", { name }).click();
/** @type {(page: Page, name: string) => Promise<void>} */
const look = async (page, name) => {
  await accessible(page);
  await shot(page, `retention-${name}`);
};

test("she applies with her CV at hand, agrees to stay longer, and reads the decision", async (t) => {
  const firm = await new Home().up();
  const [nurse, chromium] = [await new Home().up(...firm.listen), await browser()];
  t.after(() => Promise.all([chromium.close(), firm.end(), nurse.end()]));
  await firm.ask("inquiry", "organisation", "--name", "Sample Clinic", "--contact", "jobs@example.org");
  const [desk, page] = [await enter(chromium, firm), await enter(chromium, nurse)];
  await go(desk, "/hire/new");
  await desk.getByLabel("Job advert").fill("Ward Nurse\nLocation: Bremen\nRequirements:\n- wound care");
  for (const name of ["Read the advert", "Save and find matches"]) await press(desk, name);
  await desk.getByRole("link", { name: "Post this job" }).click();
  await desk.getByText("jobs@example.org").waitFor();
  await desk.getByLabel("Keep applications for").selectOption("90");
  await look(desk, "post");
  await press(desk, "Post this job");

  await go(page, "/start/cv");
  await page.locator("#files").setInputFiles(join(import.meta.dirname, "cases", "cv-nurse.txt"));
  await press(page, "Continue with these words");
  await page.waitForURL(/others-see/);
  await go(page, "/jobs");
  await until(page, page.getByRole("link", { name: "Ward Nurse" }));
  for (const name of ["Ward Nurse", "Apply"]) await page.getByRole("link", { name, exact: true }).click();
  await page.getByText("deletes your application by").waitFor();
  assert.ok(await page.getByLabel("Attach my CV: cv-nurse.txt").isChecked());
  await press(page, "Send my application");
  await page.locator("#name[aria-invalid]").fill("Maren Sample");
  const large = { name: "large.txt", mimeType: "text/plain", buffer: Buffer.alloc(4_300_000, "Sample CV. ") };
  await page.getByLabel("CV", { exact: true }).setInputFiles(large);
  await press(page, "Send my application");
  await until(page, page.getByText("Your application is sent"));
  await go(page, "/profile");
  await page.locator("#kept").getByText("cv-nurse.txt").waitFor();

  await go(desk, "/inbox/1");
  await desk.getByText("Keep it longer").click();
  await look(desk, "asking");
  await press(desk, "Ask for consent");
  await go(page, "/home");
  await until(page, page.getByText("They ask to keep your application longer"));
  await go(page, "/inbox/1");
  await look(page, "asked");
  await press(page, "Yes, keep it");
  await until(desk, desk.locator("#letters").getByText("I agree that you keep my application"));
  await press(desk, "End the conversation");
  await desk.getByRole("heading", { name: "End the conversation?" }).waitFor();
  await press(desk, "End the conversation");
  for (const [name, path] of Object.entries({ conversation: "/inbox/1", messages: "/inbox", jobs: "/jobs", home: "/home" })) {
    await go(page, path);
    await until(page, page.getByText("Not selected"));
    await look(page, name);
  }
});
