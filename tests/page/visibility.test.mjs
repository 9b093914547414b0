// What the web UI says about being found, on a node that is alone.
import assert from "node:assert/strict";
import { join } from "node:path";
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
  await page.getByText("1 change is not published yet.").waitFor();
  await accessible(page);
  await shot(page, "unconnected");

  await page.getByRole("link", { name: "Review and publish" }).click();
  await page.getByText("Published now").click();
  assert.match(await page.locator("details", { hasText: "Published now" }).innerText(), /palliative care/);
  assert.doesNotMatch(await page.getByRole("region", { name: "What everybody sees" }).innerText(), /palliative care/);
  await accessible(page);
  await shot(page, "draft");

  // What is ticked is published only after the card has shown it.
  nurse.run("profile", "--claim", "first aid=3");
  nurse.run("publish", "--leave-out", "first aid");
  const published = () => nurse.run("status").published.claims.length;
  await page.reload();
  await page.getByRole("checkbox", { name: "first aid" }).check();
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByText("nothing was published").waitFor();
  assert.equal(published(), 1);
  assert.match(await page.locator("[aria-labelledby=shown]").innerText(), /first aid/);
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByRole("heading", { name: "Not visible yet" }).waitFor();
  assert.equal(published(), 2);

  // A certificate keeps its title, and lowers her own level only if she agrees.
  const [school, title] = [new Home(), "Wundexpertin für Hämatologie (ICW)"];
  t.after(() => school.end());
  const badge = join(school.folder, "badge.json");
  school.run("issue", "--to", nurse.run("status").did, "--skill", "wound care", "--level", "2", "--achievement", title, "--out", badge);
  nurse.run("import", badge);
  assert.match(nurse.run("preview").left_out.join(), /your level 4 of carry out wound care: its credential states 2/);
  await page.goto(new URL("/others-see", page.url()).href);
  await page.getByText("your certificate says “basic”, you say “advanced”").waitFor();
  await page.getByText(`Added: ${title}`).waitFor();
  const card = () => page.locator("[aria-labelledby=shown] .candidate").innerText();
  assert.match(await card(), /Basic: carry out wound care/);
  await accessible(page);
  await shot(page, "lower-level");
  await page.getByRole("button", { name: /^Show “advanced” as self-declared/ }).click();
  await page.getByRole("button", { name: /^Show “basic” with the certificate/ }).waitFor();
  assert.ok((await card()).includes(title));
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByRole("heading", { name: "Not visible yet" }).waitFor();
  const levels = (/** @type {{level: number}[]} */ claims) => claims.map((claim) => claim.level).sort();
  assert.deepEqual(levels(nurse.run("status").published.claims), [1, 3, 4]);
  nurse.run("profile", "--certified-level", "wound care");
  assert.deepEqual(levels(nurse.run("preview").content.claims), [1, 2, 3]);
});
