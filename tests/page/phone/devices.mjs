// A lost phone, and a new passkey. Everybody is sample data.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Hub } from "../hub.mjs";
import { browser } from "../visit.mjs";
import { eventually, Phone } from "./phone.mjs";

// A passkey needs a domain.
const guild = new Hub("localhost");
/** @type {import("playwright-core").Browser} */
let chromium;

before(async () => {
  [chromium] = await Promise.all([browser(), guild.serve()]);
});

after(async () => {
  await chromium?.close();
  await guild.end();
});

/**
 * How many bytes the app keeps in a browser.
 * @param {Phone} phone
 * @returns {Promise<number>}
 */
function stored(phone) {
  return phone.page.evaluate(`new Promise((resolve) => {
    indexedDB.open("knack").onsuccess = ({ target }) => {
      target.result.transaction("device").objectStore("device").getAll().onsuccess = (all) => resolve(new Blob(all.target.result).size);
    };
  })`);
}

test("a tab that is closed before the hub's answer keeps the new link, and the open lost phone clears itself", async () => {
  const lost = await Phone.open(chromium, guild.invite());
  await lost.follow("Create my profile");
  const old = await lost.publishAs("welder");
  assert.ok((await stored(lost)) > 5000);

  const first = await Phone.open(chromium, old);
  await first.go("/settings#sign-in");
  await first.press("Sign out other devices");
  await first.look("devices", 2);
  const link = await first.page.locator("#sign-in-link").innerText();
  await first.proceed(/Try your sign-in link/);
  await first.fill("Sign-in key", link);
  let isSent = false;
  guild.breaks = (path, body) => {
    isSent ||= body.includes("rekey");
    return isSent && path === "/hub/2" ? "after" : undefined;
  };
  await first.page.locator("button.main-action").click();
  await eventually(() => isSent);
  await first.page.close();
  guild.breaks = () => undefined;

  await eventually(async () => {
    await lost.page.evaluate(`dispatchEvent(new Event("online"))`);
    return /This device was signed out/.test(await lost.text());
  });
  await lost.look("devices-cleared");
  assert.ok((await stored(lost)) < 500);
  await lost.page.goto(old);
  await lost.idle();
  await lost.sees(/This sign-in link was replaced/);

  const again = new Phone(await first.page.context().newPage());
  await again.page.goto(`${guild.origin}/app/home`);
  await again.idle();
  await again.sees(/Your other devices are signed out/);
  await again.look("devices-done");
  await again.follow("Show my sign-in link");
  assert.equal(await again.saveKey(), link);
  await again.sees(/You can be found\s+until/i);
  await Promise.all([lost.close(), again.close()]);
});

test("a passkey replaces the code only once it has signed in, and gives way to a new one with the link", async () => {
  const phone = await Phone.open(chromium, guild.invite());
  await phone.page.addInitScript(`{
    const persist = navigator.storage?.persist.bind(navigator.storage);
    if (persist) navigator.storage.persist = () => (globalThis.hasAsked = true, persist());
  }`);
  await phone.follow("Create my profile");
  await phone.signIn("baker@example.org", guild.codes("baker@example.org"));
  await phone.publishAs("baker");
  assert.equal(await phone.page.evaluate("globalThis.hasAsked"), true, "persistent storage");

  const device = await phone.page.context().newCDPSession(phone.page);
  await device.send("WebAuthn.enable");
  const options = { protocol: "ctap2", transport: "internal", hasResidentKey: true, hasUserVerification: true, isUserVerified: true, hasPrf: true };
  const { authenticatorId } = await device.send("WebAuthn.addVirtualAuthenticator", { options: /** @type {any} */ (options) });
  const kept = async () => (await guild.ask("hub", "member", "baker@example.org")).phone_app;
  // The password manager fails to save the first passkey.
  await phone.page.exposeFunction("losePasskeys", () => device.send("WebAuthn.clearCredentials", { authenticatorId }));
  await phone.page.evaluate(`void (navigator.credentials.create = (options) => {
    delete navigator.credentials.create;
    return navigator.credentials.create(options).finally(() => losePasskeys());
  })`);
  await phone.go("/notify");
  await phone.page.getByRole("radio", { name: /With a passkey/ }).check();
  await phone.proceed(/No passkey was used/);
  assert.equal((await kept()).hub_keeps_sign_in_key, true);
  await phone.proceed();
  assert.equal((await kept()).hub_keeps_sign_in_key, false);

  await phone.go("/settings#sign-in");
  await phone.press("Sign out other devices");
  await device.send("WebAuthn.clearCredentials", { authenticatorId });
  await phone.proceed(/Your other devices are signed out/);
  // The authenticator belongs to this tab, so its storage is emptied instead.
  await phone.page.goto("about:blank");
  await device.send("Storage.clearDataForOrigin", { origin: guild.origin, storageTypes: "all" });
  await phone.page.goto(`${guild.origin}/app/home`);
  await phone.idle();
  await phone.unfold("Other ways");
  await phone.press("Use my passkey");
  await phone.sees(/You can be found\s+until/i);
  assert.deepEqual(phone.errors, []);
  await phone.close();
});
