// From a hub's pasted link to an employer's search, while the member's computer is off.
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { Home } from "./home.mjs";
import { accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const [guild, nurse, clinic] = [new Home(), new Home(), new Home()];
const mails = join(guild.folder, "mails");
/** @type {import("playwright-core").Browser} */
let chromium;
let origin = "";
let port = 0;

/** The operator's reverse proxy. */
const proxy = createServer(
  (/** @type {import("node:http").IncomingMessage} */ asked, /** @type {import("node:http").ServerResponse} */ reply) => {
    const headers = { ...asked.headers, "x-forwarded-for": "127.0.0.1" };
    const passed = request({ host: "127.0.0.1", port, method: asked.method, path: asked.url, headers });
    passed.on("response", (/** @type {import("node:http").IncomingMessage} */ answer) => {
      answer.pipe(reply.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    asked.pipe(passed.on("error", () => reply.destroy()));
  },
);

/** @param {import("node:http").Server} server */
async function listen(server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return /** @type {import("node:net").AddressInfo} */ (server.address()).port;
}

before(async () => {
  origin = `http://127.0.0.1:${await listen(proxy)}`;
  const placeholder = createServer();
  port = await listen(placeholder);
  await once(placeholder.close(), "close");
  const settings = [
    `url = "${origin}"\nmembers = "invited"\ncontact = "office@guild.example"`,
    `[https]\nlisten = "127.0.0.1:${port}"\nbehind_proxy = true`,
    `[mail]\nfrom = "hub@guild.example"\ncommand = ["tee", "-a", ${JSON.stringify(mails)}]\n`,
  ];
  writeFileSync(join(guild.folder, "hub.toml"), settings.join("\n"));
  nurse.run("node", "config", "set", "fetch.allow_loopback", "true");
  nurse.run("profile", "--claim", "carry out wound care=4");
  [chromium] = await Promise.all([browser(), guild.up(), nurse.up()]);
  await clinic.up(guild.listen[0]);
});

after(async () => {
  await chromium?.close();
  await Promise.all([guild, nurse, clinic].map((home) => home.end()));
  proxy.close();
});

/**
 * @param {Page} page
 * @param {string} path
 */
const visit = (page, path) => page.goto(new URL(path, page.url()).href);

/**
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await shot(page, `hub-${name}`);
  await accessible(page);
  assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name);
}

/** The confirmation code in the hub's e-mail. */
async function mailedCode() {
  for (const end = Date.now() + 30_000; Date.now() < end; await setTimeout(100)) {
    const code = existsSync(mails) && readFileSync(mails, "utf8").match(/in Knack:\s+(\S+)\s/)?.[1];
    if (code) return code;
  }
  return assert.fail("no e-mail");
}

test("a pasted link makes a member, who is found while her computer is off", async () => {
  const page = await enter(chromium, nurse, { viewport: { width: 360, height: 740 } });
  await visit(page, "/start");
  await page.getByRole("textbox", { name: "Invitation" }).fill(`${origin}/join#wrong`);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  assert.match(await page.locator("#invitation-fault").innerText(), /used up or expired/);
  await look(page, "start");
  await page.getByRole("textbox", { name: "Invitation" }).fill(`${origin}/join#${guild.run("hub", "invite").code}`);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await page.getByRole("heading", { name: "Upload your CV" }).waitFor();

  await visit(page, "/others-see");
  await page.getByRole("button", { name: "Publish my profile" }).click();
  await page.getByText("Last contact").waitFor();
  assert.equal(await page.getByText("Keep Knack running").count(), 0);
  await look(page, "home");

  await page.getByRole("link", { name: "Hub settings" }).click();
  await page.getByLabel("Your e-mail address").fill("maren@example.org");
  await page.getByRole("button", { name: "Send me a code" }).click();
  await page.getByLabel("Code from the e-mail").fill(await mailedCode());
  await look(page, "settings");
  await page.getByRole("button", { name: "Confirm the address" }).click();
  await page.getByText("You get an e-mail at maren@example.org").waitFor();
  await page.getByRole("link", { name: /^Leave / }).click();
  await page.getByText("Without a hub you are reached only while Knack runs").waitFor();
  await look(page, "leave");
  await nurse.down();

  const search = await enter(chromium, clinic);
  await visit(search, "/find");
  await search.getByRole("combobox", { name: "Job title or skills" }).fill("carry out wound care");
  await search.getByLabel("Town", { exact: true }).first().press("Enter");
  await until(search, search.getByText(/\b[0-9A-Z]{3}-[0-9A-Z]{2}\b/));
});
