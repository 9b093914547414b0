// A service worker that keeps the app's page and files, so that it starts without its hub. A browser's own cache may drop them.

const SHELL = "/app/";

/**
 * @param {WorkerEvent} event
 * @param {Request} request
 */
async function page(event, request) {
  try {
    const response = await fetch(request);
    if (response.type === "opaqueredirect") return response;
    // A proxy's error or a parked domain must not take the place of the app, with which she can still make a backup.
    if (!response.ok || !(await response.clone().text()).includes('<meta name="words"')) return (await caches.match(SHELL)) ?? response;
    const copy = response.clone();
    event.waitUntil(caches.open("knack").then((cache) => cache.put(SHELL, copy)));
    return response;
  } catch (error) {
    return (await caches.match(SHELL)) ?? Promise.reject(error);
  }
}

/**
 * Stores the files that are missing, and then deletes those of other builds. The next call resumes one that failed.
 * @param {{build: string, files: string[]}} wanted
 */
async function keep({ build, files }) {
  const cache = await caches.open(build);
  const stored = new Set((await cache.keys()).map((request) => request.url));
  for (const url of files.filter((url) => !stored.has(url))) {
    const response = await file(new Request(url, { priority: "low" }));
    if (!response.ok || response.headers.get("content-type")?.startsWith("text/html")) return;
    await cache.put(url, response);
  }
  for (const name of await caches.keys()) if (name !== build && name !== "knack") await caches.delete(name);
}

/**
 * A file's name has its hash, so a stored one is current.
 * @param {Request} request
 */
async function file(request) {
  const stored = await caches.match(request.url, { ignoreVary: true }).catch(() => undefined);
  // The page looks for its code in the caches first, and a miss is no failure.
  return stored ?? fetch(request).catch((error) => (request.cache === "only-if-cached" ? new Response(null, { status: 204 }) : Promise.reject(error)));
}

let keeping = Promise.resolve();

/** @typedef {Event & {request: Request, respondWith(response: Promise<Response>): void, waitUntil(work: Promise<unknown>): void}} WorkerEvent */

addEventListener("install", (event) => /** @type {WorkerEvent} */ (event).waitUntil(caches.open("knack").then((cache) => cache.add(SHELL))));
addEventListener("activate", (event) => /** @type {WorkerEvent} */ (event).waitUntil(Reflect.get(globalThis, "clients").claim()));
addEventListener("message", (event) => {
  keeping = keeping.then(() => keep(event.data)).catch(() => {});
  /** @type {WorkerEvent} */ (/** @type {Event} */ (event)).waitUntil(keeping);
});
addEventListener("fetch", (plain) => {
  const event = /** @type {WorkerEvent} */ (plain);
  if (event.request.mode === "navigate") event.respondWith(page(event, event.request));
  else if (event.request.url.startsWith(`${location.origin}${SHELL}files/`)) event.respondWith(file(event.request));
});
