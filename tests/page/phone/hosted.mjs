// A phone, and an employer and a school that its hub hosts: each errand takes one visit. Everybody is sample data.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { browser } from "../visit.mjs";
import { ADVERT, CV, course, found, founded, Setting } from "../workspace.mjs";
import { eventually, Phone } from "./phone.mjs";

const OWN_CV = `Sample CV
Leeds, United Kingdom

Work experience
Staff Nurse, Sample Lakeside Clinic, 2012 - present
- Wound care and triage on a surgical ward

Care Assistant, Sample Larch Homes, 2009 - 2012

Education
BSc Nursing, Sample University, 2012

Skills
Wound care, triage, first aid

Languages
English (fluent)`;
const setting = new Setting();
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Awaited<ReturnType<typeof founded>>} */
let marta;
/** @type {Awaited<ReturnType<Setting["hub"]>>} */
let guild;
let link = "";

before(async () => {
  [chromium] = await Promise.all([browser("--ignore-certificate-errors"), setting.start()]);
  guild = await (await setting.hub()).up();
  marta = await founded(setting, guild, "Sample Hospital", "Marta");
  await marta.api("/saved-jobs", { advert: ADVERT });
  await marta.api("/saved-jobs/1/posting", {});
  const phone = await Phone.open(chromium, guild.run("hub", "invite").link);
  await phone.follow("Create my profile");
  await phone.signIn("maren@example.org", setting.codes("maren@example.org"));
  await phone.publishAs("nurse");
  assert.ok(phone.actions.count <= 12, `${phone.actions.count} actions from an invitation to findable`);
  await phone.press("E-mail me new jobs every week");
  await phone.follow("Edit alert");
  await phone.sees(/Your job alert is on/);
  await phone.look("job-alert");
  await phone.go("/key");
  link = await phone.saveKey();
  await phone.close();
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

test("she reads who hosts the employer, and her CV arrives in the visit in which she applies", async (t) => {
  const [began, phone] = [performance.now(), await Phone.open(chromium, link)];
  await phone.awaits("/jobs", /Sample Hospital/);
  await phone.page.locator(".job-card a").first().click();
  await phone.idle();
  await phone.follow(/^Apply$/);
  await phone.sees(/The people who run localhost can read what you send.*tell that this profile is yours/);
  await phone.look("apply-hosted");
  await phone.fill("Your name", "Maren Sample");
  await phone.fill("E-mail or phone", "maren@example.org");
  await phone.page.getByLabel("CV", { exact: true }).setInputFiles(CV);
  await phone.press("Send my application");
  await eventually(async () => (await marta.get("/inbox/1/cv")).bytes.equals(readFileSync(CV)));
  t.diagnostic(`${Math.round(performance.now() - began)} ms`);
  assert.doesNotMatch(await phone.text(), /in a day or two/);
  await phone.close();
});

test("an interview is saved as a calendar file", async () => {
  const day = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10);
  await marta.post("/inbox", { number: "1", do: "propose", day, time: "10:00", minutes: "30", where: "Ward 4" });
  const phone = await Phone.open(chromium, link);
  await phone.awaits("/inbox/1", /Accept this time/);
  await phone.press("Accept this time");
  // A download does not say of which type it is, so the page's file is looked at.
  await phone.page.evaluate("{ const create = URL.createObjectURL; URL.createObjectURL = (file) => create(globalThis.saved = file); void 0 }");
  await Promise.all([phone.page.waitForEvent("download"), phone.follow("Add to calendar")]);
  assert.match(await phone.page.evaluate("saved.type"), /^text\/calendar/);
  await phone.close();
});

test("she collects a certificate in one visit", async (t) => {
  await marta.api("/pickups", course([{ name: "Maren Sample", email: "maren@example.org" }]));
  const { code } = await marta.api("/pickups/1");
  const [began, phone] = [performance.now(), await Phone.open(chromium, link)];
  await phone.go("/collect");
  await phone.fill(/code/i, code);
  await phone.press("Collect my certificate");
  await phone.page.getByText("Wound Course").first().waitFor();
  t.diagnostic(`${Math.round(performance.now() - began)} ms`);
  await phone.look("collected-hosted");
  await phone.close();
});

test("from the member list to a confirmed licence on a published profile: one e-mail, 9 actions and 450 words", async (t) => {
  const list = join(setting.folder, "members.csv");
  writeFileSync(list, "Name,Email\nDana Sample,dana@example.org\n");
  await guild.ask("hub", "licences", "--members", list, "--licence", "Registered Nurse", "--send");
  const phone = await Phone.open(chromium, found(await setting.mail("dana@example.org"), /(https:\S+#\S+~\S+)/));
  let words = 0;
  /** @param {string} name */
  const read = async (name) => {
    await phone.look(`member-${name}`, 2);
    words += await phone.words();
  };
  await read("invitation");
  await phone.press("Send me a code");
  await read("code");
  await phone.fill("Code from the e-mail", found(await setting.mail("dana@example.org"), /^(\d{8})$/m));
  await phone.page.getByText(/licence seen by Sample Guild/).waitFor();
  await read("start");
  await phone.upload({ name: "cv.txt", mimeType: "text/plain", buffer: Buffer.from(OWN_CV) });
  for (const name of ["Either", "1 month"]) await phone.actions.do(phone.page.getByRole("radio", { name }).check());
  await read("wishes");
  await phone.proceed(/Who should not see you.*Sample Lakeside Clinic/s);
  await read("hide");
  await phone.proceed(/Is this you/);
  await read("preview");
  await phone.proceed();
  await phone.look("member-home");
  t.diagnostic(`${phone.actions.count} actions, ${words} words`);
  assert.ok(phone.actions.count <= 9 && words <= 450, `${phone.actions.count} actions, ${words} words`);
  assert.deepEqual(phone.errors, []);
  await phone.close();
  await marta.api("/saved-jobs", { advert: "Night Nurse\n\nRequirements:\n- Registered Nurse licence\n" });
  await eventually(async () => /verified by Sample Guild/i.test((await marta.post("/hire/2/search")).text));
});

test("a long advert takes at most three screens on the board and in the app, with Apply on the first", async () => {
  const skills = ["Python", "SQL", "Java", "JavaScript", "PHP", "Perl", "Ruby", "Scala", "MySQL", "PostgreSQL", "TypeScript", "CSS", "Haskell", "Erlang"];
  const about = "Sample advert. Our wards rely on the systems that this team keeps running by day and by night. ".repeat(60);
  const advert = `Software Developer\nLocation: Leeds, United Kingdom\nFull time, 48,000 to 56,000 GBP a year\n\nAbout us\n${about}\n\nRequirements\n- ${skills.join("\n- ")}\n`;
  const { number } = await marta.api("/saved-jobs", { advert });
  await marta.post(`/hire/${number}/post`, { text: advert, board: "on" });
  const url = found((await marta.get(`/hire/${number}`)).text, /(https:[^\s<"]+\/jobs\/\w+)/);
  const phone = await Phone.open(chromium, link);
  /** @param {string} name */
  const read = async (name) => {
    await phone.page.getByRole("heading", { name: "About us" }).waitFor();
    await phone.look(name, 3);
    const apply = await phone.page.getByRole("link", { name: "Apply", exact: true }).boundingBox();
    assert.ok(apply && apply.y + apply.height < 740);
    await phone.page.getByText("Show the rest of the advert").click();
    await phone.page.locator(".job-advert li", { hasText: "Erlang" }).waitFor();
  };
  await phone.awaits("/jobs", /Software Developer/);
  await phone.follow("Software Developer");
  await read("long-job");
  await phone.page.goto(url);
  await read("long-job-board");
  await phone.close();
});
