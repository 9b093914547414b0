// A researcher in a real browser: from a scenario to plots and numbers.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { tool } from "./tools.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

/** @type {Home} */
let desk;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  desk = await new Home().up();
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await desk?.end();
});

test("a researcher runs a scenario, leaves, comes back to its plots, and removes them", async () => {
  const page = await enter(chromium, desk);
  await tool(page, "Simulations");
  await accessible(page);
  await shot(page, "simulations");
  await page.getByText("Attacks on trust and privacy").click();
  await page.getByRole("radio", { name: /Altered credentials.*after its level was changed\?/ }).check();
  await page.getByRole("radio", { name: /A small network without faults/ }).check();
  await page.getByLabel("Number of runs").fill("2");
  await page.getByText("Change the scenario").click();
  await page.getByLabel("Changed values").fill("population.professionals = 12");
  await page.getByRole("button", { name: "Start" }).click();
  await page.getByRole("button", { name: "Stop" }).waitFor();
  await accessible(page);
  await shot(page, "simulating");
  await page.goto(new URL("/", page.url()).href);
  await tool(page, "Simulations");
  await page.getByText("The newest results:").waitFor({ timeout: 120_000 });
  await page.getByRole("status").getByRole("link").click();
  await page.getByText("Matching people found").waitFor();
  const plot = page.locator("figure img").first();
  await plot.scrollIntoViewIfNeeded();
  await page.waitForFunction("document.querySelector('figure img').naturalWidth > 0");
  await accessible(page);
  await shot(page, "simulated");
  const saving = page.waitForEvent("download");
  await page.getByRole("link", { name: "Save the report" }).click();
  assert.equal((await saving).suggestedFilename(), "report.html");
  await page.getByRole("button", { name: "Remove these results" }).click();
  await page.getByRole("heading", { name: "Remove these results?" }).waitFor();
  await page.getByRole("button", { name: "Remove these results" }).click();
  await page.getByRole("heading", { name: "New simulation" }).waitFor();
  assert.equal(await page.getByRole("heading", { name: "Results" }).count(), 0);
});

test("a value that the scenario does not have is refused at its field", async () => {
  const page = await enter(chromium, desk);
  await page.goto(new URL("/simulations", page.url()).href);
  await page.getByText("Change the scenario").click();
  await page.getByLabel("Changed values").fill("network.colour = red");
  await page.getByRole("button", { name: "Start" }).click();
  await page.locator("#settings-fault").waitFor();
  assert.equal(await page.getByLabel("Changed values").inputValue(), "network.colour = red");
  await page.getByRole("alert").getByText("Technical details", { exact: true }).click();
  await page.getByRole("alert").getByText("colour").first().waitFor();
  await accessible(page);
});
