// An employer and a nurse in a real browser: from a request to a reply with name and CV, and to its deletion.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { Actions, accessible, browser, enter, shot, until } from "./visit.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** Text that would do something if it were taken for markup, a quoted value or a formula. */
const STRANGE = `=1+1"><img src=x onerror="document.title='broken'">`;
const EMPLOYER = "Roland Park Hospital <b>=1+1</b>";
const CV = join(import.meta.dirname, "cases", "cv-nurse.txt");
const LOGO = Buffer.from("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==", "base64");

/** @type {Home} */
let school;
/** @type {Home} */
let nurse;
/** @type {Home} */
let clinic;
/** @type {import("playwright-core").Browser} */
let chromium;

/** The employer's website, which is out of order. */
let visits = 0;
const website = createServer((socket) => {
  visits += 1;
  socket.destroy();
});

before(async () => {
  [school, nurse, clinic] = [new Home(), new Home(), new Home()];
  await once(website.listen(0, "127.0.0.1"), "listening");
  nurse.run("node", "config", "set", "fetch.allow_loopback", "true");
  await nurse.up();
  await clinic.up(nurse.listen[0]);
  const badge = join(school.folder, "badge.json");
  const skills = ["--skill", "carry out wound care", "--skill", "first aid", "--level", "4"];
  const named = ["--achievement", "Wound care", "--issuer-name", "Weser Nursing School"];
  school.run("issue", "--to", nurse.run("status").did, ...skills, ...named, "--out", badge);
  nurse.run("import", badge);
  nurse.run("publish");
  chromium = await browser();
});

after(async () => {
  website.close();
  await chromium?.close();
  await Promise.all([school, nurse, clinic].map((home) => home?.end()));
});

/** @param {Page} page @param {string} path */
const go = (page, path) => page.goto(new URL(path, page.url()).href);

/** @param {Page} page @param {string} name */
async function look(page, name) {
  await accessible(page);
  await shot(page, name);
}

/** @param {Page} page */
async function select(page) {
  await go(page, "/find");
  await page.getByRole("combobox", { name: "Job title or skills" }).fill("carry out wound care");
  await page.getByRole("button", { name: "Search", exact: true }).click();
  await page.getByRole("checkbox", { name: /^Select / }).check();
  await page.getByRole("button", { name: "Contact 1 person" }).click();
}

/** @param {Page} page @param {string} role */
async function ask(page, role) {
  await page.getByLabel("Job title").fill(role);
  await page.getByLabel("Place").fill("Bremen");
  await page.getByLabel("Hours").fill("Three nights a week");
  await page.getByLabel("Pay").fill("€3,900 a month");
  await page.getByLabel("Message").fill(`We are looking for a colleague for our surgical ward.\n${STRANGE}`);
  await look(page, "ask");
  await page.getByRole("button", { name: "Send request" }).click();
  await page.getByRole("link", { name: role }).waitFor();
}

test("a named employer asks, a nurse replies with name and CV, and her data is deleted when she asks", async (t) => {
  const [person, employer] = [await enter(chromium, nurse), await enter(chromium, clinic)];
  await go(employer, "/welcome");
  await employer.getByRole("button", { name: /^Hire people/ }).click();
  await select(employer);
  await employer.getByLabel("Organisation name").fill(EMPLOYER);
  await employer.getByLabel("Website").fill("roland park");
  await employer.getByLabel("Contact e-mail or phone").fill("jobs@rolandpark.example");
  await employer.getByRole("button", { name: "Save" }).click();
  await employer.locator("#website-fault").getByText("Enter a web address").waitFor();
  assert.equal(await employer.getByLabel("Organisation name").inputValue(), EMPLOYER);
  await accessible(employer);
  const { port } = /** @type {import("node:net").AddressInfo} */ (website.address());
  await employer.getByLabel("Website").fill(`localhost:${port}`);
  await employer.getByLabel("Logo").setInputFiles({ name: "logo.png", mimeType: "image/png", buffer: LOGO });
  await employer.getByRole("button", { name: "Save" }).click();
  await employer.getByRole("heading", { name: "Contact 1 person" }).waitFor();
  await ask(employer, "Night nurse");
  await employer.getByRole("banner").getByText(EMPLOYER).waitFor();
  await go(employer, "/our-organisation?next=//elsewhere.example");
  assert.equal(await employer.locator("input[name=next]").count(), 0);
  await employer.waitForFunction("document.querySelector('img.our-logo').naturalWidth === 1");
  await look(employer, "organisation");
  await go(employer, "/inbox/1");
  await employer.getByRole("heading", { name: /^Candidate / }).waitFor();

  await person.getByRole("navigation").getByText("1 new").waitFor();
  const actions = new Actions();
  await actions.do(person.getByRole("navigation").getByRole("link", { name: "Messages" }).click());
  await person.getByText(`${EMPLOYER} (not verified) · Bremen · €3,900 a month`).waitFor();
  await look(person, "inbox");
  await actions.do(person.getByRole("link", { name: "Night nurse" }).click());
  await person.getByText(STRANGE).waitFor();
  assert.notEqual(await person.title(), "broken");
  assert.equal(visits, 0);
  await person.getByRole("button", { name: "Check website" }).click();
  await person.getByText("could not be reached").waitFor();
  assert.ok(visits > 0);
  await person.getByText("Not checked", { exact: true }).waitFor();
  await look(person, "request");
  // A certificate that she publishes after the request can go with the reply.
  const [later, title] = [join(school.folder, "later.json"), "Fachkraft für Hämatologie"];
  const named = ["--achievement", title, "--issuer-name", "Weser Nursing School", "--out", later];
  school.run("issue", "--to", nurse.run("status").did, "--skill", "palliative care", "--level", "3", ...named);
  nurse.run("import", later);
  nurse.run("publish");
  await actions.do(person.getByRole("link", { name: "I'm interested" }).click());
  await actions.do(person.getByLabel("Your name").fill("Maren Petersen"));
  await actions.do(person.getByLabel("E-mail or phone").fill("maren@petersen.example"));
  await actions.do(person.getByLabel("CV", { exact: true }).setInputFiles({ name: "Lebenslauf Müller 100%.txt", mimeType: "text/plain", buffer: readFileSync(CV) }));
  await person.getByRole("checkbox", { name: /first aid.*Weser Nursing School \(not verified\)/i }).uncheck();
  await person.getByRole("checkbox", { name: /^palliative care/ }).check();
  assert.equal(await person.getByRole("checkbox").count(), 3, "a certificate's title needs no tick");
  await look(person, "reply");
  await actions.do(person.getByRole("button", { name: "Send my reply" }).click());
  await person.getByText("You replied").waitFor();
  t.diagnostic(`the reply took ${actions.count} actions`);

  // The page that the employer has open changes by itself.
  await employer.getByRole("heading", { name: "Maren Petersen", level: 2 }).waitFor();
  await employer.getByText("maren@petersen.example").waitFor();
  await employer.getByRole("heading", { name: "Wound care, Weser Nursing School (not verified)" }).waitFor();
  await employer.getByRole("heading", { name: `${title}, Weser Nursing School (not verified)` }).waitFor();
  await employer.getByText("palliative care intermediate").waitFor();
  assert.deepEqual(clinic.run("inquiry", "show", "1").presented.failures, []);
  const saving = employer.waitForEvent("download");
  await employer.getByRole("link", { name: "Download CV" }).click();
  const saved = await saving;
  assert.equal(saved.suggestedFilename(), "CV 1 - Lebenslauf Müller 100%.txt");
  assert.deepEqual(readFileSync(await saved.path()), readFileSync(CV));
  await look(employer, "answer");
  await employer.getByLabel("Notes").fill(STRANGE);
  await employer.getByRole("button", { name: "Add to shortlist" }).click();
  await employer.locator("#note", { hasText: STRANGE }).waitFor();
  await employer.locator("#answer").getByText("Shortlisted").waitFor();
  await go(employer, "/inbox/1");
  await employer.getByLabel("Your message").fill("Tuesday at ten?");
  await employer.getByRole("button", { name: "Send", exact: true }).click();
  await person.getByText("Tuesday at ten?").waitFor();
  await person.getByText("Delivered", { exact: true }).waitFor();
  await look(person, "conversation");

  await person.getByRole("navigation").getByRole("link", { name: "Privacy" }).click();
  await person.getByText("Maren Petersen").first().waitFor();
  await person.getByText("Lebenslauf Müller 100%.txt").first().waitFor();
  await person.getByRole("button", { name: `Ask ${EMPLOYER} (not verified) to delete my data` }).click();
  await person.getByRole("heading", { name: "Ask for deletion?" }).waitFor();
  await person.getByRole("button", { name: "to delete my data" }).click();
  await until(employer, employer.getByText("The candidate asked for deletion"));
  await employer.reload();
  await employer.getByLabel("Your message").waitFor({ state: "hidden" });
  await look(employer, "deleted");
  assert.equal((await employer.request.get(new URL("/inbox/1/cv", employer.url()).href)).status(), 422);
  for (const path of ["/inbox/1", "/inbox", "/shortlist"]) {
    await go(employer, path);
    assert.doesNotMatch(await employer.content(), /Petersen|Lebenslauf/i, path);
  }
});

test("after a yes without a certificate both can write, in German at 360 px too, until one ends it", async () => {
  const person = await enter(chromium, nurse, { locale: "de-DE", viewport: { width: 360, height: 800 } });
  const employer = await enter(chromium, clinic);
  await select(employer);
  await ask(employer, "Ward nurse");
  await employer.getByRole("link", { name: "Ward nurse" }).click();
  await go(person, "/inbox");
  await person.getByRole("link", { name: "Ward nurse" }).click();
  await look(person, "request-de");
  await person.getByRole("link", { name: "Ich habe Interesse" }).click();
  await person.getByText(/^Mit Ihren Nachweisen/).click();
  for (const box of await person.getByRole("checkbox").all()) await box.uncheck();
  await person.getByRole("button", { name: "Antwort senden" }).click();
  await person.getByLabel("Ihre Nachricht").fill("Gibt es Frühdienste?");
  await person.getByRole("button", { name: "Senden", exact: true }).click();
  await employer.locator("#letters").getByText("Gibt es Frühdienste?").waitFor();
  await employer.getByText("No certificates were sent").waitFor();
  await employer.getByLabel("Your message").fill("Yes.");
  await employer.getByRole("button", { name: "Send", exact: true }).click();
  await person.getByText("Yes.", { exact: true }).waitFor();
  assert.ok(await person.evaluate("document.documentElement.scrollWidth <= 360"));
  await person.getByRole("button", { name: "Gespräch beenden" }).click();
  await person.getByRole("heading", { name: "Gespräch beenden?" }).waitFor();
  await person.getByRole("button", { name: "Gespräch beenden" }).click();
  await employer.locator("#letters").getByText("Ended the conversation").waitFor();
});

test("who says no in silence, or may not be asked, looks like who does not answer", async () => {
  const [person, employer] = [await enter(chromium, nurse), await enter(chromium, clinic)];
  await select(employer);
  await ask(employer, "Day nurse");
  await go(person, "/inbox");
  await person.getByRole("link", { name: "Day nurse" }).click();
  await person.getByRole("button", { name: "No thanks" }).click();
  await person.getByText("The employer was not told").waitFor();
  await accessible(person);

  await go(person, "/settings#rules");
  await person.getByText("Nobody", { exact: true }).click();
  await person.locator("#rules").getByRole("button", { name: "Save" }).click();
  await person.locator("#rules").getByRole("radio", { name: /^Nobody/, checked: true }).waitFor();
  await select(employer);
  await ask(employer, "Another nurse");
  await employer.locator(".talk", { hasText: /Contacted.*Delivered/ }).nth(1).waitFor();
  assert.ok(nurse.run("inquiry", "inbox").every((/** @type {{role: string}} */ one) => one.role !== "Another nurse"));
});
