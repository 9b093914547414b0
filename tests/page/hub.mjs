// A hub on loopback, behind its operator's reverse proxy.
import { once } from "node:events";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { buffer } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { freePort, Home } from "./home.mjs";

/** @param {import("node:http").Server} server */
async function listen(server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return /** @type {import("node:net").AddressInfo} */ (server.address()).port;
}

/** A hub for invited members. */
export class Hub extends Home {
  /** The address of its web site, while it runs. */
  origin = "";
  /** The file that its e-mails are appended to. */
  mails = join(this.folder, "mails");
  #port = 0;
  #host;
  /** The speed of the link to its visitors. */
  bytesPerSecond = Infinity;
  /** When that link is free. */
  #free = 0;
  /** Each request with its head and body. @type {Buffer[]} */
  requests = [];
  /** The bytes of all responses, as they travel. */
  sent = 0;
  /**
   * Whether the connection of a request breaks, before the hub has it or after it has answered.
   * @type {(path: string, body: Buffer) => "before" | "after" | undefined}
   */
  breaks = () => undefined;
  /** The status with which somebody else answers at its domain once the hub has ended, or 0. */
  parked = 0;
  #proxy = createServer(
    async (/** @type {import("node:http").IncomingMessage} */ asked, /** @type {import("node:http").ServerResponse} */ reply) => {
      const body = await buffer(asked).catch(() => undefined);
      const broken = body && this.breaks(asked.url ?? "", body);
      if (!body || broken === "before") return reply.destroy();
      if (this.parked) return reply.writeHead(this.parked, { "content-type": "text/html" }).end("<h1>For sale</h1>");
      this.requests.push(Buffer.concat([Buffer.from(`${asked.url} ${asked.rawHeaders}`), body]));
      const headers = { ...asked.headers, "x-forwarded-for": "127.0.0.1" };
      const passed = request({ host: "127.0.0.1", port: this.#port, method: asked.method, path: asked.url, headers });
      passed.on("response", (/** @type {import("node:http").IncomingMessage} */ answer) => {
        if (broken) return reply.destroy();
        pipeline(answer, (/** @type {AsyncIterable<Buffer>} */ parts) => this.#carry(parts), reply.writeHead(answer.statusCode ?? 502, answer.headers), () => {});
      });
      passed.on("error", () => reply.destroy()).end(body);
    },
  );

  /** @param {string} [host] a name of this machine */
  constructor(host = "127.0.0.1") {
    super();
    this.#host = host;
  }

  /** @param {AsyncIterable<Buffer>} parts */
  async *#carry(parts) {
    for await (const part of parts) {
      this.sent += part.length;
      this.#free = Math.max(this.#free, performance.now()) + (1000 * part.length) / this.bytesPerSecond;
      if (this.bytesPerSecond < Infinity) await setTimeout(this.#free - performance.now());
      yield part;
    }
  }

  /** Sets the hub up without backups, starts its proxy and its node, and tests its e-mail. */
  async serve() {
    this.origin = `http://${this.#host}:${await listen(this.#proxy)}`;
    this.#port = await freePort();
    const settings = [
      `url = "${this.origin}"\nmembers = "invited"\ncontact = "office@guild.example"\nwithout = ["backup"]`,
      `[https]\nlisten = "127.0.0.1:${this.#port}"\nbehind_proxy = true`,
      `[mail]\nfrom = "hub@guild.example"\ncommand = ["tee", "-a", ${JSON.stringify(this.mails)}]\n`,
    ];
    writeFileSync(join(this.folder, "hub.toml"), settings.join("\n"));
    await this.up();
    this.run("hub", "test-mail", "office@guild.example");
    this.run("hub", "trial", "--code", /^\d{8}\b/m.exec(readFileSync(this.mails, "utf8"))?.[0] ?? "");
    rmSync(this.mails);
    return this;
  }

  /**
   * A reader of the e-mails to an address, for `Phone.signIn`.
   * @param {string} address
   */
  codes(address) {
    const all = () => (existsSync(this.mails) ? readFileSync(this.mails, "utf8").split(/^(?=From: )/m) : []);
    return () => all().filter((mail) => mail.includes(address)).join("\n");
  }

  /** A new invitation link. */
  invite() {
    return `${this.origin}/join#${this.run("hub", "invite").code}`;
  }

  /**
   * Confirms an employer, which then reads the members' profiles.
   * @param {Home} employer
   */
  async confirm(employer, name = "Sample Clinic") {
    await employer.ask("inquiry", "organisation", "--name", name, "--contact", "jobs@clinic.example");
    await this.ask("hub", "organisation", (await employer.ask("status")).did, "--confirm", "--name", name);
  }

  /**
   * Invites an employer by name. It joins, and is then confirmed.
   * @param {Home} employer
   */
  async admit(employer, name = "Sample Clinic") {
    employer.run("node", "config", "set", "fetch.allow_loopback", "true");
    await employer.ask("hub", "join", `${this.origin}/join#${(await this.ask("hub", "invite", "--name", name)).code}`);
  }

  async end() {
    await super.end();
    this.#proxy.close();
  }
}
