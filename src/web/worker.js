// Runs the app's WebAssembly on files in memory. Requests to the hub block, which a worker may do.

import { FILES } from "./files.js";
import { avoidCopies, DEVICE, load, release, save } from "./storage.js";

/** @typedef {{method?: string, path?: string, status?: number, headers?: Record<string, string>}} Head */
/** @typedef {{head: Head, body: Uint8Array<ArrayBuffer>}} Message */

const REQUEST_TIMEOUT_MS = 60_000;
/** The tables of any profile, those of a new one, and those with which a CV is read. */
const FOR_PROFILE = /^chunk-1\.|\/(names|taxonomy|towns)\./;
const FOR_NEW = /^chunk-0\.|\/(names|taxonomy|towns|spellings|regions)\./;
const FOR_CV = /^chunk-[0-2]\.|^(?!chunk-|..\/messages|occupations\/titles\/(?!en))/;
/** The messages and names of any language. */
const FOR_LANGUAGES = /^..\//;
const READS_CV = ["/prepare", "/start/cv", "/profile/upload"];

/** A download has failed. */
class Offline extends Error {}

/** Compressed bytes of this visit: those that have arrived, and the range of the present download. */
const bytes = { done: 0, from: 0, to: 0 };
/** The app's clock stands still while it waits for a table, so that none of its timeouts ends meanwhile. */
let pausedMs = 0;
/** Tables that were fetched ahead, until the app takes them; then `null`. @type {Map<string, Uint8Array[] | null>} */
const ready = new Map();

/** @param {number} more */
function expect(more) {
  if (bytes.done >= bytes.to - 1) bytes.from = bytes.done;
  bytes.to += more;
  report(0);
}

/** @param {number} arrived */
function report(arrived) {
  bytes.done += arrived;
  postMessage({ progress: { done: (bytes.done - bytes.from) / (bytes.to - bytes.from), bytes: bytes.done } });
}

/** The code, if the page has found it in the cache. @type {Promise<WebAssembly.Module | null>} */
const fromPage = new Promise((resolve) => addEventListener("message", ({ data }) => "cached" in data && resolve(data.cached)));

async function compile() {
  const cached = await fromPage;
  if (cached) return cached;
  expect(FILES.code.bytes);
  const response = await fetch(new URL("knack.wasm", import.meta.url)).catch(() => null);
  if (!response?.ok) throw new Offline();
  const reader = response.clone().body?.getReader();
  const compiled = WebAssembly.compileStreaming(response);
  compiled.catch(() => {});
  while (reader) {
    const { done, value } = await reader.read().catch(() => Promise.reject(new Offline()));
    if (done) break;
    report((value.length / FILES.code.plain) * FILES.code.bytes);
  }
  return compiled;
}

/**
 * Fetches tables side by side, which the app would wait for one by one. After a failure it does that.
 * @param {RegExp} wanted
 * @param {string} accepted an Accept-Language header
 */
function fetchAhead(wanted, accepted) {
  const language = accepted.split(",").map((tag) => tag.trim().split(/[-;]/)[0]).find((tag) => `${tag}/messages.ftl` in FILES.tables) ?? "en";
  const missing = Object.keys(FILES.tables).filter((path) => (wanted.test(path) || path.startsWith(`${language}/`)) && !ready.has(path));
  return Promise.allSettled(
    missing.map(async (path) => {
      /** @type {{parts: string[], bytes: number}} */
      const { parts, bytes: size } = FILES.tables[path];
      expect(size);
      const read = parts.map(async (name) => {
        const response = await fetch(`/app/files/${name}`);
        if (!response.ok) throw new Offline();
        return new Uint8Array(await response.arrayBuffer().finally(() => report(size / parts.length)));
      });
      ready.set(path, await Promise.all(read));
    }),
  ).then(() => {
    bytes.to = bytes.done;
  });
}

/** What the app needs without its hub: all code and languages, and the tables that her profile uses. */
function offlineFiles() {
  const tables = Object.keys(FILES.tables).filter((path) => path.startsWith("chunk-") || FOR_PROFILE.test(path) || FOR_LANGUAGES.test(path) || ready.has(path));
  const parts = tables.flatMap((path) => FILES.tables[path].parts).map((name) => `../${name}`);
  return [...FILES.scripts, "knack.wasm", ...parts].map((name) => new URL(name, import.meta.url).href);
}

/**
 * @param {string} method
 * @param {string} path
 * @param {Uint8Array<ArrayBuffer>} [body]
 * @returns {Message}
 */
function request(method, path, body) {
  const http = new XMLHttpRequest();
  http.open(method, location.origin + path, false);
  http.responseType = "arraybuffer";
  http.timeout = REQUEST_TIMEOUT_MS;
  if (body) http.setRequestHeader("content-type", "application/cbor");
  try {
    http.send(body);
  } catch {
    return { head: { status: 0 }, body: new Uint8Array() };
  }
  const retry = http.getResponseHeader("retry-after");
  return { head: { status: http.status, headers: retry ? { "retry-after": retry } : {} }, body: new Uint8Array(http.response ?? 0) };
}

/** @param {Uint8Array[]} parts which are used up */
function joined(parts) {
  const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
    release(part);
  }
  return whole;
}

/**
 * A whole table, or a chunk of code. Which rows of a table are read would tell the hub the words of a CV.
 * @param {string} path
 * @returns {Uint8Array[]}
 */
function table(path) {
  const [{ parts, bytes: size }, began] = [FILES.tables[path], performance.now()];
  let read = ready.get(path);
  if (!read) {
    expect(size);
    read = /** @type {string[]} */ (parts).map((name) => {
      const { head, body } = request("GET", `/app/files/${name}`);
      if (head.status !== 200) throw new Offline();
      report(size / parts.length);
      return body;
    });
    postMessage({ progress: null });
  }
  ready.set(path, null);
  pausedMs += performance.now() - began;
  return read;
}

/** @param {number} ms */
function sleep(ms) {
  try {
    const { buffer } = new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });
    Atomics.wait(new Int32Array(/** @type {SharedArrayBuffer} */ (/** @type {unknown} */ (buffer))), 0, 0, ms);
  } catch {
    for (const end = performance.now() + ms; performance.now() < end; );
  }
}

/** @type {Promise<WebAssembly.Module> | undefined} */
let code;
/** @type {Map<string, Uint8Array> | undefined} */
let device;

/** A new instance, with nothing but the device's files. */
async function start() {
  code ??= compile();
  const compiled = code.catch((error) => {
    code = undefined;
    throw error;
  });
  const shim = import("./wasi/index.js").catch(() => Promise.reject(new Offline()));
  const [module, kept, { ConsoleStdout, Directory, File, OpenFile, PreopenDirectory, WASI }] = await Promise.all([compiled, device ?? load(), shim]);
  device = kept;
  // The constructor would copy the bytes.
  const fileOf = (/** @type {Uint8Array} */ data) => Object.assign(new File([]), { data });
  const [io, parts] = [new Directory([]), new Directory([])];
  const root = new PreopenDirectory("/", new Map([["io", io], ["parts", parts], ["tmp", new Directory([])]]));
  for (const [name, data] of device) (name === DEVICE ? root.dir : parts).contents.set(name, fileOf(data));
  const streams = [new OpenFile(new File([])), ConsoleStdout.lineBuffered(console.log), ConsoleStdout.lineBuffered(console.error)];
  const wasi = new WASI([], ["HOME=/", `ORIGIN=${location.origin}`, `TZ=${zone()}`], [...streams, root], { debug: false });

  /** @type {(name: string) => Message} */
  const read = (name) => {
    const [head, body] = [name, `${name}.body`].map((file) => io.contents.get(file).data);
    for (const { data } of io.contents.values()) if (data !== head && data !== body) release(data);
    io.contents.clear();
    return { head: JSON.parse(new TextDecoder().decode(head)), body };
  };
  /** @type {(name: string, head: Head, ...body: Uint8Array[]) => void} */
  const write = (name, head, ...body) => {
    io.contents.set(name, fileOf(new TextEncoder().encode(JSON.stringify(head))));
    io.contents.set(`${name}.body`, fileOf(body.length === 1 ? body[0] : joined(body)));
  };
  const call = () => {
    const { head, body } = read("call");
    const [method, path] = [head.method ?? "", head.path ?? ""];
    if (method === "TABLE") return write("answer", { status: 200 }, ...table(path));
    const answer = request(method, path, method === "POST" ? body : undefined);
    release(body);
    write("answer", answer.head, answer.body);
  };

  const memory = () => new DataView(/** @type {WebAssembly.Memory} */ (instance.exports.memory).buffer);
  const now = (/** @type {number} */ clock) => (clock === 0 ? Date.now() : performance.now() - pausedMs);
  // The library would fall back on Math.random, and wait in a busy loop.
  const system = {
    ...wasi.wasiImport,
    ...avoidCopies(wasi, memory),
    random_get(/** @type {number} */ at, /** @type {number} */ length) {
      crypto.getRandomValues(new Uint8Array(memory().buffer, at, length));
      return 0;
    },
    clock_time_get(/** @type {number} */ clock, /** @type {bigint} */ _precision, /** @type {number} */ at) {
      memory().setBigUint64(at, BigInt(Math.round(now(clock) * 1e3)) * 1000n, true);
      return 0;
    },
    // The only subscription is a relative timeout.
    poll_oneoff(/** @type {number} */ subscription, /** @type {number} */ event, /** @type {number} */ _count, /** @type {number} */ events) {
      sleep(Number(memory().getBigUint64(subscription + 24, true)) / 1e6);
      new Uint8Array(memory().buffer, event, 32).fill(0);
      memory().setBigUint64(event, memory().getBigUint64(subscription, true), true);
      memory().setUint32(events, 1, true);
      return 0;
    },
  };
  /** @type {WebAssembly.Imports} */
  const imports = { wasi_snapshot_preview1: system, knack: { call } };
  // A deferred function is imported under its chunk's name and its slot in a function table, which the chunk overwrites.
  for (const { module: chunk, name: slot } of WebAssembly.Module.imports(module).filter((one) => one.module.startsWith("chunk-"))) {
    imports[chunk] ??= {};
    imports[chunk][slot] = (/** @type {unknown[]} */ ...args) => {
      const tables = Object.values(instance.exports).filter((one) => one instanceof WebAssembly.Table);
      const inSlot = () => tables.map((one) => Number(slot) < one.length && one.get(Number(slot)));
      const before = inSlot();
      new WebAssembly.Instance(new WebAssembly.Module(joined(table(`${chunk}.wasm`))), { primary: instance.exports });
      return inSlot().find((now, at) => now !== before[at])(...args);
    };
  }
  const instance = await WebAssembly.instantiate(module, imports);
  wasi.initialize(instance);

  let stored = root.dir.contents.get(DEVICE);
  return async (/** @type {Message} */ message) => {
    write("request", message.head, message.body);
    if (!(/** @type {() => number} */ (instance.exports.serve)())) throw new Error("the app did not answer");
    if (stored !== root.dir.contents.get(DEVICE)) {
      stored = root.dir.contents.get(DEVICE);
      device = new Map([[DEVICE, stored], ...parts.contents].map(([name, file]) => [name, file.data]));
      const storing = save(device).then((isStored) => postMessage({ isStored }));
      // After a screen that was only read, the file is a cache.
      if (message.head.method === "POST" || message.head.path?.startsWith("/start")) await storing;
    }
    return { ...read("response"), memory: memory().byteLength };
  };
}

/** The device's time zone for the coming year, as a POSIX rule: an interview may lie beyond a change of the clocks. */
function zone() {
  const HALF_HOUR = 1800000;
  const clock = (/** @type {number} */ minutes) =>
    `${minutes < 0 ? "-" : ""}${Math.floor(Math.abs(minutes) / 60)}:${String(Math.abs(minutes) % 60).padStart(2, "0")}`;
  const start = Math.floor(Date.now() / HALF_HOUR) * HALF_HOUR;
  /** @type {{from: number, to: number, rule: string}[]} */
  const changes = [];
  let from = new Date(start).getTimezoneOffset();
  for (let at = start; at < start + 378 * 48 * HALF_HOUR && changes.length < 2; at += HALF_HOUR) {
    const to = new Date(at).getTimezoneOffset();
    if (to === from) continue;
    const wall = new Date(at - from * 60000);
    const day = (Date.UTC(2001, wall.getUTCMonth(), wall.getUTCDate()) - Date.UTC(2001, 0, 0)) / (48 * HALF_HOUR);
    changes.push({ from, to, rule: `J${day}/${clock(wall.getUTCHours() * 60 + wall.getUTCMinutes())}` });
    from = to;
  }
  const [spring, autumn] = changes.sort((a, b) => b.from - a.from);
  if (!spring || !autumn) return `LOC${clock(new Date().getTimezoneOffset())}`;
  return `LOC${clock(spring.from)}DST${clock(spring.to)},${spring.rule},${autumn.rule}`;
}

/** @type {Awaited<ReturnType<typeof start>> | undefined} */
let serve;
let queue = Promise.resolve();

// A panic ends the instance. The next request starts another from the vault, which has all that was confirmed.
addEventListener("message", ({ data: { id, message, isNew } }) => {
  if (!message) return;
  if (message.head.path === "/sync") postMessage({ files: offlineFiles() });
  queue = queue.then(async () => {
    try {
      const readsCv = message.head.method === "POST" && READS_CV.includes(message.head.path);
      const wanted = readsCv ? FOR_CV : !serve && (isNew ? FOR_NEW : FOR_PROFILE);
      [serve] = await Promise.all([serve ?? start(), wanted && fetchAhead(wanted, message.head.headers?.["accept-language"] ?? "")]);
      postMessage({ progress: null });
      postMessage({ id, response: await serve(message) });
    } catch (error) {
      serve = undefined;
      bytes.to = bytes.done;
      for (const [path, parts] of ready) if (!parts) ready.delete(path);
      console.error(error);
      const isUnsupported = !("WebAssembly" in globalThis) || error instanceof WebAssembly.CompileError;
      postMessage({ id, failure: error instanceof Offline ? "offline" : isUnsupported ? "unsupported" : "crashed" });
    }
  });
});
