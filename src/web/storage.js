// The worker's files: in memory, and those that IndexedDB keeps between visits. A browser that stores nothing works too, and says so.

/** The device's file. The other names are hashes of their contents. */
export const DEVICE = "device";

/**
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore, names: string[]) => void} work
 * @returns {Promise<boolean>} whether it was done: a full quota aborts it
 */
function transact(mode, work) {
  return new Promise((resolve) => {
    const opening = indexedDB.open("knack");
    opening.onerror = () => resolve(false);
    opening.onupgradeneeded = () => opening.result.createObjectStore(DEVICE);
    opening.onsuccess = () => {
      const transaction = opening.result.transaction(DEVICE, mode);
      const store = transaction.objectStore(DEVICE);
      const names = store.getAllKeys();
      names.onsuccess = () => work(store, names.result.map(String));
      transaction.oncomplete = () => resolve(true);
      transaction.onabort = () => resolve(false);
      opening.result.close();
    };
  }).catch(() => false);
}

export async function load() {
  /** @type {Map<string, Uint8Array>} */
  const files = new Map();
  await transact("readonly", (store, names) => {
    for (const name of names) {
      const reading = store.get(name);
      reading.onsuccess = () => files.set(name, reading.result);
    }
  });
  return files;
}

/**
 * Replaces what is kept, which may be another tab's. Returns whether the browser has stored it.
 * @param {Map<string, Uint8Array>} files
 */
export function save(files) {
  return transact("readwrite", (store, names) => {
    for (const name of names) if (!files.has(name)) store.delete(name);
    for (const [name, bytes] of files) if (name === DEVICE || !names.includes(name)) store.put(bytes, name);
  });
}

/**
 * Frees a buffer at once, where the browser can. The garbage collector would wait for tens of megabytes.
 * @param {Uint8Array} bytes
 */
export function release({ buffer }) {
  Reflect.get(buffer, "transfer")?.call(buffer, 0);
}

/**
 * Lengthens a file, doubling its buffer when that is full. The shim truncates by copying, so the spare bytes are zero.
 * @param {{data: Uint8Array}} file
 * @param {number} length
 */
function extend(file, length) {
  const old = file.data;
  if (length <= old.length) return;
  const fits = length <= old.buffer.byteLength;
  file.data = new Uint8Array(fits ? old.buffer : new ArrayBuffer(Math.max(length, 2 * old.length)), 0, length);
  if (fits) return;
  file.data.set(old);
  release(old);
}

/**
 * WASI's reads and writes. The shim's copy their bytes twice, and the whole file at each append.
 * @param {{fds: ({file?: {data: Uint8Array}, file_pos: bigint} | undefined)[], wasiImport: Record<string, Function>}} wasi
 * @param {() => DataView} memory
 */
export function avoidCopies(wasi, memory) {
  /** @type {(name: string) => (fd: number, vectors: number, count: number, ...rest: (number | bigint)[]) => number} */
  const replace = (name) => (fd, vectors, count, ...rest) => {
    const [open, view, hasOffset] = [wasi.fds[fd], memory(), rest.length > 1];
    if (!open?.file) return wasi.wasiImport[name](fd, vectors, count, ...rest);
    const start = Number(hasOffset ? rest[0] : open.file_pos);
    let at = start;
    for (let vector = vectors; vector < vectors + 8 * count; vector += 8) {
      const bytes = new Uint8Array(view.buffer, view.getUint32(vector, true), view.getUint32(vector + 4, true));
      if (name.endsWith("write")) extend(open.file, at + bytes.length);
      const range = open.file.data.subarray(at, at + bytes.length);
      if (name.endsWith("write")) range.set(bytes);
      else bytes.set(range);
      at += range.length;
    }
    if (!hasOffset) open.file_pos = BigInt(at);
    view.setUint32(Number(rest.at(-1)), at - start, true);
    return 0;
  };
  return Object.fromEntries(["fd_read", "fd_pread", "fd_write", "fd_pwrite"].map((name) => [name, replace(name)]));
}
