// Blockcerts v3 and did:ebsi, against servers on loopback that answer as the Esplora API, Ethereum's JSON-RPC and the EBSI DID
// Registry API are documented to. The credentials are made by `jsonld`, `cborg`, `jose` and `@noble`. All names are sample data.
import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {createHash, randomBytes} from 'node:crypto';
import {appendFileSync, readdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';

import {secp256k1} from '@noble/curves/secp256k1.js';
import {ripemd160} from '@noble/hashes/legacy.js';
import {keccak_256} from '@noble/hashes/sha3.js';
import {encode as base58} from 'base58-universal';
import {encode as cbor} from 'cborg';
import {exportJWK, generateKeyPair, SignJWT} from 'jose';
import jsonld from 'jsonld';

import {NOT_VERIFIED} from './knack.mjs';
import {outcome, serve, verifyOnline} from './servers.mjs';

const server = await serve();
const {origin, pages} = server;
/** @param {...Uint8Array} parts */
const sha256 = (...parts) => createHash('sha256').update(Buffer.concat(parts)).digest();
/** @param {Uint8Array} bytes */
const hex = bytes => Buffer.from(bytes).toString('hex');

const V1 = 'https://www.w3.org/2018/credentials/v1';
/** @type {Record<string, string>} */
const CONTEXTS = {[V1]: 'credentials-v1', 'https://w3id.org/blockcerts/v3': 'blockcerts-v3'};
/** @param {string} documentUrl */
const documentLoader = documentUrl => {
  const file = new URL(`../../protocol/credentials/src/rdf/contexts/${CONTEXTS[documentUrl]}.json`, import.meta.url);
  return {documentUrl, document: JSON.parse(readFileSync(file, 'utf8'))};
};

const secret = secp256k1.utils.randomSecretKey();
const [compressed, uncompressed] = [true, false].map(form => secp256k1.getPublicKey(secret, form));
const versioned = Buffer.from([0, ...ripemd160(sha256(compressed))]);
const BITCOIN = base58(Buffer.concat([versioned, sha256(sha256(versioned)).subarray(0, 4)]));
const ETHEREUM = `0x${hex(keccak_256(uncompressed.subarray(1)).subarray(12))}`;
const MULTIKEY = `z${base58(Buffer.from([0xe7, 1, ...compressed]))}`;
const BLOCK_TIME = Date.parse('2024-06-01T00:00:00Z') / 1000;

const ethereum = new Map();
pages.set('/rpc', (/** @type {any} */ {id, method, params}) =>
  ({jsonrpc: '2.0', id, result: ethereum.get(`${method} ${params[0]}`) ?? null}));

/** The URL of a new issuer profile. Its logo makes it larger than a DID document may be. */
function profile(members = {}) {
  const path = `/${hex(randomBytes(8))}.json`;
  const publicKey = [{id: `ecdsa-koblitz-pubkey:${BITCOIN}`, created: '2020-01-01T00:00:00Z'}];
  pages.set(path, {type: 'Profile', id: origin + path, image: 'A'.repeat(100_000), publicKey, ...members});
  return origin + path;
}

/** @typedef {{issuer?: string, chain?: 'btc' | 'eth' | 'mock', senders?: string[], data?: Buffer, confirmed?: boolean}} Anchoring */

/** A Blockcert, and its transaction on the servers. @param {Anchoring} how */
async function blockcert({issuer = profile(), chain = 'btc', senders, data, confirmed = true} = {}) {
  const credential = {
    '@context': Object.keys(CONTEXTS),
    id: 'urn:uuid:11111111-1111-4111-8111-111111111111',
    type: ['VerifiableCredential', 'BlockcertsCredential'],
    issuer,
    issuanceDate: '2024-05-31T00:00:00Z',
    credentialSubject: {
      name: 'Sample Person',
      description: {'@value': 'لحام', '@language': 'ar', '@direction': 'rtl'},
      claim: {name: 'Welding', criteria: 'Passed the test'},
    },
    display: {contentMediaType: 'text/html', content: '<b>Welding</b>'},
  };
  const target = sha256(Buffer.from(await jsonld.canonize(credential, {documentLoader, safe: false})));
  const [left, right, id] = [randomBytes(32), randomBytes(32), hex(randomBytes(32))];
  const root = sha256(sha256(left, target), right);
  const held = hex(data ?? root);
  if(chain === 'btc') {
    pages.set(`/esplora/tx/${id}`, {
      txid: id,
      vin: (senders ?? [BITCOIN]).map(address => ({prevout: {scriptpubkey_address: address}})),
      vout: [{scriptpubkey: `6a20${held}`, scriptpubkey_type: 'op_return', value: 0}],
      status: confirmed ? {confirmed, block_height: 1, block_time: BLOCK_TIME} : {confirmed},
    });
  } else {
    const blockHash = `0x${hex(randomBytes(32))}`;
    const sent = {hash: `0x${id}`, blockHash, chainId: '0x1', from: senders?.[0] ?? ETHEREUM, input: `0x${held}`};
    ethereum.set(`eth_getTransactionByHash 0x${id}`, sent);
    ethereum.set(`eth_getBlockByHash ${blockHash}`, {hash: blockHash, timestamp: `0x${BLOCK_TIME.toString(16)}`});
  }
  const anchor = {btc: [[0, 0], [1, 1], [2, cbor(id)]], eth: [[0, 1], [1, 1], [2, cbor(`0x${id}`)]], mock: [[0, -1]]};
  const path = [[0, cbor(hex(left))], [1, cbor(hex(right))]];
  const proofValue = `z${base58(cbor([[3, path], [0, cbor(hex(root))], [1, cbor(hex(target))], [2, [anchor[chain]]]]))}`;
  const proof = {type: 'MerkleProof2019', proofValue, proofPurpose: 'assertionMethod', verificationMethod: `${issuer}#1`};
  return {...credential, proof};
}

function configured() {
  const home = server.home();
  for(const [key, path] of Object.entries({bitcoin: '/esplora/', ethereum: '/rpc', ebsi: '/did-registry/v5/identifiers'})) {
    home.succeed('node', 'config', 'set', `ledgers.${key}`, origin + path);
  }
  return home;
}

const home = configured();
/** @param {Anchoring} how */
const untampered = async how => outcome(await verifyOnline(home, await blockcert(how)), 'untampered');

test('an anchor that was not looked up is never verified, and a changed Blockcert fails offline', async () => {
  const credential = await blockcert();
  const before = server.asked.length;
  const {status, output} = home.verify(credential);
  assert.deepEqual([status, outcome(output, 'untampered')], [NOT_VERIFIED, ['NOT_CHECKED', 'anchor-unchecked']]);
  assert.deepEqual([output.credential, output.labels], ['Welding', ['holder-not-proven']]);
  const changed = await verifyOnline(home, JSON.stringify(credential).replace('Sample Person', 'Other Person'));
  assert.deepEqual(outcome(changed, 'untampered'), ['FAIL', 'merkle-hash']);
  assert.equal(server.asked.length, before);

  const unconfigured = await verifyOnline(server.home(), credential);
  assert.equal(unconfigured.verified, false);
  assert.match(JSON.stringify(unconfigured), /config set ledgers\.bitcoin URL/);
  assert.deepEqual(await untampered({chain: 'mock'}), ['NOT_CHECKED', 'anchor-unsupported']);
  assert.deepEqual(await untampered({issuer: 'did:ion:sample'}), ['NOT_CHECKED', 'anchor-unsupported']);
  assert.deepEqual(await untampered({confirmed: false}), ['NOT_CHECKED', 'anchor-unchecked']);
});

test('the transaction must hold the root, and come from the issuer\'s key', async () => {
  for(const chain of /** @type {const} */ (['btc', 'eth'])) {
    const issuer = `did:key:${MULTIKEY}`;
    const credential = await blockcert({issuer, chain});
    assert.equal((await verifyOnline(home, credential)).verified, true, chain);
    assert.equal(home.verify(credential).status, 0, 'the answers are cached');
    assert.deepEqual(await untampered({issuer, chain, data: randomBytes(32)}), ['FAIL', 'anchor-root']);
    assert.deepEqual(await untampered({issuer, chain, senders: ['0x00']}), ['FAIL', 'anchor-sender']);
  }
  assert.deepEqual(await untampered({senders: [BITCOIN, '1other']}), ['FAIL', 'anchor-sender']);
});

test('an issuer profile dates its addresses, and its list revokes', async () => {
  /** @param {object} dates */
  const key = dates => profile({publicKey: [{id: `ecdsa-koblitz-pubkey:${BITCOIN}`, ...dates}]});
  assert.deepEqual(await untampered({issuer: key({revoked: '2025-01-01T00:00:00Z'})}), ['PASS', 'anchored']);
  assert.deepEqual(await untampered({issuer: key({revoked: '2024-01-01T00:00:00Z'})}), ['FAIL', 'anchor-sender']);
  assert.deepEqual(await untampered({issuer: key({created: '2025-01-01T00:00:00Z'})}), ['FAIL', 'anchor-sender']);

  // The longest way: DID document, then profile, then list.
  /** @param {string} name @param {object[] | undefined} revokedAssertions */
  const status = async (name, revokedAssertions) => {
    const issuer = `did:web:${encodeURIComponent(new URL(origin).host)}:${name}`;
    const serviceEndpoint = profile({publicKey: [], revocationList: `${origin}/${name}/revoked.json`});
    pages.set(`/${name}/did.json`, {
      id: issuer,
      assertionMethod: [{id: '#1', type: 'Multikey', controller: issuer, publicKeyMultibase: MULTIKEY}],
      service: [{id: '#profile', type: 'IssuerProfile', serviceEndpoint}],
    });
    pages.set(`/${name}/revoked.json`, revokedAssertions && {type: 'RevocationList', revokedAssertions});
    const report = await verifyOnline(home, await blockcert({issuer}));
    return [report.untampered, report.unrevoked, report.verified];
  };
  assert.deepEqual(await status('good', [{id: 'urn:uuid:other'}]), ['PASS', 'PASS', true]);
  assert.deepEqual(await status('revoked', [{id: (await blockcert()).id}]), ['PASS', 'FAIL', false]);
  assert.deepEqual(await status('missing', undefined), ['PASS', 'NOT_CHECKED', false]);
});

test('import keeps a Blockcert as unverified, and asks the ledger only with --fetch', async () => {
  const holder = configured();
  const file = holder.file(await blockcert({chain: 'eth', issuer: `did:key:${MULTIKEY}`}));
  const before = server.asked.length;
  await holder.ask('import', file);
  assert.deepEqual([holder.succeed('credential', 'list')[0].verified, server.asked.length], [false, before]);
  await holder.ask('import', '--fetch', file);
  assert.equal(holder.succeed('credential', 'list')[0].verified, true);
});

/**
 * A credential as EBSI's issuers sign them: data model 1.1 in the claim `vc`.
 * @param {string} iss @param {string} kid @param {any} key
 */
function attestation(iss, kid, key) {
  const vc = {'@context': [V1], type: ['VerifiableCredential', 'VerifiableAttestation'], credentialSubject: {a: 1}};
  return new SignJWT({iss, vc}).setProtectedHeader({alg: 'ES256', typ: 'JWT', kid}).setIssuedAt().sign(key);
}

test('a did:ebsi is resolved at the configured registry', async () => {
  const [{publicKey, privateKey}, other] = [await generateKeyPair('ES256'), await generateKeyPair('ES256')];
  const did = `did:ebsi:z${base58(Buffer.from([1, ...randomBytes(16)]))}`;
  /** @param {string} name */
  const method = async name => ({id: `${did}#${name}`, type: 'JsonWebKey2020', controller: did, publicKeyJwk: await exportJWK(publicKey)});
  pages.set(`/did-registry/v5/identifiers/${did}`, {
    '@context': ['https://www.w3.org/ns/did/v1'],
    id: did,
    controller: [did],
    verificationMethod: [await method('signs'), await method('controls')],
    assertionMethod: [`${did}#signs`],
    capabilityInvocation: [`${did}#controls`],
  });
  const credential = await attestation(did, `${did}#signs`, privateKey);
  assert.deepEqual(outcome(home.verify(credential).output, 'untampered'), ['NOT_CHECKED', 'key-unresolved']);
  assert.match(JSON.stringify(await verifyOnline(server.home(), credential)), /config set ledgers\.ebsi URL/);
  home.succeed('trust', 'add', did);
  assert.equal((await verifyOnline(home, credential)).recognised, true);
  /** @param {string} name @param {unknown} key */
  const refusal = async (name, key) => outcome(await verifyOnline(home, await attestation(did, `${did}#${name}`, key)), 'untampered');
  assert.deepEqual(await refusal('signs', other.privateKey), ['FAIL', 'jws-signature']);
  assert.deepEqual(await refusal('controls', privateKey), ['FAIL', 'did-not-authorised']);
});

test('a did:key of a canonical JWK verifies offline, and one of another spelling does not', async () => {
  const {publicKey, privateKey} = await generateKeyPair('ES256');
  const {crv, kty, x, y} = await exportJWK(publicKey);
  /** @param {object} jwk */
  const status = async jwk => {
    const id = `z${base58(Buffer.concat([Buffer.from([0xd1, 0xd6, 0x03]), Buffer.from(JSON.stringify(jwk))]))}`;
    return home.verify(await attestation(`did:key:${id}`, `did:key:${id}#${id}`, privateKey)).status;
  };
  assert.deepEqual([await status({crv, kty, x, y}), await status({kty, crv, x, y})], [0, NOT_VERIFIED]);
});

test('an API key in a server\'s URL reaches that server, and no output, log or other file of the home', async () => {
  const [key, {publicKey, privateKey}] = [hex(randomBytes(16)), await generateKeyPair('ES256')];
  const did = `did:ebsi:z${base58(Buffer.from([1, ...randomBytes(16)]))}`;
  const signs = {id: `${did}#1`, type: 'JsonWebKey2020', controller: did, publicKeyJwk: await exportJWK(publicKey)};
  pages.set(`/did-registry/v5/identifiers/${did}`, {id: did, assertionMethod: [signs]});
  const issuer = `did:key:${MULTIKEY}`;
  const documents = [await blockcert({issuer}), await blockcert({issuer, chain: 'eth'}), await attestation(did, signs.id, privateKey)];
  for(const [path, page] of [...pages]) {
    pages.set(`/${key}${path}`, page).set(`${path}?key=${key}`, page);
  }
  pages.set(`/spent/${key}/rpc`, {jsonrpc: '2.0', id: 1, error: {code: -32005, message: `the key ${key} is over its quota`}});

  const holder = server.home();
  const files = documents.map(document => holder.file(document));
  /** Its exit code and all that it printed, with every log on. @param {...string} args @returns {Promise<[unknown, string]>} */
  const run = (...args) => new Promise(resolve => {
    const options = {env: {...process.env, RUST_LOG: 'trace'}, maxBuffer: 1 << 26};
    execFile(String(process.env.KNACK), ['--home', holder.path, ...args], options, (error, out, log) => resolve([error?.code ?? 0, out + log]));
  }).then(([status, said]) => {
    assert.equal(said.split('\n').find((/** @type {string} */ line) => line.includes(key)), undefined, args.join(' '));
    return [status, said];
  });
  /** @type {[(path: string) => string, number][]} */
  const forms = [
    [path => `${origin}/${key}${path}`, 0],
    [path => `${origin}${path}?key=${key}`, 0],
    [path => `${origin}/spent/${key}${path}`, NOT_VERIFIED],
    [path => `${origin.replace('//', `//user:${key}@`)}${path}`, NOT_VERIFIED],
  ];
  for(const [url, status] of forms) {
    for(const [name, path] of Object.entries({bitcoin: '/esplora', ethereum: '/rpc', ebsi: '/did-registry/v5/identifiers'})) {
      await run('--json', 'node', 'config', 'set', `ledgers.${name}`, url(path));
    }
    for(const file of files) {
      await run('--json', 'verify', '--offline', file);
      assert.equal((await run('verify', '--fetch', file))[0], status, url(''));
      await run('--json', 'verify', '--fetch', file);
    }
  }
  await run('import', '--fetch', ...files);
  await run('doctor');

  // The web UI and the HTTP API show the same reports.
  holder.succeed('node', 'config', 'set', 'network.upnp', 'false');
  const headers = {authorization: `Bearer ${holder.succeed('node', 'token', 'new', '--for', 'test', '--may', 'verify').token}`};
  const node = await holder.up();
  const api = new URL('/api/v1/verify', holder.succeed('open', '--print').url);
  for(const file of files) {
    const body = JSON.stringify({file: {text: readFileSync(file, 'utf8')}, fetch: true});
    const report = await (await fetch(api, {method: 'POST', headers, body})).text();
    assert.deepEqual([report.includes(`${origin}/***`), report.includes(key)], [true, false], report);
  }
  await node.stop();

  assert.ok((await run('node', 'config', 'show'))[1].includes(`ethereum = "${origin}/***"`));
  const entries = readdirSync(holder.path, {recursive: true, withFileTypes: true}).filter(entry => entry.isFile());
  const holding = entries.filter(entry => readFileSync(join(entry.parentPath, entry.name)).includes(key));
  assert.deepEqual(holding.map(entry => entry.name).filter(name => !name.startsWith('config.')), []);

  assert.notEqual((await run('node', 'config', 'set', 'ledgers', `${origin}/${key}`))[0], 0);
  appendFileSync(join(holder.path, 'config.toml'), `\netherum = "${origin}/${key}\n`);
  for(const args of [['node', 'config', 'show'], ['node', 'config', 'unset', 'ledgers.ebsi'], ['--json', 'doctor']]) {
    assert.match((await run(...args))[1], /etherum/);
  }
});
