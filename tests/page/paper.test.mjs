// A photo of a sample certificate becomes a self-declared claim: in a real browser. Needs tesseract.
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

/** @type {Home} */
let home;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  home = await new Home().up();
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await home?.end();
});

test("the draft of a photo is corrected and added to the profile", async () => {
  const page = await enter(chromium, home);
  await page.goto(new URL("/profile/upload", page.url()).href);
  await page.locator("#files").setInputFiles(fileURLToPath(new URL("../cli/paper/sideways.jpg", import.meta.url)));
  await page.getByLabel("Issued by").fill("Sample College");
  await accessible(page);
  await shot(page, "paper");
  await page.getByRole("button", { name: "Add to my profile" }).click();
  const card = page.locator("#certificates li").filter({ hasText: "Welder Qualification Certificate" });
  for (const text of [/Self-declared/, /Issued by .?Sample College/, /Valid until .*2088/]) {
    await card.getByText(text).waitFor();
  }
  await accessible(page);
});

test("a file that is chosen before the page's script arrives can still be sent", async () => {
  const page = await enter(chromium, home);
  await page.route("**/page.js", async (/** @type {import("playwright-core").Route} */ route) => {
    await page.locator("#files").setInputFiles(fileURLToPath(new URL("cases/cv-nurse.txt", import.meta.url)));
    await route.continue();
  });
  await page.goto(new URL("/start/cv", page.url()).href);
  await page.unroute("**/page.js");
  await page.getByRole("button", { name: "Read my CV" }).click();
  await page.getByRole("checkbox", { name: /wound care/ }).first().waitFor();
});
