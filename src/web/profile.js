// `node src/web/profile.js` rewrites `deferred.txt` from the calls in the browser's tests. Run it after `.ci/run web`.

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { DEFERRED, DEFERRED_BYTES_MIN, readFunctions } from "./functions.js";

const HEAD = `# Written by \`node src/web/profile.js\`: deferred functions, by their keys in functions.js. [profile] are called only for a first
# profile, [inquiry] to answer and apply, and [cv] to read a CV. A function that is not listed is in the first download.`;
/** Gives the test a way to the instrumented module's counters. */
const PROBE = `const instantiate = WebAssembly.instantiate;
WebAssembly.instantiate = async (...args) => {
  const instance = await instantiate(...args);
  self.calls = ({ memory, __write_profile } = instance.exports) => {
    const at = memory.grow(16) << 16;
    return [...new Uint32Array(memory.buffer.slice(at + 8, at + __write_profile(at, 16 << 16)))];
  };
  return instance;
};`;

const web = join(process.env.CARGO_TARGET_DIR ?? "target", "web");
const [linked, folder] = [join(web, "wasm32-wasip1/web/knackmesh_web.wasm"), mkdtempSync(join(tmpdir(), "knack-profile-"))];
const app = join(folder, "app");
cpSync(join(web, "app"), app, { recursive: true });
const files = join(app, "files", JSON.parse(readFileSync(join(app, "app.json"), "utf8")).build);
for (const name of ["knack.wasm.br", "worker.js.br"]) rmSync(join(files, name), { force: true });
writeFileSync(join(files, "worker.js"), PROBE + readFileSync("src/web/worker.js", "utf8"));
execFileSync(join(web, "toolchain/bin/wasm-split"), ["--instrument", linked, "-o", join(files, "knack.wasm")]);
const runTests = () => execFileSync("tests/page/run", ["--test-name-pattern=without a CV she|from an invitation and a PDF|she answers with|she collects a|in German, a first", "phone/budget.mjs", "phone/first-visit.mjs", "phone/journey.mjs"], { env: { ...process.env, KNACK_APP_DIR: app, CALLS: folder }, stdio: "inherit" });
runTests();
// Again on a busy processor. A slow visit runs other timers and destructors, and one missed function costs a whole chunk.
const busy = Array.from({ length: 3 * availableParallelism() }, () => new Worker("for (;;);", { eval: true }));
await Promise.all(busy.map((one) => once(one, "online")));
runTests();
await Promise.all(busy.map((one) => one.terminate()));

const { functions } = readFunctions(readFileSync(linked));
/** @param {string} purpose */
function called(purpose) {
  const runs = readdirSync(folder).filter((name) => name.startsWith(purpose)).map((name) => JSON.parse(readFileSync(join(folder, name), "utf8")));
  return new Set(functions.filter((_, index) => runs.some((calls) => calls[index])).map(({ key }) => key));
}
const [first, inquiry, cv] = ["first", "inquiry", "profile"].map(called);
/** @param {string} key */
function groupOf(key) {
  if (first.has(key)) return inquiry.has(key) ? "" : "profile";
  return inquiry.has(key) ? "inquiry" : cv.has(key) ? "cv" : "seldom";
}
const keys = [...new Set(functions.filter(({ bytes }) => bytes >= DEFERRED_BYTES_MIN).map(({ key }) => key))].sort();
const lines = (/** @type {string} */ group) => keys.filter((key) => groupOf(key) === group).join(" ").replace(/(.{125}) /g, "$1\n");
writeFileSync(DEFERRED, `${HEAD}\n${["profile", "inquiry", "cv", "seldom"].map((group) => `[${group}]\n${lines(group)}\n`).join("")}`);
rmSync(folder, { recursive: true });
