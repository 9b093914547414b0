// The page in a real browser: what people do on it, without a typed command, and what others cannot do to it.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home, knack } from "./home.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

/** Text that would do something if it were taken for markup, a quoted value or a formula. */
const STRANGE = `=1+1"><img src=x onerror="document.title='broken'">`;

/** @type {Home} */
let school;
/** @type {Home} */
let nurse;
/** @type {Home} */
let clinic;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  [school, nurse, clinic] = [new Home(), new Home(), new Home()];
  await nurse.up();
  await clinic.up(nurse.listen[0]);
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await Promise.all([school, nurse, clinic].map((home) => home?.end()));
});

test("a nurse adds a badge, sees what others see, is found by a clinic, and hides", async () => {
  const page = await enter(chromium, nurse);
  await page.goto(new URL("/home", page.url()).href);
  await page.getByRole("heading", { name: "Nobody can find you" }).waitFor();
  await accessible(page);
  await shot(page, "first");

  const menu = page.getByRole("navigation");
  await menu.getByRole("link", { name: "My profile" }).click();
  await page.getByRole("link", { name: "Upload your CV or certificates" }).click();
  const badge = join(school.folder, "badge.json");
  const made = ["--skill", "carry out wound care", "--level", "4", "--achievement", STRANGE, "--out", badge];
  school.run("issue", "--to", nurse.run("status").did, ...made);
  const curriculum = join(school.folder, "cv.json");
  writeFileSync(curriculum, JSON.stringify({ basics: { name: "Ada" }, skills: [{ name: "first aid" }, { name: STRANGE }] }));
  const broken = join(school.folder, "broken.json");
  writeFileSync(broken, readFileSync(badge, "utf8").replace("z", "y"));
  await page.locator("input[type=file]").setInputFiles([badge, curriculum, broken]);
  await page.getByRole("heading", { name: "Your files" }).waitFor();
  assert.equal(await page.getByText("Added", { exact: true }).count(), 1);
  assert.equal(await page.getByText("Not added").count(), 1);
  await accessible(page);
  await shot(page, "added");
  await page.getByRole("link", { name: "Check the skills found" }).click();
  await page.getByRole("combobox", { name: "Job title", exact: true }).fill("nurse");
  await page.keyboard.press("Escape");
  await page.getByText("Experience, skills and more").click();
  assert.ok(await page.getByRole("checkbox", { name: "first aid" }).isChecked());
  await page.getByRole("combobox", { name: "Town", exact: true }).fill("Hamburg");
  await page.getByLabel("Languages").fill("German, en");
  await page.getByRole("button", { name: "Continue", exact: true }).click();
  await menu.getByRole("link", { name: "My profile" }).click();
  await page.locator("summary", { hasText: "Checks" }).first().click();
  await page.locator(".checks .good").first().waitFor();
  assert.ok((await page.getByRole("heading", { level: 3 }).allTextContents()).includes(STRANGE));
  assert.notEqual(await page.title(), "broken");
  await accessible(page);
  await shot(page, "badges");

  await page.getByRole("link", { name: "See what employers see" }).click();
  await page.getByText("carry out wound care").first().waitFor();
  await page.getByText("For how long, and more").click();
  await page.locator("summary", { hasText: "Who gets your certificates?" }).click();
  await page.getByText("Anyone who asks").click();
  await accessible(page);
  await shot(page, "others-see");
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByRole("heading", { name: "You can be found until" }).waitFor();
  await accessible(page);
  await shot(page, "visible");

  const search = await enter(chromium, clinic);
  await search.goto(new URL("/find", search.url()).href);
  await search.getByRole("combobox", { name: "Job title or skills" }).pressSequentially("wound car");
  await search.getByRole("option", { name: /carry out wound care/ }).first().click();
  await accessible(search);
  const find = () => search.getByRole("button", { name: "Search", exact: true }).click();
  await find();
  await search.getByText("Why this match?").click();
  await search.locator(".checks .good").first().waitFor();
  await accessible(search);
  await shot(search, "found");
  await search.getByText("Do you trust this issuer?").click();
  await search.getByLabel("Issuer's name").fill("School of Nursing");
  await search.getByRole("button", { name: "Trust this issuer" }).click();
  await search.getByRole("heading", { name: "School of Nursing" }).waitFor();
  await accessible(search);
  await search.goto(new URL("/find", search.url()).href);
  await search.getByRole("combobox", { name: "Job title or skills" }).fill("carry out wound care");
  await find();
  await search.getByText("Signature valid; issuer verified").waitFor();

  await page.getByRole("button", { name: "Pause" }).click();
  await page.getByRole("heading", { name: "Nobody can find you" }).waitFor();
  assert.equal(nurse.run("status").published_until, null);
  await page.getByText("1 of 1 computers have confirmed").waitFor();
  await shot(page, "hidden");
  await menu.getByRole("link", { name: "Privacy" }).click();
  await page.getByText("Stated purpose: recruitment").first().waitFor();
  await accessible(page);
  await shot(page, "seen-by");
  await find();
  await search.getByRole("heading", { name: "0 people" }).waitFor();
  await shot(search, "nobody");
});

test("what changed since it was looked at is not published", async () => {
  const page = await enter(chromium, clinic);
  clinic.run("profile", "--claim", "first aid=2");
  await page.goto(new URL("/others-see", page.url()).href);
  clinic.run("profile", "--claim", "first aid=3");
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByText("The card has changed since you looked").waitFor();
  assert.equal(clinic.run("status").published_until, null);
});

test("every screen is there in German, at once and for good", async () => {
  const page = await enter(chromium, nurse, { locale: "de-DE" });
  const paths = ["/home", "/start", "/start/title", "/inbox", "/profile", "/profile/upload", "/others-see", "/seen-by", "/grow", "/settings", "/find"];
  for (const path of [...paths, "/shortlist", "/award", "/awarded", "/simulations", "/restore"]) {
    const answer = await page.goto(new URL(path, page.url()).href);
    assert.equal(answer?.status(), 200, path);
    assert.equal(await page.locator("html").getAttribute("lang"), "de");
    await accessible(page);
  }
  await page.goto(new URL("/settings", page.url()).href);
  await shot(page, "settings-de");
  await page.getByRole("banner").getByRole("button", { name: "English" }).click();
  await page.getByRole("heading", { name: "Settings", exact: true }).waitFor();
});

test("somebody joins by an invitation, and saves a backup that can be restored", async () => {
  const friend = await enter(chromium, nurse);
  await friend.goto(new URL("/settings", friend.url()).href);
  const invitation = await friend.locator("#invite").textContent();
  const late = new Home();
  try {
    const page = await enter(chromium, await late.up());
    await page.goto(new URL("/home", page.url()).href);
    await page.getByRole("link", { name: "Paste an invitation" }).click();
    await page.getByRole("textbox", { name: "Invitation", exact: true }).fill(String(invitation));
    await page.getByRole("button", { name: "Connect", exact: true }).click();
    await page.getByText("Connected to").waitFor();
    await accessible(page);
    await shot(page, "settings");
    await page.getByLabel("Passphrase", { exact: true }).fill("insecure passphrase for tests");
    await page.getByLabel("Repeat the passphrase").fill("insecure passphrase for tests");
    await page.getByText("You have no backup yet").waitFor();
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download a backup" }).click();
    const saved = join(late.folder, "knack-backup.age");
    await (await saving).saveAs(saved);
    await page.getByText("You have no backup yet").waitFor({ state: "detached" });
    const phrase = join(late.folder, "phrase");
    writeFileSync(phrase, "insecure passphrase for tests\n");
    const restored = knack(join(late.folder, "restored"), ["node", "restore", saved, "--passphrase-file", phrase]);
    assert.equal(restored.did, late.run("status").did);
  } finally {
    await late.end();
  }
});

test("without the link nobody gets in, and a link works once", async () => {
  const link = nurse.run("open", "--print").url;
  const context = await chromium.newContext({ locale: "en-GB" });
  const page = await context.newPage();
  assert.equal((await page.goto(new URL("/profile", link).href))?.status(), 401);
  await page.getByRole("heading", { name: "Open Knack from your applications menu" }).waitFor();
  await accessible(page);
  await page.goto(link);
  await page.waitForURL((/** @type {URL} */ url) => url.pathname === "/");
  assert.equal((await page.goto(new URL("/profile", page.url()).href))?.status(), 200);
  const other = await (await chromium.newContext()).newPage();
  assert.equal((await other.goto(link))?.status(), 401);
});

test("a page of another site reads and changes nothing", async () => {
  const page = await enter(chromium, nurse);
  const target = new URL("/", page.url()).href;
  /** @type {string[]} */
  const cookies = [];
  const server = createServer((asked, answer) => {
    cookies.push(asked.headers.cookie ?? "");
    answer.setHeader("Content-Type", "text/html");
    answer.end(`<form method="post" action="${target}badges/claim"><input name="skill" value="rust"><input name="level" value="5">
      <button>Win a prize</button></form>`);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", () => resolve(undefined)));
  const address = server.address();
  assert.ok(address && typeof address === "object");
  // The same browser, and the address at which the web UI listens.
  const other = await page.context().newPage();
  await other.goto(`http://127.0.0.1:${address.port}/`);
  const read = await other.evaluate(async (/** @type {string} */ url) => {
    const outcomes = [];
    for (const mode of /** @type {const} */ (["cors", "no-cors"])) {
      const answer = await fetch(`${url}badges`, { mode, credentials: "include" }).catch(() => null);
      outcomes.push(answer ? await answer.text() : "");
    }
    return outcomes.join("");
  }, target);
  assert.deepEqual([read, ...new Set(cookies)], ["", ""]);
  await other.getByRole("button").click();
  await other.getByText("did not come from the page itself").waitFor();
  const claims = nurse.run("profile").claims.map((/** @type {{label: string}} */ claim) => claim.label);
  assert.ok(!claims.some((/** @type {string} */ label) => label.includes("Rust")), claims.join());
  server.close();
});
