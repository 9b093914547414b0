// From a class list to a recruiter's row that reads "Verified", with the student and the school offline. Everybody is sample data.
import assert from "node:assert/strict";
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Home } from "./home.mjs";
import { Hub } from "./hub.mjs";
import { eventually } from "./phone/phone.mjs";
import { accessible, browser, enter, shot } from "./visit.mjs";

const SCHOOL = "Sample <b>College</b>";
const ADVERT = "Staff Nurse\n\nRequirements\n- Wound care\n- Infection control\n";
const [guild, school, mill, clinic, student, rival, cheat] = [new Hub(), ...Array.from({ length: 6 }, () => new Home())];
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {import("playwright-core").Page} */
let desk;
/** @type {(holder: Home) => string} */
const addressOf = (holder) => `maren${[student, rival, cheat].indexOf(holder)}@example.org`;

before(async () => {
  [chromium] = await Promise.all([browser(), guild.serve()]);
  for (const home of [school, mill, clinic, student, rival, cheat]) {
    home.run("node", "config", "set", "fetch.allow_loopback", "true");
    await home.ask("join", home === clinic ? guild.origin : guild.invite());
  }
  await guild.confirm(clinic);
  for (const home of [student, rival, cheat]) {
    await home.ask("profile", "--claim", "nurse", "--claim", "infection control=3");
    // The hub then vouches for her address, so no code is sent.
    await home.ask("hub", "use", guild.origin, "--mail", addressOf(home));
    await home.ask("hub", "confirm", /^\d{8}/m.exec(guild.codes(addressOf(home))())?.[0] ?? assert.fail("no code"));
  }
});

after(async () => {
  await chromium?.close();
  await Promise.all([guild, school, mill, clinic, student, rival, cheat].map((home) => home.end()));
});

/**
 * The issuer awards a class of one, and is never online together with the student, who then presses the main button.
 * @param {Home} issuer
 * @param {Home} holder
 */
async function graduate(issuer, holder) {
  issuer.run("node", "config", "set", "issuer.name", SCHOOL);
  const [list, template, out] = ["class.csv", "course.toml", "out"].map((name) => join(issuer.folder, name));
  writeFileSync(template, 'achievement = "Wound Course"\nskills = ["carry out wound care"]\nlevel = 4\n');
  writeFileSync(list, `Name,Email\nMaren Sample,${addressOf(holder)}\n`);
  await issuer.ask("issue", "batch", list, "--template", template, "--pickup", "--out", out);
  const mail = readdirSync(out, { recursive: true }).find((name) => String(name).endsWith(".eml"));
  await assert.rejects(holder.ask("import", join(out, String(mail))), { stdout: /"at_hub": true/ });
  await issuer.up();
  await eventually(async () => (await issuer.ask("issuer", "pickup", "list", "--state", "collected")).length === 1);
  await issuer.down();
  await issuer.ask("inquiry", "inbox");

  await holder.up();
  await eventually(async () => (await holder.ask("preview")).proof_offers?.length === 1);
  const page = await enter(chromium, holder);
  await page.goto(new URL("/others-see", page.url()).href);
  await page.getByRole("button", { name: "Continue" }).click();
  await page.getByText("Who sees it, and for how long").click();
  assert.ok(await page.getByRole("checkbox", { name: `${SCHOOL} can tell that this profile is yours` }).isChecked());
  await accessible(page);
  await shot(page, "review-proofs");
  await page.locator("button.main-action").click();
  await page.getByText(/You can be found\s+until/i).waitFor();
  await holder.down();
}

/** @param {string} [filter] */
async function rows(filter = "") {
  await desk.goto(new URL(`/hire/1${filter}`, desk.url()).href);
  return desk.locator("table.matrix tbody tr");
}

test("a certificate reads verified in the list, unlike a claim or the certificate of a namesake", async () => {
  await graduate(school, student);
  await graduate(mill, cheat);
  await rival.ask("profile", "--claim", "carry out wound care=5");
  await rival.ask("publish");

  await clinic.ask("trust", "add", (await school.ask("status")).did, "--name", SCHOOL);
  writeFileSync(join(clinic.folder, "advert.txt"), ADVERT);
  await clinic.ask("job", "save", join(clinic.folder, "advert.txt"));
  await clinic.up();
  desk = await enter(chromium, clinic);
  await eventually(async () => (await (await rows()).count()) === 3);
  const marks = await (await rows()).evaluateAll((/** @type {Element[]} */ all) =>
    all.map((row) => [...row.querySelectorAll(".mark title")].map((one) => one.textContent).sort()),
  );
  assert.deepEqual(marks, [
    ["Self-declared", `Verified by ${SCHOOL}`],
    ["Certificate from an issuer that you have not verified", "Self-declared"],
    ["Self-declared", "Self-declared"],
  ]);
  assert.deepEqual(await desk.locator("tbody .verifiers").allInnerTexts(), [`carry out wound care, Wound Course: Verified by ${SCHOOL}`]);
  await accessible(desk);
  await shot(desk, "verified");
  assert.equal(await (await rows("?proof=verified")).count(), 1);
  assert.equal(await (await rows("?proof=certificate")).count(), 2);
  await (await rows()).nth(1).getByRole("button").first().click();
  await desk.locator("#detail").getByText("Do you trust this issuer?").waitFor();
  await accessible(desk);
  const found = await clinic.ask("query", "wound care tier:issuer");
  assert.deepEqual(found.results.map((/** @type {{recognised: boolean}} */ one) => one.recognised), [true, false]);
});

test("once it is revoked, the row says so", async () => {
  await school.ask("issuer", "pickup", "revoke", "1");
  await clinic.down();
  // A list is used for an hour.
  rmSync(join(clinic.folder, "cache"), { recursive: true });
  await clinic.up();
  desk = await enter(chromium, clinic);
  await eventually(async () => (await (await rows()).locator("title", { hasText: "Certificate no longer valid" }).count()) === 1);
  assert.equal(await desk.locator("tbody .mark.invalid").count(), 1);
  assert.match(await desk.locator("tbody .caveat").innerText(), /no longer valid/);
  assert.equal(await desk.locator("tbody .verifiers").count(), 0);
  assert.equal(await (await rows("?proof=verified")).count(), 0);
});
