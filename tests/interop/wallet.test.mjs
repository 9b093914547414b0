// `knack` as a wallet: it collects from other people's issuers, and answers their verifiers.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { test } from "node:test";

import { Home } from "./knack.mjs";
import * as digitalbazaar from "./libraries/digitalbazaar.mjs";
import { newKey } from "./libraries/jose.mjs";
import { offerCredential, requestPresentation } from "./libraries/openid4vc.mjs";
import * as sdJwt from "./libraries/sd-jwt.mjs";

/** @typedef {any} Message */

const [academy, clinic, signer] = [await newKey("ES256"), await newKey("ES256"), await digitalbazaar.newKey()];
const CONTEXTS = [digitalbazaar.CONTEXT_V2, digitalbazaar.CONTEXT_OPEN_BADGES];
const TYPES = ["VerifiableCredential", "OpenBadgeCredential"];
const VCT = "https://academy.example/diploma";
const DIPLOMA = { credentials: [{ id: "diploma", format: "dc+sd-jwt", meta: { vct_values: [VCT] }, claims: [{ path: ["degree"] }] }] };
const BADGE = { credentials: [{ id: "badge", format: "ldp_vc", meta: { type_values: [["https://purl.imsglobal.org/spec/vc/ob/vocab.html#OpenBadgeCredential"]] } }] };

function holder() {
  const home = new Home();
  home.succeed("node", "config", "set", "fetch.allow_loopback", "true");
  return home;
}

/**
 * @param {string} method
 * @param {string} alg
 */
function binding(method, alg) {
  return { cryptographic_binding_methods_supported: [method], proof_types_supported: { jwt: { proof_signing_alg_values_supported: [alg] } } };
}

/** @param {string} [subject] Whom the badge is about, if not the holder of the proof. */
function offerBadge(subject) {
  const configuration = { format: "ldp_vc", credential_definition: { "@context": CONTEXTS, type: TYPES }, ...binding("did:key", "EdDSA") };
  const alignment = [{ type: ["Alignment"], targetName: "Rust", targetUrl: "https://academy.example/skills/rust" }];
  const achievement = { id: "urn:example:course", type: ["Achievement"], name: "Systems course", description: "Sample", criteria: { narrative: "Sample" }, alignment };
  return offerCredential(academy, configuration, ({ didUrl }) => {
    const credentialSubject = { id: subject ?? didUrl.split("#")[0], type: ["AchievementSubject"], achievement };
    const badge = { "@context": CONTEXTS, id: "urn:example:badge", type: TYPES, issuer: { id: signer.controller, type: ["Profile"] }, validFrom: "2026-01-01T00:00:00Z", credentialSubject };
    return digitalbazaar.issue(badge, signer, "eddsa-rdfc-2022");
  });
}

/**
 * @param {string} method
 * @param {string} alg
 * @param {string} [txCode]
 */
function offerDiploma(method, alg, txCode) {
  const sign = (/** @type {Message} */ { publicJwk, didUrl }) => {
    const cnf = didUrl ? { kid: didUrl } : { jwk: publicJwk };
    return sdJwt.issue({ vct: VCT, cnf, degree: "Nursing", family_name: "Sample" }, { _sd: ["degree", "family_name"] }, academy);
  };
  return offerCredential(academy, { format: "dc+sd-jwt", vct: VCT, ...binding(method, alg) }, sign, txCode);
}

test("a badge from another issuer's software is published, found and verified by an employer's node", async () => {
  const [ada, employer] = [holder(), new Home()];
  const { status, output } = await ada.start("import", await offerBadge()).ended;
  assert.deepEqual([status, output[0].imported.credential.verified], [0, true]);
  employer.succeed("trust", "add", signer.controller);
  const first = await ada.up();
  const second = await employer.up(first.address);
  await ada.ask("publish", "--for", "1h", "--present", "anyone");
  let results = [];
  for (const end = Date.now() + 30_000; results.length === 0 && Date.now() < end; ) ({ results } = await employer.ask("query", "rust", "--deadline", "3s"));
  assert.deepEqual(results.map((/** @type {Message} */ one) => [one.holder, one.verified, one.recognised, one.checks[0].issuer]), [[ada.did, true, true, signer.controller]]);
  await Promise.all([first.stop(), second.stop()]);

  for (const options of [{ signed: false }, { encrypted: true }]) {
    const { link, binding, responses } = await requestPresentation(clinic, BADGE, options);
    assert.equal((await ada.start("credential", "present", link, "--yes").ended).status, 0);
    assert.deepEqual(await digitalbazaar.verifyPresentation(responses[0].badge[0], binding), { verified: true, why: undefined });
  }
});

for (const [alg, encrypted, take, present] of /** @type {const} */ ([["EdDSA", false, "import", ["credential", "present"]], ["ES256", true, "join", ["join"]]])) {
  test(`an SD-JWT VC for an ${alg} key is collected with its PIN, and shown in part after consent`, async () => {
    const [ada, offer] = [holder(), await offerDiploma("jwk", alg, "4711")];
    const collect = async (/** @type {string[]} */ ...pin) => (await ada.start(take, offer, ...pin).ended).output;
    assert.deepEqual([(await collect()).error.code, (await collect("--pin", "1234")).error.code], ["pin_needed", "pin_wrong"]);
    assert.equal((await collect("--pin", "4711"))[0].imported.credential.verified, true);

    const { link, binding, responses } = await requestPresentation(clinic, DIPLOMA, { encrypted });
    const preview = await ada.start(...present, link).ended;
    assert.deepEqual([preview.status, preview.output.credentials[0].claims, responses, ada.succeed("credential", "disclosures")], [4, ["degree: Nursing"], [], []]);
    const { status, output } = await ada.start(...present, link, "--yes").ended;
    assert.deepEqual([status, new URL(output.redirect_uri).pathname], [0, "/done"]);
    const shown = await sdJwt.verify(responses[0].diploma[0], { challenge: binding.challenge });
    assert.deepEqual([shown.claims.degree, shown.claims.family_name, shown.binding?.aud], ["Nursing", undefined, binding.domain]);
    assert.match(JSON.stringify(ada.succeed("consent", "recipients")), /127\.0\.0\.1:\d+ \(Sample Clinic\)/);
  });
}

test("a verifier with a certificate is answered, and one who signs with another key is not", async () => {
  const ada = holder();
  assert.equal((await ada.start("import", await offerDiploma("did:jwk", "ES256")).ended).status, 0);
  const pem = createPrivateKey({ key: clinic.privateJwk, format: "jwk" }).export({ type: "pkcs8", format: "pem" });
  const certificate = execFileSync("openssl", ["req", "-new", "-x509", "-subj", "/CN=Sample Clinic", "-key", ada.file(pem)]);
  const x5c = [new X509Certificate(certificate).raw.toString("base64")];
  const honest = await requestPresentation(clinic, DIPLOMA, { x5c });
  assert.equal((await ada.start("credential", "present", honest.link, "--yes").ended).status, 0);
  assert.equal(honest.responses[0].diploma.length, 1);
  for (const options of [{ x5c }, {}]) {
    const forged = await requestPresentation({ ...clinic, privateJwk: academy.privateJwk }, DIPLOMA, options);
    const { status, output } = await ada.start("credential", "present", forged.link, "--yes").ended;
    assert.deepEqual([status, output.error.code, forged.responses], [3, "request_not_authentic", []]);
  }
});

test("a holder who has nothing that fits sends nothing, and can decline", async () => {
  const [ada, { link, responses }] = [holder(), await requestPresentation(clinic, DIPLOMA)];
  assert.deepEqual([(await ada.start("credential", "present", link, "--yes").ended).output.error.code, responses], ["request_unanswerable", []]);
  assert.equal((await ada.start("credential", "present", link, "--decline").ended).status, 0);
  assert.deepEqual(responses, [{ error: "access_denied", state: "state & more" }]);
});

test("a credential that cannot be stored is kept as a file, since its issuer sends it once", async () => {
  const ada = holder();
  const { status, output } = await ada.start("import", await offerBadge(clinic.did)).ended;
  const [, file] = output[0].refused.reason.message.match(/kept as (.+)$/);
  assert.deepEqual([status, ada.run("verify", "--offline", file).status], [3, 0]);
});

/**
 * The URL of a server on loopback that gives one response to every request.
 * @param {number} status
 * @param {Record<string, string>} headers
 * @param {string} [body]
 */
async function always(status, headers, body) {
  const server = createServer((_, response) => response.writeHead(status, headers).end(body));
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${/** @type {Message} */ (server.address()).port}/`;
}

test("an offer's URI may redirect, but only to what may be fetched", async () => {
  const [ada, offer] = [holder(), String(new URL(await offerBadge()).searchParams.get("credential_offer_uri"))];
  const via = async (/** @type {string} */ location) => {
    const query = new URLSearchParams({ credential_offer_uri: await always(302, { location }) });
    return (await ada.start("import", `openid-credential-offer://?${query}`).ended).output;
  };
  // This is the offer's server too, but by an address that is not loopback.
  assert.match((await via(offer.replace("127.0.0.1", "0.0.0.0"))).error.message, /redirects to what is not fetched/);
  assert.match((await via("/")).error.message, /redirects more than \d+ times/);
  assert.equal((await via(offer))[0].imported.credential.verified, true);
});

test("an unsigned request object, as walt.id's verifier serves it, counts as the same request by value", async () => {
  const ada = holder();
  assert.equal((await ada.start("import", await offerDiploma("jwk", "ES256")).ended).status, 0);
  const { link, binding, responses } = await requestPresentation(clinic, DIPLOMA, { signed: false });
  /** @type {Message} */
  const claims = Object.fromEntries(new URL(link).searchParams);
  // walt.id writes every default.
  const defaults = { multiple: false, require_cryptographic_holder_binding: true };
  Object.assign(claims, { dcql_query: { credentials: [{ ...DIPLOMA.credentials[0], ...defaults }] }, client_metadata: JSON.parse(claims.client_metadata) });
  const encoded = (/** @type {object} */ part) => Buffer.from(JSON.stringify(part)).toString("base64url");
  const token = (/** @type {object} */ payload, alg = "none") => `${encoded({ alg, typ: "oauth-authz-req+jwt" })}.${encoded(payload)}.`;
  const present = async (/** @type {string} */ object, client_id = binding.domain) => {
    const query = new URLSearchParams({ client_id, request_uri: await always(200, {}, object) });
    const { status, output } = await ada.start("credential", "present", `openid4vp://authorize?${query}`, "--yes").ended;
    return output.error?.code ?? status;
  };
  const client_id = `decentralized_identifier:${clinic.did}`;
  for (const form of [(/** @type {object} */ payload) => JSON.stringify(payload, null, 4), token]) {
    const refusals = [
      await present(form({ ...claims, client_id }), client_id),
      await present(form({ ...claims, response_uri: `${claims.response_uri}/other` })),
      await present(form(claims), `${binding.domain}/other`),
    ];
    assert.deepEqual([refusals, responses], [Array(3).fill("request_not_authentic"), []]);
    assert.equal(await present(form(claims)), 0);
    assert.equal((await sdJwt.verify(responses.pop().diploma[0], { challenge: binding.challenge })).binding?.aud, binding.domain);
  }
  assert.equal(await present(token(claims, "ES256")), "request_not_authentic");
});
