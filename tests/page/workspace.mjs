// A hub that hosts workspaces, and an organisation's own server: HTTPS on loopback, and a real SMTP server. All people are samples.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { createHmac } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { freePort, Home } from "./home.mjs";
import { eventually } from "./phone/phone.mjs";

export const ADVERT = "Registered Nurse\nLocation: Leeds, United Kingdom\n\nRequirements:\n- carry out wound care\n- infection control\n";
export const PASSWORD = "four sample words here";
export const CV = join(import.meta.dirname, "../node/hiring/icu-nurse.pdf");

/** The body of `POST /pickups`. @param {{name: string, email: string}[]} people */
export const course = (people) => ({ certificates: people.map((person) => ({ ...person, achievement: "Wound Course", skills: ["carry out wound care"], level: 3 })) });

export { freePort };

/**
 * An e-mail's headers and its text.
 * @param {string} raw
 * @returns {string}
 */
function decoded(raw) {
  const [head, ...rest] = raw.replaceAll("\r\n", "\n").split("\n\n");
  const body = rest.join("\n\n");
  const boundary = /multipart\/alternative;\s+boundary="(.+?)"/.exec(head)?.[1];
  if (boundary) return `${head}\n${decoded(body.split(`--${boundary}\n`)[1])}`;
  const unquoted = () => body.replaceAll("=\n", "").replace(/=([0-9A-F]{2})/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
  const bytes = /: base64/i.test(head) ? Buffer.from(body, "base64") : Buffer.from(/: quoted-/i.test(head) ? unquoted() : body, "latin1");
  return `${head}\n\n${bytes}`;
}

/** A certificate authority, a mail server, and the homes that use them. */
export class Setting {
  folder = mkdtempSync(join(tmpdir(), "knack-setting-"));
  ca = join(this.folder, "ca.pem");
  /** @type {Home[]} */
  homes = [];
  smtp = "";
  /** @type {import("node:child_process").ChildProcess | undefined} */
  #relay;
  /** @type {Set<string>} */
  #read = new Set();

  async start() {
    const openssl = (/** @type {string} */ line) => execFileSync("openssl", line.split(" "), { cwd: this.folder, stdio: "ignore" });
    const key = "req -x509 -days 90 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1";
    openssl(`${key} -subj /CN=authority -keyout ca.key -out ca.pem`);
    const names = "subjectAltName=DNS:localhost,DNS:work.localhost,DNS:own.localhost";
    openssl(`${key} -subj /CN=localhost -CA ca.pem -CAkey ca.key -addext ${names} -addext basicConstraints=CA:FALSE -keyout key.pem -out cert.pem`);
    const port = await freePort();
    const options = ["-n", "-l", `127.0.0.1:${port}`, "-c", "aiosmtpd.handlers.Mailbox", join(this.folder, "maildir")];
    this.#relay = spawn("/usr/bin/python3", ["-m", "aiosmtpd", ...options], { stdio: "ignore" });
    this.smtp = `smtp://127.0.0.1:${port}`;
    await eventually(() => once(connect(port, "127.0.0.1").end(), "connect").catch(() => false));
    return this;
  }

  home() {
    const home = new Home();
    this.homes.push(home);
    return this.trusting(home);
  }

  /** @param {Home} home */
  trusting(home) {
    home.run("node", "config", "set", "network.upnp", "false");
    home.run("node", "config", "set", "fetch.allow_loopback", "true");
    home.run("node", "config", "set", "fetch.ca", this.ca);
    return home;
  }

  get certificate() {
    return ["--cert", join(this.folder, "cert.pem"), "--key", join(this.folder, "key.pem")];
  }

  /**
   * A hub whose operator ends its trial at the first start. It declines backups unless `more` names their place.
   * @param {...string} more
   */
  async hub(...more) {
    const [home, port] = [this.home(), await freePort()];
    const options = ["--contact", "office@guild.example", ...(more.includes("--name") ? [] : ["--name", "Sample Guild"]), "--workspaces", "work.localhost", "--port", `${await freePort()}`];
    if (!more.includes("--backup-to")) options.push("--without", "backup");
    const start = home.up.bind(home);
    home.up = async (...others) => {
      home.up = start;
      await start(...others);
      // Not to the contact, who may get an alert first.
      await home.ask("hub", "test-mail", "operator@guild.example");
      await home.ask("hub", "trial", "--code", found(await this.mail("operator@guild.example"), /--code (\d{8})/));
      await eventually(() => home.run("hub", "trial").trial_lacks.length === 0);
      return home;
    };
    const report = home.run("hub", "set-up", `localhost:${port}`, ...options, ...this.certificate, "--smtp", this.smtp, "--mail-from", "hub@guild.example", ...more);
    return Object.assign(home, { report, origin: `https://localhost:${port}`, work: `https://work.localhost:${port}` });
  }

  /**
   * Makes a home an organisation's own server, without mail.
   * @param {Home} home
   * @param {...string} more
   */
  async serve(home, ...more) {
    const port = await freePort();
    const report = home.run("workspace", "set-up", `own.localhost:${port}`, "--listen", `127.0.0.1:${port}`, ...this.certificate, ...more);
    await home.up();
    return report;
  }

  /**
   * A nurse who is a member of a hub, and can be found.
   * @param {Home} hub
   */
  async nurse(hub) {
    const nurse = this.home();
    await nurse.ask("join", hub.run("hub", "invite").link);
    await nurse.ask("profile", "--town", "Leeds, GB", "--claim", "nurse", "--claim", "carry out wound care=4", "--claim", "infection control=3");
    await nurse.ask("publish");
    return nurse;
  }

  /**
   * The next e-mail to an address that was not read yet. A workspace's notifications come at any time, so they are read apart.
   * @param {string} address
   */
  unread(address, isNotification = false) {
    const dir = join(this.folder, "maildir/new");
    for (const name of existsSync(dir) ? readdirSync(dir).filter((name) => !this.#read.has(name)) : []) {
      const raw = readFileSync(join(dir, name), "latin1");
      if (!raw.includes(`X-RcptTo: ${address}`) || /localhost:\d+\/account\s*$/.test(decoded(raw)) !== isNotification) continue;
      this.#read.add(name);
      return decoded(raw);
    }
    return "";
  }

  /** @param {string} address */
  mail(address) {
    return eventually(() => this.unread(address));
  }

  /** @param {string} address */
  notification(address) {
    return eventually(() => this.unread(address, true));
  }

  /** @param {string} address */
  async code(address) {
    return found(await this.mail(address), /code: (\d{8})/i);
  }

  /**
   * A reader of the e-mails to an address, for `Phone.signIn`. It marks them as read.
   * @param {string} address
   */
  codes(address) {
    return () => this.unread(address);
  }

  /**
   * Collects on the command line, in a home that has not confirmed the certificate's address.
   * @param {Home} home
   * @param {string} link or a collection code
   * @param {string} address
   */
  async collect(home, link, address) {
    await assert.rejects(home.ask("import", link));
    const pin = found(await this.mail(address), /^([0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4})$/m);
    await eventually(() => home.ask("import", link, "--pin", pin).catch(() => false));
  }

  /** @param {string} address */
  async invitation(address) {
    return found(await this.mail(address), /(https:\S+\/invitation\/\S+)/);
  }

  async end() {
    await Promise.all(this.homes.map((home) => home.end()));
    this.#relay?.kill();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/**
 * @param {string} text
 * @param {RegExp} pattern
 */
export function found(text, pattern) {
  return text.match(pattern)?.[1] ?? assert.fail(`no ${pattern} in ${text.replace(/<svg.*?<\/svg>/gs, "").slice(-2500)}`);
}

/** @typedef {{status: number, text: string, bytes: Buffer, path: string, headers: import("node:http").IncomingHttpHeaders}} Answer */

/** A browser without a script or a window: cookies, forms and redirects. */
export class Visitor {
  /** @type {Map<string, string>} */
  cookies = new Map();
  /** A connection for each request, unless a test sets one that keeps them. @type {import("node:https").Agent | false} */
  agent = false;

  /**
   * @param {Setting} setting
   * @param {string} origin
   */
  constructor(setting, origin) {
    this.setting = setting;
    this.origin = origin;
  }

  /**
   * One request.
   * @param {string} method
   * @param {string} path
   * @param {string | Buffer | Readable} [body]
   * @param {Record<string, string | undefined>} [more]
   * @returns {Promise<Answer>}
   */
  async send(method, path, body, more = {}) {
    const url = new URL(path, this.origin);
    const cookie = [...this.cookies].map((pair) => pair.join("=")).join("; ") || undefined;
    const usual = { host: url.host, cookie, origin: method === "POST" ? this.origin : undefined, "content-type": "application/x-www-form-urlencoded" };
    const headers = Object.fromEntries(Object.entries({ ...usual, ...more }).filter(([, value]) => value));
    const place = { host: "127.0.0.1", port: url.port, servername: url.hostname, path: url.pathname + url.search };
    const asking = request({ ...place, method, headers, ca: readFileSync(this.setting.ca), agent: this.agent });
    const [answer] = await once(body instanceof Readable ? body.pipe(asking) : asking.end(body), "response");
    for (const line of answer.headers["set-cookie"] ?? []) this.cookies.set(line.split("=")[0], found(line, /=([^;]*)/));
    const bytes = await buffer(answer);
    return { status: answer.statusCode, text: bytes.toString(), bytes, path: place.path, headers: answer.headers };
  }

  /**
   * @param {Answer} answer
   * @returns {Promise<Answer>}
   */
  async follow(answer) {
    return answer.status === 303 ? this.get(answer.headers.location ?? "") : answer;
  }

  /** @param {string} path */
  async get(path) {
    return this.follow(await this.send("GET", path));
  }

  /**
   * @param {string} path
   * @param {Record<string, string> | string[][]} [fields]
   */
  async post(path, fields = {}) {
    return this.follow(await this.send("POST", path, new URLSearchParams(fields).toString()));
  }

  /**
   * The JSON of an operation that must succeed.
   * @param {string} path
   * @param {unknown} [body]
   */
  async api(path, body) {
    const answer = await this.send(body ? "POST" : "GET", `/api/v1${path}`, body ? JSON.stringify(body) : undefined);
    assert.equal(answer.status, 200, `${path}: ${answer.text}`);
    return JSON.parse(answer.text);
  }

  /**
   * Accepts an invitation, by the e-mailed code or else with a password.
   * @param {string} link
   * @param {string} name
   * @param {string} [email]
   */
  async join(link, name, email) {
    await eventually(async () => (await this.get(link)).status === 200);
    let answer = await this.post(link, { name, password: PASSWORD, again: PASSWORD });
    if (email) answer = await this.post("/sign-in/code", { code: await this.setting.code(email) });
    found(answer.text, /(Sign out)/);
    return this;
  }

  /** @param {string} email */
  async signIn(email) {
    await this.post("/sign-in", { email });
    return this.post("/sign-in/code", { code: await this.setting.code(email) });
  }

  /**
   * Invites a colleague, who joins by the e-mailed link and code.
   * @param {string} name
   * @param {string} role
   * @param {...number} jobs
   */
  async colleague(name, role, ...jobs) {
    const email = `${name.toLowerCase()}@example.org`;
    await this.post("/team", [["email", email], ["role", role], ...jobs.map((job) => ["job", `${job}`])]);
    return new Visitor(this.setting, this.origin).join(await this.setting.invitation(email), `${name} Sample`, email);
  }

  /**
   * Contacts the first match of a job, who answers with her name and CV. Returns the number of the conversation.
   * @param {number} job
   * @param {Home} nurse
   * @param {string} name
   */
  async hire(job, nurse, name) {
    const { view } = await nurse.ask("status");
    await eventually(async () => {
      await this.api(`/saved-jobs/${job}/search`, {});
      return JSON.stringify(await this.api(`/saved-jobs/${job}/candidates`)).includes(view);
    });
    const [{ number }] = await this.api(`/saved-jobs/${job}/contact`, { people: [view] });
    const request = await eventually(async () => (await nurse.ask("inquiry", "inbox")).find((/** @type {{state: string}} */ one) => one.state === "waiting"));
    await nurse.ask("inquiry", "accept", `${request.number}`, "--name", name, "--contact", "nurse@example.org", "--bare", "--cv", CV);
    // Without a node, the next look at her inbox sends it.
    await nurse.ask("inquiry", "inbox");
    await eventually(async () => (await this.get(`/inbox/${number}`)).text.includes("Download CV"));
    return number;
  }
}

/**
 * A workspace that the operator creates, with its owner signed in.
 * @param {Setting} setting
 * @param {Home & {work: string}} hub
 * @param {string} organisation
 * @param {string} name
 */
export async function founded(setting, hub, organisation, name) {
  const email = `${name.toLowerCase()}@example.org`;
  const { id, invitation } = await hub.ask("hub", "workspace", "new", organisation, "--owner", email);
  return Object.assign(await new Visitor(setting, hub.work).join(invitation, `${name} Sample`, email), { id });
}

/**
 * Restores a backup into a new home.
 * @param {Setting} setting
 * @param {string} file
 * @param {string} passphrase
 * @param {...string} options
 */
export function restored(setting, file, passphrase, ...options) {
  const [home, secret] = [setting.home(), join(setting.folder, "passphrase")];
  writeFileSync(secret, passphrase);
  home.run("node", "restore", file, "--passphrase-file", secret, ...options);
  return setting.trusting(home);
}

/**
 * RFC 6238, written without the server's library.
 * @param {string} secret
 * @param {number} ahead Steps.
 */
export function totp(secret, ahead) {
  const bits = [...secret].map((letter) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(letter).toString(2).padStart(5, "0")).join("");
  const [key, step] = [Buffer.from((bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2))), Buffer.alloc(8)];
  step.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000) + ahead));
  const mac = createHmac("sha1", key).update(step).digest();
  return `${(mac.readUInt32BE(mac[19] & 15) & 0x7fffffff) % 1e6}`.padStart(6, "0");
}

/**
 * The hub's operator, signed in to its console.
 * @param {Setting} setting
 * @param {Home & {work: string}} hub
 */
export async function operator(setting, hub) {
  const olga = await new Visitor(setting, hub.work).join((await hub.ask("hub", "console")).link, "Olga Sample", "office@guild.example");
  const secret = found((await olga.get("/account")).text, /id="secret">(\w+)/);
  await olga.post("/account", { do: "authenticator", secret, code: totp(secret, 0) });
  return olga;
}
