// X.509 certificates, made by the `openssl` program.
import {execFileSync} from 'node:child_process';
import {createPrivateKey, X509Certificate} from 'node:crypto';
import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';

const folder = mkdtempSync(join(tmpdir(), 'knack-openssl-'));
process.once('exit', () => rmSync(folder, {recursive: true, force: true}));
let count = 0;

const KEYS = {
  rsa: ['rsa:2048'],
  p256: ['ec', '-pkeyopt', 'ec_paramgen_curve:P-256'],
  p384: ['ec', '-pkeyopt', 'ec_paramgen_curve:P-384'],
};

/**
 * @typedef {object} Certificate
 * @property {string} pem - The path of the certificate in PEM.
 * @property {string} keyFile - The path of its private key.
 * @property {import('node:crypto').KeyObject} key - The private key.
 * @property {Buffer} der - The certificate.
 */

/**
 * A new key with a certificate that is valid for 30 days from now.
 * @param {string} subject - Such as `/C=IE/O=Example`.
 * @param {{by?: Certificate, authority?: boolean, kind?: keyof typeof KEYS, options?: string[]}} [how] - Self-signed without `by`.
 * @returns {Certificate}
 */
export function certificate(subject, {by, authority = false, kind = 'p256', options = []} = {}) {
  const [pem, keyFile] = ['pem', 'key'].map(extension => join(folder, `${count++}.${extension}`));
  execFileSync('openssl', [
    'req', '-x509', '-nodes', '-days', '30', '-utf8', '-subj', subject, '-newkey', ...KEYS[kind],
    '-out', pem, '-keyout', keyFile, '-addext', `basicConstraints=critical,CA:${authority}`,
    ...(by ? ['-CA', by.pem, '-CAkey', by.keyFile] : []), ...options,
  ], {stdio: 'pipe'});
  return {pem, keyFile, key: createPrivateKey(readFileSync(keyFile)), der: new X509Certificate(readFileSync(pem)).raw};
}
