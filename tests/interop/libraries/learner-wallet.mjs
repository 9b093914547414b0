// The libraries with which the Learner Credential Wallet signs and verifies, and the requests that it sends.
import { DataIntegrityProof } from "@digitalcredentials/data-integrity";
import { Ed25519Signature2020 } from "@digitalcredentials/ed25519-signature-2020";
import { Ed25519VerificationKey2020 } from "@digitalcredentials/ed25519-verification-key-2020";
import { cryptosuite } from "@digitalcredentials/eddsa-rdfc-2022-cryptosuite";
import { securityLoader } from "@digitalcredentials/security-document-loader";
import * as vc from "@digitalcredentials/vc";

/** @typedef {any} Message A JSON message of VCALM. */

const documentLoader = securityLoader({ fetchRemoteContexts: false }).build();

/**
 * Whether the signature and the dates hold. The library leaves the status to its caller.
 * @param {object} credential
 */
export async function isVerified(credential) {
  const options = { suite: new DataIntegrityProof({ cryptosuite }), documentLoader, checkStatus: async () => ({ verified: true }) };
  return (await vc.verifyCredential({ credential: structuredClone(credential), ...options })).verified;
}

export async function newProfile() {
  const key = await Ed25519VerificationKey2020.generate();
  key.controller = `did:key:${key.fingerprint()}`;
  key.id = `${key.controller}#${key.fingerprint()}`;
  return key;
}

/**
 * The exchange that an interaction URL names, if any.
 * @param {string} url
 */
export async function exchangeOf(url) {
  const response = await fetch(url, { headers: { Accept: "application/json" } });
  return /** @type {Message} */ (await response.json()).protocols?.vcapi;
}

/**
 * @param {string} exchange
 * @param {object} message
 * @returns {Promise<Message>}
 */
export async function send(exchange, message) {
  const response = await fetch(exchange, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(message) });
  return response.json();
}

/**
 * The message that answers a presentation request with DID authentication.
 * @param {Message} key
 * @param {Message} request
 * @param {object[]} [verifiableCredential]
 */
export async function answer(key, { verifiablePresentationRequest: { challenge, domain } }, verifiableCredential) {
  const presentation = await vc.createPresentation({ holder: key.controller, verifiableCredential, verify: false });
  const suite = new Ed25519Signature2020({ signer: key.signer() });
  return { verifiablePresentation: await vc.signPresentation({ presentation, challenge, domain, documentLoader, suite }) };
}
