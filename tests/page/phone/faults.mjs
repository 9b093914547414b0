// What goes wrong for somebody with a phone: each fault gets a message, and loses nothing. Everybody is sample data.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import { Home } from "../home.mjs";
import { Hub } from "../hub.mjs";
import { browser } from "../visit.mjs";
import { CVS, eventually, found, Phone } from "./phone.mjs";

const PHRASE = "insecure passphrase for tests";
const UNUSED_KEY = "0W3G-E1R7-0W3G-E1R7-0W3G-E1R7-0Z47";
const [guild, other, clinic] = [new Hub(), new Hub(), new Home()];
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Phone} */
let phone;
let link = "";

before(async () => {
  [chromium] = await Promise.all([browser(), guild.serve()]);
  await guild.admit(clinic);
  await clinic.up(guild.listen[0]);
  phone = await Phone.open(chromium, guild.invite());
  await phone.follow("Create my profile");
});

afterEach(() => {
  guild.parked = 0;
  guild.breaks = () => undefined;
});

after(async () => {
  await chromium?.close();
  await Promise.all([guild, other, clinic].map((home) => home.end()));
});

/** @type {(who: Phone, text: string) => Promise<void>} */
async function write(who, text) {
  await who.fill("Your message", text);
  await who.press(/^Send$/);
}

/**
 * The texts that the employer has from her, once one of them is there.
 * @param {string} last
 * @returns {Promise<string[]>}
 */
function received(last) {
  return eventually(async () => {
    const texts = (await clinic.ask("inquiry", "show", "1")).letters.map((/** @type {{text: string}} */ letter) => letter.text);
    return texts.includes(last) && texts;
  });
}

test("an unreadable CV and an interrupted download say so, and the next attempt works", async () => {
  const pdf = readFileSync(join(CVS, "icu-nurse.pdf"));
  await phone.upload({ name: "cv.pdf", mimeType: "application/pdf", buffer: pdf.subarray(0, 300) });
  await phone.sees(/This file could not be read/);
  await phone.look("unreadable");
  await phone.upload({ name: "cv.png", mimeType: "image/png", buffer: await phone.page.screenshot() });
  await phone.sees(/cannot read this photo, but keeps it/);
  await phone.go("/key");
  link = await phone.saveKey();
  await phone.close();

  guild.breaks = (path) => (/^\/app\/files\/\w+$/.test(path) ? "before" : undefined);
  phone = await Phone.open(chromium, link);
  await phone.sees(/The download was interrupted, or .* Nothing is lost/);
  guild.breaks = () => undefined;
  await phone.press("Try again");
  await phone.publishAs("nurse");
  await found(clinic, "nurse", 1);
  await clinic.ask("inquiry", "send", "1", "--role", "Night nurse", "--contact", "jobs@clinic.example");
});

test("a mistyped key, a key of nobody and another hub's link each have their message", async () => {
  const stranger = await Phone.open(chromium, `${guild.origin}/app/`);
  const cases = /** @type {const} */ ([
    [link.slice(0, -1), /not a whole sign-in key/],
    [UNUSED_KEY, /This hub has no profile for this key/],
    [link.replace(guild.origin, "https://other.example"), /This link belongs to https:\/\/other\.example/],
  ]);
  for (const [key, message] of cases) {
    await stranger.unfold("Other ways");
    await stranger.fill("Sign-in key", key);
    await stranger.press(/^Sign in$/);
    await stranger.sees(message);
  }
  await stranger.look("wrong-key");
  await stranger.close();
});

test("at a full hub a reply with a CV is refused, and stays in its form", async () => {
  await guild.down();
  guild.run("node", "config", "set", "hub.quotas.bytes", "4000000");
  await guild.up();
  await phone.awaits("/inbox", /Night nurse/);
  await phone.follow("Night nurse");
  await phone.follow("I'm interested");
  await phone.fill("Your name", "Maren Sample");
  const cv = phone.page.getByLabel("CV", { exact: true });
  await cv.setInputFiles({ name: "cv.pdf", mimeType: "application/pdf", buffer: Buffer.concat([Buffer.from("%PDF-1.4\n"), randomBytes(1_500_000)]) });
  await phone.press("Send my reply");
  await phone.sees(/is full, so this was not saved or sent/);
  await phone.look("full");
  await cv.setInputFiles(join(CVS, "icu-nurse.pdf"));
  await phone.press("Send my reply");
  await phone.sees(/You replied/);
  await clinic.down();
  await clinic.up(guild.listen[0]);
  await eventually(async () => JSON.stringify(await clinic.ask("inquiry", "show", "1")).includes("Maren Sample"));
});

test("without a connection she reads, and a message whose answer was lost is sent once", async () => {
  const url = phone.page.url();
  await phone.leave();
  guild.breaks = () => "before";
  await phone.page.goto(url);
  await phone.idle();
  await phone.sees(/The hub cannot be reached\. You see what this device saved last[\s\S]+Night nurse/);
  await write(phone, "Offline");
  await phone.sees(/The hub cannot be reached, so this is not confirmed/);
  await phone.look("offline");
  let isSaved = false;
  guild.breaks = (_, body) => {
    isSaved ||= body.includes("replaces");
    return isSaved ? "after" : undefined;
  };
  await phone.press(/^Send$/);
  await phone.sees(/so this is not confirmed/);
  guild.breaks = () => undefined;
  await phone.press(/^Send$/);
  await write(phone, "Online");
  assert.deepEqual((await received("Online")).filter((text) => text === "Offline"), ["Offline"]);
});

test("two browsers write at once, one is killed at each request, and the employer gets each confirmed message once", async (t) => {
  const confirmed = [];
  const second = await Phone.open(chromium, link);
  await second.go("/inbox/1");
  for (let round = 0; round < 3; round += 1) {
    confirmed.push(`First ${round}`, `Second ${round}`);
    await Promise.all([write(phone, `First ${round}`), write(second, `Second ${round}`)]);
    for (const who of [phone, second]) assert.equal(await who.page.locator("#app-alert").textContent(), "");
  }
  await second.page.close();
  let [step, isKilled] = [0, true];
  for (; isKilled; step += 1) {
    const victim = new Phone(await second.page.context().newPage());
    await victim.page.goto(`${guild.origin}/app/inbox/1`);
    await victim.idle();
    // The worker answers in order, so its first pass is over then.
    await victim.page.evaluate('knackFetch("/inbox/1")');
    let seen = 0;
    isKilled = false;
    guild.breaks = (path) => {
      if (path !== "/hub/2" || seen++ < step) return undefined;
      if (isKilled) return "before";
      isKilled = true;
      victim.page.close();
      return "after";
    };
    await write(victim, `Killed ${step}`).then(() => confirmed.push(`Killed ${step}`), () => assert.ok(isKilled));
    await victim.page.close();
    guild.breaks = () => undefined;
    await write(phone, `Survivor ${step}`);
    confirmed.push(`Survivor ${step}`);
  }
  await second.close();
  const texts = await received(`Survivor ${step - 1}`);
  t.diagnostic(`killed at ${step - 1} requests`);
  assert.ok(step > 3 && confirmed.includes(`Killed ${step - 1}`));
  assert.deepEqual([new Set(texts).size, confirmed.filter((text) => !texts.includes(text))], [texts.length, []]);
});

test("an older version is refused, unless the hub says that it was restored", async () => {
  const [store, copy, backup, phrase] = [join(guild.folder, "own.db"), ...["copy", "hub.age", "phrase"].map((name) => join(clinic.folder, name))];
  await guild.down();
  writeFileSync(phrase, PHRASE);
  guild.run("node", "backup", backup, "--passphrase-file", phrase);
  copyFileSync(store, copy);
  await guild.up();
  await write(phone, "After the backup");
  await guild.down();
  copyFileSync(copy, store);
  await guild.up();
  await write(phone, "After the restore");
  await phone.sees(/The hub offers an older version of your data/);

  await guild.down();
  rmSync(guild.folder, { recursive: true });
  guild.run("node", "restore", backup, "--passphrase-file", phrase);
  guild.run("node", "config", "set", "network.upnp", "false");
  await guild.up();
  await phone.press(/^Send$/);
  await phone.sees(/After the backup[\s\S]+After the restore/);
  await clinic.down();
  await clinic.up(guild.listen[0]);
  await received("After the restore");
});

test("she downloads her data, and a backup from after her hub's end opens at another", async () => {
  await phone.go("/seen-by");
  const [data] = await Promise.all([phone.page.waitForEvent("download"), phone.follow("Download my data")]);
  const script = "import sys, zipfile; print(zipfile.ZipFile(sys.argv[1]).read('index.html').decode())";
  assert.match(execFileSync("python3", ["-c", script, await data.path()], { encoding: "utf8" }), /After the restore/);

  await phone.go("/settings#backup");
  const url = phone.page.url();
  await phone.leave();
  for (const status of [200, 502]) {
    guild.parked = status;
    await phone.page.goto(url);
    await phone.idle();
    await phone.sees(/Download a backup/);
  }
  await phone.fill(/^Passphrase/, PHRASE);
  await phone.fill("Repeat the passphrase", PHRASE);
  const [backup] = await Promise.all([phone.page.waitForEvent("download"), phone.press("Download a backup")]);
  await other.serve();
  const moved = await Phone.open(chromium, other.invite());
  await moved.follow("Create my profile");
  await moved.follow("Restore a backup");
  await moved.page.getByLabel("Backup file").setInputFiles(await backup.path());
  await moved.fill("Passphrase", PHRASE);
  await moved.look("restore");
  await moved.press(/^Restore$/);
  await moved.press("Continue");
  await moved.saveKey();
  await moved.go("/inbox/1");
  await moved.sees(/After the restore/);
  await moved.close();
});

test("a further profile is found, and after erasing nothing is left at the employer or the hub", async () => {
  await phone.go("/profiles");
  await phone.fill("Name of the profile", "Cook");
  await phone.press("Add the profile");
  await phone.go("/start/cv");
  await phone.publishAs("cook");
  await other.admit(clinic);
  await found(clinic, "cook", 1);

  await phone.go("/erase");
  await phone.page.getByLabel("I understand").check();
  await phone.press("Erase everything");
  await eventually(async () => {
    if (!/Not erased yet/.test(await phone.text())) return true;
    await clinic.ask("inquiry", "show", "1");
    await phone.press("Check again and erase");
  });
  await phone.sees(/Everything is erased/);
  await phone.look("erased");
  await found(clinic, "cook", 0);
  assert.doesNotMatch(JSON.stringify(await clinic.ask("inquiry", "show", "1")), /Maren|Survivor/);
  assert.equal(guild.run("hub", "status").mailboxes, 0);
  await (await Phone.open(chromium, link)).sees(/This hub has no profile for this key/);
});

test("after a restore a later profile returns by itself, an erased one does not, and an empty browser is told", async () => {
  const [backup, phrase] = ["later.age", "phrase"].map((name) => join(clinic.folder, name));
  /** @param {string} title */
  const member = async (title) => {
    const who = await Phone.open(chromium, guild.invite());
    await who.follow("Create my profile");
    return { who, key: await who.publishAs(title) };
  };
  /** @param {Phone} who */
  const erase = async (who) => {
    await who.go("/erase");
    await who.page.getByLabel("I understand").check();
    await who.press("Erase everything");
  };
  const [stays, erases] = [await member("nurse"), await member("baker")];
  await guild.ask("node", "backup", backup, "--passphrase-file", phrase);
  await erase(erases.who);
  const joins = await member("electrician");
  await clinic.down();
  await clinic.up(guild.listen[0]);
  await found(clinic, "nurse", 1);
  await clinic.ask("inquiry", "send", "1", "--role", "Day nurse", "--contact", "jobs@clinic.example");
  await stays.who.awaits("/inbox", /Day nurse/);
  await stays.who.close();

  await guild.down();
  rmSync(guild.folder, { recursive: true });
  guild.run("node", "restore", backup, "--passphrase-file", phrase);
  await guild.up();
  assert.equal(guild.run("hub", "status").series, 1);
  await (await Phone.open(chromium, erases.key)).sees(/This hub has no profile for this key/);
  await joins.who.page.goto(`${guild.origin}/app/home`);
  await joins.who.idle();
  await joins.who.sees(/You can be found/);
  await eventually(async () => (await guild.ask("hub", "status")).series === 2);
  const empty = await Phone.open(chromium, stays.key);
  await empty.sees(new RegExp(`The hub was restored from a backup of .*${new Date().getFullYear()}`));
  await erase(empty);
  await empty.sees(/some employers may not know/);

  await joins.who.go("/settings#backup");
  await joins.who.fill(/^Passphrase/, PHRASE);
  await joins.who.fill("Repeat the passphrase", PHRASE);
  guild.breaks = (path) => (path === "/hub/2" ? "before" : undefined);
  const [copy] = await Promise.all([joins.who.page.waitForEvent("download"), joins.who.press("Download a backup")]);
  assert.match(readFileSync(await copy.path(), "latin1"), /^age-encryption/);
});
