// "Stay findable", from a reminder that opens in an empty browser. Everybody is sample data.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { browser } from "../visit.mjs";
import { found, Setting } from "../workspace.mjs";
import { eventually, Phone } from "./phone.mjs";

const ADDRESS = "ines@example.org";
const WEEK_S = 7 * 24 * 3600;
const setting = new Setting();
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Awaited<ReturnType<Setting["hub"]>>} */
let guild;

before(async () => {
  [chromium] = await Promise.all([browser("--ignore-certificate-errors"), setting.start()]);
  guild = await (await setting.hub()).up();
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

test("the reminder's button renews a profile in one press, for the period that she chose", async () => {
  // The button's link is the same for everybody, and a computer can publish for just over a week.
  const colleague = setting.home();
  await colleague.ask("hub", "use", guild.run("hub", "invite").link, "--mail", "ben@example.org");
  await colleague.ask("hub", "confirm", found(await setting.mail("ben@example.org"), /^(\d{8})$/m));
  await colleague.ask("profile", "--claim", "cook");
  await colleague.ask("publish", "--audience", "everybody", "--for", `${WEEK_S + 30}s`);

  const first = await Phone.open(chromium, guild.run("hub", "invite").link);
  await first.follow("Create my profile");
  await first.signIn(ADDRESS, setting.codes(ADDRESS));
  await first.describe("welder");
  await first.page.locator("details:has(#for) > summary").click();
  await first.page.getByRole("radio", { name: /^60 days/ }).check();
  await first.proceed();
  await first.close();
  await colleague.up();
  const expiry = async () => (await colleague.ask("query", "welder")).results[0]?.expires;
  const earlier = await eventually(expiry);

  const phone = await Phone.open(chromium, found(await setting.mail("ben@example.org"), /Stay findable:\s+(https:\S+)/));
  await phone.signIn(ADDRESS, setting.codes(ADDRESS));
  await phone.sees(/for 60 days/);
  await phone.look("stay-findable", 2);
  assert.equal(await expiry(), earlier, "opening the link renews nothing");
  await phone.press("Stay findable");
  await phone.page.getByRole("button", { name: "Pause" }).waitFor();
  await phone.look("renewed");
  await eventually(async () => Date.parse(await expiry()) > Date.parse(earlier));
  assert.deepEqual(phone.errors, []);
  await phone.close();
});
