// What a first profile downloads over HTTPS, at an association's hub with jobs on its board. Everybody is sample data.
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { after, before, test } from "node:test";
import { browser } from "../visit.mjs";
import { ADVERT, founded, freePort, Setting } from "../workspace.mjs";
import { Phone } from "./phone.mjs";

const setting = new Setting();
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Awaited<ReturnType<Setting["hub"]>>} */
let guild;
let sent = 0;

/** A zone where it is five in the morning. A time with a leading zero runs more code than one without. */
function earlyZone() {
  const hoursWest = ((new Date().getUTCHours() + 7) % 24) - 12;
  return `Etc/GMT${hoursWest < 0 ? "" : "+"}${hoursWest}`;
}

const counter = createServer((phone) => {
  const hub = connect(Number(new URL(guild.origin).port), "127.0.0.1").on("data", (bytes) => {
    sent += bytes.length;
  });
  pipeline(phone, hub, phone, () => {});
});

before(async () => {
  await setting.start();
  guild = await (await setting.hub()).up();
  const marta = await founded(setting, guild, "Sample Hospital", "Marta");
  await marta.api("/saved-jobs", { advert: ADVERT });
  await marta.post("/hire/1/post", { text: ADVERT, board: "on" });
  const advert = join(setting.folder, "advert.txt");
  writeFileSync(advert, "Electrician\nLocation: Leeds, United Kingdom\nFull time, 38,000 GBP a year\n\nRequirements\n- Install electric switches\n- Electrical wiring plans\n");
  await guild.ask("hub", "post", advert, "--employer", "Sample Power", "--apply", "https://power.example/jobs/1");
  const port = await freePort();
  await once(counter.listen(port, "127.0.0.1"), "listening");
  chromium = await browser("--ignore-certificate-errors", `--host-resolver-rules=MAP ${new URL(guild.origin).host} 127.0.0.1:${port}`);
});

after(async () => {
  await chromium?.close();
  counter.close();
  await setting.end();
});

for (const [title, town, home] of /** @type {const} */ ([
  ["electrician", "Leeds", /Sample Power/],
  ["nurse", "Leeds", /You can be found/],
  ["accountant", "Columbus, Ohio", /You can be found/],
  ["teacher", "Bristol", /You can be found/],
  ["Java developer", "York, England", /You can be found/],
])) {
  test(`without a CV she is findable in 12 actions and 6 MB: ${title}`, async (t) => {
    sent = 0;
    const phone = await Phone.open(chromium, guild.run("hub", "invite").link, "en-GB", earlyZone());
    t.after(() => phone.close());
    await phone.follow("Create my profile");
    const address = `${title.split(" ").at(-1)}@example.org`;
    await phone.signIn(address, setting.codes(address));
    await phone.describe(title, town);
    await phone.publish();
    t.diagnostic(`${phone.actions.count} actions, ${sent} bytes`);
    assert.ok(phone.actions.count <= 12 && sent > 0);
    await phone.sees(home);
    await phone.spent("first", sent);
  });
}
