// The functions of a WebAssembly module, and which of them `deferred.txt` leaves out of the first download.

import { createHash } from "node:crypto";

export const DEFERRED = "src/web/deferred.txt";
/** Deferring a smaller function saves less than its import costs. */
export const DEFERRED_BYTES_MIN = 40;

/** The mangled names of the protocol's crates. They count as one, so that a module can move between them. */
const PROTOCOL_PARTS = /14knackmesh_(base|text)|21knackmesh_credentials/g;

const [HEADER_BYTES, CUSTOM_SECTION, IMPORT_SECTION, CODE_SECTION, FUNCTION_NAMES] = [8, 0, 2, 10, 1];

class Reader {
  at = 0;

  /** @param {Buffer} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  number() {
    for (let [value, shift] = [0, 0]; ; shift += 7) {
      value |= (this.bytes[this.at] & 127) << shift;
      if (this.bytes[this.at++] < 128) return value;
    }
  }

  sized() {
    const length = this.number();
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }

  sections() {
    const all = [];
    while (this.at < this.bytes.length) all.push({ id: this.number(), body: this.sized() });
    return all;
  }
}

/** @type {(value: number) => number[]} */
const number = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...number(value >>> 7)]);
/** @type {(...parts: Buffer[]) => Buffer} */
const sized = (...parts) => Buffer.concat([Buffer.from(number(parts.reduce((sum, part) => sum + part.length, 0))), ...parts]);
/** @type {(id: number, ...parts: Buffer[]) => Buffer} */
const section = (id, ...parts) => Buffer.concat([Buffer.from([id]), sized(...parts)]);

/**
 * The functions that a module defines, in its order, and the module with each renamed to its short `id`: a split exports
 * functions by their names. A `key` is the hash of a name without the parts that change with every build.
 * @param {Buffer} wasm
 */
export function readFunctions(wasm) {
  const sections = new Reader(wasm.subarray(HEADER_BYTES)).sections();
  /** @type {(among: typeof sections, wanted: number) => Reader} */
  const open = (among, wanted) => new Reader(among.find(({ id }) => id === wanted)?.body ?? Buffer.alloc(0));
  const title = sized(Buffer.from("name"));
  const named = sections.find(({ id, body }) => id === CUSTOM_SECTION && body.indexOf(title) === 0) ?? { body: title };
  const [code, list] = [open(sections, CODE_SECTION), open(new Reader(named.body.subarray(title.length)).sections(), FUNCTION_NAMES)];
  const names = new Map(Array.from({ length: list.number() }, () => [list.number(), list.sized().toString()]));
  const imported = open(sections, IMPORT_SECTION).number();

  const functions = Array.from({ length: code.number() }, (_, at) => {
    const [index, name] = [imported + at, names.get(imported + at) ?? ""];
    // Crate hashes, back references and the suffixes of local symbols.
    const stable = name.replace(/(Cs|B)[0-9A-Za-z]*_|\..*/g, "").replace(PROTOCOL_PARTS, "18knackmesh_protocol");
    const key = createHash("sha256").update(stable).digest("base64url").slice(0, 6);
    return { index, id: `f${index.toString(36)}`, name, key, bytes: code.sized().length };
  });
  const entries = Buffer.concat(functions.flatMap(({ index, id }) => [Buffer.from(number(index)), sized(Buffer.from(id))]));
  const short = section(CUSTOM_SECTION, title, section(FUNCTION_NAMES, Buffer.from(number(functions.length)), entries));
  const others = sections.filter((one) => one !== named).map(({ id, body }) => section(id, body));
  return { functions, renamed: Buffer.concat([wasm.subarray(0, HEADER_BYTES), ...others, short]) };
}
