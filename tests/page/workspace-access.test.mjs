// Who gets in to a workspace, and what each role reaches. All people are samples.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { Agent } from "node:https";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { after, before, test } from "node:test";
import Provider from "oidc-provider";
import { browser } from "./visit.mjs";
import { ADVERT, CV, found, founded, freePort, PASSWORD, Setting, totp, Visitor } from "./workspace.mjs";

const setting = new Setting();
/** @type {Awaited<ReturnType<Setting["hub"]>>} */
let guild;
/** @type {Record<string, Visitor>} */
const as = {};
/** @type {import("./home.mjs").Home} */
let nurse;

/** @param {Visitor} visitor */
async function token(visitor) {
  const may = ["read", "query", "inquire", "publish", "export", "issue", "revoke", "verify", "trust", "team", "workforce"].map((name) => ["may", name]);
  const text = found((await visitor.post("/account/tokens", [["name", "sample"], ...may])).text, /(knack_\w+)/);
  return { authorization: `Bearer ${text}`, cookie: undefined, origin: undefined };
}

before(async () => {
  await setting.start();
  guild = await (await setting.hub()).up();
  nurse = await setting.nurse(guild);
  as.owner = await founded(setting, guild, "Sample Hospital", "Marta");
  for (const title of ["Registered Nurse", "Secret Ward Nurse"]) await as.owner.api("/saved-jobs", { advert: ADVERT.replace("Registered Nurse", title) });
  await as.owner.hire(2, nurse, "Maren Sample");
  for (const [name, role] of [["Priya", "recruiter"], ["Ida", "issuer"], ["Jon", "reviewer"]]) as[role] = await as.owner.colleague(name, role, ...(role === "reviewer" ? [1] : []));
});

after(() => setting.end());

const SOURCES = join(import.meta.dirname, "../../src/http/page");
/** Every line of `screens!` and `operations!`. */
const ROUTES = readdirSync(SOURCES, { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".rs"))
  .flatMap((name) => [...readFileSync(join(SOURCES, name), "utf8").matchAll(/^ {4}(get|post|GET|POST) "([^"]+)"(?:, \w+,)? (\w+)/gm)])
  .map(([, method, path, access]) => ({ method: method.toUpperCase(), path: (/[A-Z]/.test(method) ? "/api/v1" : "") + path, access }))
  .filter(({ path }) => path !== "/sign-out")
  // An owner's sweep ends by pausing the workspace and resuming it.
  .sort((a, b) => ["/workspace/move", "/workspace/stay"].indexOf(a.path) - ["/workspace/move", "/workspace/stay"].indexOf(b.path));
/** @type {Record<string, string[]>} */
const ADMITS = {
  owner: ["Owner", "Recruiter", "Issuer", "Staff", "Reviewer", "Anyone"],
  recruiter: ["Recruiter", "Staff", "Reviewer", "Anyone"],
  issuer: ["Issuer", "Staff", "Anyone"],
  reviewer: ["Reviewer", "Anyone"],
};

/**
 * Sends an empty request to every route, with numbers that name nothing.
 * @param {Visitor} visitor
 * @param {(route: (typeof ROUTES)[number], answer: import("./workspace.mjs").Answer, name: string) => void} judge
 * @param {Record<string, string | undefined>} [headers]
 */
async function sweep(visitor, judge, headers, routes = ROUTES) {
  const agent = new Agent({ keepAlive: true });
  visitor.agent = agent;
  for (const route of routes) {
    const answer = await visitor.send(route.method, route.path.replace(/\{\w+\}/g, "999"), undefined, headers);
    judge(route, answer, `${route.method} ${route.path} is ${answer.status}`);
  }
  visitor.agent = false;
  agent.destroy();
}

/** Only the router answers so: a screen that finds nothing has the menu. @param {import("./workspace.mjs").Answer} answer */
const isUnrouted = (answer) => answer.status === 404 && !answer.text.includes("Sign out");
/** @param {import("./workspace.mjs").Answer} answer */
const isTurnedAway = (answer) => isUnrouted(answer) || answer.status === 401 || answer.headers.location?.startsWith("/sign-in");

test("what touches the server or is a professional's is not served", () => {
  assert.ok(ROUTES.length > 330, `${ROUTES.length} routes`);
  const local = /^(\/api\/v1)?\/(evidence|simulations|sample|quit|settings\/|restore|erase|join(?!ed-hubs)|mail-server|hubs|joined-hubs\/|profile|import|publish|collect|backup|my-data|peers|query\/feedback|export$)/;
  assert.deepEqual(ROUTES.filter(({ path, access }) => local.test(path) && access !== "Local"), []);
  assert.deepEqual([...new Set(ROUTES.filter(({ path }) => path.startsWith("/work-evidence")).map(({ access }) => access))], ["Issuer"]);
});

test("each role reaches the entries of the table, and no other route", async () => {
  for (const [role, admits] of Object.entries(ADMITS)) {
    // The walk in tests/node/year sends each role the changes that it must be refused.
    const routes = ROUTES.filter(({ method, access }) => method === "GET" || admits.includes(access));
    await sweep(as[role], ({ path, access }, answer, name) => {
      const isOthersJob = role === "reviewer" && path.includes("{");
      if (access === "Local") assert.ok(isUnrouted(answer), `${role}: ${name}`);
      else assert.equal(answer.status === 403, !admits.includes(access) || isOthersJob, `${role}: ${name}`);
      assert.ok(!answer.headers.location?.startsWith("/sign-in"), `${role}: ${name}`);
    }, undefined, routes);
  }
  const judge = (/** @type {(typeof ROUTES)[number]} */ { path, access }, /** @type {import("./workspace.mjs").Answer} */ answer, /** @type {string} */ name) => {
    if (!path.startsWith("/api/") || access === "Local") assert.ok(answer.status === 403 || isTurnedAway(answer), name);
    else assert.equal(answer.status === 403, !ADMITS.issuer.includes(access), name);
  };
  await sweep(as.issuer, judge, await token(as.issuer));
  assert.equal((await as.issuer.post("/recipients/send", { class: "1", server: "localhost", sender: "a@example.org" })).status, 403);
  assert.match((await as.owner.send("POST", "/api/v1/inquire", '{"ranks":[1],"role":"Nurse","contact":"a@example.org"}')).text, /may be a colleague's/);
});

test("a workspace sponsors projects, and follows no typed invitation", async () => {
  assert.ok([403, 404, 405].includes((await as.owner.post("/projects/open", { line: "" })).status));
  for (const what of ["join", "agree", "publish"]) assert.equal((await as.owner.post("/projects", { what })).status, 403, what);
  const served = ROUTES.filter(({ path, access }) => /^\/(projects|api\/v1\/contracts)/.test(path) && access !== "Local");
  assert.deepEqual(new Set(served.map(({ access }) => access)), new Set(["Recruiter"]));
  assert.deepEqual(served.filter(({ path }) => /open|refresh|join|agree/.test(path)), []);
});

test("no screen links to one that its reader cannot open, and a reviewer sees only her job", async () => {
  for (const [role, visitor] of Object.entries(as)) {
    const paths = new Set(["/"]);
    for (const path of paths) {
      const answer = await visitor.get(path);
      assert.equal(answer.status, 200, `${role}: ${path}`);
      if (["reviewer", "issuer"].includes(role)) assert.doesNotMatch(answer.text, /Secret Ward|Maren/, `${role}: ${path}`);
      for (const [, link] of answer.text.matchAll(/<a [^>]*href="(\/[^"#?]*)["#]/g)) if (!link.endsWith("/verification")) paths.add(link);
    }
    assert.ok(paths.size >= 5, role);
  }
  for (const path of ["/hire/2", "/hire/02", "/hire/2/compare", "/inbox/1", "/inbox/1/cv"]) assert.equal((await as.reviewer.get(path)).status, 403, path);
  for (const tab of ["matches", "shortlist"]) assert.doesNotMatch((await as.reviewer.get(`/hire/1?tab=${tab}`)).text, /Add people from|You can also post/);
  for (const button of ["contact", "shortlist", "unlist"]) assert.equal((await as.reviewer.post("/hire/1/act", { [button]: "x" })).status, 403);
});

test("the menu has each planning tool that a role may open, and marks the open one", async () => {
  for (const [role, admits] of Object.entries(ADMITS)) {
    const menu = found((await as[role].get("/account")).text, /<nav class="menu"(.*?)<\/nav>/s);
    for (const tool of ["/projects", "/staff", "/organisation", "/trends", "/work-evidence"]) {
      const isAdmitted = ROUTES.some(({ method, path, access }) => method === "GET" && path === tool && admits.includes(access));
      assert.ok(isAdmitted || role !== "owner", tool);
      assert.equal(menu.includes(`href="${tool}"`), isAdmitted, `${role}: ${tool}`);
      if (isAdmitted) assert.equal(found((await as[role].get(tool)).text, /href="([^"]+)" aria-current="page"/), tool);
    }
  }
  assert.equal(JSON.parse((await as.issuer.get("/api/v1/demand/trends")).text).source, "hub");
});

test("no screen speaks of the reader's computer, and a job in Ohio has miles and a short link", async () => {
  const advert = "Tax Accountant\nLocation: Columbus, Ohio\n\nRequirements:\n- calculate tax\n";
  await as.owner.api("/saved-jobs", { advert });
  await as.owner.post("/hire/3/post", { text: advert, board: "on" });
  await as.owner.post("/find", { skill: "nurse" });
  const job = (await as.owner.get("/hire/3")).text;
  assert.match(job, /Columbus \+ 20 miles/);
  assert.doesNotMatch(job + (await as.owner.get("/hire/3/edit")).text, /\d km/);
  const link = new URL(found(job, /(https:[^\s"<>]+\/jobs\/\w{11})</));
  assert.match((await new Visitor(setting, link.origin).get(link.pathname)).text, /<h1 dir="auto">Tax Accountant/);

  const screens = ROUTES.filter(({ method, path, access }) => method === "GET" && access !== "Local" && !path.startsWith("/api/"));
  const paths = new Set(screens.flatMap(({ path }) => ["1", "2", "3"].map((number) => path.replace(/\{\w+\}/g, number))));
  const local = /(your|this|other) (own )?computer|while (it|Knack) (runs|is running)|keep Knack running|(Ihr|dies|ander)\w* (eigenen )?Computer|solange (es|Knack) läuft|Knack laufen/i;
  for (const language of ["en", "de"]) {
    let read = 0;
    for (const path of paths) {
      const { status, text } = await as.owner.send("GET", path, undefined, { "accept-language": language });
      assert.equal(text.match(local)?.[0], undefined, `${language}: ${path}`);
      if (status === 200 && text.includes(`<html lang="${language}"`)) read += 1;
    }
    assert.ok(read > 35, `${read} screens in ${language}`);
  }
});

test("strangers, removed colleagues, other workspaces and the other host name get nothing", async () => {
  const turnedAway = (/** @type {unknown} */ _, /** @type {import("./workspace.mjs").Answer} */ answer, /** @type {string} */ name) => assert.ok(isTurnedAway(answer), name);
  await sweep(new Visitor(setting, guild.work), turnedAway);

  const hers = await token(as.recruiter);
  assert.equal((await as.recruiter.send("GET", "/api/v1/saved-jobs", undefined, hers)).status, 200);
  const cookie = `__Host-session=${as.recruiter.cookies.get("__Host-session")}`;
  await as.owner.post("/team/2", { do: "remove", sure: "yes" });
  await sweep(as.recruiter, turnedAway, { cookie });
  await sweep(as.recruiter, (route, answer, name) => route.path.startsWith("/api/") && turnedAway(route, answer, name), hers);
  assert.match((await as.owner.post("/team/1", { do: "remove" })).text, /A workspace needs an owner/);

  const rival = await founded(setting, guild, "Rival Clinic", "Rita");
  for (const headers of [{}, await token(rival)]) {
    for (const { path } of ROUTES.filter(({ method }) => method === "GET")) {
      for (const number of ["1", "2"]) {
        const answer = await rival.send("GET", path.replace(/\{\w+\}/g, number), undefined, headers);
        assert.doesNotMatch(answer.text, /Sample Hospital|Secret Ward|Maren|Marta|%PDF/, path);
      }
    }
  }

  const site = Object.assign(new Visitor(setting, guild.origin), { cookies: as.owner.cookies });
  await sweep(site, ({ path }, answer, name) => assert.ok(["/", "/jobs", "/hire", "/report"].includes(path) || [404, 405].includes(answer.status), name));
  for (const path of ["/hub/2", "/join", "/privacy", "/.well-known/knack", "/app/"]) assert.ok(isUnrouted(await as.owner.get(path)), path);
  for (const headers of [{ origin: guild.origin }, { origin: undefined }, { "sec-fetch-site": "same-site" }]) {
    assert.equal((await as.owner.send("POST", "/hire/1/delete", "", headers)).status, 403);
  }
  const cv = await as.owner.get("/inbox/1/cv");
  assert.deepEqual([cv.bytes, cv.headers["content-security-policy"]], [readFileSync(CV), "default-src 'none'; sandbox"]);
});

test("a form that is still on its way when its sender loses her role changes nothing", async () => {
  const otto = await as.owner.colleague("Otto", "owner");
  const body = new PassThrough();
  body.write("email=accomplice%40example.org");
  const sent = otto.send("POST", "/team", body);
  await otto.get("/team");
  await as.owner.post("/team/5", { do: "roles", role: "recruiter" });
  body.end("&role=owner");
  assert.equal((await sent).status, 403);
  assert.doesNotMatch((await as.owner.get("/team")).text, /accomplice/);
});

test("a mail scanner that opens links and submits their forms signs nobody in and uses nothing up", async () => {
  await as.owner.post("/team", { email: "sam@example.org", role: "recruiter" });
  const [link, scanner] = [await setting.invitation("sam@example.org"), new Visitor(setting, guild.work)];
  await scanner.get(link);
  await scanner.post(link);
  await scanner.post(link, { name: "Scanner" });
  const stray = await setting.mail("sam@example.org");
  await scanner.get(found(stray, /(https:\S+)/));
  await scanner.post("/sign-in/code", { code: "" });
  assert.match((await scanner.get("/")).path, /^\/sign-in/);

  const sam = new Visitor(setting, guild.work);
  await sam.post(link, { name: "Sam Sample" });
  assert.match((await sam.post("/sign-in/code", { code: found(stray, /(\d{8})/) })).text, /This code is not right/);
  assert.equal((await sam.post("/sign-in/code", { code: await setting.code("sam@example.org") })).path, "/hire");
  assert.match((await scanner.get(link)).text, /This invitation was used/);

  const guesser = new Visitor(setting, guild.work);
  const [unknown, known] = [await guesser.post("/sign-in", { email: "nobody@example.org" }), await guesser.post("/sign-in", { email: "sam@example.org" })];
  const withoutTickets = (/** @type {string} */ text) => text.replace(/name="ticket" value="\w+/g, "");
  assert.equal(withoutTickets(unknown.text).replace("nobody@", "sam@"), withoutTickets(known.text));
  for (let tries = 0; tries < 5; tries += 1) await guesser.post("/sign-in/code", { code: "0" });
  assert.match((await guesser.post("/sign-in/code", { code: await setting.code("sam@example.org") })).text, /This sign-in has ended/);

  for (let tries = 0; tries < 5; tries += 1) await guesser.post("/sign-in", { email: "sam@example.org" });
  assert.match((await guesser.post("/sign-in", { email: "sam@example.org" })).text, /has had five codes/);
  assert.equal((await sam.post("/sign-in", { email: "sam@example.org" })).path, "/sign-in/code");

  const cookie = `__Host-session=${sam.cookies.get("__Host-session")}`;
  await sam.post("/sign-out");
  assert.ok(isTurnedAway(await sam.send("GET", "/hire", undefined, { cookie })));
});

test("an own server without mail: passwords, an authenticator app, and colleagues who hire", async () => {
  const home = setting.home();
  await home.ask("join", guild.run("hub", "invite", "--name", "Own Clinic").link);
  const { url, invitation } = await setting.serve(home, "--owner", "olga@example.org");
  const olga = new Visitor(setting, url);
  assert.match((await olga.post(invitation, { name: "Olga", password: "too short", again: "too short" })).text, /at least 15 characters/);
  await olga.join(invitation, "Olga Sample");
  await olga.api("/organisation", { name: "Own Clinic", contact: "jobs@example.org" });
  await olga.api("/saved-jobs", { advert: ADVERT });
  const link = found((await olga.post("/team", { email: "paul@example.org", role: "recruiter" })).text, /(https:[^<]+\/invitation\/[^<]+)/);
  const paul = await new Visitor(setting, url).join(link, "Paul Sample");
  await paul.api("/saved-jobs/1/posting", {});
  assert.deepEqual((await olga.get(`/inbox/${await paul.hire(1, nurse, "Maren Sample")}/cv`)).bytes, readFileSync(CV));
  assert.equal((await nurse.ask("inquiry", "show", "2")).hosted_by, undefined);

  assert.doesNotMatch((await olga.get("/account")).text, /You get an e-mail/);
  const secret = found((await olga.get("/account")).text, /id="secret">(\w+)/);
  await olga.post("/account", { do: "authenticator", secret, code: totp(secret, 0) });
  await olga.post("/workspace/sign-in", { authenticator: "yes" });
  assert.equal((await paul.get("/hire")).path, "/account");
  const [again, code] = [new Visitor(setting, url), totp(secret, 1)];
  assert.match((await again.post("/sign-in", { email: "olga@example.org", password: `${PASSWORD}!` })).text, /The address or the password is wrong/);
  await again.post("/sign-in", { email: "olga@example.org", password: PASSWORD });
  assert.match((await again.get("/hire")).path, /^\/sign-in/);
  assert.equal((await again.post("/sign-in/code", { code })).path, "/hire");
  await again.post("/sign-in", { email: "olga@example.org", password: PASSWORD });
  assert.match((await again.post("/sign-in/code", { code })).text, /This code is not right/);

  for (let tries = 0; tries < 10; tries += 1) await again.post("/sign-in", { email: "paul@example.org", password: "wrong" });
  assert.match((await again.post("/sign-in", { email: "paul@example.org", password: PASSWORD })).text, /Too many wrong tries/);
  const reset = await home.ask("workspace", "set-up", url, "--owner", "olga@example.org");
  assert.match((await olga.get("/hire")).path, /^\/sign-in/);
  await olga.join(reset.invitation, "Olga Sample");
});

test("OpenID Connect links by `sub`, and refuses another with the same address", async (t) => {
  const port = await freePort();
  const issuer = `http://127.0.0.1:${port}`;
  const provider = new Provider(issuer, {
    clients: [{ client_id: "knack", client_secret: "sample secret", redirect_uris: [`${guild.work}/sign-in/provider`] }],
    pkce: { required: () => true },
    claims: { openid: ["sub", "email"] },
    conformIdTokenClaims: false,
    findAccount: (/** @type {unknown} */ _, /** @type {string} */ sub) => ({ accountId: sub, claims: () => ({ sub, email: "marta@example.org" }) }),
  });
  const server = provider.listen(port, "127.0.0.1");
  const [chromium] = await Promise.all([browser(), once(server, "listening")]);
  t.after(() => Promise.all([chromium.close(), server.close()]));
  const settings = { issuer, client: "knack", secret: "sample secret" };
  assert.match((await as.owner.post("/workspace/sign-in", { ...settings, required: "yes" })).text, /link the sign-in in your own account/);
  assert.equal((await as.owner.post("/workspace/sign-in", settings)).status, 200);

  /**
   * Signs in as Marta, and at the provider as `sub`.
   * @param {string} sub
   * @param {boolean} [links]
   */
  async function signIn(sub, links = false) {
    const page = await (await chromium.newContext({ locale: "en-GB", ignoreHTTPSErrors: true })).newPage();
    // The provider's own pages name a web font.
    await page.route((/** @type {URL} */ url) => !["127.0.0.1", "work.localhost"].includes(url.hostname), (/** @type {any} */ route) => route.abort());
    await page.goto(`${guild.work}/account`);
    await page.getByLabel("Work e-mail").fill("marta@example.org");
    await page.getByRole("button", { name: links ? "Send me a code" : "Use my organisation's sign-in" }).click();
    if (links) {
      await page.getByLabel("Code").fill(await setting.code("marta@example.org"));
      await page.getByRole("button", { name: "Continue" }).click();
      await page.getByRole("button", { name: "Link my organisation's sign-in" }).click();
    }
    await page.locator("[name=login]").fill(sub);
    await page.locator("[name=password]").fill("any");
    await page.getByRole("button", { name: "Sign-in" }).click();
    await page.getByRole("button", { name: "Continue" }).click();
    await page.waitForURL(`${guild.work}/**`);
    return page.locator("main").innerText();
  }
  assert.match(await signIn("marta", true), /Linked/);
  assert.match(await signIn("marta"), /Your account/);
  assert.match(await signIn("impostor"), /named somebody else/);

  assert.equal((await as.owner.post("/workspace/sign-in", { ...settings, secret: "", required: "yes" })).status, 200);
  assert.match((await as.issuer.get("/")).path, /^\/sign-in/);
  assert.ok((await as.issuer.signIn("ida@example.org")).headers.refresh?.includes(issuer));
  assert.match((await as.issuer.get("/")).path, /^\/sign-in/);
});
