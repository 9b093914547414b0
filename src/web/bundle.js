// Writes the folder that a hub serves: `node src/web/bundle.js DIR [--quick]` reads DIR/code, and replaces DIR/app.

import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { brotliCompressSync, constants, gunzipSync, gzipSync } from "node:zlib";

/** Tables come in parts, so that progress can be shown and an interrupted download goes on. */
const PART_BYTES = 1024 * 1024;
/** Text shrinks to a fifth. */
const TEXT_PART_BYTES = 5 * PART_BYTES;
/** The largest window, and the smallest blocks, with which the table of towns is 3 % smaller. */
const BROTLI = { params: { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_LGBLOCK]: 16 } };
const MESSAGES = "src/http/page/words";
const SHIM = "src/web/node_modules/@bjorn3/browser_wasi_shim";

const [web, mode] = process.argv.slice(2);
const compresses = mode !== "--quick";
const app = join(web, "app");

/** @param {Buffer[]} contents */
const hash = (contents) => contents.reduce((sum, bytes) => sum.update(bytes), createHash("sha256")).digest("hex").slice(0, 20);

/**
 * @param {string} path
 * @param {Buffer | string} bytes
 */
function write(path, bytes) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, bytes);
}

/**
 * Brotli's best level is slow, so its results are kept.
 * @param {Buffer} bytes
 */
function brotli(bytes) {
  const kept = join(web, "brotli", hash([bytes, Buffer.from(JSON.stringify(BROTLI))]));
  if (!existsSync(kept)) write(kept, brotliCompressSync(bytes, BROTLI));
  return readFileSync(kept);
}

/**
 * Writes a file, compressed if that pays, and returns the bytes that a browser downloads.
 * @param {string} name
 * @param {Buffer} bytes
 */
function add(name, bytes) {
  const [path, gzipped] = [join(app, "files", name), compresses ? gzipSync(bytes, { level: 9 }) : bytes];
  if (gzipped.length > 0.98 * bytes.length) {
    write(path, bytes);
    return bytes.length;
  }
  write(`${path}.br`, brotli(bytes));
  return brotli(bytes).length;
}

/**
 * The files below a folder, sorted.
 * @param {string} folder
 * @returns {string[]}
 */
const below = (folder) =>
  readdirSync(folder, { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? below(`${folder}/${entry.name}`) : [`${folder}/${entry.name}`]))
    .sort();

rmSync(app, { recursive: true, force: true });

/** @type {Record<string, {parts: string[], bytes: number}>} */
const tables = {};
for (const path of ["assets", "occupations", "words"].flatMap((folder) => below(`protocol/${folder}`))) {
  if (!/\.(gz|i8|u8|u16)$|\/(vocab|ids)\.txt$|\/places\/.*\.tsv$/.test(path)) continue;
  // Stored without compression, a gzip file leaves that to Brotli, which does it better.
  const file = readFileSync(path);
  const whole = path.endsWith(".gz") ? gzipSync(gunzipSync(file), { level: 0 }) : file;
  const step = path.includes(".tsv") ? TEXT_PART_BYTES : PART_BYTES;
  const table = { parts: /** @type {string[]} */ ([]), bytes: 0 };
  for (let at = 0; at < whole.length; at += step) {
    const part = whole.subarray(at, at + step);
    table.parts.push(hash([part]));
    table.bytes += add(hash([part]), part);
  }
  tables[path.replace("protocol/", "")] = table;
}

/**
 * Adds files as one table of one part.
 * @param {string} name
 * @param {string[]} paths
 */
function addTable(name, ...paths) {
  const bytes = Buffer.concat(paths.map((path) => readFileSync(path)));
  tables[name] = { parts: [hash([bytes])], bytes: add(hash([bytes]), bytes) };
}

addTable("de/occupations.tsv", "src/taxonomies/german/occupations.tsv");
for (const language of readdirSync(MESSAGES)) addTable(`${language}/messages.ftl`, ...below(`${MESSAGES}/${language}`));
for (const name of readdirSync(join(web, "code"))) if (name.startsWith("chunk-")) addTable(name, join(web, "code", name));

const wasm = readFileSync(join(web, "code/knack.wasm"));
const code = { plain: wasm.length, bytes: (compresses ? brotli(wasm) : wasm).length };
/** @type {[string, Buffer][]} */
const files = [["knack.wasm", wasm]];
for (const name of ["app.js", "join.js", "offline.js", "passkey.js", "storage.js", "worker.js", "icon-192.png", "icon-512.png"]) files.push([name, readFileSync(`src/web/${name}`)]);
for (const name of readdirSync(`${SHIM}/dist`).sort()) if (name.endsWith(".js")) files.push([`wasi/${name}`, readFileSync(`${SHIM}/dist/${name}`)]);
const scripts = ["files.js", ...files.map(([name]) => name).filter((name) => name.endsWith(".js"))];
files.push(["files.js", Buffer.from(`export const FILES = ${JSON.stringify({ code, tables, scripts })};\n`)]);

// The hub serves the web UI's style sheet and script under the same hash.
const build = hash([...files.map(([, bytes]) => bytes), ...below("src/http/page/assets").map((path) => readFileSync(path))]);
for (const [name, bytes] of files) add(`${build}/${name}`, bytes);
const version = /^version = "(.*)"/m.exec(readFileSync("Cargo.toml", "utf8"))?.[1];
write(join(app, "app.json"), `${JSON.stringify({ version, build })}\n`);
write(join(app, "LICENSE.browser_wasi_shim"), readFileSync(`${SHIM}/LICENSE-MIT`));

const megabytes = (/** @type {number} */ bytes) => (bytes / 1e6).toFixed(1);
const all = Object.values(tables).reduce((sum, table) => sum + table.bytes, 0);
console.log(`${app}: build ${build}, ${megabytes(code.bytes)} MB to start, and up to ${megabytes(all)} MB on demand`);
