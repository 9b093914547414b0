// A required identity provider locks no owner out, and is not bypassed while it works. All people are samples.
import assert from "node:assert/strict";
import { generateKeyPairSync, sign } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, before, test } from "node:test";
import Provider from "oidc-provider";
import { found, founded, freePort, PASSWORD, Setting, totp, Visitor } from "./workspace.mjs";

const setting = new Setting();
const [OWNER, EMERGENCY, FAILED] = ["marta@example.org", /As an owner, you can sign in without it/, /sign-in did not work/];

before(() => setting.start());
after(() => setting.end());

/**
 * Signs in at the provider that a page leads to, and comes back. Without `max_age`, the provider sends no `auth_time`.
 * @param {Visitor} visitor
 * @param {import("./workspace.mjs").Answer} page
 * @param {string} login
 */
async function visitProvider(visitor, page, login, hasAuthTime = true) {
  let url = new URL(found(`${page.headers.refresh ?? page.text}`, /^0; url=(.+)/));
  if (!hasAuthTime) url.searchParams.delete("max_age");
  const [cookies, prompts] = [new Map(), ["login", "consent"]];
  while (url.origin !== visitor.origin) {
    const body = url.pathname.startsWith("/interaction/") ? new URLSearchParams({ prompt: prompts.shift() ?? "", login }) : undefined;
    const headers = { cookie: [...cookies.values()].join("; "), connection: "close" };
    const answer = await fetch(url, { method: body ? "POST" : "GET", body, headers, redirect: "manual" });
    for (const line of answer.headers.getSetCookie()) cookies.set(line.split("=")[0], line.split(";")[0]);
    url = new URL(answer.headers.get("location") ?? assert.fail(await answer.text()), url);
  }
  return visitor.get(url.href);
}

/**
 * Starts a provider, which the owner links and requires.
 * @param {import("node:test").TestContext} t
 * @param {Visitor} owner
 */
async function requireProvider(t, owner) {
  const [server, port] = [createServer(), await freePort()];
  const settings = { issuer: `http://127.0.0.1:${port}`, client: "knack", secret: "first" };
  const register = (/** @type {string} */ id, /** @type {string} */ secret) => {
    const clients = [{ client_id: id, client_secret: secret, redirect_uris: [`${owner.origin}/sign-in/provider`] }];
    server.removeAllListeners("request").on("request", new Provider(settings.issuer, { clients }).callback());
  };
  const stop = () => server.close().closeAllConnections();
  register("knack", "first");
  await once(server.listen(port, "127.0.0.1"), "listening");
  t.after(stop);
  await owner.post("/workspace/sign-in", settings);
  await visitProvider(owner, await owner.post("/account", { do: "provider" }), OWNER);
  assert.equal((await owner.post("/workspace/sign-in", { ...settings, required: "yes" })).path, "/workspace");

  /** A new browser at the end of the sign-in form. */
  const begin = async (email = OWNER, next = "/") => {
    const visitor = new Visitor(setting, owner.origin);
    return { visitor, page: await visitor.post("/sign-in", { email, next }) };
  };
  /** A new browser that is back from the provider. */
  const signIn = async (email = OWNER, next = "/", hasAuthTime = true) => {
    const { visitor, page } = await begin(email, next);
    return { visitor, page: await visitProvider(visitor, page, email, hasAuthTime) };
  };
  return { settings, register, stop, begin, signIn };
}

test("a hosted workspace with e-mailed codes", async (t) => {
  const owner = await founded(setting, await (await setting.hub()).up(), "Sample Hospital", "Marta");
  const [colleague, recruiter] = [await owner.colleague("Priya", "recruiter"), "priya@example.org"];
  await owner.colleague("Otto", "owner");
  const { settings, register, stop, begin, signIn } = await requireProvider(t, owner);
  await visitProvider(colleague, await colleague.signIn(recruiter), recruiter);
  const enterCode = async (/** @type {Visitor} */ visitor) => visitor.post("/sign-in/code", { code: await setting.code(OWNER) });

  await t.test("without auth_time, only screens that need a recent sign-in ask for a code", async () => {
    assert.equal((await signIn(OWNER, "/team")).page.path, "/team");
    assert.equal((await enterCode((await signIn(OWNER, "/team", false)).visitor)).path, "/team");
    const { visitor, page } = await signIn(OWNER, "/hire", false);
    assert.equal(page.path, "/hire");
    assert.match((await visitor.get("/team/2")).path, /^\/sign-in/);
    await visitProvider(visitor, await visitor.post("/sign-in", { email: OWNER, next: "/team/2" }), OWNER, false);
    assert.equal((await enterCode(visitor)).path, "/team/2");
  });

  await t.test("an owner whom a working provider refuses stays out", async () => {
    const { visitor } = await begin();
    for (const answer of ["error=access_denied", "error=invalid_client", "code=wrong"]) {
      const state = found(`${(await visitor.post("/sign-in", { email: OWNER })).headers.refresh}`, /state=([^&]+)/);
      assert.match((await visitor.get(`/sign-in/provider?state=${state}&${answer}`)).text, FAILED);
    }
  });

  await t.test("an owner replaces an expired secret", async () => {
    register("knack", "second");
    assert.match((await signIn(recruiter)).page.text, FAILED);
    const { visitor, page } = await signIn();
    assert.match(page.text, EMERGENCY);
    assert.match((await visitor.get("/workspace")).path, /^\/sign-in/);
    assert.equal((await enterCode(visitor)).path, "/workspace");
    await visitor.post("/workspace/sign-in", { ...settings, secret: "second", required: "yes" });
    assert.match((await visitor.get("/activity")).text, /signed in without/);
    assert.match(await setting.mail("otto@example.org"), /marta@example.org signed in without/);
    assert.equal((await signIn(recruiter)).page.path, "/hire");
  });

  await t.test("a deleted client is noticed at the second try", async () => {
    register("another", "second");
    assert.equal((await (await begin()).visitor.signIn(OWNER)).path, "/workspace");
  });

  await t.test("an owner turns off a provider that is gone", async () => {
    stop();
    assert.match((await begin(recruiter)).page.text, FAILED);
    const { visitor } = await begin();
    await enterCode(visitor);
    assert.equal((await visitor.post("/workspace/sign-in", { ...settings, secret: "" })).path, "/workspace");
    assert.equal((await colleague.signIn(recruiter)).path, "/hire");
  });
});

test("an own server asks for the password or the authenticator app, and for both in an emergency", async (t) => {
  const { url, invitation } = await setting.serve(setting.home(), "--owner", OWNER);
  const owner = await new Visitor(setting, url).join(invitation, "Marta Sample");
  const { stop, begin, signIn } = await requireProvider(t, owner);
  let { visitor } = await signIn(OWNER, "/team", false);
  assert.match((await visitor.post("/sign-in/code", { password: "wrong" })).text, /password is wrong/);
  assert.equal((await visitor.post("/sign-in/code", { password: PASSWORD })).path, "/team");

  const secret = found((await owner.get("/account")).text, /id="secret">(\w+)/);
  await owner.post("/account", { do: "authenticator", secret, code: totp(secret, 0) });
  ({ visitor } = await signIn(OWNER, "/team", false));
  assert.equal((await visitor.post("/sign-in/code", { code: totp(secret, 1) })).path, "/team");

  stop();
  ({ visitor } = await begin());
  assert.match((await visitor.post("/sign-in/code", { password: PASSWORD })).text, /your authenticator app/);
  assert.match((await visitor.get("/workspace")).path, /^\/sign-in/);
});

test("providers that differ from the usual one", async (t) => {
  const { url, invitation } = await setting.serve(setting.home(), "--owner", OWNER);
  const owner = await new Visitor(setting, url).join(invitation, "Marta Sample");
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });

  /**
   * Saves a new provider, whose ID tokens also have `claims`, and returns the page after an attempt to link it.
   * @param {{ claims?: object, method?: "client_secret_basic" | "client_secret_post", end?: string, typedEnd?: string }} habits
   */
  const link = async ({ claims = {}, method = "client_secret_basic", end = "", typedEnd = "" }) => {
    const port = await freePort();
    const client = { client_id: "knack", client_secret: "first", redirect_uris: [`${owner.origin}/sign-in/provider`] };
    const provider = new Provider(`http://127.0.0.1:${port}${end}`, {
      clients: [{ ...client, token_endpoint_auth_method: method }],
      clientAuthMethods: [method],
      jwks: { keys: [privateKey.export({ format: "jwk" })] },
    });
    /** @typedef {{ path: string, body: unknown, get: (header: string) => string }} Context */
    provider.use(async (/** @type {Context} */ context, /** @type {() => Promise<unknown>} */ next) => {
      if (context.path !== "/token") return next();
      if (Boolean(context.get("authorization")) !== (method === "client_secret_basic")) {
        return Object.assign(context, { status: 401, body: { error: "invalid_client" } });
      }
      await next();
      const answer = /** @type {{ id_token: string }} */ (context.body);
      const [header, payload = ""] = answer.id_token.split(".");
      const changed = { ...JSON.parse(Buffer.from(payload, "base64url").toString()), ...claims };
      const signed = `${header}.${Buffer.from(JSON.stringify(changed)).toString("base64url")}`;
      answer.id_token = `${signed}.${sign("sha256", Buffer.from(signed), privateKey).toString("base64url")}`;
    });
    const server = provider.listen(port, "127.0.0.1");
    await once(server, "listening");
    t.after(() => server.close().closeAllConnections());
    const settings = { issuer: `http://127.0.0.1:${port}${typedEnd}`, client: "knack", secret: "first" };
    assert.equal((await owner.post("/workspace/sign-in", settings)).path, "/workspace");
    const page = await visitProvider(owner, await owner.post("/account", { do: "provider" }), OWNER);
    // Only an owner who has linked her sign-in can require it.
    const isLinked = (await owner.post("/workspace/sign-in", { ...settings, required: "yes" })).path === "/workspace";
    return { page, isLinked };
  };

  for (const [name, habits] of /** @type {const} */ ([
    ["a further audience, with `azp`", { claims: { aud: ["knack", "project"], azp: "knack" } }],
    ["the secret only in the body", { method: "client_secret_post" }],
    ["a boolean and a date as text", { claims: { email_verified: "true", updated_at: "2026-01-02T03:04:05Z" } }],
    ["a final slash that the owner leaves out", { end: "/" }],
    ["a final slash that the owner adds", { typedEnd: "/" }],
  ])) {
    await t.test(`${name} links an account`, async () => {
      const { page, isLinked } = await link(habits);
      assert.ok(isLinked, page.text);
    });
  }

  await t.test("a token of another client links none", async () => {
    for (const claims of [{ aud: ["knack", "project"] }, { aud: ["knack", "project"], azp: "project" }, { aud: "project", azp: "knack" }]) {
      const { page, isLinked } = await link({ claims });
      assert.match(page.text, /audience/);
      assert.ok(!isLinked);
    }
  });
});
