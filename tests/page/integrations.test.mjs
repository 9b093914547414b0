// The examples of docs/integrations.md, run as they are printed against a hosted workspace. All people are samples.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { promisify } from "node:util";
import { eventually } from "./phone/phone.mjs";
import { browser } from "./visit.mjs";
import { found, operator, Setting } from "./workspace.mjs";

const GUIDE = readFileSync(join(import.meta.dirname, "../../docs/integrations.md"), "utf8");
const [PRELUDE, COURSES, RESULTS, ROLL, EVENTS, ...UNTESTED] = [...GUIDE.matchAll(/```sh\n(.*?)```/gs)].map((block) => block[1]);
const setting = new Setting();

after(() => setting.end());

test("curl and a token post a course, record a pass, keep the roll and poll for events", async (t) => {
  assert.deepEqual(UNTESTED, []);
  const guild = await (await (await setting.start()).hub()).up();
  const olga = await operator(setting, guild);
  const made = await olga.post("/account/tokens", [["name", "sample"], ...["read", "issue", "publish"].map((name) => ["may", name])]);
  const env = { PATH: process.env.PATH, TOKEN: found(made.text, /(knack_\w+)/), WORKSPACE: guild.work, CURL_CA_BUNDLE: setting.ca };
  const run = async (/** @type {string} */ block) => (await promisify(execFile)("bash", ["-ec", PRELUDE + block], { env, cwd: setting.folder })).stdout;

  assert.match(await run(COURSES), /SQL in a week/);
  const [student, chromium] = [await (await setting.nurse(guild)).up(), await browser()];
  t.after(() => chromium.close());
  const page = await chromium.newPage({ locale: "en-GB" });
  await page.goto(student.page);
  await eventually(async () => (await student.ask("course", "list")).length);
  await page.goto(new URL("/courses", page.url()).href);
  await page.getByRole("link", { name: /^Enrol/ }).click();
  await page.getByLabel("Your name").fill("Maren Sample");
  await page.getByLabel("Your e-mail address").fill("maren@example.org");
  await page.getByRole("button", { name: /^Enrol/ }).click();
  assert.equal(JSON.parse(await eventually(() => run(EVENTS))).type, "enrolment.received");
  assert.equal(await run(EVENTS), "");

  // A running node could collect the certificate first, and then no e-mail is sent.
  await student.down();
  assert.equal(JSON.parse(await run(RESULTS))[0].status, "recorded");
  assert.match(await setting.mail("maren@example.org"), /SQL in a week/);
  assert.equal(JSON.parse(await run(EVENTS)).type, "enrolment.passed");

  assert.match(await run(ROLL), /"new": 1.*"number": "101",\s+"state": "current"/s);
  assert.match(await run(ROLL), /"unchanged": 1/);
  assert.match(await run(ROLL.replace("2040-", "2020-")), /"ended": 1.*"state": "lapsed"/s);
});
