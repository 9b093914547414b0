// A phone's browser at a hub.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { Actions, accessible } from "../visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

export const CVS = join(import.meta.dirname, "../../node/hiring");
/** In the e-mail that proves a certificate's address. */
export const ADDRESS_CODE = /^([0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4})\r?$/m;

/** The folder in which `src/web/profile.js` collects the calls of an instrumented app. */
const { CALLS, SHOTS } = process.env;
const RECORD_PROGRESS = `globalThis.progress = new Set();
new MutationObserver(() => progress.add(document.querySelector("#app-status p")?.textContent ?? "")).observe(document, { subtree: true, childList: true });`;

/** A browser with empty storage and an empty cache. */
export class Phone {
  actions = new Actions();
  /** What its console has called an error, which includes breaches of the page's policy. @type {string[]} */
  errors = [];
  /** Whom it has asked for anything. @type {Set<string>} */
  origins = new Set();
  /** What she does when she is asked to sign in. */
  #enter = () => this.skip();

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    page.setDefaultTimeout(Number(process.env.PATIENCE_MS ?? 60_000));
    page.on("request", (/** @type {import("playwright-core").Request} */ request) => this.origins.add(new URL(request.url()).origin));
    page.on("pageerror", (/** @type {Error} */ error) => this.errors.push(error.message));
    page.on("console", (/** @type {import("playwright-core").ConsoleMessage} */ line) => {
      // The page looks for the code in the cache first.
      if (line.type() === "error" && !line.text().includes("ERR_CACHE_MISS") && !line.location().url.endsWith("/favicon.ico")) this.errors.push(line.text());
    });
  }

  /**
   * @param {import("playwright-core").Browser} browser
   * @param {string} link
   * @param {string} [locale]
   * @param {string} [timezoneId]
   */
  static async open(browser, link, locale = "en-GB", timezoneId = "Europe/Berlin") {
    const options = { viewport: { width: 360, height: 740 }, hasTouch: true, locale, timezoneId };
    const phone = new Phone(await (await browser.newContext(options)).newPage());
    await phone.page.addInitScript(RECORD_PROGRESS);
    await phone.actions.do(phone.page.goto(link));
    if (link.includes("/app/")) await phone.idle();
    return phone;
  }

  /** Waits until a screen or an alert is there. */
  async idle() {
    await this.page.locator("#app-status").waitFor({ state: "attached" });
    await this.page.locator("main:not([aria-busy])").waitFor();
  }

  /** @param {string | RegExp} name */
  async press(name) {
    await this.actions.do(this.page.getByRole("button", { name }).first().click());
    await this.idle();
  }

  /** @param {string | RegExp} name */
  async follow(name) {
    await this.actions.do(this.page.getByRole("link", { name }).first().click());
    await this.idle();
  }

  /**
   * @param {string | RegExp} label
   * @param {string} text
   */
  async fill(label, text) {
    await this.actions.do(this.page.getByLabel(label).first().fill(text));
  }

  /** @param {Parameters<import("playwright-core").Locator["setInputFiles"]>[0]} file */
  async upload(file) {
    await this.actions.do(this.page.locator("#files").setInputFiles(file));
    await this.idle();
    await this.#enterIfAsked();
  }

  /**
   * Signs in by address and code: now, or after the first step of an invitation.
   * @param {string} address
   * @param {() => string | Promise<string>} mails the text of her e-mails, oldest first
   */
  async signIn(address, mails) {
    const newest = async () => (await mails()).match(/^\d{8}(?=\r?$)/gm)?.at(-1);
    this.#enter = async () => {
      const earlier = await newest();
      if ((await this.page.locator("#address").inputValue()) !== address) await this.actions.do(this.page.locator("#address").fill(address));
      await this.proceed(/@/);
      const code = await eventually(() => newest().then((code) => (code === earlier ? "" : code)));
      await this.actions.do(this.page.locator("#code").fill(code));
      await this.idle();
    };
    await this.#enterIfAsked();
  }

  /**
   * From Home, enters the code that was e-mailed to the address of a waiting certificate.
   * @param {string} code
   */
  async proveAddress(code) {
    await this.actions.do(this.page.locator('main a[href*="/collect/"]').first().click());
    await this.idle();
    await this.fill("Code from the e-mail", code);
    await this.press("Collect my certificate");
  }

  /** Registers without an address. */
  async skip() {
    await this.unfold(/^(Other ways|Andere Wege)$/);
    await this.actions.do(this.page.locator("#anonymous button").click());
    await this.idle();
  }

  async #enterIfAsked() {
    if (await this.page.locator('form[action="/sign-in"] #key').count()) await this.#enter();
  }

  /**
   * Goes to a screen as a link does.
   * @param {string} path
   */
  async go(path) {
    await this.page.evaluate(`{ const link = Object.assign(document.createElement("a"), { href: "/app${path}" }); document.body.appendChild(link).click(); link.remove(); }`);
    await this.idle();
  }

  /** The screen with its alert. */
  async text() {
    return `${await this.page.locator("#app-alert").allTextContents()}\n${await this.page.locator("main").innerText()}`;
  }

  /** How many words the screen shows, with its header and what its fields hold. @returns {Promise<number>} */
  words() {
    return this.page.evaluate(`[...document.querySelectorAll("header *, main *")]
      .filter((one) => one.checkVisibility() && !one.closest(".quiet, option"))
      .flatMap((one) => [...one.childNodes].map((part) => part.nodeValue).concat(one.selectedOptions?.[0]?.text, /text|email/.test(one.type) ? one.value : ""))
      .join(" ").split(/\\s+/).filter((word) => /[\\p{L}\\p{N}]/u.test(word)).length`);
  }

  /** All that the status line has said. @returns {Promise<string[]>} */
  progress() {
    return this.page.evaluate("[...progress]");
  }

  /** @param {RegExp} wanted */
  async sees(wanted) {
    assert.match(await this.text(), wanted);
  }

  /**
   * Looks at a screen again until it says something.
   * @param {string} path
   * @param {RegExp} wanted
   */
  async awaits(path, wanted) {
    for (const end = Date.now() + 60_000; Date.now() < end; await setTimeout(1000)) {
      await this.go(path);
      if (wanted.test(await this.text())) return;
    }
    await this.sees(wanted);
  }

  /**
   * @param {string} name
   * @param {number} [screens] the most that it may be long
   */
  async look(name, screens = Infinity) {
    await accessible(this.page);
    assert.ok(await this.page.evaluate("document.documentElement.scrollWidth <= innerWidth"), `${name} is wider than the screen`);
    const long = await this.page.evaluate("document.documentElement.scrollHeight / innerHeight");
    // Resizing would open its folds.
    if (SHOTS) await this.page.screenshot({ path: join(SHOTS, `phone-${name}.png`), fullPage: true });
    assert.ok(Number(long) <= screens, `${name} is ${long} screens long`);
  }

  /** @param {string | RegExp} summary */
  async unfold(summary) {
    const fold = this.page.locator("details:not([open]) > summary", { hasText: summary });
    if (await fold.count()) await this.actions.do(fold.click());
  }

  /** Leaves the screen with the sign-in link, enters that if she is asked to, and returns it. */
  async saveKey() {
    const link = await this.page.locator("#sign-in-link").innerText();
    await this.press(/^(I have saved it|Ich habe ihn gespeichert)/);
    if (await this.page.locator('form[action="/key/enter"]').count()) {
      await this.actions.do(this.page.locator("#key").fill(link));
      await this.proceed(/./);
    }
    return link;
  }

  /** From her wishes to the preview, with what is ticked. */
  async confirm() {
    await this.proceed(/Who should not see you|Wer soll Sie nicht sehen/);
    await this.proceed(/Is this you|Sind Sie das/);
  }

  /** From the preview for employers to that for everybody. */
  async chooseEverybody() {
    await this.unfold("Who sees it, and for how long");
    await this.page.getByRole("radio", { name: /^Everybody/ }).check();
    await this.proceed(/What everybody sees/);
  }

  /** On the preview, turns on the discreet switch, which only a profile for everybody has. */
  async turnDiscreet() {
    await this.chooseEverybody();
    await this.unfold("Hide it from my employer");
    await this.page.getByRole("switch", { name: "My employer must not recognise me" }).click();
    await this.idle();
  }

  /**
   * From the first screen to the one that publishes.
   * @param {string} title
   */
  async describe(title, town = "Leeds") {
    await this.follow("Start without a CV");
    await this.fill("Job title", title);
    await this.fill(/^Town/, town);
    await this.page.keyboard.press("Escape");
    await this.press("Continue");
    await this.#enterIfAsked();
    await this.confirm();
  }

  /**
   * From the first screen to a published profile. Returns the sign-in link.
   * @param {string} title
   */
  async publishAs(title) {
    await this.describe(title);
    return this.publish();
  }

  /** Publishes a first profile without an e-mail address, and returns the sign-in link. */
  async publish() {
    await this.proceed(/./);
    const link = (await this.page.locator("#sign-in-link").count()) ? await this.saveKey() : "";
    await this.sees(/You can be found\s+until|Sie sind auffindbar/i);
    return link;
  }

  /**
   * Presses a screen's main button, which in the preview publishes.
   * @param {RegExp} [result]
   */
  async proceed(result = /You can be found\s+until/i) {
    await this.actions.do(this.page.locator("button.main-action").click());
    await this.idle();
    await this.sees(result);
  }

  /**
   * Marks what this browser has done so far as part of a download budget, and checks it.
   * @param {"inquiry" | "first" | "profile"} purpose
   * @param {number} bytes
   */
  async spent(purpose, bytes) {
    // With a pass in the background, which the worker finishes before it answers.
    await this.page.evaluate(`dispatchEvent(new Event("online")), knackFetch("/inbox").then(() => knackFetch("/inbox")).then(() => {})`);
    if (CALLS) writeFileSync(join(CALLS, `${purpose}-${Date.now()}`), JSON.stringify(await this.page.workers()[0].evaluate("calls()")));
    else assert.ok(bytes <= { inquiry: 6e6, first: 6e6, profile: 21e6 }[purpose] || process.env.UNTHROTTLED, `${bytes} bytes`);
  }

  /** Leaves the app, waits until the service worker has stored its files, and empties the browser's own cache. */
  async leave() {
    const last = await this.page.evaluate(`import(new URL("files.js", document.querySelector('script[src$="/app.js"]').src))
      .then(({ FILES }) => Object.values(FILES.tables).at(-1).parts.at(-1))`);
    await this.page.goto(new URL("/", this.page.url()).href);
    await eventually(() => this.page.evaluate(`caches.match("/app/files/${last}", { ignoreVary: true }).then(Boolean)`));
    await (await this.page.context().newCDPSession(this.page)).send("Network.clearBrowserCache");
  }

  async close() {
    await this.page.context().close();
  }
}

/**
 * Repeats a question until its answer is there.
 * @template T
 * @param {() => Promise<T> | T} question
 */
export async function eventually(question) {
  for (const end = Date.now() + Number(process.env.PATIENCE_MS ?? 90_000); ; await setTimeout(500)) {
    const answer = await question();
    if (answer) return answer;
    assert.ok(Date.now() < end, `never true: ${question}`);
  }
}

/**
 * Runs a school until its answers are at the hub. A pass records them and then sends them, and has ended when the next begins.
 * @template T
 * @param {import("../home.mjs").Home} school
 * @param {() => Promise<T> | T} recorded
 */
export async function schoolAnswers(school, recorded) {
  school.logFilter = "knackmesh_client::duties=trace";
  await school.up();
  try {
    const answer = await eventually(recorded);
    school.log = "";
    await eventually(() => /a pass begins.*"requests"/.test(school.log));
    return answer;
  } finally {
    await school.down();
  }
}

/**
 * What an employer finds once it is so many people.
 * @param {import("../home.mjs").Home} employer
 * @param {string} words
 * @param {number} count
 */
export function found(employer, words, count) {
  return eventually(async () => {
    const { results } = await employer.ask("query", words);
    return results.length === count && results;
  });
}
