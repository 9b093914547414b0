// Workspaces through a restore of their hub and a move to their own server, and within their quotas. All people are samples.
import assert from "node:assert/strict";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { eventually } from "./phone/phone.mjs";
import { ADVERT, course, found, founded, restored, Setting, Visitor } from "./workspace.mjs";

const PHRASE = "insecure passphrase for tests";
const setting = new Setting();
const backup = join(setting.folder, "second-place/hub.age");
/** @type {Awaited<ReturnType<Setting["hub"]>>} */
let guild;
/** @type {Awaited<ReturnType<typeof founded>>} */
let marta;
/** @type {Visitor} */
let priya;
/** @type {import("./home.mjs").Home[]} */
let nurses;
/** The check links of a certificate that stays valid, and of one that is revoked. @type {string[]} */
let links;

const check = async (/** @type {string} */ link) => found((await new Visitor(setting, guild.origin).get(link)).text, /<main>(.*)<\/main>/s).replace(/<[^>]+>/g, " ");
const serves = (/** @type {Visitor} */ visitor) => eventually(async () => (await visitor.get(`/invitation/${marta.id}/none`)).status === 422 && (await guild.ask("hub", "workspace", "list"))[0].state === "running");

/**
 * @param {string} file
 * @param {...string} options
 */
async function replaceHub(file, ...options) {
  await guild.down();
  guild = Object.assign(await restored(setting, file, PHRASE, ...options).up(), { report: guild.report, origin: guild.origin, work: guild.work });
  await serves(marta);
}

before(async () => {
  await setting.start();
  mkdirSync(join(backup, ".."));
  guild = await setting.hub("--backup-to", join(backup, ".."));
  const settings = join(guild.folder, "hub.toml");
  writeFileSync(settings, readFileSync(settings, "utf8").replace(/^passphrase = .*/m, `passphrase = "${PHRASE}"`));
  await guild.up();
  nurses = [await setting.nurse(guild), await setting.nurse(guild)];
  marta = await founded(setting, guild, "Sample Hospital", "Marta");
  priya = await marta.colleague("Priya", "recruiter");
  await marta.colleague("Ida", "issuer");
  await marta.post("/account", { do: "no-mails" });
  await marta.api("/saved-jobs", { advert: ADVERT });
  await marta.api("/saved-jobs/1/posting", {});
  await marta.hire(1, nurses[0], "Maren Sample");
  await marta.hire(1, nurses[1], "Erased Sample");
  const people = ["ada", "bea"].map((name) => ({ name: `${name} Sample`, email: `${name}@example.org` }));
  await marta.api("/pickups", course(people));
  links = (await marta.api("/pickups")).rows.sort((/** @type {{number: number}} */ a, /** @type {{number: number}} */ b) => a.number - b.number).map((/** @type {{check: {url: string}}} */ row) => row.check.url);
  await eventually(async () => /Not revoked/.test(await check(links[1])));
});

after(() => setting.end());

test("an unread reply is e-mailed to recruiters, unless they have stopped such e-mails", async () => {
  await nurses[0].ask("inquiry", "message", "1", "When can I start?");
  await nurses[0].ask("inquiry", "inbox");
  assert.match(await setting.notification("priya@example.org"), /Candidates have replied/);
  // The owner's would have been sent first.
  assert.equal(setting.unread("marta@example.org", true), "");
  assert.match((await marta.get("/account")).text, /You get no e-mail/);
});

test("after a restore from the journal, sessions go on, and no revocation, erasure, removal or closing is undone", async () => {
  const closed = await guild.ask("hub", "workspace", "new", "Closed Clinic", "--owner", "carl@example.org");
  writeFileSync(join(setting.folder, "passphrase"), PHRASE);
  await guild.ask("node", "backup", backup, "--passphrase-file", join(setting.folder, "passphrase"));
  await nurses[0].ask("inquiry", "message", "1", "Written after the backup");
  await eventually(async () => (await nurses[0].ask("inquiry", "inbox"))[0].delivery.state === "delivered");
  await marta.api("/pickups/2/revoke", {});
  await marta.post("/team/2", { do: "remove", sure: "yes" });
  await guild.ask("hub", "workspace", "close", closed.id, "--yes");
  await nurses[1].ask("withdraw", "--all");
  await eventually(async () => !(await marta.get("/inbox")).text.includes("Erased Sample"));
  await marta.post("/hire/1/search");

  await replaceHub(backup);
  const first = await marta.get("/hire");
  assert.equal(first.path, "/hire");
  assert.doesNotMatch(first.text, /back at its backup|was restored/);
  assert.match((await marta.get("/inbox/1")).text, /Written after the backup/);
  const [inbox, team] = [await marta.get("/inbox"), await marta.get("/team")];
  assert.ok(inbox.text.includes("Maren Sample") && !inbox.text.includes("Erased Sample"));
  assert.notEqual((await marta.get("/inbox/2/cv")).status, 200);
  assert.doesNotMatch(found(team.text, /id="colleagues"(.*?)<\/ul>/s), /Priya/);
  assert.match((await priya.get("/hire")).path, /^\/sign-in/);
  await eventually(async () => /Not revoked/.test(await check(links[0])) && /Revoked/.test(await check(links[1])));
  await eventually(() => !existsSync(join(guild.folder, "workspaces", closed.id)));
});

test("without the log only owners sign in, and no old status list is served", async () => {
  const { cursor, events } = await marta.api("/events");
  const erased = events.filter((/** @type {{data: {conversation?: number}}} */ one) => one.data.conversation === 2);
  assert.deepEqual([erased.length, erased[0].type], [1, "conversation.erased"]);
  const alone = join(setting.folder, "alone.age");
  copyFileSync(backup, alone);
  await guild.down();
  rmSync(join(backup, ".."), { recursive: true });
  mkdirSync(join(backup, ".."));
  await replaceHub(alone, "--without-log");
  assert.match((await priya.signIn("priya@example.org")).text, /cannot sign in at present/);
  assert.match((await marta.signIn("marta@example.org")).text, /This workspace was restored/);
  assert.match((await marta.get(`/api/v1/events?after=${cursor}`)).text, /"cursor_unknown"/);
  assert.match((await marta.get(`/api/v1/events?after=${events[0].id}`)).text, /"message.received".*"home.restored"/);
  await eventually(async () => /Status unknown/.test(await check(links[1])));
  await marta.api("/pickups/2/revoke", {});
  await marta.post("/workspace/restored");
  await eventually(async () => /Not revoked/.test(await check(links[0])) && /Revoked/.test(await check(links[1])));
  assert.equal((await priya.signIn("priya@example.org")).path, "/hire");
  assert.match((await priya.get("/hire")).text, /back at its backup/);
  await eventually(async () => (await nurses[0].ask("inquiry", "inbox")) && (await marta.get("/inbox/1")).text.includes("Written after the backup"));
});

test("moved to its own server, it keeps its identity, its links and its conversations, and names no host", async () => {
  const identity = (/** @type {string} */ folder) => readFileSync(join(folder, "keys/public"), "utf8");
  const [before, file] = [identity(join(guild.folder, "workspaces", marta.id)), join(setting.folder, "moved.age")];
  await guild.ask("node", "backup", backup, "--passphrase-file", join(setting.folder, "passphrase"));
  assert.match((await marta.post("/workspace/move")).text, /paused for its move/);
  writeFileSync(file, (await marta.post("/workspace/backup", { phrase: PHRASE, again: PHRASE })).bytes);
  assert.match(await setting.mail("marta@example.org"), /has downloaded a backup/);
  assert.match((await priya.get("/hire")).text, /moving to another server/);
  await nurses[0].ask("inquiry", "message", "1", "Sent during the move");
  await nurses[0].ask("inquiry", "inbox");

  const home = restored(setting, file, PHRASE);
  const { url } = await setting.serve(home, "--smtp", setting.smtp, "--mail-from", "jobs@example.org");
  await eventually(async () => (await marta.get("/workspace")).text.includes("Only the copy on this hub"));
  assert.match((await marta.post("/workspace/close", { confirm: "sample hospital" })).text, /The workspace is deleted/);
  assert.ok(!existsSync(join(guild.folder, "workspaces", marta.id)));
  assert.match(await setting.mail("marta@example.org"), /Printed links keep working/);
  assert.equal(identity(home.folder), before);
  const moved = new Visitor(setting, url);
  assert.equal((await new Visitor(setting, url).signIn("priya@example.org")).path, "/hire");
  await moved.signIn("marta@example.org");
  await eventually(async () => (await moved.get("/inbox/1")).text.includes("Sent during the move"));
  await moved.api("/message", { number: 1, text: "From our own server" });
  await eventually(async () => JSON.stringify([await nurses[0].ask("inquiry", "inbox"), await nurses[0].ask("inquiry", "show", "1")]).includes("From our own server"));
  assert.match(await check(links[0]), /Not revoked/);
  await moved.api("/pickups/1/revoke", {});
  await eventually(async () => /Revoked/.test(await check(links[0])));

  const newcomer = await setting.nurse(guild);
  await moved.hire(1, newcomer, "Nora Sample");
  assert.doesNotMatch(JSON.stringify(await newcomer.ask("inquiry", "show", "1")), /hosted/);

  writeFileSync(file, (await moved.post("/workspace/backup", { phrase: PHRASE, again: PHRASE })).bytes);
  assert.match(await setting.mail("marta@example.org"), /has downloaded a backup/);
  await home.down();
  const again = await setting.serve(restored(setting, file, PHRASE), "--smtp", setting.smtp, "--mail-from", "jobs@example.org");
  assert.match((await new Visitor(setting, again.url).signIn("priya@example.org")).text, /cannot sign in at present/);
});

test("a backup from before the move does not bring the workspace back, or end its links", async () => {
  await guild.down();
  for (const name of readdirSync(join(backup, "..")).filter((one) => one.endsWith("-journal"))) rmSync(join(backup, "..", name), { recursive: true });
  const log = join(backup, "..", readdirSync(join(backup, "..")).find((name) => name.endsWith("-endings.log")) ?? "");
  guild = Object.assign(await restored(setting, backup, PHRASE, "--log", log).up(), { report: guild.report, origin: guild.origin, work: guild.work });
  await eventually(() => !existsSync(join(guild.folder, "workspaces", marta.id)));
  await eventually(async () => /Wound Course/.test(await check(links[0])));
});

test("a full workspace still revokes, and one that has used its e-mails leaves another's", async () => {
  const settings = join(guild.folder, "hub.toml");
  writeFileSync(settings, readFileSync(settings, "utf8").replace(/mails_per_day = \d+/, "mails_per_day = 1"));
  const schools = [await founded(setting, guild, "First School", "Fay"), await founded(setting, guild, "Second School", "Sue")];
  for (const [at, school] of schools.entries()) {
    const recipients = [1, 2].map((n) => ({ name: `Pupil ${"AB"[n - 1]} Sample`, email: `pupil${at}${n}@example.org` }));
    await school.api("/pickups", course(recipients));
    await school.post("/recipients/1", { do: "send" });
    await setting.mail(`pupil${at}1@example.org`);
    assert.match((await school.post("/recipients/2", { do: "send" })).text, /the rest go out tomorrow/);
  }
  await guild.down();
  writeFileSync(settings, readFileSync(settings, "utf8").replace(/bytes = 1073741824\npeople/, "bytes = 1\npeople"));
  await guild.up();
  await eventually(async () => (await schools[0].get("/recipients")).path === "/recipients");
  assert.match((await schools[0].send("POST", "/api/v1/saved-jobs", JSON.stringify({ advert: ADVERT }))).text, /workspace_full/);
  await schools[0].api("/pickups/1/revoke", {});
});
