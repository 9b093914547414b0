// @openid4vc/*, the OpenWallet Foundation's implementation of OpenID4VCI and OpenID4VP: as a wallet, an issuer and a verifier.
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";

import * as oauth2 from "@openid4vc/oauth2";
import { Openid4vciClient, Openid4vciIssuer } from "@openid4vc/openid4vci";
import { Openid4vpClient, Openid4vpVerifier } from "@openid4vc/openid4vp";
import * as jose from "jose";

import { keyOf } from "./jose.mjs";

/** @typedef {{alg: string, did: string, kid: string, publicJwk: Message, privateJwk: Message}} Key */
/** @typedef {any} Message A message of the protocols, which the libraries validate. */

oauth2.setGlobalConfig({ allowInsecureUrls: true });
const PRE_AUTHORIZED = oauth2.preAuthorizedCodeGrantIdentifier;

/**
 * The cryptography that the libraries leave to their user.
 * @param {Key} key
 * @param {Message} [decryptionJwk]
 * @returns {Message}
 */
function callbacks(key, decryptionJwk) {
  return {
    fetch,
    hash: (/** @type {Uint8Array} */ data, /** @type {string} */ alg) => createHash(alg.replace("-", "")).update(data).digest(),
    generateRandom: randomBytes,
    clientAuthentication: oauth2.clientAuthenticationAnonymous(),
    signJwt: async (/** @type {Message} */ _, /** @type {Message} */ { header, payload }) => ({
      jwt: await new jose.SignJWT(payload).setProtectedHeader(header).sign(await jose.importJWK(key.privateJwk, key.alg)),
      signerJwk: key.publicJwk,
    }),
    verifyJwt: async (/** @type {Message} */ signer, /** @type {Message} */ { compact }) => {
      const signerJwk = signer.method === "did" ? await keyOfMethod(signer.didUrl) : signer.publicJwk;
      await jose.compactVerify(compact, await jose.importJWK(signerJwk, signer.alg));
      return { verified: true, signerJwk };
    },
    encryptJwe: async (/** @type {Message} */ { alg, enc, publicJwk, apu, apv }, /** @type {string} */ data) => ({
      jwe: await new jose.CompactEncrypt(Buffer.from(data))
        .setProtectedHeader({ alg, enc, kid: publicJwk.kid })
        .setKeyManagementParameters({ apu: Buffer.from(apu ?? "", "base64url"), apv: Buffer.from(apv ?? "", "base64url") })
        .encrypt(await jose.importJWK(publicJwk, alg)),
      encryptionJwk: publicJwk,
    }),
    decryptJwe: async (/** @type {string} */ jwe, /** @type {Message} */ { jwk }) => {
      const { plaintext } = await jose.compactDecrypt(jwe, await jose.importJWK(decryptionJwk, "ECDH-ES"));
      return { decrypted: true, decryptionJwk: jwk, payload: Buffer.from(plaintext).toString() };
    },
  };
}

/** @param {string} url */
async function keyOfMethod(url) {
  const { kty, crv, x, y } = await keyOf(url);
  return { kty, crv, x, y };
}

/** A wallet with one key. Each step of OpenID4VCI is a method, so that a test can repeat one. */
export class Wallet {
  /** @param {Key} key */
  constructor(key) {
    this.key = key;
    /** @type {Message} */
    this.vci = new Openid4vciClient({ callbacks: callbacks(key) });
    /** @type {Message} */
    this.vp = new Openid4vpClient({ callbacks: callbacks(key) });
  }

  /** @param {string} link */
  async offer(link) {
    const credentialOffer = await this.vci.resolveCredentialOffer(link);
    const issuerMetadata = await this.vci.resolveIssuerMetadata(credentialOffer.credential_issuer);
    return { credentialOffer, issuerMetadata, credentialConfigurationId: credentialOffer.credential_configuration_ids[0] };
  }

  /**
   * @param {Message} offer
   * @param {string} [txCode]
   */
  async token(offer, txCode) {
    return (await this.vci.retrievePreAuthorizedCodeAccessTokenFromOffer({ ...offer, txCode })).accessTokenResponse.access_token;
  }

  /**
   * @param {Message} offer
   * @param {"jwk" | "did"} [method]
   */
  async proof(offer, method = "jwk") {
    const { c_nonce: nonce } = await this.vci.requestNonce(offer);
    const { alg, publicJwk, kid: didUrl } = this.key;
    const signer = method === "jwk" ? { method, alg, publicJwk } : { method, alg, didUrl };
    return (await this.vci.createCredentialRequestJwtProof({ ...offer, nonce, signer })).jwt;
  }

  /**
   * @param {Message} offer
   * @param {string} accessToken
   * @param {string} proof
   */
  async credential(offer, accessToken, proof) {
    const { credentialResponse } = await this.vci.retrieveCredentials({ ...offer, accessToken, proofs: { jwt: [proof] } });
    return credentialResponse.credentials[0].credential;
  }

  /**
   * @param {string} link
   * @param {{txCode?: string, method?: "jwk" | "did"}} [options]
   */
  async collect(link, { txCode, method } = {}) {
    const offer = await this.offer(link);
    return this.credential(offer, await this.token(offer, txCode), await this.proof(offer, method));
  }

  /**
   * The request behind a link, with its signature verified.
   * @param {string} link
   */
  async request(link) {
    const { params } = this.vp.parseOpenid4vpAuthorizationRequest({ authorizationRequest: link });
    const options = { authorizationRequestPayload: params, responseMode: { type: "direct_post" } };
    return (await this.vp.resolveOpenId4vpAuthorizationRequest(options)).authorizationRequestPayload;
  }

  /**
   * Posts a `vp_token`; gives the verifier's status and body.
   * @param {Message} authorizationRequestPayload
   * @param {object} token
   */
  async respond(authorizationRequestPayload, token) {
    const serverMetadata = {
      authorization_signing_alg_values_supported: [],
      authorization_encryption_alg_values_supported: ["ECDH-ES"],
      authorization_encryption_enc_values_supported: ["A256GCM"],
    };
    const isEncrypted = authorizationRequestPayload.response_mode === "direct_post.jwt";
    const created = await this.vp.createOpenid4vpAuthorizationResponse({
      authorizationRequestPayload,
      authorizationResponsePayload: { vp_token: token },
      jarm: isEncrypted ? { encryption: { nonce: "wallet" }, serverMetadata } : undefined,
    });
    const { response } = await this.vp.submitOpenid4vpAuthorizationResponse({ authorizationRequestPayload, ...created });
    return { status: response.status, body: await response.json() };
  }
}

/**
 * A server on loopback that does not keep the tests from ending. An object is sent as JSON, and a text as a request object.
 * @param {(path: string, body: string, request: Message) => Promise<object | string | undefined>} answer
 */
async function serve(answer) {
  const server = createServer(async (request, response) => {
    let body = "";
    for await (const part of request) body += part;
    const headers = new Headers(/** @type {Message} */ (request.headers));
    const [status, answered] = await answer(request.url ?? "", body, { method: request.method, url: `${url}${request.url}`, headers }).then(
      (found) => [found === undefined ? 404 : 200, found ?? {}],
      (error) => [400, error.errorResponse ?? { error: "invalid_request", error_description: error.message }],
    );
    const isText = typeof answered === "string";
    response.writeHead(status, { "content-type": isText ? "application/oauth-authz-req+jwt" : "application/json" });
    response.end(isText ? answered : JSON.stringify(answered));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const url = `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}`;
  return url;
}

/**
 * Offers one credential, below a path as tenants of a platform do. Gives the link.
 * @param {Key} key
 * @param {object} configuration
 * @param {(signer: Message) => Promise<object | string>} sign Makes the credential for the key of a verified proof.
 * @param {string} [txCode]
 */
export async function offerCredential(key, configuration, sign, txCode) {
  /** @type {Message[]} */
  const [issuer, server] = [new Openid4vciIssuer({ callbacks: callbacks(key) }), new oauth2.Oauth2AuthorizationServer({ callbacks: callbacks(key) })];
  const [code, nonce] = [randomBytes(16).toString("hex"), randomBytes(16).toString("hex")];
  let bearer = "";
  const origin = await serve(async (path, body, request) => {
    if (path === "/.well-known/openid-credential-issuer/academy") return credentialIssuer;
    if (path === "/.well-known/oauth-authorization-server/academy") return authorizationServerMetadata;
    if (path === "/offer") return credentialOfferObject;
    if (path === "/nonce") return issuer.createNonceResponse({ cNonce: nonce });
    if (path === "/token") {
      const parsed = server.parseAccessTokenRequest({ accessTokenRequest: Object.fromEntries(new URLSearchParams(body)), request });
      const expected = { expectedPreAuthorizedCode: code, expectedTxCode: txCode };
      await server.verifyPreAuthorizedCodeAccessTokenRequest({ ...parsed, ...expected, request, authorizationServerMetadata });
      const signer = { method: "jwk", alg: key.alg, publicJwk: key.publicJwk };
      const token = await server.createAccessTokenResponse({ audience: id, authorizationServer: id, subject: code, expiresInSeconds: 60, signer });
      bearer = `Bearer ${token.access_token}`;
      return token;
    }
    if (path !== "/credential" || request.headers.get("authorization") !== bearer) return undefined;
    const credentialRequest = issuer.parseCredentialRequest({ issuerMetadata, credentialRequest: JSON.parse(body) });
    const proof = await issuer.verifyCredentialRequestJwtProof({ issuerMetadata, jwt: credentialRequest.proofs.jwt[0], expectedNonce: nonce });
    const credentials = [{ credential: await sign(proof.signer) }];
    return (await issuer.createCredentialResponse({ credentialRequest, credentials })).credentialResponse;
  });
  const id = `${origin}/academy`;
  const credentialIssuer = issuer.createCredentialIssuerMetadata({
    credential_issuer: id,
    credential_endpoint: `${origin}/credential`,
    nonce_endpoint: `${origin}/nonce`,
    display: [{ name: "Sample Academy" }],
    credential_configurations_supported: { sample: { credential_metadata: { display: [{ name: "Sample badge" }] }, ...configuration } },
  });
  const authorizationServerMetadata = server.createAuthorizationServerMetadata({
    issuer: id,
    token_endpoint: `${origin}/token`,
    grant_types_supported: [PRE_AUTHORIZED],
    "pre-authorized_grant_anonymous_access_supported": true,
  });
  const issuerMetadata = {
    originalDraftVersion: "V1",
    credentialIssuer,
    authorizationServers: [authorizationServerMetadata],
    knownCredentialConfigurations: issuer.getKnownCredentialConfigurationsSupported(credentialIssuer),
  };
  const { credentialOffer, credentialOfferObject } = await issuer.createCredentialOffer({
    issuerMetadata,
    credentialConfigurationIds: ["sample"],
    credentialOfferUri: txCode ? undefined : `${origin}/offer`,
    grants: { [PRE_AUTHORIZED]: { "pre-authorized_code": code, tx_code: txCode ? { length: txCode.length } : undefined } },
  });
  return credentialOffer;
}

/**
 * Asks for one presentation. Gives the link, what it must be bound to, and `responses`, which gains each response that the library accepts.
 * @param {Key} key
 * @param {object} query
 * @param {{signed?: boolean, encrypted?: boolean, x5c?: string[]}} [options]
 */
export async function requestPresentation(key, query, { signed = true, encrypted = false, x5c } = {}) {
  const { privateKey, publicKey } = await jose.generateKeyPair("ECDH-ES", { extractable: true });
  const verifierCallbacks = callbacks(key, await jose.exportJWK(privateKey));
  /** @type {Message} */
  const verifier = new Openid4vpVerifier({ callbacks: verifierCallbacks });
  /** @type {Message[]} */
  const responses = [];
  const origin = await serve(async (path, body) => {
    if (path === "/request") return created.jar.authorizationRequestJwt;
    const authorizationResponse = Object.fromEntries(new URLSearchParams(body));
    const options = { authorizationResponse, authorizationRequestPayload, callbacks: verifierCallbacks };
    responses.push(authorizationResponse.error ? authorizationResponse : (await verifier.parseOpenid4vpAuthorizationResponse(options)).dcql.presentations);
    return { redirect_uri: `${origin}/done` };
  });
  const hash = x5c && createHash("sha256").update(Buffer.from(x5c[0], "base64")).digest("base64url");
  const named = hash ? `x509_hash:${hash}` : `decentralized_identifier:${key.did}`;
  const jwks = { keys: [{ ...(await jose.exportJWK(publicKey)), kid: "response", alg: "ECDH-ES", use: "enc" }] };
  const authorizationRequestPayload = {
    client_id: signed ? named : `redirect_uri:${origin}/response`,
    response_type: "vp_token",
    response_mode: encrypted ? "direct_post.jwt" : "direct_post",
    response_uri: `${origin}/response`,
    nonce: randomBytes(16).toString("hex"),
    state: "state & more",
    dcql_query: query,
    client_metadata: { client_name: "Sample Clinic", vp_formats_supported: { "dc+sd-jwt": {}, ldp_vc: {} }, ...(encrypted && { jwks }) },
  };
  const jwtSigner = x5c ? { method: "x5c", alg: key.alg, x5c } : { method: "did", alg: key.alg, didUrl: key.kid };
  const jar = signed ? { requestUri: `${origin}/request`, jwtSigner, expiresInSeconds: 300 } : undefined;
  const created = await verifier.createOpenId4vpAuthorizationRequest({ authorizationRequestPayload, jar });
  const binding = { challenge: authorizationRequestPayload.nonce, domain: authorizationRequestPayload.client_id };
  return { link: created.authorizationRequest, binding, responses };
}
