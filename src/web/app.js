// The page of the phone app: it hands links and forms to the worker, and shows the screens that come back.

/** @typedef {{head: {status: number, headers: Record<string, string>}, body: Uint8Array<ArrayBuffer>, memory: number}} Answer */

import { createPasskey, hasPasskeys, usePasskey } from "./passkey.js";

const BASE = "/app";
const SYNC_EVERY_MS = 30_000;
/** Something that takes longer says that it is at work. */
const QUICK_MS = 400;
/** The rest of the app is downloaded when she leaves, or once a visit is this old. */
const KEEP_AFTER_MS = 60_000;
const REDIRECTS_MAX = 8;

/**
 * What is said before, or without, the worker's own messages, by language. The hub writes it into the page.
 * @type {Record<string, Record<string, string>>}
 */
const WORDS = JSON.parse(document.querySelector("meta[name=words]")?.getAttribute("content") ?? "{}");

/** @param {string} name */
const say = (name) => WORDS[document.documentElement.lang]?.[name] ?? name;

const bar = Object.assign(document.createElement("section"), { id: "app-status", hidden: true, ariaLabel: say("label") });
const state = Object.assign(document.createElement("p"), { role: "status" });
const meter = Object.assign(document.createElement("progress"), { hidden: true });
const alarm = Object.assign(document.createElement("p"), { id: "app-alert", role: "alert" });
const retry = Object.assign(document.createElement("button"), { type: "button", className: "slim", hidden: true });
bar.append(state, meter, alarm, retry);
document.body.prepend(bar);

/**
 * @param {HTMLElement} line
 * @param {string} text
 */
function tell(line, text) {
  line.textContent = text;
  bar.hidden = !state.textContent && !alarm.textContent;
}

/**
 * @param {string} text
 * @param {() => void} [again]
 */
function warn(text, again) {
  // What was not sent stays a draft.
  if (text) forget("knack-sent");
  Object.assign(retry, { hidden: !again, textContent: say("retry"), onclick: again ?? null });
  tell(alarm, text);
}

if (!("WebAssembly" in globalThis)) {
  document.querySelector("main p")?.remove();
  warn(say("unsupported"));
  throw new Error("this browser has no WebAssembly");
}

const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
// Cached code is compiled while the worker starts. Otherwise the worker downloads it, with progress.
(async () => {
  const response = fetch(new URL("knack.wasm", import.meta.url), { cache: "only-if-cached", mode: "same-origin" });
  worker.postMessage({ cached: await WebAssembly.compileStreaming(response) });
})().catch(() => worker.postMessage({ cached: null }));
const tabs = new BroadcastChannel("knack");
tabs.addEventListener("message", () => {
  forget();
  location.replace(`${BASE}/`);
});
/** @type {Map<number, {resolve: (answer: Answer) => void, reject: (error: Error) => void}>} */
const waiting = new Map();
let asked = 0;
/** The newest navigation, and whether it is still at work. */
let [turn, isBusy] = [0, false];

/** The worker names them at each sync. @type {string[]} */
let offlineFiles = [];

/** Has the service worker store what the app needs without its hub. That goes on after the page is closed. */
function keepFiles() {
  if (!offlineFiles.length) return;
  const ofPage = [...[...document.scripts].map((one) => one.src), ...[...document.styleSheets].map((one) => one.href)];
  navigator.serviceWorker?.controller?.postMessage({ build: import.meta.url, files: [...ofPage.filter((url) => url?.includes(`${BASE}/files/`)), ...offlineFiles] });
}
document.addEventListener("visibilitychange", () => document.hidden && keepFiles());
addEventListener("pagehide", keepFiles);

/** Whether the last write succeeded, and whether the browser has promised not to delete it. */
const storage = { works: true, isLasting: false };
const forgets = Object.assign(document.createElement("p"), { id: "app-forgets", className: "note care", role: "alert" });

/** Says on every screen that this browser stores nothing, and in Settings whether it may forget her. */
function showStorage() {
  forgets.textContent = say("forgets");
  if (storage.works) forgets.remove();
  else if (!forgets.isConnected) document.querySelector("main")?.prepend(forgets);
  const kind = storage.works && (storage.isLasting ? "lasting" : "evictable");
  for (const line of document.querySelectorAll("[data-storage]")) line.toggleAttribute("hidden", line.getAttribute("data-storage") !== kind);
}

/** Without this promise, a browser deletes her key when it is short of space, and Safari after a week without a visit. */
async function askToPersist() {
  storage.isLasting = (await navigator.storage?.persist?.().catch(() => false)) ?? false;
  showStorage();
}

// A script that did not load raises a plain event, and one that the browser cannot run an `ErrorEvent`.
worker.addEventListener("error", (event) => warn(say(event instanceof ErrorEvent ? "unsupported" : "offline"), () => location.reload()));
worker.addEventListener("message", ({ data: { id, response, failure, progress, files, isStored } }) => {
  if (isStored !== undefined) {
    storage.works = isStored;
    return showStorage();
  }
  if (files) {
    offlineFiles = files;
    if (performance.now() > KEEP_AFTER_MS) keepFiles();
    return;
  }
  if (progress) {
    const text = say("downloading").replace("#", (progress.bytes / 1e6).toLocaleString(document.documentElement.lang, { maximumFractionDigits: 1 }));
    Object.assign(meter, { hidden: false, value: progress.done, ariaLabel: text });
    return tell(state, text);
  }
  meter.hidden = true;
  tell(state, isBusy && state.textContent ? say("working") : "");
  if (failure) waiting.get(id)?.reject(new Error(say(failure)));
  else waiting.get(id)?.resolve(response);
  waiting.delete(id);
});

/**
 * @param {string} path
 * @param {BodyInit} [form] makes it a POST
 * @returns {Promise<Answer>}
 */
async function ask(path, form) {
  const encoded = new Response(form);
  const headers = { "accept-language": navigator.languages.join(","), "content-type": encoded.headers.get("content-type") ?? "" };
  const bytes = await encoded.arrayBuffer().catch(() => Promise.reject(new Error(say("file"))));
  const body = new Uint8Array(bytes);
  asked += 1;
  const message = { head: { method: form === undefined ? "GET" : "POST", path, headers }, body };
  worker.postMessage({ id: asked, message, isNew: inApp(location).startsWith("/start") }, [body.buffer]);
  return new Promise((resolve, reject) => waiting.set(asked, { resolve, reject }));
}

/** @param {URL | Location | HTMLAnchorElement} url */
const inApp = (url) => (url.pathname.replace(/^\/app(?=\/|$)/, "") || "/") + url.search;

/** @param {Answer} answer */
const textOf = (answer) => new TextDecoder().decode(answer.body);

/**
 * A screen, with links that also work in a new tab.
 * @param {Answer} answer
 */
function parse(answer) {
  const screen = new DOMParser().parseFromString(textOf(answer), "text/html");
  for (const link of screen.querySelectorAll('a[href^="/"]')) link.setAttribute("href", BASE + link.getAttribute("href"));
  return screen;
}

Reflect.set(globalThis, "knackFetch", async (/** @type {string | URL} */ address) => {
  const answer = await ask(inApp(new URL(address, location.href)));
  const isScreen = answer.head.headers["content-type"]?.startsWith("text/html");
  return new Response(isScreen ? parse(answer).documentElement.outerHTML : answer.body, { status: answer.head.status });
});

/** @param {Answer} answer */
function save({ head, body }) {
  const href = URL.createObjectURL(new Blob([body], { type: head.headers["content-type"] }));
  const download = /filename="(.*)"/.exec(head.headers["content-disposition"])?.[1] ?? "";
  Object.assign(document.createElement("a"), { href, download }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** Whether the hub serves another build by now, and so none of this one's files. */
let isOutdated = false;

async function checkBuild() {
  const manifest = await fetch(`${BASE}/manifest.json`, { cache: "no-store", signal: AbortSignal.timeout(5000) })
    .then((response) => response.json())
    .catch(() => null);
  const icon = manifest?.icons?.[0]?.src;
  if (icon) isOutdated = new URL("app.js", new URL(icon, location.origin)).href !== import.meta.url;
  return isOutdated;
}

/** The address of the screen that is shown, without its fragment. */
let shown = "";

/** @param {Answer} answer */
function show(answer) {
  const screen = parse(answer);
  [document.title, document.documentElement.lang, document.body.className] = [screen.title, screen.documentElement.lang, screen.body.className];
  for (const old of [...document.body.childNodes]) if (old !== bar) old.remove();
  document.body.append(...screen.body.childNodes);
  shown = inApp(location);
  showStorage();
  const target = document.querySelector("[autofocus]") ?? document.getElementById(location.hash.slice(1));
  target?.closest("details")?.setAttribute("open", "");
  const focused = target ?? document.querySelector("h1");
  scrollTo(0, 0);
  if (focused instanceof HTMLElement) {
    if (focused.tabIndex < 0) focused.tabIndex = -1;
    focused.focus({ preventScroll: !target });
  }
  document.dispatchEvent(new Event("knack:screen"));
  // The tables for a CV load while she chooses it.
  document.querySelector("#files[data-submit]")?.addEventListener("click", () => ask("/prepare", "").catch(() => {}), { once: true });
  hasPasskeys().then((has) => {
    for (const way of has ? document.querySelectorAll("[data-passkey]") : []) way.removeAttribute("hidden");
  });
}

/**
 * Forgets a tab's drafts, or with `name` one item.
 * @param {string} [name]
 */
function forget(name) {
  try {
    if (name) sessionStorage.removeItem(name);
    else sessionStorage.clear();
  } catch {
    // The browser stores nothing.
  }
}

/**
 * Asks for a screen and follows its redirects. An alert leaves the screen as it is, with all that was entered.
 * @param {string} address
 * @param {{form?: BodyInit, replaces?: boolean}} [options]
 */
async function go(address, options = {}) {
  const [mine, again] = [++turn, () => go(address, options)];
  const slow = setTimeout(() => state.textContent || tell(state, say("working")), QUICK_MS);
  isBusy = true;
  document.querySelector("main")?.setAttribute("aria-busy", "true");
  warn("");
  try {
    let [url, form, notice] = [new URL(address, location.origin), options.form, ""];
    for (let redirects = 0; redirects < REDIRECTS_MAX; redirects += 1) {
      const answer = await ask(inApp(url), form);
      const { status, headers } = answer.head;
      if (headers["knack-signed-out"]) {
        forget();
        tabs.postMessage("");
      }
      if (mine !== turn) return;
      notice = new URLSearchParams(`text=${headers["knack-notice"] ?? ""}`).get("text") || notice;
      if (status === 303) {
        [url, form] = [new URL(headers.location, location.origin), undefined];
        continue;
      }
      if (headers["content-disposition"]) {
        save(answer);
        if (!headers["knack-next"]) return;
        [url, form] = [new URL(headers["knack-next"], location.origin), undefined];
        continue;
      }
      if (!headers["content-type"]?.startsWith("text/html")) return warn(textOf(answer), form === undefined || !shown ? again : undefined);
      const target = form === undefined ? BASE + inApp(url) + url.hash : location.pathname + location.search;
      const isSame = target === location.pathname + location.search + location.hash;
      history[options.replaces || isSame ? "replaceState" : "pushState"](null, "", target);
      show(answer);
      document.documentElement.dataset.memory = String(answer.memory);
      return warn(notice);
    }
  } catch (error) {
    if (mine === turn) warn(/** @type {Error} */ (error).message, again);
    checkBuild().then((isNew) => isNew && mine === turn && location.reload());
  } finally {
    clearTimeout(slow);
    if (mine === turn) {
      isBusy = false;
      document.querySelector("main")?.removeAttribute("aria-busy");
      if (meter.hidden) tell(state, "");
      if (performance.now() > syncAt) sync();
    }
  }
}

let syncAt = 0;

/** Sends and fetches while somebody who is signed in looks. */
async function sync() {
  if (document.hidden || isBusy || !document.querySelector("[data-news]")) return;
  if (!syncAt) askToPersist();
  syncAt = performance.now() + SYNC_EVERY_MS;
  const answer = await ask("/sync", "").catch(() => null);
  if (answer?.head.headers["knack-signed-out"]) {
    forget();
    tabs.postMessage("");
    if (answer.head.status === 303) go(answer.head.headers.location);
    else show(answer);
  }
  if (answer?.head.headers["content-type"] !== "application/json" || isBusy) return;
  document.dispatchEvent(new MessageEvent("knack:news", { data: textOf(answer) }));
}
setInterval(sync, SYNC_EVERY_MS);
document.addEventListener("visibilitychange", sync);
document.addEventListener("visibilitychange", () => document.hidden || checkBuild());
addEventListener("online", sync);

document.addEventListener("click", (event) => {
  const link = event.target instanceof Element ? event.target.closest("a") : null;
  if (!link?.getAttribute("href")?.startsWith(`${BASE}/`) || event.ctrlKey || event.metaKey || event.shiftKey) return;
  // The browser then follows the link itself, and loads the new build.
  if (isOutdated) return;
  event.preventDefault();
  go(link.href);
});

/**
 * Adds the secret of a passkey to a form that asks for one. Returns false if there is none.
 * @param {HTMLFormElement} form
 * @param {URLSearchParams} fields
 */
async function addSecret(form, fields) {
  isBusy = true;
  document.querySelector("main")?.setAttribute("aria-busy", "true");
  const secret = await (form.hasAttribute("data-passkey") ? usePasskey() : createPasskey(fields.get("address") || location.hostname)).catch(() => "");
  fields.set("secret", secret);
  if (secret) return true;
  isBusy = false;
  document.querySelector("main")?.removeAttribute("aria-busy");
  warn(say("passkey"));
  return false;
}

document.addEventListener("submit", async (event) => {
  const { target: form, submitter } = event;
  if (!(form instanceof HTMLFormElement)) return;
  event.preventDefault();
  if (isBusy) return;
  const stated = (/** @type {string} */ name) => submitter?.getAttribute(`form${name}`) ?? form.getAttribute(name);
  const data = new FormData(form, submitter);
  const fields = new URLSearchParams([...data].flatMap(([name, value]) => (typeof value === "string" ? [[name, value]] : [])));
  const action = new URL(stated("action") ?? shown, location.origin);
  const asksPasskey = form.hasAttribute("data-passkey") || fields.get("recovery") === "passkey";
  if (stated("method") === "post" && asksPasskey && !(await addSecret(form, fields))) return;
  if (stated("method") === "post") return go(action.href, { form: stated("enctype") ? data : fields });
  action.search = fields.toString();
  go(action.href);
});

/** The fragment may be a key or a code: it goes to the worker, and out of the address bar and the history. */
function open() {
  const form = new URLSearchParams({ path: inApp(location), fragment: location.hash.slice(1) });
  history.replaceState(null, "", BASE + inApp(location));
  go("/open", { form, replaces: true });
}

addEventListener("popstate", () => {
  const isAnchor = inApp(location) === shown && (!location.hash || document.getElementById(location.hash.slice(1)));
  if (!isAnchor) open();
});
open();
navigator.serviceWorker?.register(`${BASE}/offline.js`).catch(() => {});
