// Times of the phone app with a quarter of the CPU: `KNACK=target/debug/knack node tests/page/phone/bench.mjs`.
// Chromium's own throttling leaves workers alone, so its renderers are stopped for 15 ms of every 20.
import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { Home } from "../home.mjs";
import { Hub } from "../hub.mjs";
import { lastingBrowser } from "../visit.mjs";
import { found, Phone } from "./phone.mjs";

const RUNS = 5;
const DUTIES = [
  "Looked after ventilated patients, observed their vital signs and called the doctor early when they deteriorated",
  "Administered drugs and intravenous therapy, and checked controlled medication with a second nurse",
  "Dressed wounds, assessed pressure areas and advised colleagues on infection prevention",
  "Charted care in the electronic health record, and handed over to the next shift",
  "Talked with families at the end of life, and supervised nursing students on placement",
];
const job = (/** @type {number} */ at) => `<h3>${2022 - 3 * at} - ${2025 - 3 * at}: Staff nurse</h3><ul>${DUTIES.map((duty) => `<li>${duty} on ward ${at + 1}`).join("")}</ul>`;
const CV = `<h1>Sample CV</h1><p>Registered nurse, Leeds<h2>Experience</h2>${[0, 1, 2, 3, 4, 5, 6, 7, 8].map(job).join("")}`;

const NOTE_REQUEST = `addEventListener("knack:screen", () => {
  if (document.body.textContent.includes("Night nurse")) globalThis.shownAt ??= performance.now();
}, true)`;

const [guild, clinic] = [new Hub(), new Home()];
const context = await lastingBrowser(join(clinic.folder, "browser"));
const chromium = context.browser() ?? assert.fail("no browser");
const session = await chromium.newBrowserCDPSession();

/** @type {Record<string, number[]>} */
const times = {};

/**
 * @param {string} name
 * @param {() => Promise<unknown>} work
 * @param {Phone} [phone] whose page has noted when the request appeared, which is earlier than the driver sees it
 */
async function measure(name, work, phone) {
  /** @type {{processInfo: {type: string, id: number}[]}} */
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  /** @param {string} signal */
  const send = (signal) => {
    for (const { id } of processInfo.filter(({ type }) => type === "renderer")) {
      try {
        process.kill(id, signal);
      } catch {
        // It has ended.
      }
    }
  };
  const began = performance.now();
  let end = 0;
  const done = work().finally(() => {
    end = performance.now();
  });
  while (!end) {
    send("SIGSTOP");
    await setTimeout(15);
    send("SIGCONT");
    await setTimeout(5);
  }
  await done;
  const time = phone ? Number(await phone.page.evaluate("shownAt")) : end - began;
  times[name] = [...(times[name] ?? []), Math.round(time)].sort((a, b) => a - b);
}

try {
  await guild.serve();
  await guild.admit(clinic);
  await clinic.up(guild.listen[0]);
  const printer = await chromium.newPage();
  await printer.setContent(CV);
  const cv = { name: "cv.pdf", mimeType: "application/pdf", buffer: await printer.pdf({ format: "A4" }) };
  assert.ok(cv.buffer.includes("/Count 2\n"), "it has two pages");
  await printer.close();

  const phone = new Phone(await context.newPage());
  await phone.page.addInitScript(NOTE_REQUEST);
  await phone.page.goto(guild.invite());
  await phone.follow("Create my profile");
  const memory = async () => `${Math.round(Number(await phone.page.locator("html").getAttribute("data-memory")) / 1e6)} MB of memory`;
  for (let run = 0; run < RUNS; run += 1) {
    await phone.page.goto(`${guild.origin}/app/start/cv`);
    await phone.page.locator("#files").waitFor({ state: "attached" });
    await measure("preparing the CV screen", () => phone.page.evaluate('document.querySelector("#files").dispatchEvent(new Event("click")), knackFetch("/suggest?q=").then(() => {})'));
    await measure("a CV", () => phone.upload(cv));
    await phone.sees(/What are you looking for/);
  }
  console.log(`after a CV: ${await memory()}`);
  await phone.confirm();
  const link = await phone.publish();
  await found(clinic, "nurse", 1);
  await clinic.ask("inquiry", "send", "1", "--role", "Night nurse", "--contact", "jobs@clinic.example");
  await phone.awaits("/inbox", /Night nurse/);
  for (let run = 0; run < RUNS; run += 1) {
    // Until the last visit's pass at the hub is over.
    await setTimeout(2000);
    await measure("the inbox, on a returning visit", () => phone.page.reload().then(() => phone.page.getByText("Night nurse").waitFor()), phone);
  }
  console.log(`in the inbox: ${await memory()}`);
  await phone.page.close();
  for (let run = 0; run < RUNS; run += 1) {
    const empty = await Phone.open(chromium, `${guild.origin}/join`);
    await empty.page.addInitScript(NOTE_REQUEST);
    await measure("the request, from the sign-in link in an empty browser", () => empty.page.goto(link).then(() => empty.page.getByText("Night nurse").waitFor()), empty);
    await empty.close();
  }
  for (const [name, all] of Object.entries(times)) console.log(`${name}: median ${all[RUNS >> 1]} ms, at most ${all[RUNS - 1]} ms`);
} finally {
  await context.close();
  await Promise.all([guild.end(), clinic.end()]);
}
