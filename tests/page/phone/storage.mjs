// What the app leaves to the browser: its storage, its downloads, and starting without a connection. Everybody is sample data.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { browser, browserAt } from "../visit.mjs";
import { Setting } from "../workspace.mjs";
import { Phone } from "./phone.mjs";

const PHRASE = "insecure passphrase for tests";
const setting = new Setting();
/** It checks certificates, and trusts the authority of the hub's. @type {import("playwright-core").Browser} */
let chromium;
/** @type {Awaited<ReturnType<Setting["hub"]>>} */
let guild;

before(async () => {
  await setting.start();
  const store = join(setting.folder, ".pki/nssdb");
  mkdirSync(store, { recursive: true });
  execFileSync("certutil", ["-d", `sql:${store}`, "-N", "--empty-password"]);
  execFileSync("certutil", ["-d", `sql:${store}`, "-A", "-t", "C,,", "-n", "sample authority", "-i", setting.ca]);
  [chromium, guild] = await Promise.all([browserAt(setting.folder), setting.hub().then((hub) => hub.up())]);
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

/** @returns {string} */
const invitation = () => guild.run("hub", "invite").link;

/** @returns {Promise<number>} */
const published = async () => (await guild.ask("hub", "status")).series;

test("a browser that stores nothing says so, and one that refuses downloads keeps the link on the screen", async () => {
  const page = await (await chromium.newContext({ acceptDownloads: false, viewport: { width: 360, height: 740 }, locale: "en-GB" })).newPage();
  await (await page.context().newCDPSession(page)).send("Storage.overrideQuotaForOrigin", { origin: guild.origin, quotaSize: 1 });
  const phone = new Phone(page);
  await page.goto(invitation());
  await phone.follow("Create my profile");
  await phone.sees(/This browser stores nothing/);
  await phone.describe("cook");
  await phone.sees(/This browser stores nothing.*Publish my profile/s);
  await phone.look("stores-nothing");

  await phone.proceed(/not published yet/);
  const [refused] = await Promise.all([page.waitForEvent("download"), phone.proceed(/Check that sign-in-link\.html is among your downloads/)]);
  assert.ok(await refused.failure());
  await phone.look("key-file");
  const link = await page.locator("#sign-in-link").innerText();
  await phone.proceed(/Try your sign-in link/);
  await phone.look("key-enter");
  assert.equal(await published(), 0);
  await phone.fill("Sign-in key", link);
  await phone.proceed();
  await phone.go("/settings#sign-in");
  assert.doesNotMatch(await phone.text(), /stays signed in|may forget you/);

  await page.reload();
  await phone.idle();
  await phone.unfold("Other ways");
  await phone.fill("Sign-in key", link);
  await phone.press(/^Sign in$/);
  await phone.unfold("How you get back in");
  await phone.sees(/Only with my sign-in link/);
  await phone.close();
});

test("the saved file publishes her profile, Settings says what this browser keeps, and the app starts without its hub", async () => {
  const stranger = await browser();
  await assert.rejects(Phone.open(stranger, guild.origin), /ERR_CERT_AUTHORITY_INVALID/).finally(() => stranger.close());

  const phone = await Phone.open(chromium, invitation());
  const { page } = phone;
  await phone.follow("Create my profile");
  await phone.describe("welder");
  await phone.proceed(/not published yet/);
  const [file] = await Promise.all([page.waitForEvent("download"), phone.proceed(/among your downloads/)]);
  await page.goto(/href="(.*?)"/.exec(readFileSync(await file.path(), "utf8"))?.[1] ?? "");
  await phone.idle();
  await phone.press("Publish my profile");
  await phone.sees(/You can be found\s+until/i);

  await phone.go("/settings#sign-in");
  assert.equal(await page.evaluate("navigator.storage.persisted()"), false);
  await phone.sees(/This browser may forget you/);
  assert.doesNotMatch(await phone.text(), /stays signed in|stores nothing/);
  await phone.look("settings");
  const browserContextId = (await (await page.context().newCDPSession(page)).send("Target.getTargetInfo")).targetInfo.browserContextId;
  await (await chromium.newBrowserCDPSession()).send("Browser.grantPermissions", { permissions: ["durableStorage"], origin: guild.origin, browserContextId });
  await page.reload();
  await phone.idle();
  await phone.unfold("How you get back in");
  await page.getByText("This browser stays signed in").waitFor();

  await phone.unfold(/^Backup$/);
  await phone.sees(/You have no backup yet/);
  await phone.fill(/^Passphrase/, PHRASE);
  await phone.fill("Repeat the passphrase", PHRASE);
  await Promise.all([page.waitForEvent("download"), phone.press("Download a backup")]);
  await page.getByText("You have no backup yet").waitFor({ state: "detached" });

  await phone.leave();
  await guild.down();
  await assert.rejects(page.goto(guild.origin), /ERR_CONNECTION_REFUSED/);
  const tab = new Phone(await page.context().newPage());
  assert.ok((await tab.page.goto(`${guild.origin}/app/home`))?.fromServiceWorker());
  await tab.idle();
  await tab.sees(/The hub cannot be reached\. You see what this device saved last.*You can be found\s+until/is);
  assert.doesNotMatch(await tab.text(), /get back in/);
  await tab.page.getByRole("button", { name: "Pause" }).click();
  await tab.idle();
  await tab.sees(/so this is not confirmed/);

  await guild.up();
  await tab.page.getByRole("button", { name: "Pause" }).click();
  await tab.idle();
  await tab.sees(/Nobody can find you/);
  await phone.close();
});
