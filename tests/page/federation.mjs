// Three hubs with HTTPS become partners and outlive the first, beside a node without a hub. All people and organisations are samples.
// Members use the phone app if KNACK_APP_DIR names one, and otherwise the web UI of their own nodes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { eventually, Phone } from "./phone/phone.mjs";
import { Actions, accessible, browser, enter, shot } from "./visit.mjs";
import { CV, found, founded, operator, Setting, Visitor } from "./workspace.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {Awaited<ReturnType<typeof region>>} Region */
/** @typedef {Awaited<ReturnType<typeof graduate>>} Member */

const setting = new Setting();
/** @type {import("playwright-core").Browser} */
let chromium;
/** @type {Region[]} */
const regions = [];
/** @type {Member[]} */
const members = [];
/** @type {import("./home.mjs").Home} */
let plain;
let hasFailed = false;

const press = (/** @type {Page} */ page, /** @type {string} */ name) => page.getByRole("button", { name, exact: true }).first().click();
const follow = (/** @type {Page} */ page, /** @type {string} */ name) => page.getByRole("link", { name }).first().click();
const visit = (/** @type {Page} */ page, /** @type {string} */ path) => page.goto(new URL(path, page.url()).href);

/**
 * Repeats an action until the screen has a text.
 * @param {Page} page
 * @param {() => Promise<unknown>} action
 * @param {string} words
 */
async function awaits(page, action, words) {
  let text = "";
  const isThere = async () => {
    await action();
    text = (await page.locator("main").innerText()).replace(/\s+/g, " ");
    return text.toLowerCase().includes(words.toLowerCase());
  };
  await eventually(isThere).catch((cause) => assert.fail(new Error(`no "${words}" at ${page.url()}: ${text}`, { cause })));
}

/** A member's own node, used like a phone. */
class Computer extends Phone {
  async idle() {
    await this.page.waitForLoadState();
  }

  /** @param {string} path */
  async go(path) {
    await visit(this.page, path);
  }
}

/**
 * @param {Visitor} session
 * @returns {Promise<Page>}
 */
async function windowOf(session) {
  const context = await chromium.newContext({ locale: "en-GB" });
  await context.addCookies([...session.cookies].map(([name, value]) => ({ name, value, url: session.origin, secure: true })));
  const page = await context.newPage();
  await page.goto(session.origin);
  return page;
}

/**
 * A hub with its operator, an employer and a school.
 * @param {string} place
 * @param {string} shift The first word of the employer's job titles.
 */
async function region(place, shift) {
  const [name, employer, school] = ["Guild", "Works", "College"].map((kind) => `Sample ${place} ${kind}`);
  const hub = await Object.assign(await setting.hub("--name", name), { hasFixedPort: true }).up();
  const office = await windowOf(await operator(setting, hub));
  const desk = await windowOf(await founded(setting, hub, employer, `${place}Recruiter`));
  const email = `${place.toLowerCase()}teacher@example.org`;
  const { invitation } = await hub.ask("hub", "workspace", "new", school, "--school", "--owner", email);
  const teacher = await new Visitor(setting, hub.work).join(invitation, "Sven Sample", email);
  return { name, employer, school, shift, hub, office, desk, teacher };
}

/**
 * A new member publishes a certificate of her hub's school.
 * @param {Region} home
 * @param {string} firstName
 * @param {string} job
 * @param {string} skill
 */
async function graduate(home, firstName, job, skill, audience = "employers") {
  const [name, email] = [`${firstName} Sample`, `${firstName.toLowerCase()}@example.org`];
  await home.teacher.api("/pickups", { certificates: [{ name, email, achievement: "Sample Course", skills: [skill], level: 3 }] });
  const { code } = await home.teacher.api(`/pickups/${(await home.teacher.api("/pickups")).rows.length}`);
  const { link } = await home.hub.ask("hub", "invite");
  let device;
  if (process.env.KNACK_APP_DIR && audience === "employers") {
    device = await Phone.open(chromium, link);
    await device.follow("Create my profile");
    await device.signIn(email, setting.codes(email));
    await device.publishAs(job);
    await device.go("/collect");
    await device.fill(/code/i, code);
    await device.press("Collect my certificate");
    await device.follow("Review and publish");
    await device.proceed();
  } else {
    const node = setting.home();
    await node.ask("join", link);
    await node.ask("profile", "--town", "Leeds, GB", "--claim", job);
    await setting.collect(await node.up(), code, email);
    await eventually(async () => (await node.ask("credential", "list", "--fetch"))[0]?.verified);
    await node.ask("publish", "--audience", audience, "--proofs-from", "all");
    device = new Computer(await enter(chromium, node));
  }
  return { home, name, email, job, skill, device };
}

/**
 * @param {Member} member
 * @param {string} path
 * @param {string} words
 */
const sheReads = ({ device }, path, words) => awaits(device.page, () => device.go(path), words);

/**
 * A hosted recruiter finds a member, sees her as verified and writes to her. She replies with her CV.
 * @param {Region} from
 * @param {Member} member
 * @returns {Promise<string>} her path of the conversation
 */
async function reach({ name, desk, shift }, member) {
  const [{ device }, title] = [member, `${shift} ${member.job}`];
  await visit(desk, "/hire/new");
  await desk.getByLabel("Job advert").fill(`${title}\nLocation: Leeds, United Kingdom\n\nRequirements:\n- ${member.skill}\n`);
  await press(desk, "Read the advert");
  await press(desk, "Save and find matches");
  await awaits(desk, () => press(desk, "Search now"), `Verified by ${member.home.school}`);
  await press(desk, "Contact");
  await press(desk, "Send to 1 person");

  await sheReads(member, "/inbox", title);
  const path = found((await device.page.getByRole("link", { name: title }).first().getAttribute("href")) ?? "", /(\/inbox\/\d+)/);
  await sheReads(member, path, `confirmed by ${name}`);
  await device.follow("I'm interested");
  await device.fill("Your name", member.name);
  await device.fill("E-mail or phone", member.email);
  await device.page.getByLabel("CV", { exact: true }).setInputFiles(CV);
  await device.press("Send my reply");

  await awaits(desk, () => visit(desk, "/inbox"), member.name);
  await follow(desk, member.name);
  await awaits(desk, () => desk.reload(), "Download CV");
  const [download] = await Promise.all([desk.waitForEvent("download"), follow(desk, "Download CV")]);
  assert.deepEqual(readFileSync(await download.path()), readFileSync(CV));
  return path;
}

/** @param {Member} member */
const plainNodeFinds = ({ skill }) => eventually(async () => (await plain.ask("query", skill)).results.length === 1);

/** @param {Region} at */
async function barEmployer({ office, employer }) {
  await visit(office, "/console/organisations");
  await follow(office, employer);
  await office.getByRole("radio", { name: "Bar the organisation" }).check();
  await office.getByRole("textbox", { name: "Reason" }).fill("Sample reason.");
  await press(office, "Decide");
}

/**
 * @param {string} name
 * @param {(t: import("node:test").TestContext) => Promise<void>} work
 */
function step(name, work) {
  test(name, async (t) => {
    if (hasFailed) return t.skip("an earlier step failed");
    hasFailed = true;
    await work(t);
    hasFailed = false;
  });
}

before(async () => {
  [chromium] = await Promise.all([browser("--ignore-certificate-errors"), setting.start()]);
});

after(async () => {
  await chromium?.close();
  await setting.end();
});

step("three hubs each have an employer, a school and a graduate", async (t) => {
  t.diagnostic(`members use ${process.env.KNACK_APP_DIR ? "the phone app" : "their own nodes"}`);
  regions.push(await region("North", "Night"), await region("Coast", "Weekend"), await region("Valley", "Relief"));
  members.push(await graduate(regions[0], "Maren", "Nurse", "carry out wound care"));
  members.push(await graduate(regions[1], "Ray", "Electrician", "install electric switches"));
  members.push(await graduate(regions[2], "Ada", "Accountant", "check accounting records"));
  plain = await setting.home().up(...regions[0].hub.listen);
});

step("each hub joins the first in at most six actions of both operators", async (t) => {
  const [first, ...others] = regions;
  for (const { name, office } of others) {
    const actions = new Actions();
    await visit(office, "/console");
    await actions.do(follow(office, "Partner hubs"));
    await actions.do(office.getByLabel("The hub’s domain").fill(new URL(first.hub.origin).host));
    await actions.do(press(office, "Add partner"));
    await awaits(first.office, () => visit(first.office, "/console"), name);
    await actions.do(follow(first.office, "Partner hubs"));
    await accessible(first.office);
    await shot(first.office, "federation-request");
    await actions.do(press(first.office, "Agree"));
    t.diagnostic(`${name}: ${actions.count} actions`);
    assert.ok(actions.count <= 6);
  }
  for (const { office } of others) await awaits(office, () => visit(office, "/console/partners"), `through ${first.name}`);
});

step("a recruiter at each hub finds a verified member of each other, and gets her CV", async () => {
  for (const member of members) {
    for (const from of regions.filter((one) => one !== member.home)) await reach(from, member);
    assert.deepEqual((await plain.ask("query", member.skill)).results, []);
  }
});

step("the first hub is killed for good, and messages and a bar still cross", async () => {
  const [[north, coast, valley], [maren, ray, ada]] = [regions, members];
  await Promise.all([maren.device.close(), north.desk.close(), north.office.close()]);
  north.hub.node?.kill("SIGKILL");
  await north.hub.end();

  await coast.desk.getByLabel("Your message").fill("Can you start on Monday?");
  await press(coast.desk, "Send");
  await sheReads(ada, "/inbox/2", "start on Monday");
  await ada.device.fill("Your message", "Yes, gladly.");
  await ada.device.press(/^Send$/);
  await awaits(coast.desk, () => coast.desk.reload(), "Yes, gladly.");

  await barEmployer(valley);
  await sheReads(ray, "/inbox/2", `barred by ${valley.name}`);
  await Promise.all([ray.device.close(), ada.device.close()]);
});

step("the other two restart, and find each other without it", async () => {
  const [north, coast, valley] = regions;
  const stopped = Date.now();
  // The plain node must not be what connects them.
  await Promise.all([plain.down(), coast.hub.down(), valley.hub.down()]);
  for (const { hub, teacher } of [coast, valley]) {
    await hub.up();
    await eventually(() => teacher.api("/pickups").catch(() => false));
  }
  const cora = await graduate(valley, "Cora", "Cook", "use cooking techniques", "everybody");
  const path = await reach(coast, cora);
  await barEmployer(coast);
  await sheReads(cora, path, `barred by ${coast.name}`);

  await plain.up();
  await plainNodeFinds(cora);
  await plain.ask("inquiry", "send", "1", "--role", "Private Cook", "--contact", "plain@example.org");
  await sheReads(cora, "/inbox/2", "Private Cook");

  await awaits(valley.office, () => visit(valley.office, "/console/partners"), "Last contact");
  /** @type {{name: string, last_contact: string}[]} */
  const partners = await valley.hub.ask("hub", "partner");
  const heard = partners.map((one) => [one.name, Date.parse(one.last_contact) > stopped]);
  assert.deepEqual(Object.fromEntries(heard), { [north.name]: false, [coast.name]: true });
  for (const { name } of partners) {
    assert.match(await valley.office.getByRole("row", { name: new RegExp(`^${name}`) }).innerText(), /\s(\d\d:\d\d|\w+day)\b/);
  }
  await accessible(valley.office);
  await shot(valley.office, "federation-partners");
});
