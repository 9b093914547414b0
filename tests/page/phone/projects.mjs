// A hosted employer staffs a project with members who have only phones. Everybody is sample data.
// Only the hub's set-up uses a command, and no two people have a page open at the same time.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { accessible, browser, shot } from "../visit.mjs";
import { found, founded, Setting } from "../workspace.mjs";
import { eventually, Phone } from "./phone.mjs";

const PROJECT = "Rewire the tram depot";
const CERTIFICATES = ["Switchgear Safety Certificate", "Site Supervision Certificate"];
const HOLDERS = ["Ada", "Ben"];
const setting = new Setting();
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Record<string, Awaited<ReturnType<typeof founded>>>} */
const staff = {};
/** @type {Record<string, string>} */
const invitations = {};

/** @param {string} name */
const address = (name) => `${name.toLowerCase()}@example.org`;

before(async () => {
  [chromium] = await Promise.all([browser("--ignore-certificate-errors"), setting.start()]);
  const guild = await (await setting.hub()).up();
  for (const [name, organisation] of [["Marta", "Sample Grid Works"], ["Noor", "Sample Harbour"], ["Sven", "Sample College"]]) {
    staff[name] = await founded(setting, guild, organisation, name);
  }
  await eventually(() => guild.ask("hub", "organisation", "Sample College", "--confirm", "--school").catch(() => false));
  for (const name of [...HOLDERS, "Cleo"]) invitations[name] = guild.run("hub", "invite").link;
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

/**
 * One visit of a colleague to her workspace.
 * @param {string} name
 * @param {string} path
 * @param {(page: import("playwright-core").Page, press: (name: string | RegExp) => Promise<void>) => Promise<void>} work
 */
async function atWork(name, path, work) {
  const { cookies, origin } = staff[name];
  const context = await chromium.newContext({ locale: "en-GB", ignoreHTTPSErrors: true });
  await context.addCookies([...cookies].map(([name, value]) => ({ name, value, url: origin, secure: true })));
  const page = await context.newPage();
  await page.goto(origin + path);
  await work(page, async (name) => {
    await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name }).first().click()]);
  });
  await context.close();
}

/** @type {Record<string, string>} */
const mailedLinks = {};

/**
 * Opens the link of a member's first e-mail in an empty browser.
 * The next e-mail waits for ten minutes, so `tests/node/year/projects.rs` follows the later ones, in virtual time.
 * @param {string} name
 */
async function returns(name) {
  mailedLinks[name] ??= found(await setting.mail(address(name)), /(https:\S+\/app\/\S+)/);
  const phone = await Phone.open(chromium, mailedLinks[name]);
  await phone.signIn(address(name), setting.codes(address(name)));
  return phone;
}

/**
 * A new member collects certificates from the school.
 * @param {string} name
 * @param {string} trade
 * @param {string[]} titles
 */
async function graduate(name, trade, titles) {
  const codes = [];
  for (const achievement of titles) {
    const certificate = { name: `${name} Sample`, email: address(name), achievement, skills: ["install electric switches"], level: 3 };
    await staff.Sven.api("/pickups", { certificates: [certificate] });
    codes.push((await staff.Sven.api(`/pickups/${++graduate.issued}`)).code);
  }
  const phone = await Phone.open(chromium, invitations[name]);
  await phone.follow("Create my profile");
  await phone.signIn(address(name), setting.codes(address(name)));
  await phone.publishAs(trade);
  for (const [at, code] of codes.entries()) {
    await phone.go("/collect");
    await phone.fill(/code/i, code);
    await phone.press("Collect my certificate");
    await phone.page.getByText(titles[at]).first().waitFor();
  }
  if (HOLDERS.includes(name)) {
    await phone.go("/others-see");
    await phone.proceed();
  }
  await phone.close();
}
graduate.issued = 0;

test("two holders join from phones, a third is refused, and another employer finds the two by their award", { timeout: 900_000 }, async () => {
  for (const name of HOLDERS) await graduate(name, "electrician", CERTIFICATES);
  await graduate("Cleo", "welder", CERTIFICATES.slice(0, 1));

  let project = "";
  await atWork("Marta", "/projects", async (page, press) => {
    await page.getByRole("link", { name: "New project" }).click();
    await page.getByLabel("Project title").fill(PROJECT);
    await press("Add another position");
    for (const [at, position] of ["Day lead", "Night lead"].entries()) {
      await page.getByLabel("Position", { exact: true }).nth(at).fill(position);
      await page.getByLabel("Required certificates").nth(at).fill(CERTIFICATES.join("; "));
      await page.getByRole("combobox", { name: "Skills earned" }).nth(at).fill("lead a team");
      await page.keyboard.press("Escape");
    }
    await page.getByRole("checkbox", { name: "Sample College" }).check();
    await accessible(page);
    await shot(page, "project-form");
    await press("Create project");
    project = new URL(page.url()).pathname;
    await press("Find people for this position");
    for (const box of await page.getByRole("checkbox", { name: /^Select Candidate/ }).all()) await box.check();
    await press("Contact 2 people");
    await press("Send 2 requests");

    await page.getByRole("link", { name: "Search", exact: true }).click();
    await page.getByRole("combobox", { name: "Job title or skills" }).fill("welder");
    await page.keyboard.press("Escape");
    await press(/^Search$/);
    await page.getByRole("checkbox", { name: /^Select Candidate/ }).first().check();
    await press("Contact 1 person");
    await page.getByLabel("Job title").fill(`Lead (${PROJECT})`);
    await page.getByLabel("Invite to a project").selectOption({ label: PROJECT });
    await press("Send request");
  });

  for (const [at, name] of [...HOLDERS, "Cleo"].entries()) {
    const phone = await returns(name);
    await phone.follow(PROJECT);
    await phone.follow("I'm interested");
    await phone.fill("Your name", `${name} Sample`);
    await phone.proceed(/A project of Sample Grid Works \(confirmed by Sample Guild\)/);
    await phone.look(`project-${name.toLowerCase()}`);
    assert.doesNotMatch(await phone.text(), /Applicants|did:|knack [a-z]/);
    const apply = phone.page.getByRole("button", { name: "Apply for this position" });
    if (HOLDERS.includes(name)) {
      await apply.nth(at).click();
      await phone.page.getByText("You have applied").waitFor();
    } else {
      await phone.sees(/You cannot apply.*for: Site Supervision Certificate\./);
      assert.equal(await apply.count(), 0);
    }
    await phone.close();
  }

  await eventually(async () => /Ada Sample.*Ben Sample/s.test((await staff.Marta.get(project)).text));
  await atWork("Marta", project, async (page, press) => {
    await accessible(page);
    await shot(page, "book-project");
    await press("Assign open positions");
    await page.getByLabel("Result", { exact: true }).fill("Live a week <i>early</i>");
    await press("Mark as completed");
  });

  for (const name of HOLDERS) {
    const phone = await returns(name);
    await phone.awaits("/inbox", /Open project/);
    await phone.follow("Open project");
    await phone.sees(/Live a week <i>early<\/i>/);
    await phone.look("project-result");
    await phone.press("Confirm completion");
    await phone.close();
  }
  for (const name of HOLDERS) {
    const phone = await returns(name);
    await phone.awaits("/inbox", /You earned a certificate/);
    await phone.look("project-award");
    await phone.proceed(/Employers can find you by its skills/);
    assert.deepEqual(phone.errors, []);
    await phone.close();
  }
  assert.equal(setting.unread(address("Cleo")), "");

  await atWork("Noor", "/find?skill=lead+a+team", async (page, press) => {
    const awarded = page.locator(".match", { hasText: "Project award from Sample Grid Works, an organisation confirmed by Sample Guild" });
    await eventually(() => press(/^Search$/).then(async () => (await awarded.count()) === 2));
    await shot(page, "project-found");
  });
});
