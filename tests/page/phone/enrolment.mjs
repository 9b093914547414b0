// From an employer's job through a phone and a school's workspace back to "verified". Everybody is sample data.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { accessible, browser, shot } from "../visit.mjs";
import { found, founded, Setting } from "../workspace.mjs";
import { eventually, Phone } from "./phone.mjs";

const ADVERT = "Hospice Nurse\nLocation: Leeds, United Kingdom\n\nRequirements:\n- palliative care\n";
const COURSE = "Palliative Care <b>Basics</b>";
const setting = new Setting();
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Awaited<ReturnType<typeof founded>>} */
let marta;
/** The school's browser. @type {import("playwright-core").Page} */
let desk;
/** Sign-in links, by name. @type {Record<string, string>} */
const links = {};

before(async () => {
  [chromium] = await Promise.all([browser("--ignore-certificate-errors"), setting.start()]);
  const guild = await (await setting.hub()).up();
  marta = await founded(setting, guild, "Sample Hospice", "Marta");
  await marta.api("/saved-jobs", { advert: ADVERT });
  await marta.api("/saved-jobs/1/posting", {});

  const sven = await founded(setting, guild, "Sample College", "Sven");
  const context = await chromium.newContext({ locale: "en-GB", ignoreHTTPSErrors: true });
  await context.addCookies([...sven.cookies].map(([name, value]) => ({ name, value, url: guild.work, secure: true })));
  desk = await context.newPage();
  await desk.goto(`${guild.work}/announce`);
  const buffer = Buffer.from(`Course,Skills,Price,Days\n${COURSE},palliative care,390 EUR,4\n`);
  await desk.getByLabel("Course list").setInputFiles({ name: "courses.csv", mimeType: "text/csv", buffer });
  await desk.getByRole("button", { name: "Review the courses" }).click();
  await desk.getByRole("button", { name: "Post these courses" }).click();
  await guild.ask("hub", "organisation", "Sample College", "--confirm", "--school");

  for (const name of ["Maren", "Ben"]) {
    const phone = await Phone.open(chromium, guild.run("hub", "invite").link);
    await phone.follow("Create my profile");
    const address = `${name.toLowerCase()}@example.org`;
    await phone.signIn(address, setting.codes(address));
    await phone.publishAs("nurse");
    await phone.go("/key");
    links[name] = await phone.saveKey();
    await phone.close();
  }
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

/**
 * Enrols from the job's page, and returns the actions that this took.
 * @param {string} name
 */
async function enrol(name) {
  const phone = await Phone.open(chromium, links[name]);
  await phone.awaits("/courses", /Palliative Care/);
  await phone.awaits("/jobs", /Sample Hospice/);
  const before = phone.actions.count;
  /** @type {Promise<number>[]} */
  const downloads = [];
  phone.page.context().on("requestfinished", (/** @type {import("playwright-core").Request} */ request) => {
    downloads.push(request.sizes().then((/** @type {{responseBodySize: number}} */ sizes) => sizes.responseBodySize, () => 0));
  });
  await phone.follow("Hospice Nurse");
  await phone.sees(/Job advert\s+Hospice Nurse.*1 requirement to check.*Which of these can you do\?/s);
  assert.ok(Number(await phone.page.evaluate("document.documentElement.scrollHeight / innerHeight")) <= 3);
  await phone.look("checklist");
  await phone.press("None of these");
  await phone.sees(/0 of 1 requirement.*Not on your profile\s+palliative care/is);
  const bytes = (await Promise.all(downloads)).reduce((sum, size) => sum + size, 0);
  assert.ok(bytes < 2e6, `a job's page loads no embeddings: ${bytes} bytes`);
  await phone.look("gap");
  await phone.follow("Courses that close the gap");
  await phone.sees(/Palliative Care <b>Basics<\/b>/);
  await phone.fill("Your name", `${name} Sample`);
  await phone.press(/^Enrol/);
  await phone.page.getByText("Your certificate is reserved").waitFor();
  await phone.look("enrolled");
  assert.deepEqual(phone.errors, []);
  await phone.close();
  return phone.actions.count - before;
}

/**
 * @param {string} name
 * @param {string} button
 */
async function mark(name, button) {
  await desk.getByRole("checkbox", { name }).check();
  await desk.getByRole("button", { name: button }).click();
}

test("she enrols from a job and passes, and the employer's list says verified; who fails gets nothing", async (t) => {
  let actions = await enrol("Maren");
  await enrol("Ben");
  assert.doesNotMatch((await marta.post("/hire/1/search")).text, /Verified by/);

  await desk.goto(new URL("/certificates", desk.url()).href);
  await desk.getByRole("link", { name: "Record results" }).click();
  await desk.getByRole("heading", { name: COURSE }).waitFor();
  await accessible(desk);
  await shot(desk, "results");
  await mark("Ben Sample", "Not passed");
  await desk.getByRole("heading", { name: "Record these people as not passed?" }).waitFor();
  await desk.getByRole("button", { name: "Not passed" }).click();
  await desk.getByText("1 person was recorded as not passed.").waitFor();
  await mark("Maren Sample", "Passed: issue certificates");
  await desk.getByRole("heading", { name: "Issue certificates to these people?" }).waitFor();
  await desk.getByRole("button", { name: "Passed: issue certificates" }).click();
  await desk.getByText("1 certificate was issued.").waitFor();
  await desk.getByRole("heading", { name: "Nobody is waiting for a result" }).waitFor();
  const link = found(await setting.mail("maren@example.org"), /Palliative Care.*?(https:\S+\/app\/collect#\S+)/s);

  const hers = await Phone.open(chromium, link);
  await hers.signIn("maren@example.org", setting.codes("maren@example.org"));
  await hers.proceed(/Palliative Care/);
  actions += hers.actions.count;
  await hers.go("/home");
  await hers.page.getByText("The certificate was added to your profile.").waitFor();
  await hers.look("passed");
  t.diagnostic(`${actions} actions`);
  // One of them answers the checklist, and three sign her in.
  assert.ok(actions <= 10);
  const verified = async () => (await marta.post("/hire/1/search")).text.match(/class="verifiers">.*?Verified by Sample College/gs);
  assert.equal((await eventually(verified)).length, 1);
  await hers.close();

  const his = await Phone.open(chromium, links.Ben);
  await his.page.getByText("you did not pass, so there is no certificate").waitFor();
  await his.go("/profile");
  assert.doesNotMatch(await his.text(), /Palliative Care/);
  assert.match(await setting.mail("ben@example.org"), /you have not passed/);
  await his.close();
});
