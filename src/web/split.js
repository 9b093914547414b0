// `node src/web/split.js DIR` splits the linked module into DIR/code/knack.wasm and chunks that the worker loads at their first call.

import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DEFERRED, DEFERRED_BYTES_MIN, readFunctions } from "./functions.js";

/** Of the code that is seldom used: about 120 kB compressed. */
const CHUNK_BYTES = 450_000;

const [web] = process.argv.slice(2);
const [linked, code] = [join(web, "wasm32-wasip1/web/knackmesh_web.wasm"), join(web, "code")];
const [main, list] = [join(code, "knack.wasm"), join(web, "chunk.txt")];
const binaryen = (/** @type {string} */ tool, /** @type {string[]} */ ...args) => execFileSync(join(web, "toolchain/bin", tool), args, { stdio: "inherit" });

const [, forProfile, forInquiry, forCv, seldom] = readFileSync(DEFERRED, "utf8").split(/^\[\w+\]$/m).map((keys) => new Set(keys.split(/\s+/)));
const { functions, renamed } = readFunctions(readFileSync(linked));
// A profile can miss what depends on the clock: arithmetic routines, who frees a shared value, and the zeros of "09:05".
const clockDependent = /compiler_builtins|drop_slow|5Dying|9Formatter7padding|11PostPadding/;
const large = functions.filter(({ bytes, name }) => bytes >= DEFERRED_BYTES_MIN && !clockDependent.test(name));
const chunks = [forProfile, forInquiry, forCv].map((keys) => large.filter(({ key }) => keys.has(key)));
// What belongs to one module is likely to be called together.
const subject = (/** @type {string} */ name) => name.replace(/Cs[0-9A-Za-z]*_/g, "").replace(/^.*?(?=knackmesh_)/, "");
let room = 0;
for (const one of large.filter(({ key }) => seldom.has(key)).sort((a, b) => (subject(a.name) < subject(b.name) ? -1 : 1))) {
  if (room <= 0) room = chunks.push([]) && CHUNK_BYTES;
  chunks[chunks.length - 1].push(one);
  room -= one.bytes;
}

rmSync(code, { recursive: true, force: true });
mkdirSync(code);
writeFileSync(main, renamed);
for (const [number, chunk] of chunks.entries()) {
  writeFileSync(list, chunk.map(({ id }) => id).join("\n"));
  const names = [`--placeholder-namespace=chunk-${number}`];
  binaryen("wasm-split", main, "-g", `--split-funcs=@${list}`, ...names, "-o1", main, "-o2", join(code, `chunk-${number}.wasm`));
}
// Optimising would save 1 %.
for (const file of [main, ...chunks.map((_, number) => join(code, `chunk-${number}.wasm`))]) {
  binaryen("wasm-opt", "--strip-debug", "--strip-producers", file, "-o", file);
}
