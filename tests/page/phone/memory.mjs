// What a large CV costs the phone app: `KNACK=target/debug/knack node tests/page/phone/memory.mjs`, on Linux.
// A newcomer applies from the board to a hosted employer, in a new browser for each run. Everybody is sample data.
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { browser } from "../visit.mjs";
import { ADVERT, founded, Setting } from "../workspace.mjs";
import { eventually, Phone } from "./phone.mjs";

const RUNS = Number(process.env.RUNS ?? 3);
const SIZES = [30_000, 4_000_000];

/**
 * The peak resident memory and the CPU time of the process that runs the page and its worker.
 * @param {import("playwright-core").Browser} chromium
 */
async function usage(chromium) {
  const { processInfo } = await (await chromium.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const [{ id, cpuTime }] = processInfo.filter(({ type }) => type === "renderer").sort((a, b) => b.cpuTime - a.cpuTime);
  const kibibytes = Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1]);
  return { peak: Math.round((kibibytes * 1024) / 1e6), seconds: cpuTime };
}

const setting = new Setting();
try {
  await setting.start();
  const guild = await (await setting.hub()).up();
  const marta = await founded(setting, guild, "Sample Hospital", "Marta");
  await marta.api("/saved-jobs", { advert: ADVERT });
  await marta.post("/hire/1/post", { text: ADVERT, board: "on" });
  const [board, file] = [new URL("/jobs", guild.run("hub", "invite").link).href, join(setting.folder, "cv.jpg")];
  for (const [run, size] of Array.from({ length: RUNS }, () => SIZES).flat().entries()) {
    // Like a photo, it cannot be compressed.
    const bytes = Buffer.concat([Buffer.from([0xff, 0xd8, 0xff]), randomBytes(size - 3)]);
    writeFileSync(file, bytes);
    const chromium = await browser("--ignore-certificate-errors");
    try {
      const phone = await Phone.open(chromium, board);
      const job = phone.page.locator('main a[href*="/jobs/"]').first();
      await eventually(() => phone.page.reload().then(() => job.count()));
      await job.click();
      await phone.follow(/^Apply$/);
      await phone.skip();
      await phone.fill("Your name", "Nora Sample");
      await phone.page.getByLabel("CV", { exact: true }).setInputFiles(file);
      const before = await usage(chromium);
      await phone.press("Send my application");
      await eventually(async () => (await marta.get(`/inbox/${run + 1}/cv`)).bytes.equals(bytes));
      await phone.go("/inbox");
      const [after, module] = [await usage(chromium), Number(await phone.page.locator("html").getAttribute("data-memory"))];
      console.log(`${size} bytes: peak ${before.peak} MB, then ${after.peak} MB; module ${Math.round(module / 1e6)} MB; ${(after.seconds - before.seconds).toFixed(1)} CPU seconds`);
    } finally {
      await chromium.close();
    }
  }
} finally {
  await setting.end();
}
