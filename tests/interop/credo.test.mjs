// Credo collects from `knack node serve wallets`, and answers `knack ask`.
import assert from "node:assert/strict";
import { after, test } from "node:test";

import { Home } from "./knack.mjs";
import { newWallet } from "./libraries/credo.mjs";

/** @typedef {any} Message */

const school = new Home();
school.succeed("node", "config", "set", "issuer.name", "Sample School");
school.succeed("node", "config", "set", "fetch.allow_loopback", "true");
const server = school.start("node", "serve", "wallets", "--public-url", "http://127.0.0.1:0");
await server.first();
after(() => server.stop());

let people = 0;
/** @param {...string} skills */
function pickup(...skills) {
  const options = ["--name", `Sample person ${++people}`, "--level", "4", "--out", `${school.file("")}.d`];
  return school.succeed("issue", "--pickup", ...options, ...skills.flatMap((skill) => ["--skill", skill])).wallet;
}

/**
 * The exit code of `knack ask`, and the skills that arrived with their levels.
 * @param {{answer: (link: string) => Promise<boolean>}} wallet
 * @param {...string} question
 */
async function ask(wallet, ...question) {
  const asking = school.start("ask", ...question);
  await wallet.answer((await asking.first()).request).catch((error) => asking.stop().then(() => Promise.reject(error)));
  const { status, output } = await asking.ended;
  const stated = (output.presentations ?? []).flatMap((/** @type {Message} */ one) => one.stated[0].skills);
  return [status, ...stated.map((/** @type {Message} */ one) => `${one.label} ${one.level}`)];
}

for (const [binding, curve] of /** @type {const} */ ([["jwk", "P-256"], ["did:key", "P-256"], ["did:key", "Ed25519"], ["did:jwk", "P-256"]])) {
  test(`bound by ${binding} on ${curve}, Credo keeps a certificate and shows the one skill that is asked for`, async () => {
    const [wallet, links] = [await newWallet(binding, curve), pickup("sql", "rust")];
    const { compact, payload } = await wallet.collect(links.sd_jwt_offer);
    assert.deepEqual([Object.keys(payload.cnf), payload.cnf.kid], [[wallet.kid ? "kid" : "jwk"], wallet.kid]);
    assert.deepEqual(await ask(wallet, "rust>=3"), [0, "Rust 4"]);
    assert.equal((await wallet.collect(links.sd_jwt_offer)).compact, compact);
    await assert.rejects((await newWallet(binding, curve)).collect(links.sd_jwt_offer), /already collected/);
  });
}

test("what Credo holds meets only the queries that it should", async () => {
  const wallet = await newWallet("jwk");
  await wallet.collect(pickup("sql", "rust").sd_jwt_offer);
  assert.deepEqual(await ask(wallet, "rust>=3 AND sql>=4", "--encrypt"), [0, "Rust 4", "SQL 4"]);
  assert.deepEqual(await ask(wallet, "python OR sql"), [0, "SQL 4"]);
  for (const query of ["rust>=5", "python"]) assert.deepEqual(await ask(wallet, query), [5], query);
  // DCQL cannot express the issuer, so Credo sends the credential and the verifier judges it.
  assert.deepEqual(await ask(wallet, `rust>=3 AND issuer:${new Home().did}`), [3, "Rust 4"]);
});

test("Credo has no proof suite for the Open Badge, which leaves the link good for the SD-JWT VC", async () => {
  const [wallet, links] = [await newWallet("did:key", "Ed25519"), pickup("rust")];
  await assert.rejects(wallet.collect(links.ldp_offer), /but one of '' was expected/);
  await wallet.collect(links.sd_jwt_offer);
  assert.deepEqual(await ask(wallet, "rust>=3"), [0, "Rust 4"]);
});
