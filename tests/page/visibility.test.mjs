// What the web UI says about being found, on a node that is alone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

test("an unconnected profile is not called visible, and the draft stands apart from what is published", async (t) => {
  const nurse = new Home();
  t.after(() => nurse.end());
  await nurse.up();
  const chromium = await browser();
  t.after(() => chromium.close());
  nurse.run("profile", "--claim", "wound care=4", "--claim", "palliative care=4");
  nurse.run("publish");
  nurse.run("profile", "--drop", "palliative care");

  const page = await enter(chromium, nurse);
  await page.getByRole("heading", { name: "Not visible yet: you are not connected" }).waitFor();
  await accessible(page);
  await shot(page, "unconnected");

  await page.getByRole("navigation").getByRole("link", { name: "What others see" }).click();
  assert.match(await page.getByRole("region", { name: "Published now" }).innerText(), /palliative care/);
  assert.doesNotMatch(await page.getByRole("region", { name: "Draft" }).innerText(), /palliative care/);
  await accessible(page);
  await shot(page, "draft");
});
