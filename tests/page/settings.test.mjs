// The first start, the menus, Settings and More tools, in a real browser.
import assert from "node:assert/strict";
import { once } from "node:events";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const GERMAN = { locale: "de-DE", viewport: { width: 360, height: 740 } };

/** @type {Home} */
let ada;
/** @type {Home} */
let friend;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  [ada, friend, chromium] = await Promise.all([new Home().up(), new Home().up(), browser()]);
});

after(async () => {
  await chromium?.close();
  await Promise.all([ada, friend].map((home) => home?.end()));
});

/**
 * @param {Page} page
 * @param {string} path
 */
const visit = (page, path) => page.goto(new URL(path, page.url()).href);

/**
 * The sentence at a field, which must be tied to it for screen readers.
 * @param {Page} page
 * @param {string} id
 */
async function fault(page, id) {
  const sentence = await page.locator(`#${id}-fault`).innerText();
  assert.match((await page.locator(`#${id}`).getAttribute("aria-describedby")) ?? "", new RegExp(`${id}-fault`));
  assert.doesNotMatch(await page.getByRole("main").innerText(), /`| --|knack /);
  return sentence;
}

test("the first start asks what to do, and each role has at most six menu entries", async () => {
  const page = await enter(chromium, ada);
  await page.getByRole("heading", { name: "What would you like to do?" }).waitFor();
  await accessible(page);
  await shot(page, "welcome");
  await page.getByRole("link", { name: "Restore a backup" }).click();
  await page.getByLabel("Backup file").setInputFiles({ name: "letter.txt", mimeType: "text/plain", buffer: Buffer.from("Dear") });
  await page.getByLabel("Passphrase").fill("insecure passphrase for tests");
  await page.getByRole("button", { name: "Restore" }).click();
  assert.match(await fault(page, "file"), /not a Knack backup/);
  await accessible(page);
  await shot(page, "restore");
  for (const [role, first] of [
    ["Hire people", "Jobs"],
    ["Issue certificates", "Certificates"],
    ["Find work", "Home"],
  ]) {
    await visit(page, "/welcome");
    await page.getByRole("button", { name: role }).click();
    await page.waitForURL((/** @type {URL} */ url) => url.pathname !== "/welcome");
    await visit(page, "/settings");
    const entries = await page.getByRole("navigation").getByRole("listitem").allInnerTexts();
    assert.ok(entries.length <= 6 && entries[0] === first, entries.join());
  }
  await accessible(page);
  await shot(page, "settings");
  await page.getByRole("link", { name: "More tools" }).click();
  await page.getByRole("heading", { name: "More tools" }).waitFor();
  await accessible(page);
  await shot(page, "tools");
  for (const link of await page.getByRole("main").getByRole("link").all()) {
    const address = new URL((await link.getAttribute("href")) ?? "", page.url()).href;
    assert.equal((await page.request.get(address)).status(), 200, address);
  }
  await page.getByRole("link", { name: "Work evidence" }).click();
  await page.getByRole("link", { name: "Read a folder" }).click();
  await page.getByLabel("Folder").fill("my work");
  await page.getByRole("button", { name: "Count" }).click();
  assert.match(await fault(page, "folder"), /full path/);
  await accessible(page);
  await shot(page, "evidence-refused");
});

test("mistakes keep the form and speak German at the field, and the right invitation connects", async () => {
  const [page, other] = [await enter(chromium, ada, GERMAN), await enter(chromium, friend)];
  await visit(page, "/settings");
  await page.getByLabel("Passwort", { exact: true }).fill("sieben stille Flüsse");
  await page.getByLabel("Passwort wiederholen").fill("sieben stille Fluesse");
  await page.getByRole("button", { name: "Sicherung herunterladen" }).click();
  assert.match(await fault(page, "again"), /stimmen nicht überein/);
  assert.ok(!(await page.content()).includes("stille"));

  const [field, connect] = [page.getByLabel("Einladung", { exact: true }), page.getByRole("button", { name: "Verbinden" })];
  await field.fill("<b>Unsinn</b>");
  await connect.click();
  assert.match(await fault(page, "invitation"), /Das ist keine Einladung/);
  assert.equal(await field.inputValue(), "<b>Unsinn</b>");
  assert.equal(await page.evaluate("document.documentElement.scrollWidth"), 360);
  await accessible(page);
  await shot(page, "settings-refused-de");

  await visit(other, "/settings");
  await other.getByText("This invitation works only on this computer").waitFor();
  await field.fill(await other.locator("#invite").innerText());
  await connect.click();
  await page.getByText("Mit 1 Computer verbunden").waitFor();
  await other.reload();
  await other.getByText("Connected to 1 computer").waitFor();
});

test("ESCO's German pack renames a skill without a restart", async () => {
  const page = await enter(chromium, ada, GERMAN);
  /** @param {string} typed */
  const offered = async (typed) => {
    const answer = await page.request.get(new URL(`/suggest?people=1&q=${typed}`, page.url()).href, {
      headers: { "accept-language": "de" },
    });
    return (await answer.json())[0]?.name;
  };
  for (const title of ["nurse", "Krankenpflegerin"]) assert.equal(await offered(title), "Pflegefachkraft");
  assert.equal(await offered("wound care"), "Wundversorgung");
  const english = "clean chimney";
  assert.equal(await offered(english), english);
  ada.run("profile", "--claim", `${english}=3`);
  await visit(page, "/profile");
  for (const fold of await page.locator("#details:not([open]) > summary").all()) await fold.click();
  await page.getByRole("link", { name: "Deutsche Namen hinzufügen" }).click();

  const [{ uri }] = ada.run("skill", "search", english);
  const buffer = Buffer.from(`conceptType,conceptUri,preferredLabel,altLabels\nKnowledgeSkillCompetence,${uri},Schornsteine säubern,\n`);
  /** @param {string} name */
  const upload = async (name) => {
    await page.getByLabel("ESCO-Paket").setInputFiles({ name, mimeType: "text/csv", buffer });
    await page.getByRole("button", { name: "Namen importieren" }).click();
  };
  await upload("skills_fr.csv");
  assert.match(await fault(page, "pack"), /nicht das deutsche ESCO-Paket/);
  await upload("skills_de.csv");
  await page.getByText("1 deutscher Name importiert").waitFor();
  assert.equal(await offered("schornsteine saeubern"), "Schornsteine säubern");
  await visit(page, "/profile");
  for (const fold of await page.locator("#details:not([open]) > summary").all()) await fold.click();
  await page.getByText("Schornsteine säubern").first().waitFor();
});

test("Quit ends the node, and the next start has the same address and a new login", async () => {
  const page = await enter(chromium, ada);
  const { origin } = new URL(ada.page);
  assert.ok(ada.node);
  const ended = once(ada.node, "exit");
  await visit(page, "/settings");
  await page.getByRole("button", { name: "Quit Knack" }).click();
  await page.getByRole("heading", { name: "Knack is shutting down" }).waitFor();
  await accessible(page);
  await shot(page, "quit");
  assert.deepEqual(await ended, [0, null]);
  await ada.up();
  assert.equal(new URL(ada.page).origin, origin);
  assert.equal((await visit(page, "/settings"))?.status(), 401);
  await accessible(page);
  await shot(page, "locked");
});
