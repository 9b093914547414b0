// Past job postings are uploaded, and charts show which skills rise and fall: in a real browser.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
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

/** Sample data: 15 new employers in each of eight weeks, of whom ever more ask for Kubernetes and ever fewer for PHP. */
function postings() {
  const lines = Array.from({ length: 120 }, (_, n) => {
    const week = Math.floor(n / 15);
    return JSON.stringify({
      "@type": "JobPosting",
      title: "Opening",
      datePosted: new Date(Date.now() - (8 - week) * 7 * 86_400_000).toISOString(),
      hiringOrganization: { name: `Sample employer ${n}` },
      jobLocation: { address: { addressCountry: "DE" } },
      description: `Requirements:\n- SQL\n- ${n % 15 < 2 * week ? "Kubernetes" : "PHP"}`,
    });
  });
  return [...lines, JSON.stringify({ "@type": "JobPosting", title: "&lt;i&gt; &amp; undated" })].join("\n");
}

test("uploaded postings become charts of what rises and falls, in English and German", async () => {
  const page = await enter(chromium, home);
  await page.goto(new URL("/tools", page.url()).href);
  await page.getByRole("link", { name: "Skill trends" }).click();
  await page.getByRole("heading", { name: "No job postings for this selection" }).waitFor();
  const file = { name: "<b>jobs.jsonl", mimeType: "application/json", buffer: Buffer.from(postings()) };
  await page.getByLabel("Files with job postings").setInputFiles(file);
  await page.getByRole("button", { name: "Import" }).click();
  await page.getByText("Job postings added: 120. Already counted: 0.").waitFor();
  await page.getByText(/<b>jobs.jsonl: posting 121 .* it has no datePosted/).waitFor();
  await page.getByRole("img", { name: /Kubernetes: 20.0\s% earlier, 73.3\s% later/ }).waitFor();
  assert.match(await page.getByRole("row", { name: /^Kubernetes/ }).innerText(), /44 postings, 44 employers.*Rising/s);
  assert.match(await page.getByRole("row", { name: /^PHP/ }).innerText(), /Falling/);
  assert.match(await page.getByRole("row", { name: /^SQL/ }).innerText(), /No clear change/);
  await accessible(page);
  await shot(page, "trends");

  const german = await enter(chromium, home, { locale: "de-DE", javaScriptEnabled: false });
  await german.goto(new URL("/trends", german.url()).href);
  await german.getByRole("img", { name: /Kubernetes verlangen: früher 20,0\s%/ }).waitFor();
  await shot(german, "trends-de");
  await german.getByLabel("Land").fill("Frankreich");
  await german.getByRole("button", { name: "Trends anzeigen" }).click();
  await german.getByRole("heading", { name: "Keine Stellenanzeigen für diese Auswahl" }).waitFor();
});
