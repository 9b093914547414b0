// A recruiter's work on a long list, from the advert to the candidates' own screens. All people are sample data.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Crowd } from "./crowd.mjs";
import { accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {import("playwright-core").BrowserContext} Context */

const NEEDS = ["wound care", "infection control", "administer prescribed medication", "plan nursing care"];
const TOWNS = ["Bremen", "Achim", "Stuhr", "Lilienthal", "Oyten"];
const NAME = "Sam <b>Example</b>";
const INTRODUCTION = "I like <i>night</i> shifts on a surgical ward.";

const crowd = new Crowd();
const [recruiter, school] = [crowd.add(), crowd.add()];
/** Those who have all that the job needs. Their nodes run. @type {import("./home.mjs").Home[]} */
let best;
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  [chromium] = await Promise.all([browser(), recruiter.up()]);
  recruiter.run("inquiry", "organisation", "--name", "Sample Hospital", "--contact", "jobs@hospital.example");
  const others = Array.from({ length: 25 }, (_, n) => ["nurse", TOWNS[n % 5], "", "", n < 20 ? NEEDS[n % 4] : "nursing science"]);
  await crowd.publish(others, { keeper: recruiter, school });
  const own = ["--introduction", INTRODUCTION, "--career", "senior"];
  const rows = TOWNS.map((town, n) => ["nurse", town, "", n < 2 ? NEEDS[0] : "", NEEDS.join(), ...own]);
  best = await crowd.publish(rows, { keeper: recruiter, school, stay: true });
});

after(async () => {
  await chromium?.close();
  await crowd.end();
});

/** Somebody at a page, with a pointer or with a keyboard alone. */
class User {
  /**
   * @param {Page} page
   * @param {{name: string, keyboard: boolean, script: boolean}} way
   */
  constructor(page, way) {
    this.page = page;
    this.way = way;
  }

  /**
   * Moves the focus there by Tab, and within a list by the arrow keys.
   * @param {Locator} target
   */
  async reach(target) {
    const handle = await target.elementHandle();
    for (let presses = 0; presses < 200; presses += 1) {
      const key = await handle?.evaluate((/** @type {Element} */ wanted) => {
        const [here, there] = [document.activeElement?.closest("tbody tr"), wanted.closest("tbody tr")];
        const isAhead = (document.activeElement?.compareDocumentPosition(wanted) ?? 0) & Node.DOCUMENT_POSITION_PRECEDING ? 0 : 1;
        if (document.activeElement === wanted) return "";
        return (here && there && here !== there ? ["ArrowUp", "ArrowDown"] : ["Shift+Tab", "Tab"])[isAhead];
      });
      if (!key) return;
      await this.page.keyboard.press(key);
    }
    assert.fail(`the keyboard does not reach ${target}`);
  }

  /**
   * Presses a button or follows a link, and waits for the next page or the file.
   * @param {Locator} target
   * @param {"load" | "download"} [next]
   */
  async go(target, next = "load") {
    if (this.way.keyboard) await this.reach(target);
    const arrives = next === "load" ? this.page.waitForEvent("load").then(() => undefined) : this.page.waitForEvent("download");
    await (this.way.keyboard ? this.page.keyboard.press("Enter") : target.click());
    const file = await arrives;
    return file ? readFileSync(await file.path(), "utf8") : "";
  }

  /** @param {string | RegExp} name */
  press(name) {
    return this.go(this.page.getByRole("button", { name }).first());
  }

  /** @param {string | RegExp} name @param {"load" | "download"} [next] */
  follow(name, next) {
    return this.go(this.page.getByRole("main").getByRole("link", { name }).first(), next);
  }

  /** Ticks or unfolds. @param {Locator} target */
  async toggle(target) {
    if (!this.way.keyboard) return target.click();
    await this.reach(target);
    await this.page.keyboard.press("Space");
  }

  /** @param {Locator} field @param {string} text @param {string} [keys] What is typed into a field of several parts. */
  async enter(field, text, keys) {
    if (!this.way.keyboard) return field.fill(text);
    await this.reach(field);
    await (keys ? this.page.keyboard.type(keys) : this.page.keyboard.insertText(text));
  }

  /** @param {string} name */
  async look(name) {
    const { page, way } = this;
    assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name);
    if (way.script) await accessible(page);
    if (way.name === "wide") await shot(page, `desk-${name}`);
  }
}

const WAYS = [
  { name: "wide", title: "Ward Nurse", width: 1280, keyboard: true, script: true },
  { name: "narrow", title: "Night Nurse", width: 360, keyboard: true, script: true },
  { name: "plain", title: "Staff Nurse", width: 1280, keyboard: false, script: false },
];

for (const [round, way] of WAYS.entries()) {
  const how = `at ${way.width} px, ${way.keyboard ? "by keyboard alone" : "without JavaScript"}`;
  test(`from an advert through 30 matches, five contacts, an interview and an export to a filled position, ${how}`, async () => {
    const options = { viewport: { width: way.width, height: 800 }, javaScriptEnabled: way.script };
    const page = await enter(chromium, recruiter, options);
    const [user, rows] = [new User(page, way), page.locator("tr[data-person]")];
    const stage = (/** @type {string} */ name) => page.getByRole("link", { name: new RegExp(`^${name}\\b`) });
    await page.goto(new URL("/hire/new", page.url()).href);
    const advert = `${way.title}, Bremen\n\nYour profile\n- ${NEEDS.join("\n- ")}\n`;
    await user.enter(page.getByRole("textbox", { name: "Job advert" }), advert);
    await user.press("Read the advert");
    await user.look("review");
    await user.press("Save and find matches");
    await stage("Matches 30").waitFor();
    await user.look("matches");
    if (way.width === 1280) {
      const bar = (await page.locator(".below").boundingBox())?.y ?? 0;
      const boxes = await Promise.all((await rows.all()).map((/** @type {Locator} */ row) => row.boundingBox()));
      const inView = (/** @type {{y: number, height: number} | null} */ box) => box && box.y + box.height <= bar;
      assert.ok(boxes.filter(inView).length >= 8, "eight are in view");
    }
    assert.equal(await rows.first().getByRole("img", { name: /^Certificate (on request|from an issuer that you have not verified)$/ }).count(), 1);
    assert.equal(await rows.last().getByRole("img", { name: "Self-declared" }).count(), 0);
    await user.go(rows.nth(1).locator(".who button"));
    await page.locator("#detail").getByText(INTRODUCTION).waitFor();
    await user.look("person");
    if (way.width === 360) await user.follow("Back to the list");

    for (let count = 0; count < 3; count += 1) await user.go(rows.last().getByRole("button", { name: /^Not a fit/ }));
    await user.press("Undo");
    await stage("Not a fit 2").waitFor();
    await user.go(rows.nth(4).getByRole("button", { name: /^Good fit/ }));
    await rows.first().getByRole("button", { name: /^Good fit/, pressed: true }).waitFor();
    await user.press("Select best 5");
    await user.look("selected");
    await user.press(/^Contact (5|selected) people/);
    await user.press("Send to 5 people");
    for (const name of ["Matches 23", "Contacted 5"]) await stage(name).waitFor();

    const [hers, his] = await Promise.all(best.slice(round, round + 2).map((home) => enter(chromium, home, options)));
    const candidate = new User(hers, way);
    for (const theirs of [hers, his]) {
      await theirs.goto(new URL("/inbox", theirs.url()).href);
      await until(theirs, theirs.getByRole("link", { name: way.title }));
      await theirs.getByRole("link", { name: way.title }).click();
    }
    await hers.getByRole("link", { name: "I'm interested" }).click();
    // Otherwise this page's load could be taken for that of the next.
    await hers.waitForURL("**/reply");
    await hers.getByLabel("Your name").fill(NAME);
    await hers.getByLabel("E-mail or phone").fill("sam@example.org");
    await hers.getByLabel("CV", { exact: true }).setInputFiles(join(import.meta.dirname, "cases/cv-nurse.txt"));
    await candidate.press("Send my reply");
    assert.match(await hers.locator("body").innerText(), /sam@example\.org/);

    await until(page, stage("Interested 1"));
    await user.go(stage("Interested 1"));
    if (way.width === 360) await user.go(rows.locator(".who button"));
    await user.enter(page.getByRole("textbox", { name: "Notes" }), "=1+1 prefers nights");
    await user.press("Add to shortlist");
    const shortlist = page.url().replace(/&open=.*/, "");
    await user.follow(/^(Read new reply|Open conversation)/);
    await until(page, page.getByRole("link", { name: "Download CV" }));
    await page.locator(".thread").getByText("Shortlisted", { exact: true }).first().waitFor();
    assert.equal(await page.getByRole("textbox", { name: "Notes" }).inputValue(), "=1+1 prefers nights");
    assert.match(await page.locator(".talk[aria-current]").textContent() ?? "", new RegExp(`${NAME}.*${way.title}.*Shortlisted`));
    await user.enter(page.getByRole("textbox", { name: "Notes" }), way.script ? "!" : "=1+1 prefers nights");
    await user.follow("Download CV", "download");
    if (way.script) await until(page, page.locator("#note", { hasText: "!" }));
    await user.follow("Ask for a call");
    assert.match(await page.getByLabel("Your message").inputValue(), new RegExp(`^Hello ${NAME}, .*${way.title}`));
    await user.toggle(page.getByText("Propose an interview"));
    await user.enter(page.getByLabel("Day"), "2099-01-01", "01012099");
    await user.enter(page.getByLabel("Time", { exact: true }), "10:00", "1000A");
    await user.enter(page.getByLabel("Where"), "Ward 3; ask for <Kim>");
    await user.look("proposing");
    await user.press("Send the proposal");

    await until(hers, hers.getByText("You are invited to an interview"));
    await candidate.look("invited");
    await candidate.press("Accept this time");
    await until(page, page.getByRole("link", { name: "Add to calendar" }));
    await user.look("inbox");
    for (const party of [user, candidate]) {
      assert.match(await party.follow("Add to calendar", "download"), /STATUS:CONFIRMED.*LOCATION:Ward 3\\; ask for <Kim>/s);
    }

    await page.goto(shortlist);
    await user.look("shortlist");
    const dossier = await (await page.context().browser()?.newPage())?.mainFrame();
    await dossier?.setContent(await user.follow("Dossier to print", "download"));
    const printed = (await dossier?.locator("main").innerText()) ?? "";
    for (const part of [NAME, INTRODUCTION, "sam@example.org", "=1+1 prefers nights", "wound care", "Maren Okafor", "Delete this file"]) {
      assert.ok(printed.toLowerCase().includes(part.toLowerCase()), `${part} in ${printed}`);
    }
    if (dossier && way.name === "wide") await new User(dossier.page(), way).look("dossier");

    await user.follow("Position filled");
    await user.toggle(page.getByRole("checkbox", { name: NAME }));
    await user.press("Send and close the job");
    await page.getByText(`Hired: ${NAME}`).waitFor();
    await stage("Closed 4").waitFor();
    await until(his, his.getByText("The position has been filled."));
    await hers.reload();
    const home = await hers.context().newPage();
    await home.goto(new URL("/home", hers.url()).href);
    await home.getByText("Interview confirmed: Thursday, 1 January 2099").first().waitFor();
    await hers.locator("#interview").getByText("Interview confirmed").waitFor();
    assert.equal(await hers.getByText("The position has been filled.").count(), 0);
    // The next round would list a hired person last.
    if (round < WAYS.length - 1) {
      if (way.width === 360) await user.go(rows.locator(".who button"));
      await user.press("Undo hire");
      await page.getByRole("heading", { name: `Take back the hire of ${NAME}?` }).waitFor();
      await user.press("Undo hire");
      assert.equal(await page.getByText(`Hired: ${NAME}`).count(), 0);
    }
    await Promise.all(chromium.contexts().map((/** @type {Context} */ context) => context.close()));
  });
}

test("filters and orders keep to the address, and a template and the exports have their screens", async () => {
  const page = await enter(chromium, recruiter, { viewport: { width: 1280, height: 800 } });
  const [user, rows] = [new User(page, { ...WAYS[0], keyboard: false }), page.locator("tr[data-person]")];
  const { number } = recruiter.run("job", "save", join(import.meta.dirname, "cases/job-nurse.txt"));
  await page.goto(new URL(`/hire/${number}`, page.url()).href);
  await page.getByLabel("Career stage").selectOption("senior");
  await page.getByLabel("Order").selectOption("nearest");
  await user.press("Apply");
  assert.equal(await rows.count(), 5);
  /** @type {string[]} */
  const far = await rows.locator(".far").allInnerTexts();
  const distances = far.map((text) => Number(text.match(/\d+/)));
  assert.deepEqual(distances, [...distances].sort((a, b) => a - b));
  await user.go(rows.first().getByRole("button", { name: /^Not a fit/ }));
  assert.equal(await rows.count(), 4);
  await user.look("filtered");

  await page.goto(new URL("/templates", page.url()).href);
  await page.getByLabel("Name of the template").fill("<Thanks>");
  await page.getByLabel("Your message").fill("Thank you, {name}.");
  await user.press("Save the template");
  await page.getByRole("heading", { name: "<Thanks>" }).waitFor();
  await user.look("templates");

  await page.goto(new URL("/shortlist", page.url()).href);
  await page.getByRole("heading", { name: /^CV \d+ - \*\.txt/ }).first().waitFor();
  const files = await page.locator("#exports li").count();
  await user.look("exports");
  await user.press(/^I have deleted it/);
  assert.equal(await page.locator("#exports li").count(), files - 1);
});

test("a rejection closes a candidate, and an erasure request calls off an interview and names the files", async () => {
  const [page, hers] = await Promise.all([recruiter, best[0]].map((home) => enter(chromium, home)));
  const user = new User(page, { ...WAYS[0], keyboard: false });
  await page.goto(new URL("/inbox?job=Staff+Nurse", page.url()).href);
  await user.follow("Hired");
  await user.follow("Turn down");
  await user.press("Send and end the conversation");
  await page.getByRole("heading", { name: "End the conversation?" }).waitFor();
  await user.press("Send and end the conversation");
  await page.locator(".talk[aria-current] .pill.closed").waitFor();

  await best[0].ask("withdraw", "--all");
  await until(page, page.locator("#exports-due", { hasText: "asked for erasure" }));
  await hers.goto(new URL("/inbox/1", hers.url()).href);
  await hers.locator("#interview").getByText("Interview called off").waitFor();
  await user.follow("Your exports");
  await user.press(/^I have deleted all \d that are due/);
  assert.equal(await page.getByText("Delete now").count(), 0);
});
