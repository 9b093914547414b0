// A school with a class list of names and e-mail addresses, and six students who collect their certificates.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { eventually } from "./phone/phone.mjs";
import { Actions, accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

const TITLE = "Wound care course";
const MARKUP = '<b>Ida</b> <img src=x> "Q"';
const NAMES = ["Maren Okafor", "Jörg Tiedemann", "Ayşe Demirel", "Sean O'Dwyer", MARKUP, "Lena Voigt"];

const school = new Home();
const students = NAMES.map(() => new Home());
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Page} */
let office;

before(async () => {
  await Promise.all([school, ...students].map((home) => home.up()));
  chromium = await browser();
  office = await enter(chromium, school);
});

after(async () => {
  await chromium?.close();
  await Promise.all([school, ...students].map((home) => home.end()));
});

/**
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await accessible(page);
  await shot(page, name);
}

/**
 * The text of a file that a link downloads.
 * @param {string} link
 */
async function download(link) {
  const saving = office.waitForEvent("download");
  await office.getByRole("link", { name: link }).click();
  return readFileSync(await (await saving).path(), "latin1");
}

/**
 * Pastes a whole e-mail.
 * @param {Page} page
 * @param {string} email
 */
async function collect(page, email) {
  await page.goto(new URL("/collect", page.url()).href);
  await page.getByLabel("Collection code").fill(email);
  await page.getByRole("button", { name: "Collect my certificate" }).click();
}

test("a class of six collects its certificates with the codes in their e-mails", async () => {
  const actions = new Actions();
  await actions.do(office.getByRole("button", { name: /^Issue certificates/ }).click());
  await actions.do(office.getByLabel("School name").fill("Weser Nursing School"));
  await actions.do(office.getByLabel("School e-mail").fill("office@school.example"));
  const buffer = await office.locator(".brand svg").screenshot();
  await actions.do(office.getByLabel("Logo").setInputFiles({ name: "logo.png", mimeType: "image/png", buffer }));
  await actions.do(office.getByLabel("Title", { exact: true }).fill(TITLE));
  await actions.do(office.getByRole("combobox", { name: "Skills" }).fill("wound care; first aid"));
  await actions.do(office.getByLabel("Upload your class list").setInputFiles(join(import.meta.dirname, "cases/class-list.xlsx")));
  await office.getByLabel("Title", { exact: true }).focus();
  await look(office, "certificates-new");
  await actions.do(office.getByRole("button", { name: "Preview" }).click());
  await office.locator(".certificate").getByText("Maren Okafor").waitFor();
  await office.locator(".certificate").getByText("30 November 2026").waitFor();
  await look(office, "certificates-preview");
  await actions.do(office.getByRole("button", { name: "Issue 6 certificates" }).click());
  await office.getByText("6 issued, 0 collected").waitFor();
  await actions.do(download("Download all (zip)"));
  assert.ok(actions.count <= 10, `${actions.count} actions`);
  await look(office, "recipients-class");

  const emails = [];
  for (const name of NAMES) emails.push(await download(`E-mail : ${name}`));
  await office.getByRole("link", { name: `Print certificate : ${MARKUP}` }).click();
  await office.getByText(MARKUP, { exact: true }).waitFor();
  assert.equal(await office.locator(".certificate b, img[src=x]").count(), 0);
  await look(office, "certificate-print");
  await office.goBack();

  const pages = [];
  for (const [at, student] of students.entries()) {
    const page = await enter(chromium, student);
    pages.push(page);
    await collect(page, emails[at]);
    await page.getByRole("heading", { name: "You have collected your certificate" }).waitFor();
  }
  const [maren, joerg] = pages;
  await collect(joerg, emails[0].slice(0, 1800));
  await joerg.getByRole("link", { name: "This code has already been used" }).waitFor();
  await look(joerg, "collect-refused");

  await look(maren, "collect-done");
  await maren.getByRole("link", { name: "Go to my profile" }).click();
  await maren.getByText(TITLE).first().waitFor();
  await until(maren, maren.getByText("Connected", { exact: true }));
  await shot(maren, "collect-profile");

  await office.getByRole("navigation").getByRole("link", { name: "Certificates" }).click();
  await office.getByText("6 issued, 6 collected").waitFor();
  await look(office, "certificates");
});

test("a reply offers the name on her certificates only while one is chosen", async (t) => {
  const [clinic, lena] = [new Home(), students[5]];
  t.after(() => clinic.end());
  await clinic.up(...lena.listen);
  await lena.ask("publish");
  await eventually(async () => (await clinic.ask("query", "wound care")).results.length > 0);
  await clinic.ask("inquiry", "send", "1", "--role", "Nurse", "--contact", "jobs@example.org");
  await eventually(async () => (await lena.ask("inquiry", "inbox")).length > 0);
  const page = await enter(chromium, lena);
  await page.goto(new URL("/inbox/1/reply", page.url()).href);
  const [boxes, name] = [page.locator("#share").getByRole("checkbox"), page.getByLabel("were issued to Lena Voigt")];
  for (const box of await boxes.all()) await box.uncheck();
  assert.equal(await name.isVisible(), false);
  await boxes.first().check();
  assert.deepEqual([await name.isVisible(), await name.isChecked()], [true, true]);
});

test("the school sets up revocation, and a student without e-mail collects from print and sees it revoked", async (t) => {
  /** @type {Map<string, Buffer>} */
  const files = new Map();
  const website = createServer((request, response) => {
    const file = files.get(request.url ?? "");
    response.writeHead(file ? 200 : 404, { "content-type": "application/octet-stream" }).end(file);
  });
  await new Promise((resolve) => website.listen(0, "127.0.0.1", () => resolve(undefined)));
  t.after(() => website.close());
  const { port } = /** @type {import("node:net").AddressInfo} */ (website.address());
  for (const home of [school, students[0]]) home.run("node", "config", "set", "fetch.allow_loopback", "true");
  const publish = async () => {
    for (const link of await office.getByRole("link", { name: "Download list" }).all()) {
      const saving = office.waitForEvent("download");
      await link.click();
      const saved = await saving;
      files.set(`/lists/${saved.suggestedFilename()}`, readFileSync(await saved.path()));
    }
    await office.getByRole("button", { name: "Check my website" }).click();
    await office.getByText("Published, and good until").nth(1).waitFor();
  };

  await office.getByRole("link", { name: "Issue certificates" }).click();
  await office.getByText("you cannot take back a digital certificate").waitFor();
  await office.getByRole("link", { name: "Set up revocation" }).click();
  const folder = office.getByLabel("Folder on your website");
  const save = async (/** @type {string} */ address) => {
    await folder.fill(address);
    await office.getByRole("button", { name: "Save address" }).click();
  };
  await save("our website");
  await office.getByRole("link", { name: "Enter the address of a folder" }).waitFor();
  assert.equal(await folder.inputValue(), "our website");
  await look(office, "revocation-new");
  await save("www.school.example/lists/");
  await office.getByText("https://www.school.example/lists/revocation-").waitFor();
  await office.getByRole("button", { name: "Turn off for new certificates" }).click();
  await office.getByRole("link", { name: "Continue without revocation" }).waitFor();
  await save("www.school.example/typo");
  await save(`http://127.0.0.1:${port}/lists`);
  await office.getByText(`${port}/lists/revocation-`).waitFor();
  assert.equal(await office.getByText("school.example/typo").count(), 0);
  await publish();
  await look(office, "revocation");
  await office.getByRole("link", { name: "Continue" }).click();

  const list = join(school.folder, "paper.csv");
  writeFileSync(list, "Name;E-Mail\nOle Berg;\nPia Lund;pia@example.org\n");
  await office.getByLabel("Title", { exact: true }).fill("Hygiene course");
  assert.equal(await office.getByRole("combobox", { name: "Skills" }).inputValue(), "");
  await office.getByLabel("Upload your class list").setInputFiles(list);
  await office.getByRole("button", { name: "Preview" }).click();
  await office.getByText("1 person has no e-mail address").waitFor();
  await look(office, "certificates-no-email");
  await office.getByRole("button", { name: "Issue 2 certificates" }).click();
  await office.getByRole("link", { name: "E-mail : Pia Lund" }).waitFor();
  assert.equal(await office.getByRole("link", { name: "E-mail : Ole Berg" }).count(), 0);
  await look(office, "recipients-no-email");
  await office.getByRole("link", { name: "Print for Ole Berg" }).click();
  const ole = await enter(chromium, students[0]);
  await collect(ole, await office.locator(".certificate code").innerText());
  await ole.getByRole("link", { name: "Go to my profile" }).click();
  const card = ole.getByRole("listitem").filter({ has: ole.getByRole("heading", { name: "Hygiene course" }) });
  await ole.getByRole("button", { name: "Check for revocations" }).click();
  await card.locator(".row-head .tag.good").waitFor();

  await office.getByRole("link", { name: "Back" }).click();
  await office.getByText("Revoke", { exact: true }).click();
  await office.getByRole("button", { name: "Revoke permanently" }).click();
  await office.getByRole("link", { name: "Publish the new list" }).click();
  await office.getByRole("button", { name: "Turn off for new certificates" }).click();
  await office.getByText("have not been collected yet").waitFor();
  await office.getByRole("button", { name: "Check my website" }).click();
  await office.getByText("The published list is older than yours").waitFor();
  await publish();
  await ole.getByRole("button", { name: "Check for revocations" }).click();
  await card.locator(".row-head").getByText("Revoked", { exact: true }).waitFor();
  await look(ole, "collect-revoked");
});

test("one question settles day and month for a list, and one tick covers a value in any case", async () => {
  const list = join(school.folder, "dated.csv");
  writeFileSync(list, "Name;Date;Result;Valid until\nUte Sample;03/02/2026;Pass;2036-02-03\nUdo Sample;04/02/2026;pass;2036-02-04\nUli Sample;04/02/2026;Fail;\n");
  await office.goto(new URL("/certificates/new", office.url()).href);
  await office.getByLabel("Title", { exact: true }).fill("Dated course");
  await office.getByLabel("Upload your class list").setInputFiles(list);
  await office.getByRole("button", { name: "Preview" }).click();
  await office.getByRole("checkbox", { name: "Pass (2)" }).check();
  await office.getByRole("button", { name: "Save and check again" }).click();
  await office.getByRole("group", { name: "Which day is 03/02/2026?" }).getByRole("radio", { name: "3 February 2026" }).check();
  await look(office, "certificates-dates");
  await office.getByRole("button", { name: "Save and check again" }).click();
  await office.getByRole("button", { name: "Issue 2 certificates" }).waitFor();
  assert.equal(await office.getByLabel("Expiry date, Row 3").inputValue(), "2036-02-04");
  assert.equal(await office.getByLabel(/Date.*, Row 3/).inputValue(), "2026-02-04");
});

test("the school corrects a row, resends and revokes, and a student waits while it is offline", async () => {
  const list = join(school.folder, "late.csv");
  writeFileSync(list, "Name;Vorname;Mail\nOkafor;Maren;maren.okafor@example.org\nBrandt;Nils;nils.example.org\nRoth;Eva;eva@example.org\n");
  await office.getByRole("navigation").getByRole("link", { name: "Certificates" }).click();
  await office.getByRole("link", { name: TITLE }).click();
  await office.getByRole("link", { name: "Add people" }).click();
  await office.getByLabel("Upload your class list").setInputFiles(list);
  await office.getByRole("button", { name: "Preview" }).click();
  await office.getByRole("heading", { name: "Fix 1 problem in your list" }).waitFor();
  await office.getByText("Already has this certificate").waitFor();
  await look(office, "certificates-problem");
  await office.getByLabel("E-mail, Row 3").fill("nils@example.org");
  await office.getByRole("button", { name: "Save and check again" }).click();
  await office.getByRole("button", { name: "Issue 2 certificates" }).click();

  const [first, evas] = [await download("E-mail : Nils Brandt"), await download("E-mail : Eva Roth")];
  await office.getByRole("link", { name: "Nils Brandt", exact: true }).click();
  await office.getByRole("button", { name: "Create a new code" }).click();
  const second = await download("Download e-mail");
  await look(office, "recipient");
  const student = await enter(chromium, students[5]);
  await collect(student, first);
  await student.getByRole("link", { name: "This code was replaced" }).waitFor();
  await office.getByText("Revoke", { exact: true }).click();
  await office.getByRole("button", { name: "Revoke permanently" }).click();
  await office.getByText("The code no longer works").waitFor();
  await collect(student, second);
  await student.getByRole("link", { name: "The issuer has revoked this certificate" }).waitFor();
  await office.getByRole("navigation").getByRole("link", { name: "Recipients" }).click();
  await look(office, "recipients");

  await school.down();
  await collect(student, evas);
  await student.getByRole("heading", { name: "The issuer cannot be reached right now" }).waitFor();
  await look(student, "collect-waiting");
});
