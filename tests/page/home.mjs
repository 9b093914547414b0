// Homes and their nodes, as people have them.
import assert from "node:assert/strict";
import { execFile, execFileSync, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

const PROGRAM = process.env.KNACK ?? "";

/**
 * What a command printed, as JSON.
 * @param {string} folder
 * @param {string[]} args
 */
export function knack(folder, args) {
  const text = execFileSync(PROGRAM, ["--home", folder, "--json", ...args], { encoding: "utf8", stdio: "pipe" });
  return text.trim() ? JSON.parse(text) : undefined;
}

/** A port for a server that starts later. It is below those that the system or tests/hub may take meanwhile. */
export async function freePort() {
  for (;;) {
    const port = randomInt(10_240, 20_000);
    const server = createServer().listen(port, "127.0.0.1");
    if (!(await once(server, "listening").catch(() => false))) continue;
    await once(server.close(), "close");
    return port;
  }
}

/** A home, set up, in a folder that ends with it. */
export class Home {
  folder = mkdtempSync(join(tmpdir(), "knack-page-"));
  /** @type {import("node:child_process").ChildProcess | undefined} */
  node;
  /** An address that opens the page once. */
  page = "";
  /** @type {string[]} */
  listen = [];
  /** Whether its node listens where its settings say, and so keeps its addresses across restarts. */
  hasFixedPort = false;
  /** A `RUST_LOG` for its node, whose output is then collected in `log`. */
  logFilter = "";
  log = "";

  constructor() {
    assert.ok(PROGRAM, "KNACK names the program; tests/page/run sets it");
    this.run("init");
    this.run("node", "config", "set", "network.upnp", "false");
  }

  /** @param {...string} args */
  run(...args) {
    return knack(this.folder, args);
  }

  /**
   * The same without blocking, for a command that asks a server in this process.
   * @param {...string} args
   */
  async ask(...args) {
    return JSON.parse((await promisify(execFile)(PROGRAM, ["--home", this.folder, "--json", ...args])).stdout);
  }

  /**
   * Starts the node on loopback, joined to others by their addresses.
   * @param {...string} others
   */
  async up(...others) {
    const joined = others.flatMap((address) => ["--bootstrap", address]);
    const listen = this.hasFixedPort ? [] : ["--listen", "/ip4/127.0.0.1/tcp/0"];
    const args = ["--home", this.folder, "--json", "up", ...listen, ...joined];
    const node = spawn(PROGRAM, args, { stdio: ["ignore", "pipe", "pipe"], env: { ...process.env, ...(this.logFilter && { RUST_LOG: this.logFilter }) } });
    node.stderr.on("data", (part) => {
      if (this.logFilter) this.log += part;
    });
    this.node = node;
    let said = "";
    for await (const part of node.stdout) {
      said += part;
      if (said.includes("\n}\n")) break;
    }
    const ready = JSON.parse(said);
    this.page = ready.page;
    this.listen = ready.listen;
    return this;
  }

  /** Ends the node. */
  async down() {
    const node = this.node;
    if (node && node.exitCode === null && node.signalCode === null) {
      const ended = new Promise((resolve) => node.once("exit", resolve));
      node.kill("SIGTERM");
      await ended;
    }
  }

  /** Ends the node and removes the home. */
  async end() {
    await this.down();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
