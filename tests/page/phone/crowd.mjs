// A crowd at a hub's own web server: `KNACK=target/release/knack node tests/page/phone/crowd.mjs`. Needs Linux and openssl.
// Counts the connections of a first profile in Chromium. Then 300 clients at once fetch what it has fetched, and the job board.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { Agent, get } from "node:https";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { chromium } from "playwright-core";
import { Home } from "../home.mjs";
import { Phone } from "./phone.mjs";

const [PHONES, CONNECTIONS_EACH] = [300, 6];
const guild = new Home();
const [cert, key] = ["cert.pem", "key.pem"].map((name) => join(guild.folder, name));
const subject = ["-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost"];
const curve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"];
execFileSync("openssl", ["req", "-x509", ...curve, ...subject, "-out", cert, "-keyout", key], { stdio: "ignore" });

/** @param {import("node:net").Server} server */
async function listen(server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return /** @type {import("node:net").AddressInfo} */ (server.address()).port;
}

const placeholder = createServer();
const port = await listen(placeholder);
await once(placeholder.close(), "close");
let connections = 0;
const counter = createServer((/** @type {import("node:net").Socket} */ socket) => {
  connections += 1;
  const passed = connect(port, "127.0.0.1").on("error", () => socket.destroy());
  socket.on("error", () => passed.destroy()).pipe(passed).pipe(socket);
});
const origin = `https://localhost:${await listen(counter)}`;
const https = `[https]\nlisten = "127.0.0.1:${port}"\ncert = "${cert}"\nkey = "${key}"\n`;
writeFileSync(join(guild.folder, "hub.toml"), `url = "${origin}"\nmembers = "invited"\nwithout = ["backup", "mail"]\n${https}`);

const args = ["--no-sandbox", "--ignore-certificate-errors"];
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args });
try {
  await guild.up();
  const phone = await Phone.open(browser, `${origin}/join#${guild.run("hub", "invite").code}`);
  const paths = new Set(["/jobs"]);
  phone.page.on("request", (/** @type {import("playwright-core").Request} */ request) => {
    if (request.method() === "GET") paths.add(new URL(request.url()).pathname);
  });
  await phone.follow("Create my profile");
  await phone.publishAs("nurse");
  console.log(`a first profile: ${connections} connections, ${paths.size} files`);
  await phone.close();

  const [ca, began, total] = [readFileSync(cert), performance.now(), { bytes: 0, repeated: 0, heap: 0 }];
  const memory = (/** @type {string} */ name) => Number(new RegExp(`${name}:\\s*(\\d+)`).exec(readFileSync(`/proc/${guild.node?.pid}/status`, "utf8"))?.[1]) / 1000;
  const sampling = setInterval(() => Object.assign(total, { heap: Math.max(total.heap, memory("RssAnon")) }), 100).unref();
  /** @type {(agent: Agent, path: string) => Promise<void>} */
  const load = async (agent, path) => {
    const request = get({ host: "127.0.0.1", servername: "localhost", port, path, agent, headers: { "accept-encoding": "br" } });
    const [response] = await once(request, "response").catch((error) => (request.reusedSocket ? [] : Promise.reject(error)));
    // The hub closes idle connections. A browser repeats a GET that meets one closing.
    if (!response) {
      total.repeated += 1;
      return load(agent, path);
    }
    for await (const part of response) total.bytes += part.length;
    if (response.statusCode !== 200) throw new Error(`${path}: ${response.statusCode}`);
  };
  const agents = Array.from({ length: PHONES }, () => new Agent({ ca, keepAlive: true, maxSockets: CONNECTIONS_EACH }));
  const results = await Promise.allSettled(agents.flatMap((agent) => [...paths].map((path) => load(agent, path))));
  const failures = results.flatMap((result) => (result.status === "rejected" ? [String(result.reason)] : []));
  for (const agent of agents) agent.destroy();
  clearInterval(sampling);
  const seconds = Math.round((performance.now() - began) / 1000);
  console.log(`${PHONES} phones: ${results.length} requests, ${Math.round(total.bytes / 1e6)} MB in ${seconds} s`);
  console.log(`the hub's peak memory: ${Math.round(total.heap)} MB, and ${Math.round(memory("VmHWM"))} MB with its binary`);
  console.log(`${total.repeated} repeated, ${failures.length} failures`, ...new Set(failures));
} finally {
  await browser.close();
  await guild.end();
  counter.close();
}
