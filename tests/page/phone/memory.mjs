// What a large CV costs the phone app: `KNACK=target/debug/knack node tests/page/phone/memory.mjs`, on Linux.
// A newcomer applies from the board to a hosted employer, in a new browser for each run. Everybody is sample data.
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { chromium } from "playwright-core";
import { ADVERT, founded, freePort, Setting } from "../workspace.mjs";
import { eventually, Phone } from "./phone.mjs";

const RUNS = Number(process.env.RUNS ?? 3);
const SIZES = [30_000, 4_000_000];

/**
 * A process's resident memory, now and at its peak, in MB; and its CPU time.
 * @param {number} id
 */
function usage(id) {
  const [status, stat] = ["status", "stat"].map((name) => readFileSync(`/proc/${id}/${name}`, "utf8"));
  const [now, peak] = [/VmRSS:\s*(\d+)/, /VmHWM:\s*(\d+)/].map((line) => Math.round((Number(line.exec(status)?.[1]) * 1024) / 1e6));
  const [user, system] = stat.split(") ")[1].split(" ").slice(11).map(Number);
  return { now, peak, seconds: (user + system) / 100 };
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
    const [port, profile] = [await freePort(), join(setting.folder, `browser-${run}`)];
    const options = ["--headless", "--no-sandbox", "--ignore-certificate-errors", `--remote-debugging-port=${port}`, `--user-data-dir=${profile}`];
    const browser = spawn(process.env.CHROMIUM ?? "chromium", [...options, "about:blank"], { stdio: "ignore", detached: true });
    try {
      const driver = await eventually(() => chromium.connectOverCDP(`http://127.0.0.1:${port}`).catch(() => null));
      const phone = new Phone(driver.contexts()[0].pages()[0]);
      await phone.page.goto(board);
      const job = phone.page.locator('main a[href*="/jobs/"]').first();
      await eventually(() => phone.page.reload().then(() => job.count()));
      await job.click();
      await phone.follow(/^Apply$/);
      await phone.skip();
      await phone.fill("Your name", "Nora Sample");
      /** @type {{ processInfo: { type: string, id: number, cpuTime: number }[] }} */
      const { processInfo } = await (await driver.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
      const [{ id }] = processInfo.filter(({ type }) => type === "renderer").sort((a, b) => b.cpuTime - a.cpuTime);
      const session = await phone.page.context().newCDPSession(phone.page);
      const { result } = await session.send("Runtime.evaluate", { expression: 'document.querySelector("input[name=cv]")' });
      await session.send("DOM.setFileInputFiles", { objectId: result.objectId, files: [file] });
      await phone.page.evaluate('setTimeout(() => document.querySelector("button.main-action").click(), 20000)');
      // While a driver is attached, the browser keeps several copies of each request for it.
      await driver.close();
      await setTimeout(17_000);
      // Resets the peak of the process that runs the page and its worker.
      writeFileSync(`/proc/${id}/clear_refs`, "5");
      const before = usage(id);
      await eventually(async () => (await marta.get(`/inbox/${run + 1}/cv`)).bytes.equals(bytes));
      // Until she has the answer, and has saved it.
      for (let seen = 0; usage(id).seconds - seen > 0.02; await setTimeout(3000)) seen = usage(id).seconds;
      const after = usage(id);
      console.log(`${size} bytes: ${before.now} MB, and at most ${after.peak - before.now} MB more; ${(after.seconds - before.seconds).toFixed(1)} CPU seconds`);
    } finally {
      // The whole group: Debian starts Chromium from a script.
      process.kill(-Number(browser.pid), "SIGKILL");
      await once(browser, "exit");
    }
  }
} finally {
  await setting.end();
}
