// A school's QR code, a holder who pastes links, and an employer who checks a wallet: each result reaches one browser alone.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { accessible, browser, enter, scan, shot } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SCHOOL = "Sample <b>School</b>";
const [school, ada, employer] = [new Home(), new Home(), new Home()];
/** @type {import("node:child_process").ChildProcess[]} */
const servers = [];
/** @type {import("playwright-core").Browser} */
let chromium;

/** @param {Home} home */
async function serveWallets(home) {
  const args = ["--home", home.folder, "--json", "node", "serve", "wallets", "--public-url", "http://127.0.0.1:0"];
  const server = spawn(process.env.KNACK ?? "", args, { stdio: ["ignore", "pipe", "ignore"] });
  servers.push(server);
  await once(server.stdout, "data");
}

before(async () => {
  school.run("node", "config", "set", "issuer.name", SCHOOL);
  for (const home of [ada, employer]) home.run("node", "config", "set", "fetch.allow_loopback", "true");
  await Promise.all([school.up(), ada.up(), employer.up(), serveWallets(school), serveWallets(employer)]);
  chromium = await browser();
});

after(async () => {
  await chromium?.close();
  await Promise.all(servers.map((server) => server.kill() && once(server, "exit")));
  await Promise.all([school, ada, employer].map((home) => home.end()));
});

/**
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await accessible(page);
  await shot(page, `wallets-${name}`);
}

/**
 * @param {Page} page
 * @param {string} link
 */
async function paste(page, link) {
  await page.goto(new URL("/collect", page.url()).href);
  await page.getByLabel("Collection code").fill(link);
  await page.getByRole("button", { name: "Collect my certificate" }).click();
}

/** Begins a check in a new session of the employer's web UI. */
async function beginCheck() {
  const page = await enter(chromium, employer);
  await page.goto(new URL("/find", page.url()).href);
  await page.getByRole("link", { name: "Check a phone wallet" }).click();
  await page.getByRole("combobox", { name: "Skills, licences or occupations to prove" }).fill("Rust");
  await page.getByRole("listbox").getByRole("option", { name: /^Rust\b/ }).first().click();
  await page.getByLabel("Minimum level of the skills").selectOption("3");
  await look(page, "check-form");
  await page.getByRole("button", { name: "Show QR code" }).click();
  await page.getByRole("img", { name: "QR code" }).waitFor();
  return page;
}

test("the QR code of a certificate leads to its page, and its link is collected once with the PIN", async () => {
  const out = join(school.folder, "certificates");
  const person = ["--name", "Sample Student", "--email", "student@example.org"];
  const { number, wallet } = school.run("issue", "--pickup", "--pin", ...person, "--skill", "rust", "--level", "4", "--out", out);
  const phone = await chromium.newPage();
  await phone.goto(`file://${out}/${number}-student@example.org.html`);
  await shot(phone, "wallets-certificate");
  assert.equal(await scan(phone, 1), wallet.url);
  assert.ok(!(await phone.locator("main").innerText()).includes(wallet.pin));
  const office = await enter(chromium, school);
  await office.goto(new URL(`/recipients/${number}`, office.url()).href);
  await office.getByText(`Hand over this PIN separately: ${wallet.pin}`).waitFor();
  assert.equal(await scan(office), wallet.url);
  await look(office, "recipient");

  await phone.goto(wallet.url);
  assert.equal(await phone.locator("header").innerText(), SCHOOL);
  assert.equal(await phone.getByRole("link", { name: "Add to my wallet" }).getAttribute("href"), wallet.sd_jwt_offer);
  await look(phone, "offer");

  const page = await enter(chromium, ada);
  await paste(page, wallet.url);
  for (const [pin, result] of [["000000", "The PIN is wrong"], [wallet.pin, "You have collected your certificate"]]) {
    await page.getByLabel("PIN", { exact: true }).fill(pin);
    await page.getByRole("button", { name: "Collect my certificate" }).click();
    await page.getByText(result).first().waitFor();
    await look(page, `collect-${pin === wallet.pin}`);
  }
  assert.deepEqual(ada.run("credential", "list").map((/** @type {{verified: boolean}} */ row) => row.verified), [true]);
  await phone.reload();
  await phone.getByRole("heading", { name: "This certificate was already collected" }).waitFor();
});

test("the result of a check appears in the session that began it, and in no other", async () => {
  const [recruiter, other, page] = [await beginCheck(), await enter(chromium, employer), await enter(chromium, ada)];
  await look(recruiter, "check-waiting");
  const link = await recruiter.locator("#wallet-link").innerText();
  await paste(page, await scan(recruiter));
  await page.getByText("They will see the whole certificate.").waitFor();
  await look(page, "consent");
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("heading", { name: /^Shared with 127/ }).waitFor();
  await recruiter.getByRole("heading", { name: "Proven, but by an issuer that you do not recognise" }).waitFor();
  await look(recruiter, "check-result");

  for (const address of [recruiter.url(), link]) {
    assert.equal((await other.goto(address))?.status(), 404);
    assert.doesNotMatch(await other.locator("main").innerText(), /Rust|Proven|School/);
  }
  await page.getByRole("main").getByRole("link", { name: "Privacy" }).click();
  await page.getByText(new URL(link).host).first().waitFor();
});

test("a check that is waiting keeps its QR code and its Copy button while the page polls", async () => {
  const recruiter = await beginCheck();
  const code = await recruiter.getByRole("img", { name: "QR code" }).elementHandle();
  // The second poll begins when the first has been applied.
  await recruiter.waitForRequest(recruiter.url());
  await recruiter.waitForRequest(recruiter.url());
  assert.ok(await code?.isVisible());
  assert.ok(await recruiter.locator("[data-copy]").isVisible());
});

test("a holder returns from the wallet to a result that needs both their browser and the response code", async () => {
  const link = await (await beginCheck()).locator("#wallet-link").innerText();
  const [holder, stranger] = [await (await chromium.newContext()).newPage(), await (await chromium.newContext()).newPage()];
  await Promise.all([holder.goto(link), stranger.goto(link)]);
  await look(holder, "request");
  const request = (await holder.getByRole("link", { name: "Open my wallet" }).getAttribute("href")) ?? "";
  const { redirect_uri: result } = ada.run("credential", "present", request, "--yes");

  // The stranger has the link, a cookie of their own, and even the code. Whoever relays their own request to a victim lacks the code.
  for (const [page, address] of /** @type {const} */ ([[stranger, result], [holder, result.replace(/=.*/, "=guess")]])) {
    assert.equal((await page.goto(address))?.status(), 403);
    assert.doesNotMatch(await page.locator("main").innerText(), /Rust|verified/);
  }
  await holder.goto(result);
  await holder.getByRole("heading", { name: "Your proof was verified" }).waitFor();
  await look(holder, "result");
});
