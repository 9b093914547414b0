// Employers and a school on a hub, with nothing but a browser. All people are samples.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { eventually } from "./phone/phone.mjs";
import { Actions, accessible, browser, enter, shot, until } from "./visit.mjs";
import { ADVERT, CV, found, Setting, Visitor } from "./workspace.mjs";

/** @typedef {import("playwright-core").Page} Page */

const setting = new Setting();
/** @type {Awaited<ReturnType<Setting["hub"]>>} */
let guild;
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {import("./home.mjs").Home} */
let nurse;
/** @type {Record<string, Page>} */
const team = {};

before(async () => {
  [chromium] = await Promise.all([browser(), setting.start()]);
  guild = await (await setting.hub()).up();
  nurse = await setting.nurse(guild);
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

const fresh = async () => (await chromium.newContext({ locale: "en-GB", timezoneId: "America/Denver", ignoreHTTPSErrors: true })).newPage();
const press = (/** @type {Page} */ page, /** @type {string | RegExp} */ name) => page.getByRole("button", { name, exact: true }).first().click();
const visit = (/** @type {Page} */ page, /** @type {string} */ path) => page.goto(new URL(path, page.url()).href);

/**
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await accessible(page);
  await shot(page, `workspace-${name}`);
}

/**
 * @param {Actions} actions
 * @param {string} organisation
 * @param {string} email
 * @param {string} button
 */
async function open(actions, organisation, email, button) {
  const page = await fresh();
  await actions.do(page.goto(guild.run("hub", "invite", "--employer").link, { waitUntil: "commit" }));
  await actions.do(page.getByLabel("Organisation name").fill(organisation));
  await actions.do(page.getByLabel("Work e-mail").fill(email));
  await actions.do(page.getByLabel("Your name").fill("Marta Sample"));
  await look(page, `new-${email.split("@")[0]}`);
  await actions.do(press(page, button));
  await actions.do(page.getByLabel("Code").fill(await setting.code(email)));
  await look(page, "code");
  await actions.do(press(page, "Continue"));
  return page;
}

test("from the invitation to a posted job in at most 12 actions", async (t) => {
  const actions = new Actions();
  const page = await open(actions, "Sample Hospital", "marta@example.org", "Hire people");
  team.marta = page;
  await actions.do(page.getByLabel("Job advert").fill(ADVERT));
  await actions.do(press(page, "Read the advert"));
  await actions.do(press(page, "Save and find matches"));
  await actions.do(page.getByRole("link", { name: "Post this job" }).click());
  await shot(page, "workspace-post");
  await actions.do(press(page, "Post this job"));
  await page.getByRole("button", { name: /Withdraw/ }).waitFor();
  t.diagnostic(`${actions.count} actions`);
  assert.ok(actions.count <= 12);
  await look(page, "job");
  const board = new Visitor(setting, guild.origin);
  const address = await eventually(async () => (await board.get("/jobs")).text.match(/href="(\/jobs\/[^"]+)"/)?.[1]);
  assert.match((await board.get(address)).text, /mailto:marta@example.org".*The people who run localhost host this employer/s);
  await guild.ask("hub", "organisation", "Sample Hospital", "--confirm");
});

test("a named invitation fills in its organisation, and offers a school its own button first", async () => {
  for (const [options, first] of [[[], "Hire people"], [["--school"], "Issue certificates"]]) {
    const page = await fresh();
    await page.goto(guild.run("hub", "invite", "--employer", "--name", "Sample <b>Named</b>", ...options).link, { waitUntil: "commit" });
    assert.equal(await page.locator("#organisation[readonly]").inputValue(), "Sample <b>Named</b>");
    for (const buttons of ["button[name=for]", ".main-action"]) assert.equal(await page.locator(buttons).first().innerText(), first);
    await page.context().close();
  }
});

test("the owner adds a recruiter and a reviewer", async () => {
  for (const name of ["Priya", "Jon"]) {
    const email = `${name.toLowerCase()}@example.org`;
    await team.marta.getByRole("link", { name: "Team" }).click();
    await team.marta.getByLabel("Work e-mail").fill(email);
    if (name === "Jon") {
      await team.marta.getByRole("checkbox", { name: /^Recruiter/ }).uncheck();
      await team.marta.getByRole("checkbox", { name: "Registered Nurse" }).check();
    }
    await press(team.marta, "Invite");
    const page = await fresh();
    await page.goto(await setting.invitation(email));
    await page.getByLabel("Your name").fill(`${name} Sample`);
    await look(page, "invitation");
    await press(page, "Continue");
    await page.getByLabel("Code").fill(await setting.code(email));
    await press(page, "Continue");
    await page.getByRole("link", { name: "Registered Nurse" }).waitFor();
    team[name.toLowerCase()] = page;
  }
  assert.deepEqual((await team.jon.locator("nav.menu li").allInnerTexts()).map((/** @type {string} */ text) => text.trim()), ["Jobs", "Messages"]);
});

test("two people edit one job and one note, and no text is lost", async () => {
  const { marta, priya, jon } = team;
  for (const page of [marta, priya]) await visit(page, "/hire/1/edit");
  await marta.getByLabel("Pay").fill("EUR 4,000 a month");
  await marta.getByLabel("Job advert").fill(`${ADVERT}\nFree parking.`);
  await press(marta, "Save");
  await marta.waitForURL(/hire\/1(\?|$)/);
  await priya.getByLabel("Job advert").fill(`${ADVERT}\nNo night shifts.`);
  await press(priya, "Save");
  await priya.getByRole("link", { name: /^Marta Sample has changed this/ }).waitFor();
  assert.match(await priya.locator(".theirs").innerText(), /Free parking/);
  assert.match(await priya.getByLabel("Job advert").inputValue(), /No night shifts/);
  assert.match(await priya.getByLabel("Pay").inputValue(), /4,000/);
  await look(priya, "conflict");
  await press(priya, "Save");
  await priya.waitForURL(/hire\/1(\?|$)/);

  for (const page of [priya, jon]) await visit(page, "/hire/1");
  await priya.locator("#note").fill("Call on Monday.");
  await press(priya, "Save notes");
  await priya.getByText("Last changed by Priya Sample").waitFor();
  await jon.locator("#note").fill("Strong in wound care.");
  await press(jon, "Save notes");
  await jon.getByRole("heading", { name: "Priya Sample has changed this note meanwhile" }).waitFor();
  await look(jon, "note-conflict");
  await press(jon, "Save notes");
  await jon.getByText("Last changed by Jon Sample").waitFor();
  assert.equal(await jon.locator("#note").inputValue(), "Call on Monday.\n\nStrong in wound care.");
  assert.equal(await jon.getByRole("button", { name: /^Contact/ }).count(), 0);
  await look(jon, "reviewer");
});

test("both contact one person, who gets one request, reads who hosts it, and answers with her CV", async () => {
  const { marta, priya, jon } = team;
  for (const page of [marta, priya]) {
    await visit(page, "/hire/1");
    await press(page, "Contact");
  }
  for (const page of [marta, priya]) await press(page, "Send to 1 person");
  await priya.locator(".trouble").waitFor();
  await eventually(async () => (await nurse.ask("inquiry", "inbox")).length > 0);
  const [request, ...others] = await nurse.ask("inquiry", "inbox");
  assert.deepEqual([others, request.hosted_by], [[], "localhost"]);

  await nurse.up();
  const german = await enter(chromium, nurse, { locale: "de-DE" });
  await visit(german, "/inbox/1/reply");
  assert.match(await german.locator("#hosted").innerText(), /Die Betreiber von localhost können lesen/);
  await look(german, "reply-de");
  const hers = await enter(chromium, nurse);
  await visit(hers, "/inbox/1/reply");
  assert.match(await hers.locator("#hosted").innerText(), /^Sample Hospital.* uses localhost to receive replies.*tell that this profile is yours/);
  await hers.getByLabel("Your name").fill("Maren Sample");
  await hers.getByLabel("CV", { exact: true }).setInputFiles(CV);
  await press(hers, "Send my reply");
  await visit(hers, "/seen-by");
  await hers.getByText("Hosted by localhost").first().waitFor({ state: "attached" });
  const receipt = await hers.locator("a[href$='receipt.json']").first().getAttribute("href");
  assert.equal((await (await hers.request.get(new URL(receipt ?? "", hers.url()).href)).json())["dpv:hasDataProcessor"], "localhost");

  await visit(jon, "/inbox/1");
  await until(jon, jon.getByRole("link", { name: "Download CV" }));
  const [download] = await Promise.all([jon.waitForEvent("download"), jon.getByRole("link", { name: "Download CV" }).click()]);
  assert.deepEqual(readFileSync(await download.path()), readFileSync(CV));
  assert.equal(await jon.getByLabel("Your message").count(), 0);

  for (const page of [marta, priya]) await visit(page, "/inbox/1");
  for (const page of [marta, priya]) {
    await page.getByLabel("Your message").fill(page === marta ? "Does Monday suit you?" : "Does Friday suit you?");
    await press(page, "Send");
    await page.locator("#letters").getByText("Marta Sample").waitFor();
  }
  await priya.getByRole("alert").getByText("Marta Sample has written meanwhile").waitFor();
  await look(priya, "held-back");
  const letters = async () => JSON.stringify(await nurse.ask("inquiry", "show", "1"));
  await eventually(async () => (await letters()).includes("Does Monday suit"));
  assert.doesNotMatch(await letters(), /Does Friday suit|Marta/);

  const year = new Date(Date.now() + 86_400_000).getUTCFullYear();
  const day = [`${year}-07-01`, `${year + 1}-01-15`].find((one) => Date.parse(one) > Date.now() + 86_400_000) ?? "";
  await marta.getByText("Propose an interview").click();
  await marta.getByText("Time zone: America/Denver").waitFor();
  await marta.getByLabel("Day", { exact: true }).fill(day);
  await marta.getByLabel("Time", { exact: true }).fill("10:00");
  await marta.locator("button[value=propose]").click();
  await marta.getByRole("heading", { name: /10:00–10:45$/ }).waitFor();
  await eventually(async () => (await letters()).includes(`${day}T${day.endsWith("07-01") ? 16 : 17}:00:00`));

  await visit(marta, "/activity");
  const log = await marta.locator("#activity").innerText();
  for (const line of ["Marta Sample edited a job", "Priya Sample edited a job", "Priya Sample wrote a note", "Jon Sample wrote a note", "Marta Sample contacted", "Jon Sample downloaded a CV"]) {
    assert.ok(log.includes(line), line);
  }
  assert.doesNotMatch(log, /Maren|on Monday|Monday suit|Priya Sample contacted/);
});

test("an unsent message outlasts its neighbours, a template and a reload, but not its sending or another account", async () => {
  const { marta, priya } = team;
  const message = marta.getByLabel("Your message");
  const loads = (/** @type {Promise<unknown>} */ action) => Promise.all([marta.waitForEvent("load"), action]);
  await visit(marta, "/inbox/1");
  await message.fill("Bring your licence.");
  await marta.locator("#note").fill("Has a car");
  await loads(press(marta, "Save notes"));
  assert.equal(await message.inputValue(), "Bring your licence.");
  await look(marta, "draft");
  await loads(marta.locator(".templates a").first().click());
  await marta.reload();
  assert.match(await message.inputValue(), /^Bring your licence\.\n\n\w/);
  await press(marta, "Discard it");
  await visit(marta, "/inbox/1");
  await message.fill("See you soon.");
  await loads(marta.getByRole("button", { name: "Send", exact: true }).dblclick());
  assert.deepEqual([await message.inputValue(), await marta.locator("#letters").getByText("See you soon.").count()], ["", 1]);

  await message.fill("Only for Marta");
  const own = await marta.context().cookies();
  await marta.context().addCookies(await priya.context().cookies());
  await marta.reload();
  assert.equal(await message.inputValue(), "");
  assert.doesNotMatch(await marta.evaluate("JSON.stringify(sessionStorage)"), /Only for Marta/);
  await marta.context().addCookies(own);
});

test("every screen of a workspace is accessible in English and German", async () => {
  const [stranger, { marta }] = [await fresh(), team];
  await stranger.goto(guild.work);
  for (const language of ["en", "de"]) {
    for (const path of ["/team", "/team/3", "/activity", "/workspace", "/workspace/key", "/account", "/account/tokens", "/settings"]) {
      await visit(marta, path);
      await marta.evaluate("document.querySelectorAll('main details').forEach((one) => one.open = true)");
      await look(marta, `${path.slice(1).replace("/", "-")}-${language}`);
    }
    for (const path of ["/sign-in", "/sign-in/code", "/new"]) {
      await visit(stranger, path);
      await look(stranger, `${path.slice(1).replace("/", "-")}-${language}`);
    }
    for (const page of [marta, stranger]) await Promise.all([page.waitForEvent("load"), press(page, language === "en" ? "Deutsch" : "English")]);
  }
});

test("the owner pauses the workspace for a move, and resumes it", async () => {
  await visit(team.marta, "/workspace");
  await press(team.marta, "Pause and begin the move");
  await team.marta.getByText("knack node restore").waitFor();
  await look(team.marta, "leaving");
  await press(team.marta, "Resume it here instead");
  await team.marta.getByRole("button", { name: "Pause and begin the move" }).waitFor();
});

test("a school issues to 24 through the hub's relay, revokes one, and issues from a gradebook", async () => {
  const office = await open(new Actions(), "Sample School", "office@example.org", "Issue certificates");
  const rows = Array.from({ length: 24 }, (_, at) => `Student ${"ABCDEFGHIJKLMNOPQRSTUVWX"[at]} Sample,student${at}@example.org`);
  await office.getByLabel("Title", { exact: true }).fill("Wound Course");
  await office.getByRole("combobox", { name: "Skills" }).fill("wound care");
  await office.getByLabel("Upload your class list").setInputFiles({ name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(`Name,Email\n${rows.join("\n")}\n`) });
  await press(office, "Preview");
  await press(office, "Issue 24 certificates");
  await look(office, "class");
  await press(office, /^Send 24/);
  const mails = await Promise.all(rows.map((_, at) => setting.mail(`student${at}@example.org`)));
  assert.match(mails[0], /^From: "Sample School \(unconfirmed\) via Sample Guild" <hub@guild.example>$/m);
  assert.match(mails[0], /^Reply-To: .*<office@example.org>$/m);
  assert.match(mails[0], /The people who run localhost can read yours/);
  assert.doesNotMatch(mails[0], /attach/i);
  await setting.collect(nurse, found(mails[0], /^(KNACK1-\S+)$/m), "student0@example.org");
  assert.match(JSON.stringify(await nurse.ask("credential", "list")), /Wound Course/);

  const [reader, link] = [new Visitor(setting, guild.origin), found(mails[1], /(https:\S+\/c\/\S+)/)];
  assert.doesNotMatch((await reader.get(link)).text, /Revoked/);
  await visit(office, "/recipients/2");
  await office.getByText("Revoke", { exact: true }).click();
  await shot(office, "workspace-revoke");
  await press(office, "Revoke permanently");
  await eventually(async () => /Revoked/.test((await reader.get(link)).text));

  await reader.post(found(mails[2], /(https:\S+\/no-certificates\/\w+)/));
  await visit(office, "/recipients/3");
  await office.locator("button[value=send]").click();
  await until(office, office.getByText("the recipient has unsubscribed"));
  assert.equal(setting.unread("student2@example.org"), "");

  await visit(office, "/work-evidence");
  await look(office, "evidence");
  const grades = "Name,Email,Dressing test,Ward assessment\nAda Sample,ada@example.org,9,B\nBen Sample,ben@example.org,8,F\n";
  await office.getByLabel("Results of a class").setInputFiles({ name: "grades.csv", mimeType: "text/csv", buffer: Buffer.from(grades) });
  await press(office, "Read the table");
  const marks = { skill: "wound care", "least-0": "6", "day-0": "2024-03-04", "words-1": "A, B", "day-1": "2024-04-08" };
  for (const [id, value] of Object.entries(marks)) await office.locator(`#${id}`).fill(value);
  await look(office, "evidence-marks");
  await press(office, "Show the skills");
  await office.getByRole("group", { name: "Ada Sample" }).getByRole("checkbox").check();
  await office.getByLabel("Title", { exact: true }).press("Enter");
  await look(office, "evidence-review");
  await press(office, "Issue the certificates");
  await press(office, /^Send /);
  assert.match((await reader.get(found(await setting.mail("ada@example.org"), /(https:\S+\/c\/\S+)/))).text, /2 of 2 results passed/);
});
