// A browser that opens the pages of homes, and looks at them.
import assert from "node:assert/strict";
import dns from "node:dns";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { chromium } from "playwright-core";

/** @typedef {import("playwright-core").Page} Page */

const BROWSER = process.env.CHROMIUM ?? "/usr/bin/chromium";
const SHOTS = process.env.SHOTS ?? "";
const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const JSQR = readFileSync(createRequire(import.meta.url).resolve("jsqr"), "utf8");

const args = [
  ...["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update", "--disable-sync"],
  // A navigation reuses its frame, and so costs less. The switch replaces Playwright's, so it repeats its feature.
  "--enable-features=CDPScreenshotNewSurface,RenderDocument:level/crashed-frame",
  // Playwright and axe load their scripts into every page.
  "--js-flags=--no-flush-bytecode",
];

// Requests outside the browser resolve the host of a session as the browser does.
for (const resolver of [dns, dns.promises]) {
  const lookup = Reflect.get(resolver, "lookup");
  const resolve = (/** @type {string} */ name, /** @type {unknown[]} */ ...rest) => Reflect.apply(lookup, resolver, [name.endsWith(".localhost") ? "127.0.0.1" : name, ...rest]);
  Reflect.set(resolver, "lookup", resolve);
}

let areLocatorsExtended = false;

/**
 * Playwright ends a click or a key press when the next page begins to arrive. Here it ends when that page is parsed and its
 * deferred script has run. A wait that fails says what the screen shows instead.
 * @param {Page} page
 */
function extendLocators(page) {
  const prototype = Object.getPrototypeOf(page.locator("body"));
  for (const name of ["click", "press"]) {
    const act = prototype[name];
    prototype[name] = async function (/** @type {unknown[]} */ ...options) {
      await act.apply(this, options);
      await this.page().waitForLoadState("domcontentloaded");
    };
  }
  const { waitFor } = prototype;
  prototype.waitFor = async function (/** @type {unknown} */ options) {
    try {
      await waitFor.call(this, options);
    } catch (cause) {
      throw new Error(`waited in vain for ${this} at ${await screen(this.page()).catch(String)}`, { cause });
    }
  };
}

/** @param {Page} page */
async function screen(page) {
  return `${page.url()}: ${(await page.locator("body").innerText()).replace(/\s+/g, " ").slice(0, 1200)}`;
}

/** A browser without a window. @param {...string} more */
export function browser(...more) {
  return browserAt(process.env.HOME ?? "", ...more);
}

/**
 * The same for a user with this home folder, in whose `.pki/nssdb` are the certificate authorities that it also trusts.
 * @param {string} home
 * @param {...string} more
 */
export async function browserAt(home, ...more) {
  const launched = await chromium.launch({ executablePath: BROWSER, args: [...args, ...more], env: { ...process.env, HOME: home } });
  if (!areLocatorsExtended) {
    areLocatorsExtended = true;
    const page = await launched.newPage();
    extendLocators(page);
    await page.close();
  }
  return launched;
}

/**
 * The same with its caches in a folder, and not as in a private window.
 * @param {string} folder
 */
export function lastingBrowser(folder) {
  return chromium.launchPersistentContext(folder, { executablePath: BROWSER, args, locale: "en-GB", viewport: { width: 360, height: 740 } });
}

/**
 * A page that was let in.
 * @param {import("playwright-core").Browser} chromium
 * @param {import("./home.mjs").Home} home
 * @param {import("playwright-core").BrowserContextOptions} [options]
 */
export async function enter(chromium, home, options) {
  const context = await chromium.newContext({ locale: "en-GB", ...options });
  const page = await context.newPage();
  await page.goto(home.run("open", "--print").url);
  return page;
}

/**
 * Nothing that keeps people from using a screen.
 * @param {Page} page
 */
export async function accessible(page) {
  // A click returns when the next page begins, which may still lack its end and its styles.
  await page.waitForLoadState();
  // Through the browser's own tools: the page's policy lets no other script in.
  if (!(await page.evaluate("'axe' in globalThis"))) await page.evaluate(AXE);
  // Describing and transferring the checks that passed takes longer than making them.
  const violations = `axe.run({ resultTypes: ["violations"] }).then((found) => found.violations.map((one) => [one.id, one.nodes.map((node) => node.html)]))`;
  assert.deepEqual(await page.evaluate(violations), [], page.url());
}

/**
 * @param {Page} page
 * @param {string} name
 */
export async function shot(page, name) {
  if (!SHOTS) return;
  mkdirSync(SHOTS, { recursive: true });
  await page.evaluate("scrollTo(0, 0)");
  const size = page.viewportSize() ?? { width: 1280, height: 900 };
  for (const [scheme, width] of /** @type {const} */ ([["light", 1280], ["dark", 360]])) {
    await page.emulateMedia({ colorScheme: scheme, reducedMotion: "reduce" });
    await page.setViewportSize({ width, height: 900 });
    await page.screenshot({ path: join(SHOTS, `${name}-${width}-${scheme}.png`), fullPage: true });
  }
  await page.emulateMedia({ colorScheme: "light" });
  await page.setViewportSize(size);
}

/**
 * Looks again until something is there.
 * @param {Page} page
 * @param {import("playwright-core").Locator} wanted
 */
export async function until(page, wanted) {
  for (const start = Date.now(); Date.now() < start + 30_000 && (await wanted.count()) === 0; ) {
    // Reloading must leave the processor to the nodes.
    await pause(Math.min((Date.now() - start) / 2, 1000));
    await page.reload();
  }
  try {
    await wanted.first().waitFor();
  } catch (cause) {
    // The reason is often on the other party's screen.
    /** @type {Page[]} */
    const pages = page.context().browser()?.contexts().flatMap((/** @type {import("playwright-core").BrowserContext} */ one) => one.pages()) ?? [page];
    const screens = pages.slice(-4).map(screen);
    throw new Error(`${wanted} did not appear\n${(await Promise.all(screens)).join("\n")}`, { cause });
  }
}

/**
 * What another decoder reads in the pixels of a QR code on a page.
 * @param {Page} page
 * @param {number} [position] From 0.
 * @returns {Promise<string>}
 */
export async function scan(page, position = 0) {
  const picture = await page.getByRole("img", { name: "QR code" }).nth(position).screenshot();
  return decode(page.context().browser() ?? assert.fail("no browser"), picture);
}

/**
 * The same for a PNG image.
 * @param {import("playwright-core").Browser} chromium
 * @param {Buffer} picture
 * @returns {Promise<string>}
 */
export async function decode(chromium, picture) {
  const camera = await chromium.newPage();
  await camera.evaluate(JSQR);
  const text = await camera.evaluate(`(async () => {
    const image = await createImageBitmap(await (await fetch("data:image/png;base64,${picture.toString("base64")}")).blob());
    const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
    canvas.drawImage(image, 0, 0);
    return jsQR(canvas.getImageData(0, 0, image.width, image.height).data, image.width, image.height).data;
  })()`);
  await camera.close();
  return text;
}

/** Counts what a person does on a journey: each press, choice or filled field is one action. */
export class Actions {
  count = 0;

  /** @param {Promise<unknown>} action */
  async do(action) {
    this.count += 1;
    await action;
  }
}
