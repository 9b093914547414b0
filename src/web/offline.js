// A service worker that keeps the app's page, so that it starts without a connection. The browser caches the other files itself.

const SHELL = "/app/";

/** @param {Request} request */
async function page(request) {
  const cache = await caches.open("knack");
  try {
    const response = await fetch(request);
    if (response.ok) await cache.put(SHELL, response.clone());
    return response;
  } catch (error) {
    return (await cache.match(SHELL)) ?? Promise.reject(error);
  }
}

/** @typedef {Event & {request: Request, respondWith(response: Promise<Response>): void, waitUntil(work: Promise<unknown>): void}} WorkerEvent */

addEventListener("install", (event) => /** @type {WorkerEvent} */ (event).waitUntil(page(new Request(SHELL))));
addEventListener("fetch", (plain) => {
  const event = /** @type {WorkerEvent} */ (plain);
  if (event.request.mode === "navigate") event.respondWith(page(event.request));
});
