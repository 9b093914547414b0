// A service worker that keeps the app's page, so that it starts without a connection. The browser caches the other files itself.

const SHELL = "/app/";

/**
 * @param {WorkerEvent} event
 * @param {Request} request
 */
async function page(event, request) {
  try {
    const response = await fetch(request);
    const copy = response.clone();
    if (response.ok) event.waitUntil(caches.open("knack").then((cache) => cache.put(SHELL, copy)));
    return response;
  } catch (error) {
    return (await caches.match(SHELL)) ?? Promise.reject(error);
  }
}

/** @typedef {Event & {request: Request, respondWith(response: Promise<Response>): void, waitUntil(work: Promise<unknown>): void}} WorkerEvent */

addEventListener("install", (event) => /** @type {WorkerEvent} */ (event).waitUntil(caches.open("knack").then((cache) => cache.add(SHELL))));
addEventListener("fetch", (plain) => {
  const event = /** @type {WorkerEvent} */ (plain);
  if (event.request.mode === "navigate") event.respondWith(page(event, event.request));
});
