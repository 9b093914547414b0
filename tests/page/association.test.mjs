// An association confirms employers and licences, and stops abuse. All people and organisations are samples.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import http from "node:http";
import { createServer } from "node:https";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { eventually } from "./phone/phone.mjs";
import { Actions, accessible, browser, enter, shot } from "./visit.mjs";
import { ADVERT, found, operator, Setting, Visitor } from "./workspace.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("./home.mjs").Home} Home */

const NAME = "Sample Lakeside Hospital";
const CLOSING = new Date(Date.now() + 20 * 86_400_000).toISOString().slice(0, 10);
const MARKUP = "<img src=x onerror=alert(1)>";
const CONFIRMED = /Sample Lakeside Hospital\s+\(?[cC]onfirmed by Sample Guild/;
const LOOKALIKE = /Unknown sender, not the confirmed Sample Lakeside Hospital/;
const setting = new Setting();
/** @type {Awaited<ReturnType<Setting["hub"]>>} */
let guild;
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Record<"nurse" | "hospital" | "impostor", Home>} */
let homes;
/** The operator, the nurse and a visitor of the site. @type {Record<"olga" | "maren" | "visitor", Page>} */
let pages;

const press = (/** @type {Page} */ page, /** @type {string | RegExp} */ name) => page.getByRole("button", { name }).first().click();
const visit = (/** @type {Page} */ page, /** @type {string} */ path) => page.goto(new URL(path, page.url()).href);
const fresh = () => chromium.newContext({ locale: "en-GB", ignoreHTTPSErrors: true });
const board = async () => (await new Visitor(setting, guild.origin).get("/jobs")).text;
const printed = (/** @type {Home} */ home, /** @type {string[]} */ ...args) => execFileSync(process.env.KNACK ?? "", ["--home", home.folder, ...args], { encoding: "utf8", stdio: "pipe" });

/**
 * @param {Page} page
 * @param {string} name
 */
async function look(page, name) {
  await accessible(page);
  if (new URL(page.url()).pathname.startsWith("/console")) assert.doesNotMatch(await page.content(), /(your|this) computer|while it runs/i);
  await shot(page, `association-${name}`);
}

/**
 * Waits until the nurse's screen has a text, or no longer has it.
 * @param {string} path
 * @param {RegExp} pattern
 */
async function sheSees(path, pattern, isThere = true) {
  let text = "";
  const fits = async () => {
    await homes.nurse.ask("hub", "directory");
    await visit(pages.maren, path);
    text = await pages.maren.locator("main").innerText();
    return pattern.test(text) === isThere;
  };
  await eventually(fits).catch(() => assert.fail(`${pattern} ${isThere} at ${path}: ${text}`));
}

/**
 * An employer that posts a job and writes to the nurse.
 * @param {Home} home
 * @param {string} title
 * @param {...string} options
 */
async function recruit(home, title, ...options) {
  const advert = join(setting.folder, "advert.txt");
  writeFileSync(advert, ADVERT.replace("Registered Nurse", title));
  await home.ask("inquiry", "organisation", "--name", NAME, "--contact", "jobs@example.org");
  await home.ask("job", "publish", advert, "--until", CLOSING, ...options);
  await eventually(async () => (await home.ask("query", "wound care")).results.length > 0);
  await home.ask("inquiry", "send", "1", "--role", title, "--contact", "jobs@example.org");
}

/**
 * One task from the console's first screen, in at most ten actions.
 * @param {string} section
 * @param {...() => Promise<unknown>} steps
 */
async function task(section, ...steps) {
  const actions = new Actions();
  await visit(pages.olga, "/console");
  await actions.do(pages.olga.locator("nav.menu").getByRole("link", { name: section }).click());
  for (const step of steps) await actions.do(step());
  assert.ok(actions.count <= 10);
}

const review = (/** @type {string} */ title) => () => pages.olga.getByRole("link", { name: `Review : ${title}` }).or(pages.olga.getByRole("link", { name: `Review: ${title}` })).first().click();
const undo = () => press(pages.olga, /^Undo/);

/**
 * @param {string} action
 * @param {string} reason
 */
const decide = (action, reason) => [
  () => pages.olga.getByRole("radio", { name: action }).check(),
  () => pages.olga.getByRole("textbox", { name: "Reason" }).fill(reason),
  async () => {
    await look(pages.olga, action.toLowerCase().replaceAll(" ", "-"));
    await press(pages.olga, "Decide");
  },
];

/**
 * @param {string} path
 * @param {string} link
 * @param {string} ground
 */
async function sheReports(path, link, ground) {
  await visit(pages.maren, path);
  await pages.maren.getByRole("link", { name: link }).click();
  await pages.maren.getByRole("radio", { name: ground }).check();
  await pages.maren.getByLabel("Note").fill(MARKUP);
  for (const box of await pages.maren.getByRole("checkbox").all()) await box.uncheck();
  await look(pages.maren, "report");
  await press(pages.maren, "Send report");
  await pages.maren.getByText("Sample Guild will tell you here").waitFor();
}

before(async () => {
  [chromium] = await Promise.all([browser(), setting.start()]);
  guild = await (await setting.hub()).up();
  const [session, context] = [await operator(setting, guild), await fresh()];
  await context.addCookies([...session.cookies].map(([name, value]) => ({ name, value, url: guild.work, secure: true })));
  homes = { nurse: await (await setting.nurse(guild)).up(), hospital: setting.home(), impostor: setting.home() };
  // Only then does an impostor find her.
  await homes.nurse.ask("publish", "--audience", "everybody");
  pages = { olga: await context.newPage(), maren: await enter(chromium, homes.nurse), visitor: await (await fresh()).newPage() };
  await pages.olga.goto(guild.work);
  await pages.visitor.goto(guild.origin);
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

test("the invited hospital and an impostor of the same name differ in inbox, jobs, board and command line", async () => {
  const { olga, maren } = pages;
  await task("Invitations", () => olga.getByLabel("Organisation’s name").fill(NAME), () => olga.getByLabel("It is").selectOption("employer"), () => press(olga, "Make its link"));
  await look(olga, "invitations");
  await homes.hospital.ask("join", await olga.locator("#new-link code").innerText());
  await recruit(await homes.hospital.up(), "Ward Nurse", "--board");
  await recruit(await homes.impostor.up(...guild.listen.filter((address) => address.includes("127.0.0.1"))), "Remote Nurse");

  for (const [path, name] of [["/inbox", "inbox"], ["/jobs", "jobs"]]) {
    await sheSees(path, CONFIRMED);
    await eventually(async () => (await visit(maren, path)) && LOOKALIKE.test(await maren.locator("main").textContent() ?? ""));
    await look(maren, name);
  }
  for (const text of [printed(homes.nurse, "inquiry", "inbox"), printed(homes.nurse, "job", "list")]) {
    assert.match(text, /confirmed by Sample Guild/);
    assert.match(text, /Unknown sender/);
  }
  const requests = await homes.nurse.ask("inquiry", "inbox");
  assert.deepEqual(requests.map((/** @type {{party: {standing: string}}} */ one) => one.party.standing).sort(), ["confirmed", "unconfirmed"]);
  assert.match(await board(), /Ward Nurse.*Confirmed by Sample Guild/s);
  assert.doesNotMatch(await board(), /Remote Nurse/);
});

test("a stranger's scam job is reported and taken down, and returns on undo", async () => {
  await visit(pages.maren, "/jobs");
  const job = (await pages.maren.locator("a", { hasText: "Remote Nurse" }).first().getAttribute("href")) ?? "";
  await sheReports(job, "Report this job", "Asks for money");
  await task("Reports", review("Asks for money"), () => pages.olga.getByText(MARKUP).waitFor(), ...decide("Take the posting down", "It asks for a deposit."));
  await look(pages.olga, "decided");
  await sheSees("/jobs", /has acted on your report/);
  await press(pages.maren, "OK");
  assert.doesNotMatch((await pages.maren.locator("main").textContent()) ?? "", /Remote Nurse/);
  await undo();
  await eventually(() => printed(homes.nurse, "hub", "directory") && printed(homes.nurse, "job", "list").includes("Remote Nurse"));
  await task("Reports", review("Asks for money"), ...decide("No action", ""));
});

test("a spamming recruiter is barred, reads why, and returns on undo", async () => {
  const request = (await homes.nurse.ask("inquiry", "inbox")).find((/** @type {{party: {standing: string}}} */ one) => one.party.standing === "confirmed");
  await sheReports(`/inbox/${request.number}`, "Report this message", "Spam");
  await visit(pages.olga, "/console");
  assert.match(await pages.olga.locator("li", { hasText: "Spam" }).innerText(), CONFIRMED);
  await task("Reports", review("Spam"), ...decide("Bar the organisation", "Forty messages a day."));
  await sheSees("/inbox", CONFIRMED, false);
  await sheSees("/jobs", /Ward Nurse/, false);
  assert.doesNotMatch(await board(), /Ward Nurse/);
  assert.match(await setting.mail("jobs@example.org"), /has barred your organisation.*Forty messages a day.*To appeal, write to office@guild.example/s);
  assert.match(printed(homes.hospital, "hub", "directory"), /has barred your organisation.*Forty messages a day/);
  await undo();
  await sheSees("/inbox", CONFIRMED);
  await sheSees("/jobs", /Ward Nurse/);
  assert.match(await board(), /Ward Nurse/);
  await task("Reports", review("Spam"), ...decide("No action", ""));
});

test("a visitor reports from the public board, and gets the outcome and its reason", async () => {
  const { visitor, olga } = pages;
  await visit(visitor, "/");
  await look(visitor, "front");
  await visitor.getByRole("link", { name: "Ward Nurse" }).click();
  await look(visitor, "job");
  await visitor.locator("main").getByRole("link", { name: /^Report/ }).click();
  await visitor.getByRole("radio", { name: "Illegal content" }).check();
  await visitor.getByLabel("What happened").fill(MARKUP);
  await visitor.getByLabel("Your e-mail address").fill("visitor@example.org");
  await look(visitor, "site-report");
  await press(visitor, "Send report");
  await visitor.getByRole("heading", { name: "Received" }).waitFor();
  await task("Reports", review("Illegal content"), () => olga.getByText(MARKUP).waitFor(), ...decide("Take the posting down", "It names an age limit."));
  assert.match(await setting.mail("visitor@example.org"), /has acted on your report.*It names an age limit/s);
  await visitor.reload();
  await visitor.getByText("It names an age limit.").waitFor();
  await sheSees("/jobs", /Ward Nurse/, false);
  await undo();
  await sheSees("/jobs", /Ward Nurse/);
});

test("a licence is confirmed on request, and the credential says what was checked", async () => {
  const { maren, olga } = pages;
  await visit(maren, "/profile");
  await maren.getByRole("link", { name: "Have Sample Guild confirm a licence" }).click();
  await maren.getByLabel("Licence", { exact: true }).selectOption({ label: "Registered Nurse licence (RN)" });
  await maren.getByLabel("Name on the licence").fill("Maren Sample");
  await maren.getByLabel("Licence number").fill("RN 000000");
  await maren.getByLabel("Photo").setInputFiles({ name: "licence.png", mimeType: "image/png", buffer: await maren.screenshot() });
  await look(maren, "licence");
  await press(maren, "Send to Sample Guild");
  await maren.getByText("is checking it").waitFor();
  await task("Licences", review("Request"), () => olga.getByText("RN 000000").waitFor(), ...decide("Confirm the licence", ""));
  await sheSees("/licence", /has confirmed your licence/);
  await sheSees("/profile", /Holder not checked: Registered Nurse licence/);
  const [{ id }] = await homes.nurse.ask("credential", "list");
  assert.match(printed(homes.nurse, "credential", "export", id), /That the holder is the person named on it was not checked\. Sample Guild is not the licensing body/);
  let seen = "";
  await eventually(async () => {
    seen = JSON.stringify(await homes.nurse.ask("publish", "--proofs")) + printed(homes.hospital, "query", "wound care");
    return /seen by Sample Guild, holder not checked/.test(seen);
  }).catch((error) => assert.fail(`${error}: ${seen}`));
  assert.doesNotMatch(printed(homes.hospital, "query", "wound care"), /verified by Sample Guild/i);
});

test("a data request is answered, and a false nurse is removed and returns on undo", async () => {
  const { olga } = pages;
  const { view } = await homes.nurse.ask("status");
  const code = (await guild.ask("hub", "member", view)).label;
  const find = [() => olga.getByLabel("Candidate number").fill(code), () => press(olga, "Find")];
  const download = olga.waitForEvent("download");
  await task("Members", ...find, () => press(olga, "Export"));
  assert.ok(readFileSync(await (await download).path(), "utf8").includes(view));
  await task("Members", ...find, ...decide("Remove the member", "The licence is not yours."));
  await sheSees("/", /has removed your profile.*The licence is not yours.*To appeal/s);
  await sheSees("/", /You hid your profile|Paste its invitation/, false);
  await eventually(async () => (await homes.hospital.ask("query", "wound care")).results.length === 0);
  await undo();
  await sheSees("/association", /has undone your removal/);
  await homes.nurse.ask("publish");
  await eventually(async () => (await homes.hospital.ask("query", "wound care")).results.length === 1);
});

test("a leaked invitation is ended, and works again on undo", async () => {
  const { olga } = pages;
  await task("Invitations", () => press(olga, "Make a shared link"));
  const [link, newcomer] = [await olga.locator("#new-link code").innerText(), setting.home()];
  await task("Invitations", () => press(olga, /^End\s*: Members/));
  await assert.rejects(newcomer.ask("join", link), /used up or expired/);
  await undo();
  await newcomer.ask("join", link);
});

test("a school asks on the site with an address at its domain, and gets a named invitation", async () => {
  const { visitor } = pages;
  await visit(visitor, "/hire");
  await visitor.getByLabel("Your organisation’s name").fill("Sample College");
  await visitor.getByRole("radio", { name: "Issue certificates" }).check();
  await visitor.getByLabel("Its website").fill("college.example");
  await visitor.getByLabel("Your e-mail address").fill("office@elsewhere.example");
  await press(visitor, "Ask to be confirmed");
  await visitor.getByText("Use an e-mail address at your website’s domain").waitFor();
  await look(visitor, "hire");
  await visitor.getByLabel("Your e-mail address").fill("office@college.example");
  await press(visitor, "Ask to be confirmed");
  await task("Organisations", review("Sample College"), ...decide("Confirm Members see", ""));
  const school = setting.home();
  await assert.rejects(school.ask("join", found(await setting.mail("office@college.example"), /(https:\S+#\S+)/)), { code: 5 });
  await school.ask("join", found(await setting.mail("office@college.example"), /(https:\S+#\S+~\S+)/));
  await school.ask("inquiry", "organisation", "--name", "Another Name", "--contact", "office@college.example");
  const { did } = await school.ask("status");
  await eventually(() => printed(homes.nurse, "hub", "directory") && JSON.stringify(homes.nurse.run("trust", "list")).includes(did));
  assert.match(printed(homes.nurse, "trust", "list"), /Sample College/);
});

test("each of a list of 50 members gets one e-mail, whose link invites and confirms", async () => {
  const { olga } = pages;
  const addresses = Array.from({ length: 50 }, (_, at) => `member${at}@example.org`);
  const rows = addresses.map((address, at) => `Member ${"ABCDEFGHIJ"[at % 10]}${"aeiou"[Math.floor(at / 10)]} Sample,${address}`);
  await task(
    "Members",
    () => olga.getByLabel("Licence", { exact: true }).selectOption({ label: "Registered Nurse licence (RN)" }),
    () => olga.getByLabel("Member list").setInputFiles({ name: "members.csv", mimeType: "text/csv", buffer: Buffer.from(`Name,Email\n${rows.join("\n")}\n`) }),
    () => press(olga, "Preview"),
    async () => {
      assert.doesNotMatch(await olga.locator("main").innerText(), /not verified/);
      await look(olga, "member-list");
      await press(olga, "Apply the list");
    },
  );
  await look(olga, "member-roll");
  const mails = await Promise.all(addresses.map((address) => setting.mail(address)));
  assert.deepEqual(addresses.filter((address) => setting.unread(address)), []);
  const member = setting.home();
  await setting.collect(member, found(mails[49], /(https:\S+#\S+~\S+)/), addresses[49]);
  await eventually(async () => (await member.ask("inquiry", "inbox")) && /licence seen by Sample Guild/.test(printed(member, "credential", "list")));
});

test("a member's address finds her confirmation, whose deletion ends its check link", async () => {
  const { olga } = pages;
  await task("Members", () => olga.getByLabel("Candidate number").fill("member49@example.org"), () => press(olga, "Find"));
  const [{ name, check }] = (await guild.ask("hub", "member", "member49@example.org")).licence_confirmations;
  const shown = async () => (await new Visitor(setting, guild.origin).get(check.url)).text;
  await eventually(async () => (await shown()).includes(name));
  await olga.getByRole("link", { name }).click();
  await olga.getByText("Delete this person’s data").click();
  await press(olga, "Delete permanently");
  await eventually(async () => !(await shown()).includes(name));
  assert.ok(!(await olga.content()).includes(name));
  await assert.rejects(guild.ask("hub", "member", "member49@example.org"));
});

test("a list with other licences or an expired one confirms nobody until the operator has chosen", async () => {
  const { olga } = pages;
  const soon = new Date(Date.now() + 90 * 86_400_000).toISOString().slice(0, 10);
  const rows = [`Ada Sample,ada@example.org,RN,${soon}`, "Bea Sample,bea@example.org,RN,2019-12-31", `Cy Sample,cy@example.org,LPN,${soon}`];
  await visit(olga, "/console/members");
  await olga.getByLabel("Licence", { exact: true }).selectOption({ label: "Registered Nurse licence (RN)" });
  await olga.getByLabel("Member list").setInputFiles({ name: "members.csv", mimeType: "text/csv", buffer: Buffer.from(`Name,Email,Credentials,License Exp.\n${rows.join("\n")}\n`) });
  await press(olga, "Preview");
  await olga.getByRole("heading", { name: "Questions about your list" }).waitFor();
  await look(olga, "member-questions");
  await olga.getByRole("checkbox", { name: /Credentials: RN/ }).check();
  await press(olga, "Show the changes");
  await olga.getByRole("heading", { name: "1 new, 49 not in this list" }).waitFor();
  await olga.getByRole("link", { name: "1 left out as expired" }).waitFor();
  await look(olga, "member-changes");
  await olga.getByLabel("No: they stay confirmed").check();
  await press(olga, "Apply the list");
  const [{ valid_until }] = (await guild.ask("hub", "member", "ada@example.org")).licence_confirmations;
  assert.ok(valid_until.startsWith(soon));
});

test("the main button alone confirms nobody who has died, left or was revoked", async () => {
  const { olga } = pages;
  for (const [columns, ida, jon, tick, result] of [
    ["eintritt,sterbetag", "01.01.2015,", "01.07.2000,17.02.2025", "sterbetag: empty", "1 left out as not counting"],
    ["Deceased", "0", "1", "Deceased: 0", "1 left out as not counting"],
    ["Membership status", "Revoked", "Revoked", "Leave out: Revoked", "2 left out as not counting"],
  ]) {
    const buffer = Buffer.from(`Name,Email,${columns}\nIda Voigt,ida.voigt@example.org,${ida}\nJon Patel,jon.patel@example.org,${jon}\n`);
    await visit(olga, "/console/members");
    await olga.getByLabel("Licence", { exact: true }).selectOption({ label: "Registered Nurse licence (RN)" });
    await olga.getByLabel("Member list").setInputFiles({ name: "members.csv", mimeType: "text/csv", buffer });
    await press(olga, "Preview");
    await press(olga, "Show the changes");
    await olga.getByText("Knack does not guess this").waitFor();
    assert.equal(await olga.getByRole("button", { name: "Apply the list" }).count(), 0);
    await olga.getByRole("checkbox", { name: tick }).check();
    if (columns.includes("eintritt")) await olga.getByRole("checkbox", { name: "The list gives no end date" }).check();
    await press(olga, "Show the changes");
    await olga.getByRole("link", { name: result }).waitFor();
  }
});

test("a member of a partner hub sees who confirmed an employer", async () => {
  const partner = await (await setting.hub("--name", "Sample Union")).up(...guild.listen.filter((address) => address.includes("127.0.0.1")));
  await partner.ask("hub", "partner", guild.origin);
  const member = await setting.nurse(partner);
  await eventually(() => printed(member, "hub", "directory") && /confirmed by Sample Guild/.test(printed(member, "job", "list")));
});

test("the hub checks a website that two recruiters share, and its board names it", async (t) => {
  const [file, read] = [join(setting.folder, "verification.json"), (/** @type {string} */ name) => readFileSync(join(setting.folder, name))];
  writeFileSync(file, "");
  const site = createServer({ key: read("key.pem"), cert: read("cert.pem") }, (_, answer) => answer.setHeader("content-type", "application/json").end(readFileSync(file)));
  await once(site.listen(0, "127.0.0.1"), "listening");
  t.after(() => site.close());
  const [website, first, colleague] = [`https://localhost:${/** @type {import("node:net").AddressInfo} */ (site.address()).port}`, setting.home(), setting.home()];
  for (const [at, home] of [first, colleague].entries()) {
    await home.ask("inquiry", "organisation", "--name", "Clinic", "--contact", "jobs@example.org", "--website", website, "--verification-file", `${file}${at}`);
    writeFileSync(file, readFileSync(`${file}${at}`));
  }
  const proven = async () => (await guild.ask("hub", "organisation")).organisations.filter((/** @type {{domain?: string, name: string}} */ one) => one.domain && one.name === "Sample Hill Clinic");
  await first.ask("join", guild.run("hub", "invite", "--name", "Sample Hill Clinic").link);
  await eventually(async () => (await proven()).length === 1);
  await colleague.ask("join", guild.run("hub", "invite", "--employer").link);
  await eventually(async () => (await proven()).length === 2);
  writeFileSync(`${file}.txt`, ADVERT);
  await colleague.ask("job", "publish", `${file}.txt`, "--until", CLOSING, "--board");
  const job = await new Visitor(setting, guild.origin).get(found(await board(), /href="(\/jobs\/\w{11})"/));
  assert.match(job.text, new RegExp(`Sample Hill Clinic.*Confirmed by Sample Guild.*${website.slice("https://".length)}`, "s"));
});

test("a member's job waits for approval; once he is removed nobody gets it, and he is told why", async () => {
  const [poster, advert] = [await (await setting.nurse(guild)).up(), join(setting.folder, "advert.txt")];
  writeFileSync(advert, ADVERT.replace("Registered Nurse", "Chart Reviewer"));
  await poster.ask("inquiry", "organisation", "--name", "Sample Charts", "--contact", "charts@example.org");
  await poster.ask("job", "publish", advert, "--until", CLOSING, "--board");
  await eventually(() => printed(guild, "hub", "jobs").includes("Chart Reviewer"));
  assert.doesNotMatch(await board(), /Chart Reviewer/);
  await task("Jobs", review("Chart Reviewer"), ...decide("Approve", ""));
  assert.match(await board(), /Chart Reviewer/);

  await guild.ask("hub", "remove", (await poster.ask("status")).view, "--reason", "It asks for a deposit.");
  const newcomer = await (await setting.nurse(guild)).up();
  await eventually(() => printed(newcomer, "job", "list").includes("Ward Nurse"));
  assert.doesNotMatch(printed(newcomer, "job", "list") + (await board()), /Chart Reviewer/);
  await assert.rejects(poster.ask("hub", "use", guild.run("hub", "invite").link), /has removed this profile.*It asks for a deposit/);
  await Promise.all([poster.down(), newcomer.down()]);
});

test("the site shows the association's look, and a logo is never served as it came", async () => {
  const { olga, visitor } = pages;
  const logo = Buffer.concat([await visitor.screenshot({ clip: { x: 0, y: 0, width: 120, height: 120 } }), Buffer.from(MARKUP)]);
  await task(
    "Site and rules",
    () => olga.getByLabel("Colour").fill("#5a2a82"),
    () => olga.getByLabel("Logo").setInputFiles({ name: "logo.png", mimeType: "image/png", buffer: logo }),
    () => olga.getByLabel("Imprint").fill(MARKUP),
    () => press(olga, "Save"),
  );
  const reader = new Visitor(setting, guild.origin);
  await eventually(async () => (await reader.get("/logo.png")).status === 200);
  const served = await reader.get("/logo.png");
  assert.ok(served.text.includes("PNG") && !served.text.includes(MARKUP));
  assert.match((await reader.get("/sitemap.xml")).text, /<loc>https:[^<]+\/jobs\/\w{11}</);
  await visit(visitor, "/imprint");
  await visitor.getByText(MARKUP).waitFor();
  assert.match((await reader.get("/jobs?q=ward")).text, /Ward Nurse/);
  assert.doesNotMatch((await reader.get("/jobs?q=welder")).text, /Ward Nurse/);
});

test("a feed fills the board in five actions, and its markup stays text", async (t) => {
  const description = `<p>Type ${MARKUP.replace("<", "&lt;")}</p>${MARKUP}`;
  const jobs = [{ id: "1", text: "Pastry Cook", hostedUrl: "https://inn.example/1", description }];
  const server = http.createServer((_, response) => response.end(JSON.stringify(jobs))).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  const { olga, visitor } = pages;
  await task(
    "Jobs",
    () => olga.getByRole("link", { name: "Job feeds" }).click(),
    () => olga.getByLabel("Feed or careers page").fill(`http://127.0.0.1:${port}/v0/postings/sampleinnandbakery?mode=json`),
    () => olga.getByLabel("Employer").fill("Sample Inn"),
    () => press(olga, "Add feed"),
  );
  await olga.getByText("1 job listed").waitFor();
  await look(olga, "feeds");
  await visit(visitor, "/jobs");
  await visitor.getByRole("link", { name: "Pastry Cook" }).click();
  await visitor.getByText(`Type ${MARKUP}`).waitFor();
  assert.equal(await visitor.locator("main img").count(), 0);
  assert.equal(await visitor.getByRole("link", { name: "Apply" }).getAttribute("href"), jobs[0]?.hostedUrl);
  await sheSees("/jobs", /Sample Inn \(via 127/);
});

test("every screen of the console and the site is accessible, and fits a phone", async () => {
  const screens = /** @type {const} */ ([
    [pages.olga, ["", "/reports", "/organisations", "/jobs", "/feeds", "/post", "/members", "/licences", "/invitations", "/statistics", "/site", "/log"].map((path) => `/console${path}`)],
    [pages.visitor, ["/", "/jobs", "/check", "/about"]],
    [pages.maren, ["/association"]],
  ]);
  for (const [page, paths] of screens) {
    await page.setViewportSize({ width: 360, height: 740 });
    for (const path of paths) {
      await visit(page, path);
      assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), path);
      await look(page, `all${path.replaceAll("/", "-")}`);
    }
    await page.setViewportSize({ width: 1280, height: 900 });
  }
});

test("a German job page with large text breaks no name and no place", async () => {
  const page = await (await chromium.newContext({ locale: "de-DE", ignoreHTTPSErrors: true })).newPage();
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${guild.origin}/jobs`);
  await page.getByRole("link", { name: "Ward Nurse" }).click();
  const broken = await page.locator("body").evaluate((/** @type {HTMLElement} */ body) => {
    document.documentElement.style.fontSize = "200%";
    const [texts, words] = [document.createTreeWalker(body, NodeFilter.SHOW_TEXT), new Range()];
    const found = [];
    while (texts.nextNode()) {
      if (!texts.currentNode.parentElement?.closest("header, dd")) continue;
      for (const word of texts.currentNode.textContent?.matchAll(/\p{L}+/gu) ?? []) {
        words.setStart(texts.currentNode, word.index);
        words.setEnd(texts.currentNode, word.index + word[0].length);
        if (words.getClientRects().length > 1) found.push(word[0]);
      }
    }
    return found;
  });
  await shot(page, "association-job-large");
  assert.deepEqual(broken, []);
  assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"));
});

test("reports from one address are rate-limited, and the first stays in the list", async () => {
  const reader = new Visitor(setting, guild.origin);
  const statuses = [];
  for (let n = 0; n < 22; n++) statuses.push((await reader.post("/report", { ground: n ? "spam" : "other", note: `Report ${n}` })).status);
  assert.deepEqual([statuses[0], statuses.at(-1)], [200, 429]);
  await task("Reports", review("Something else"), () => pages.olga.getByText("Report 0").waitFor());
});
