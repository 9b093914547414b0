// Web servers on loopback that stand in for issuers and ledgers, and commands that may ask them.
import {once} from 'node:events';
import {readFileSync} from 'node:fs';
import {createServer} from 'node:https';
import {text} from 'node:stream/consumers';

import {Home} from './knack.mjs';
import {certificate} from './libraries/openssl.mjs';

/**
 * Starts an HTTPS server for as long as the tests run.
 * @returns {Promise<{origin: string, pages: Map<string, unknown>, asked: string[], home: () => Home}>} `pages` has, by path,
 *   a text, a value to send as JSON, or a function of the request's JSON. `home` makes a home that trusts the server.
 */
export async function serve() {
  const authority = certificate('/CN=Test TLS authority', {authority: true});
  const own = certificate('/CN=localhost', {by: authority, options: ['-addext', 'subjectAltName=DNS:localhost']});
  const pages = new Map();
  /** @type {string[]} */
  const asked = [];
  const server = createServer({cert: readFileSync(own.pem), key: readFileSync(own.keyFile)}, async (request, response) => {
    asked.push(String(request.url));
    const page = pages.get(request.url);
    const body = typeof page === 'function' ? page(JSON.parse(await text(request))) : page;
    response.writeHead(body === undefined ? 404 : 200).end(typeof body === 'string' ? body : JSON.stringify(body));
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const home = () => {
    const made = new Home();
    made.succeed('node', 'config', 'set', 'fetch.allow_loopback', 'true');
    made.succeed('node', 'config', 'set', 'fetch.ca', authority.pem);
    return made;
  };
  const {port} = /** @type {import('node:net').AddressInfo} */ (server.address());
  return {origin: `https://localhost:${port}`, pages, asked, home};
}

/**
 * The report of `knack verify --fetch`, whether or not it verifies.
 * @param {Home} home
 * @param {unknown} document
 * @returns {Promise<any>}
 */
export function verifyOnline(home, document) {
  return home.ask('verify', '--fetch', home.file(document)).catch(error => JSON.parse(error.stdout));
}

/**
 * The outcome of one check in a report, and the code of its reason.
 * @param {{reasons: {check: string, code: string}[], [check: string]: any}} report
 * @param {string} check
 * @returns {[string, string | undefined]}
 */
export function outcome(report, check) {
  return [report[check], report.reasons.find(reason => reason.check === check)?.code];
}
