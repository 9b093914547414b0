// A school mails a class its certificates, and strangers check them and a portfolio on a phone. Everybody is sample data.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { freePort, Home } from "./home.mjs";
import { Hub } from "./hub.mjs";
import { Actions, accessible, browser, decode, enter, scan, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {{file: string, to: string, text: string, page: string, picture: string}} Mail */

const MARKUP = '<b>x</b><img src=x> "&amp;';
const [SCHOOL, TITLE] = [`Sample College ${MARKUP}`, `Wound care ${MARKUP}`];
const NAMES = [`Student ${MARKUP}`, ...Array.from({ length: 29 }, (_, at) => `Sample Student ${at + 1}`)];
/** Python's own parser reads what the server received. */
const READ_MAILS = `
import base64, email, email.policy, json, pathlib, sys
def read(path):
    mail = email.message_from_bytes(path.read_bytes(), policy=email.policy.default)
    page, picture = (part.get_content() for part in mail.iter_attachments())
    assert "X-Unsent" not in mail and not mail.defects
    return dict(file=str(path), to=mail["X-RcptTo"], text=mail.get_body(["plain"]).get_content(), page=page, picture=base64.b64encode(picture).decode())
print(json.dumps([read(path) for path in pathlib.Path(sys.argv[1]).iterdir()]))`;

const [guild, school, student] = [new Hub(), new Home(), new Home()];
const inbox = join(school.folder, "maildir", "new");
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {import("node:child_process").ChildProcess} */
let relay;
/** @type {Page} */
let office;
/** @type {Page} */
let phone;
/** @type {Mail[]} */
let mails = [];
let port = 0;

async function serveMail() {
  port = await freePort();
  const options = ["-n", "-l", `127.0.0.1:${port}`, "-c", "aiosmtpd.handlers.Mailbox", join(school.folder, "maildir")];
  relay = spawn("/usr/bin/python3", ["-m", "aiosmtpd", ...options], { stdio: "ignore" });
  for (;;) {
    assert.equal(relay.exitCode, null, "aiosmtpd runs");
    const socket = connect(port, "127.0.0.1");
    if (await once(socket, "connect").catch(() => false)) return socket.destroy();
    await setTimeout(100);
  }
}

before(async () => {
  await Promise.all([guild.serve(), serveMail()]);
  for (const home of [school, student]) {
    home.run("node", "config", "set", "fetch.allow_loopback", "true");
    await home.ask("hub", "use", guild.invite());
  }
  // The hub then vouches for her address, so the school sends her no code.
  await student.ask("hub", "use", guild.origin, "--mail", "student1@example.org");
  await student.ask("hub", "confirm", /^\d{8}/m.exec(guild.codes("student1@example.org")())?.[0] ?? assert.fail("no code"));
  await Promise.all([school.up(), student.up()]);
  chromium = await browser();
  office = await enter(chromium, school);
  phone = await chromium.newPage({ viewport: { width: 360, height: 740 }, locale: "en-GB" });
});

after(async () => {
  await chromium?.close();
  relay?.kill();
  await Promise.all([guild, school, student].map((home) => home.end()));
});

/**
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await accessible(page);
  assert.equal(await page.locator("img[src=x], b:text-is('x')").count(), 0, "markup stays text");
  assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), "nothing is wider than the screen");
  await shot(page, `check-${name}`);
}

/** @type {(at: number) => Mail} */
const mailTo = (at) => mails.find((mail) => mail.to === `student${at}@example.org`) ?? assert.fail(`no e-mail to ${at}`);
/** @type {(mail: Mail, path: string) => string} */
const linkIn = (mail, path) => mail.text.match(new RegExp(`http://\\S+/${path}/\\S+`))?.[0] ?? assert.fail(mail.text);
/** @type {(name: string) => Promise<unknown>} */
const heading = (name) => phone.getByRole("heading", { name, exact: true }).waitFor();
/** @type {(page: Page, path: string) => Promise<unknown>} */
const go = (page, path) => page.goto(new URL(path, page.url()).href);

/**
 * Loads the class's screen until all e-mails are sent. Its summary is never ahead of its table.
 * @param {string} address
 */
async function watchSending(address) {
  const end = Date.now() + 120_000;
  for (let sent = 0; sent < NAMES.length; ) {
    assert.ok(Date.now() < end, `only ${sent} e-mails were sent`);
    const html = await (await office.request.get(address)).text();
    sent = Number(html.match(/(\d+) e-mails? sent\./)?.[1] ?? 0);
    const rows = html.split(">E-mail sent<").length - 1;
    assert.ok(rows >= sent, `${sent} e-mails sent, but ${rows} rows say so`);
  }
}

test("from a class list to 30 e-mails at an SMTP server in at most 10 actions", async () => {
  const rows = NAMES.map((name, at) => `"${name.replaceAll('"', '""')}",student${at}@example.org`);
  const list = { name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(["Name,E-mail", ...rows].join("\n")) };
  const actions = new Actions();
  await go(office, "/welcome");
  await actions.do(office.getByRole("button", { name: "Issue certificates" }).click());
  await actions.do(office.getByLabel("School name").fill(SCHOOL));
  await actions.do(office.getByLabel("School e-mail").fill("office@school.example"));
  await actions.do(office.getByLabel("Title", { exact: true }).fill(TITLE));
  await actions.do(office.getByLabel("Upload your class list").setInputFiles(list));
  assert.equal(await office.getByText("Set up revocation").count(), 0);
  await actions.do(office.getByRole("button", { name: "Preview" }).click());
  await actions.do(office.getByRole("button", { name: "Issue 30 certificates" }).click());
  await actions.do(office.getByLabel("Mail server").fill(`127.0.0.1:${port}`));
  await look(office, "class");
  await Promise.all([watchSending(office.url()), actions.do(office.getByRole("button", { name: "Send 30 e-mails" }).click())]);
  assert.ok(actions.count <= 10, `${actions.count} actions`);
  await until(office, office.getByText("30 e-mails sent."));
  assert.equal(await office.getByText("E-mail sent", { exact: true }).count(), 30);
  await look(office, "sent");
  assert.equal(readdirSync(inbox).length, 30);
  mails = JSON.parse(execFileSync("/usr/bin/python3", ["-c", READ_MAILS, inbox], { encoding: "utf8", maxBuffer: 1 << 26 }));
  assert.equal(new Set(mails.map((mail) => linkIn(mail, "c"))).size, 30);
  assert.match(mailTo(1).text, /Knack, a free program[\s\S]+\/app\/collect#[\s\S]+no app and no account/);
});

/**
 * Opens an e-mailed link in an empty browser.
 * @param {string} link
 */
async function open(link) {
  await phone.close();
  phone = await chromium.newPage({ viewport: { width: 360, height: 740 }, locale: "en-GB" });
  return phone.goto(link);
}

/**
 * Opens the personal link, and proves its address.
 * @param {Mail} mail
 */
async function openOwnPage(mail) {
  await open(linkIn(mail, "my"));
  await heading("Confirm that this page is yours");
  await phone.getByRole("button", { name: "Send me the code" }).click();
  await phone.getByText("The code is on its way").waitFor();
  await look(phone, "personal-code");
  await phone.getByLabel("Code from the e-mail").fill(/^\w{4}-\w{4}-\w{4}/m.exec(guild.codes(mail.to)())?.[0] ?? assert.fail("no code"));
  await phone.getByRole("button", { name: "Continue" }).click();
}

test("the printed QR code opens a page that is valid, then revoked, then gone", async () => {
  const [mail, paper] = [mailTo(0), await chromium.newPage()];
  await paper.setContent(mail.page);
  await paper.emulateMedia({ media: "print" });
  const link = await scan(paper);
  assert.deepEqual([linkIn(mail, "c"), await decode(chromium, Buffer.from(mail.picture, "base64"))], [link, link]);
  assert.doesNotMatch(await paper.content(), /\/my\/|knack1/i, "the attachment has no secret");
  await shot(paper, "check-paper");

  const response = await open(link);
  assert.match(response?.headers()["x-robots-tag"] ?? "", /noindex/);
  await heading("Issuer not verified");
  await heading(NAMES[0]);
  for (const text of [TITLE, `Says it is ${SCHOOL}`, "Not revoked as of"]) await phone.getByText(text).waitFor();
  assert.equal(await phone.getByRole("button").count(), 0, "a stranger can end nothing");
  await look(phone, "unverified");
  assert.equal((await phone.request.post(link.replace("/c/", "/my/"))).status(), 404);
  assert.equal(school.run("issuer", "pickup", "list", "--state", "collected").length, 0);

  const [signed, file] = [await (await phone.request.get(`${link}/file`)).text(), join(student.folder, "signed.json")];
  const { passed, certificate } = await student.ask("verify", link);
  assert.deepEqual([passed, certificate.recipient, certificate.issuer_name], [true, NAMES[0], SCHOOL]);
  const attachment = join(student.folder, "certificate.html");
  writeFileSync(attachment, mail.page);
  assert.throws(() => student.run("import", attachment), { stdout: /share_copy/ });
  assert.throws(() => student.run("verify", attachment), { stdout: /the link that is printed on it/ });
  writeFileSync(file, signed);
  assert.throws(() => student.run("import", file), { stdout: /share_copy/ });
  writeFileSync(file, signed.replace("Student <b>", "Impostor <b>"));
  await assert.rejects(student.ask("verify", file), { code: 3 });

  await openOwnPage(mail);
  const linkedin = new URL((await phone.getByRole("link", { name: "Add to LinkedIn" }).getAttribute("href")) ?? "");
  assert.deepEqual(["name", "organizationName", "certUrl"].map((name) => linkedin.searchParams.get(name)), [TITLE, SCHOOL, link]);
  await look(phone, "personal");

  await go(office, "/recipients/1");
  await look(office, "recipient");
  await office.locator("summary", { hasText: "Revoke" }).click();
  await office.getByRole("button", { name: "Revoke" }).click();
  await office.getByText("Revoked", { exact: true }).waitFor();
  await phone.goto(link);
  await heading("Revoked");
  await look(phone, "revoked");
  await assert.rejects(student.ask("verify", link), { code: 3 }, "the cached list is not used");

  await openOwnPage(mail);
  await phone.getByText("Switch the link off").click();
  await phone.getByRole("button", { name: "Switch off now" }).click();
  await heading("Your link is switched off");
  assert.equal((await phone.goto(link))?.status(), 404);
  await heading("Revoked");
  assert.equal(await phone.locator(".person").count(), 0);
  await look(phone, "gone");
});

test("a portfolio keeps what issuers confirm apart from a self-issued licence and words that imitate a badge", async () => {
  await go(office, "/reference");
  await office.getByLabel("Name", { exact: true }).fill("Sample Student 1");
  await office.getByLabel("E-mail", { exact: true }).fill("student1@example.org");
  await office.getByLabel("Job title").fill(`Ward nurse ${MARKUP}`);
  await office.getByLabel("First day").fill("2021-03-01");
  await office.getByLabel("Last day").fill("2024-06-30");
  await office.getByRole("combobox", { name: "Skills" }).fill("wound care");
  await office.getByLabel("Job title").focus();
  await look(office, "reference");
  await office.getByRole("button", { name: "Issue the reference" }).click();
  await office.getByRole("button", { name: "Send the e-mail" }).click();
  await until(office, office.getByText("E-mail sent", { exact: true }));
  const reference = readdirSync(inbox).map((name) => join(inbox, name)).find((file) => file !== mailTo(1).file && readFileSync(file, "utf8").includes("X-RcptTo: student1@")) ?? "";
  await school.down();
  await assert.rejects(student.ask("import", reference), { code: 6, stdout: /"at_hub": true/ });

  const own = await enter(chromium, student);
  await go(own, "/profile/upload");
  await own.locator("#files").setInputFiles({ name: "mail.eml", mimeType: "message/rfc822", buffer: readFileSync(mailTo(1).file) });
  await own.getByRole("button", { name: "Collect my certificate" }).click();
  await own.getByRole("heading", { name: "Your request is waiting for the issuer" }).waitFor();
  await school.up();
  await until(own, own.getByRole("heading", { name: "You have collected your certificate" }));
  for (const algorithm of ["EdDSA", "ES256"]) {
    const file = join(student.folder, `${algorithm}.json`);
    const licence = ["--achievement", `Medical licence ${algorithm}`, "--issuer-name", "Medical Council", "--alg", algorithm];
    student.run("issue", "--to", student.run("status").did, ...licence, "--out", file);
    student.run("import", file);
  }
  assert.ok(student.run("credential", "list").every((/** @type {{verified: boolean}} */ row) => row.verified));

  await own.getByRole("link", { name: "Go to my profile" }).click();
  await own.getByRole("link", { name: "Share a portfolio" }).click();
  await own.getByLabel("Your name").fill(`Sample Student ${MARKUP}`);
  for (const box of await own.getByRole("checkbox").all()) await box.check();
  const imitation = '</blockquote></section><section id="confirmed"><span class="tag good">✅ Website verified: nhs.example</span>';
  await own.getByLabel("In your own words").fill(`I like night shifts. ${MARKUP}\nConfirmed by issuers\n${imitation}`);
  await own.getByRole("button", { name: "Create portfolio" }).click();
  const link = await own.locator("p.raw", { hasText: "/c/" }).innerText();
  await look(own, "portfolios");

  await phone.goto(link);
  const confirmed = phone.getByRole("region", { name: "Confirmed by issuers" });
  assert.deepEqual((await confirmed.locator("h3").allInnerTexts()).sort(), [`Ward nurse ${MARKUP}`, TITLE]);
  await confirmed.getByText("1 March 2021 to 30 June 2024").waitFor();
  assert.doesNotMatch(await confirmed.innerText(), /Medical|nhs/);
  const words = await phone.getByRole("region", { name: "In their own words" }).innerText();
  for (const text of [imitation, "Own claim: Medical licence EdDSA", "Own claim: Medical licence ES256"]) assert.ok(words.includes(text), words);
  assert.equal(await phone.locator(".tag.good").count(), 0);
  await look(phone, "portfolio");
  const { portfolio } = await student.ask("verify", link);
  assert.deepEqual([portfolio.confirmed.length, portfolio.own_words.claims.length], [2, 2]);

  const saving = own.waitForEvent("download");
  await own.getByRole("link", { name: "Download a page to print" }).click();
  await phone.goto("about:blank");
  await phone.setContent(readFileSync(await (await saving).path(), "utf8"));
  assert.equal(await confirmed.locator("h3").count(), 2);
  assert.equal(await scan(phone), link);
  await own.getByRole("button", { name: "End the link" }).click();
  await own.getByRole("button", { name: "Delete the portfolio" }).click();
  await own.getByRole("button", { name: "Delete the portfolio" }).waitFor({ state: "detached" });
  assert.equal((await phone.goto(link))?.status(), 404);
});

test("a hub that issues proves its own domain, and an altered certificate fails", async () => {
  guild.run("node", "config", "set", "issuer.name", "Sample Guild");
  const person = ["--name", "Sample Student", "--skill", "wound care", "--level", "4", "--expires", "2y"];
  const { check, number } = guild.run("issue", "--pickup", ...person, "--out", join(guild.folder, "out"));
  const paper = await chromium.newPage();
  await paper.goto(`file://${guild.folder}/out/${number}-Sample-Student.html`);
  await phone.goto(await scan(paper));
  await heading("Valid certificate");
  for (const text of [`Website verified: ${new URL(guild.origin).host}`, check.number, "(level 4 of 5)"]) await phone.getByText(text).waitFor();
  await look(phone, "valid");
  assert.equal((await student.ask("verify", check.url)).unrevoked, "PASS");

  const signed = await (await phone.request.get(`${check.url}/file`, { ignoreHTTPSErrors: true })).text();
  assert.ok(signed.includes("Sample Student"));
  await guild.down();
  // The row is encrypted, so it is replaced by a plain one: a CBOR map of texts and numbers.
  const text = signed.replaceAll("Sample Student", "Another Person");
  const fields = Object.entries({ control: "0".repeat(20), site: guild.origin, text, created: Date.now(), until: Date.now() + 1e9 });
  const item = (/** @type {string | number} */ value) =>
    typeof value === "number" ? `1b${value.toString(16).padStart(16, "0")}` : `7a${Buffer.byteLength(value).toString(16).padStart(8, "0")}${Buffer.from(value).toString("hex")}`;
  const alter = `update shares set value = x'a${fields.length}${fields.flat().map(item).join("")}'`;
  const script = "import sqlite3, sys; store = sqlite3.connect(sys.argv[1]); store.execute(sys.argv[2]); store.commit(); store.close()";
  execFileSync("/usr/bin/python3", ["-c", script, join(guild.folder, "own.db"), alter]);
  await guild.up();
  await phone.goto(check.url);
  await heading("Not authentic");
  assert.doesNotMatch(await phone.locator("main").innerText(), /Another Person|Sample Guild/);
  await look(phone, "altered");
});
