// Other people's wallets collect from `knack node serve wallets`, and answer `knack ask`.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import * as http from "node:http";
import { join } from "node:path";
import { after, test } from "node:test";

import { Home } from "./knack.mjs";
import * as dcql from "./libraries/dcql.mjs";
import * as digitalbazaar from "./libraries/digitalbazaar.mjs";
import { newKey } from "./libraries/jose.mjs";
import * as learner from "./libraries/learner-wallet.mjs";
import { Wallet } from "./libraries/openid4vc.mjs";
import * as sdJwt from "./libraries/sd-jwt.mjs";

/** @typedef {any} Message */

const TRIAL = ["--public-url", "http://127.0.0.1:0"];
const [school, employer] = [new Home(), new Home()];
school.succeed("node", "config", "set", "issuer.name", "Sample School");
employer.succeed("node", "config", "set", "fetch.allow_loopback", "true");
const server = school.start("node", "serve", "wallets", ...TRIAL);
const site = await server.first();
employer.succeed("trust", "add", site.sd_jwt_did);
after(() => server.stop());

let people = 0;
/** @param {...string} options */
function pickup(...options) {
  const [name, out] = [`Sample person ${++people}`, `${school.file("")}.d`];
  return school.succeed("issue", "--pickup", "--name", name, "--skill", "rust", "--skill", "sql", "--level", "4", "--out", out, ...options);
}

/**
 * Asserts that the library was refused with this error and description.
 * @param {Promise<unknown>} attempt
 * @param {RegExp} why
 */
function refused(attempt, why) {
  return assert.rejects(attempt, (/** @type {Error} */ error) => why.test(error.message.replace(/\s+/g, " ")) || assert.fail(error));
}

test("an SD-JWT VC is collected once, is in the register, and is refused by @sd-jwt once it is revoked", async () => {
  const [wallet, { number, wallet: links }] = [new Wallet(await newKey("ES256")), pickup()];
  const offer = await wallet.offer(links.sd_jwt_offer);
  assert.equal(offer.issuerMetadata.originalDraftVersion, "V1");
  const second = await wallet.token(await wallet.offer(links.ldp_offer));
  const [token, proof] = [await wallet.token(offer), await wallet.proof(offer)];
  const credential = await wallet.credential(offer, token, proof);
  const { claims } = await sdJwt.verify(credential);
  assert.deepEqual([claims.iss, Object(claims.cnf).jwk.x], [site.sd_jwt_did, wallet.key.publicJwk.x]);

  await refused(wallet.token(offer), /invalid_grant.*pre-authorized code was already used/);
  // After a dropped connection the same key gets the same credential: by the same request, or from the start.
  assert.equal(await wallet.credential(offer, token, proof), credential);
  assert.equal(await wallet.collect(links.sd_jwt_offer), credential);
  await refused(wallet.credential(offer, second, proof), /invalid_nonce.*nonce was already used/);
  await refused(new Wallet(await newKey("ES256")).collect(links.sd_jwt_offer), /credential_request_denied.*already collected/);
  await refused(new Wallet(await newKey("ES256")).collect(links.ldp_offer), /credential_request_denied.*already collected/);
  // This token is older than the credential, as when a wallet requests both formats of one offer.
  const other = await wallet.offer(links.ldp_offer);
  await refused(wallet.credential(other, second, await wallet.proof(other)), /credential_request_denied.*already collected/);
  assert.deepEqual(school.succeed("issuer", "list").filter((/** @type {Message} */ row) => row.subject === wallet.key.did).map((/** @type {Message} */ row) => row.id), [claims.id]);

  school.succeed("issuer", "suspend", claims.id);
  await assert.rejects(sdJwt.verify(credential), /Status is not valid/);
  await refused(wallet.collect(links.ldp_offer), /already collected/);
  school.succeed("issuer", "reinstate", claims.id);
  await sdJwt.verify(credential);
  school.succeed("issuer", "pickup", "revoke", `${number}`);
  await assert.rejects(sdJwt.verify(credential), /Status is not valid/);
});

test("a wallet that rejects its credential exchanges it once, and the first is revoked", async () => {
  const key = await newKey("ES256");
  const asJwk = { ...key, kid: `did:jwk:${Buffer.from(JSON.stringify(key.publicJwk)).toString("base64url")}#0` };
  /** @type {[Message, "ldp_offer" | "sd_jwt_offer", "jwk" | "did"][]} */
  const attempts = [[key, "ldp_offer", "did"], [key, "sd_jwt_offer", "jwk"], [asJwk, "sd_jwt_offer", "did"]];
  for (const [first, offer, method] of attempts) {
    const [wallet, { number, name, wallet: links }] = [new Wallet(key), pickup()];
    const standings = () => school.succeed("issuer", "list").filter((/** @type {Message} */ row) => JSON.stringify(row).includes(`"${name}"`)).map((/** @type {Message} */ row) => row.standing).sort();
    await new Wallet(first).collect(links[offer], { method });
    const page = await (await fetch(links.url)).text();
    assert.deepEqual(["certificate-sd-jwt", "certificate-open-badge"].map((one) => page.includes(one)), [true, true]);
    const credential = await wallet.collect(links.sd_jwt_offer, { method: "did" });
    assert.deepEqual([(await sdJwt.verify(credential)).claims.cnf, standings()], [{ kid: key.kid }, ["good", "revoked"]]);
    await refused(new Wallet(first).collect(links[offer], { method }), /already collected/);
    assert.equal(await wallet.collect(links.sd_jwt_offer, { method: "did" }), credential);
    school.succeed("issuer", "pickup", "revoke", `${number}`);
    assert.deepEqual(standings(), ["revoked", "revoked"]);
  }
});

test("the same key collects again when the connection dropped before the response", async () => {
  const [wallet, links] = [new Wallet(await newKey("ES256")), pickup().wallet];
  const offer = await wallet.offer(links.sd_jwt_offer);
  const body = JSON.stringify({ credential_configuration_id: "certificate-sd-jwt", proofs: { jwt: [await wallet.proof(offer, "did")] } });
  const sent = http.request(`${site.url}/credential`, { method: "POST", headers: { authorization: `Bearer ${await wallet.token(offer)}` } });
  const [socket] = await once(sent.on("error", () => {}).end(body), "socket");
  await once(socket, "data");
  sent.destroy();
  await refused(new Wallet(await newKey("ES256")).collect(links.sd_jwt_offer), /already collected/);
  await sdJwt.verify(await wallet.collect(links.sd_jwt_offer, { method: "did" }));
  assert.equal(school.succeed("issuer", "list").filter((/** @type {Message} */ row) => row.subject === wallet.key.did).length, 1);
});

test("the metadata has the forms that walt.id's wallet requires", async () => {
  const get = async (/** @type {string} */ name) => /** @type {Message} */ (await (await fetch(`${site.url}/.well-known/${name}`)).json());
  assert.deepEqual((await get("oauth-authorization-server")).response_types_supported, ["code"]);
  const badge = (await get("openid-credential-issuer")).credential_configurations_supported["certificate-open-badge"];
  assert.deepEqual([badge.format, badge.credential_signing_alg_values_supported], ["ldp_vc", undefined]);
});

test("an Open Badge is collected with its PIN, and the Learner Credential Wallet's library accepts it", async () => {
  const [wallet, { code, wallet: links }] = [new Wallet(await newKey("EdDSA")), pickup("--pin")];
  assert.deepEqual([code, await learner.exchangeOf(links.url)], [null, undefined]);
  await refused(wallet.collect(links.ldp_offer, { txCode: "000000" }), /invalid_grant.*PIN is wrong/);
  const badge = await wallet.collect(links.ldp_offer, { txCode: links.pin, method: "did" });
  assert.deepEqual([badge.credentialSubject.id, badge.issuer.id, badge.proof.cryptosuite], [wallet.key.did, site.did, "eddsa-rdfc-2022"]);
  assert.equal(await learner.isVerified(badge), true);
  assert.equal(await learner.isVerified({ ...badge, name: "Another" }), false);
});

test("five wrong PINs void a link, and a resent one works", async () => {
  const [wallet, { number, wallet: links }] = [new Wallet(await newKey("ES256")), pickup("--pin")];
  const offer = await wallet.offer(links.sd_jwt_offer);
  for (const left of [4, 3, 2, 1]) await refused(wallet.token(offer, "000000"), new RegExp(`attempts left: ${left}`));
  await refused(wallet.token(offer, "000000"), /wrong too often/);
  await refused(wallet.token(offer, links.pin), /invalid_grant/);
  const resent = school.succeed("issuer", "pickup", "resend", `${number}`, "--out", `${school.file("")}.d`).wallet;
  await sdJwt.verify(await wallet.collect(resent.sd_jwt_offer, { txCode: resent.pin }));
});

test("the Learner Credential Wallet collects and presents by the interaction URL", async () => {
  const [key, { url }] = [await learner.newProfile(), pickup().wallet];
  const exchange = await learner.exchangeOf(url);
  const request = await learner.send(exchange, {});
  const [badge] = (await learner.send(exchange, await learner.answer(key, request))).verifiablePresentation.verifiableCredential;
  assert.deepEqual([badge.credentialSubject.id, await learner.isVerified(badge)], [key.controller, true]);
  const stranger = await learner.answer(await learner.newProfile(), request);
  assert.match((await learner.send(exchange, stranger)).error_description, /nonce was already used/);
  const again = await learner.send(await learner.exchangeOf(url), {});
  assert.deepEqual(again.verifiablePresentation.verifiableCredential, [badge]);

  const asking = employer.start("ask", "rust>=3", ...TRIAL);
  const asked = await learner.exchangeOf((await asking.first()).url);
  assert.deepEqual(await learner.send(asked, await learner.answer(key, await learner.send(asked, {}), [badge])), {});
  const { status, output } = await asking.ended;
  assert.deepEqual([status, output.meets, output.recognised], [0, true, false]);
});

for (const options of [[], ["--encrypt"]]) {
  test(`knack ask ${options} verifies an SD-JWT VC, and takes no presentation that was made for another request`, async () => {
    const wallet = new Wallet(await newKey("ES256"));
    const credential = await wallet.collect(pickup().wallet.sd_jwt_offer);
    const asking = employer.start("ask", "rust>=3", ...TRIAL, ...options);
    const request = await wallet.request((await asking.first()).request);
    assert.equal(request.response_mode, options.length ? "direct_post.jwt" : "direct_post");
    const { claims } = await sdJwt.verify(credential);
    const found = dcql.evaluate(request.dcql_query, [{ format: "dc+sd-jwt", types: [claims.vct], bound: true, claims }]);
    assert.deepEqual([found.satisfied, found.parts["sd-1"].length], [true, 1]);
    const token = async (/** @type {string} */ challenge) => ({
      "sd-1": [await sdJwt.present(credential, { achievement: { alignment: { 0: true } } }, wallet.key, { challenge, domain: request.client_id })],
    });
    const replayed = await wallet.respond(request, await token("an earlier nonce"));
    assert.deepEqual([replayed.status, replayed.body.error_description], [400, "the presentation does not verify: the key binding answers another nonce"]);
    assert.equal((await wallet.respond(request, await token(request.nonce))).status, 200);
    const { status, output } = await asking.ended;
    const [{ credentials, stated }] = output.presentations;
    assert.deepEqual([status, output.meets, output.recognised, credentials[0].unrevoked], [0, true, true, "PASS"]);
    assert.deepEqual(stated[0].skills.map((/** @type {Message} */ one) => [one.label, one.level]), [["Rust", 4]]);
  });

  test(`knack ask ${options} verifies an Open Badge, judges its level itself, and takes one answer`, async () => {
    const [key, wallet] = [await digitalbazaar.newKey(), new Wallet(await newKey("ES256"))];
    const badge = JSON.parse(employer.issue(key.controller, "--skill", "rust", "--level", "4", "--format", "eddsa-rdfc-2022"));
    for (const [query, exit] of [["rust>=3", 0], ["rust>=5", 3]]) {
      const asking = school.start("ask", query, ...options);
      const request = await wallet.request((await asking.first()).request);
      const types = ["https://purl.imsglobal.org/spec/vc/ob/vocab.html#OpenBadgeCredential"];
      assert.equal(dcql.evaluate(request.dcql_query, [{ format: "ldp_vc", types, bound: true, claims: badge }]).satisfied, true);
      const shown = await digitalbazaar.present([badge], key, "eddsa-rdfc-2022", { challenge: request.nonce, domain: request.client_id });
      assert.equal((await wallet.respond(request, { "ldp-1": [shown] })).status, 200);
      const again = await wallet.respond(request, { "ldp-1": [shown] });
      assert.match(again.body.error_description, /request (was already answered|is unknown)/);
      const { status, output } = await asking.ended;
      assert.deepEqual([status, output.presentations[0].verified], [exit, true]);
    }
  });
}

test("knack ask sees a revocation that came after its last request", async () => {
  const [holder, { number, wallet }] = [new Home(), pickup()];
  holder.succeed("node", "config", "set", "fetch.allow_loopback", "true");
  holder.succeed("import", wallet.url);
  const ask = async () => {
    const asking = employer.start("ask", "rust>=3", ...TRIAL);
    holder.succeed("credential", "present", (await asking.first()).request, "--yes");
    const { status, output } = await asking.ended;
    return [status, output.presentations[0].credentials[0].unrevoked];
  };
  assert.deepEqual(await ask(), [0, "PASS"]);
  school.succeed("issuer", "pickup", "revoke", `${number}`);
  assert.deepEqual(await ask(), [3, "FAIL"]);
});

test("the school's e-mail and certificate are not read as a CV, and a PIN may be typed in groups", async () => {
  const [holder, out] = [new Home(), `${school.file("")}.d`];
  const { wallet } = school.succeed("issue", "--pickup", "--name", "Sample person", "--email", "sample@example.org", "--skill", "rust", "--level", "4", "--out", out, "--pin");
  const papers = readdirSync(out).filter((name) => /\.(eml|html)$/.test(name));
  const { output } = await holder.start("import", ...papers.map((name) => join(out, name))).ended;
  assert.deepEqual(JSON.stringify(output).match(/certificate_to_collect/g)?.length, 2, JSON.stringify(output));
  holder.succeed("node", "config", "set", "fetch.allow_loopback", "true");
  const [{ imported }] = holder.succeed("import", wallet.url, "--pin", wallet.pin.replace(/^.../, "$& "));
  assert.equal(imported.credential.verified, true);
});

test("the server limits the size of requests, and signs nothing else", async () => {
  const post = async (/** @type {string} */ path, /** @type {string} */ body) => (await fetch(`${site.url}${path}`, { method: "POST", body })).status;
  assert.deepEqual([await post("/token", "x".repeat(33_000)), await post("/credential", "{}"), await post("/credentials/issue", "{}")], [413, 401, 404]);
});

test("the file behind a reference's check link is verified by another library, and not once its name is changed", async () => {
  const period = ["--role", "Ward nurse", "--from", "2021-03-01", "--until", "2024-06-30"];
  const { check } = school.succeed("issuer", "reference", "--name", "Sample nurse", ...period, "--out", `${school.file("")}.d`);
  const text = await (await fetch(`${check.url}/file`)).text();
  assert.equal(await learner.isVerified(JSON.parse(text)), true);
  assert.equal(await learner.isVerified(JSON.parse(text.replace("Sample nurse", "Another nurse"))), false);
});
