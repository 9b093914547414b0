// A passkey's pseudo-random function (WebAuthn `prf`), whose result encrypts the sign-in key. The hub verifies no signature.

const PRF = { prf: { eval: { first: new TextEncoder().encode("knackmesh/1 sign-in key") } } };
/** Ed25519, ES256 and RS256. */
const ALGORITHMS = [-8, -7, -257];

const random = () => crypto.getRandomValues(new Uint8Array(32));

/** Whether the browser may have the function. One that cannot say is tried. A passkey needs a domain, not an IP address. */
export async function hasPasskeys() {
  if (!("PublicKeyCredential" in globalThis) || /^[\d.]+$|^\[/.test(location.hostname)) return false;
  const capabilities = await PublicKeyCredential.getClientCapabilities?.().catch(() => undefined);
  return capabilities?.["extension:prf"] !== false;
}

/**
 * The result in hexadecimal; empty without one.
 * @param {Credential | null} credential
 */
function secretOf(credential) {
  const result = credential instanceof PublicKeyCredential ? credential.getClientExtensionResults().prf?.results?.first : undefined;
  const bytes = new Uint8Array(/** @type {ArrayBuffer} */ (result ?? new ArrayBuffer(0)));
  return [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** @param {PublicKeyCredentialDescriptor[]} [allowCredentials] */
export async function usePasskey(allowCredentials = []) {
  return secretOf(await navigator.credentials.get({ publicKey: { challenge: random(), allowCredentials, userVerification: "required", extensions: PRF } }));
}

/** @param {string} name what the password manager lists it under */
export async function createPasskey(name) {
  const credential = await navigator.credentials.create({
    publicKey: {
      rp: { name: location.hostname },
      user: { id: random(), name, displayName: name },
      challenge: random(),
      pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: "public-key", alg })),
      authenticatorSelection: { residentKey: "required", userVerification: "required" },
      extensions: PRF,
    },
  });
  if (!(credential instanceof PublicKeyCredential && credential.getClientExtensionResults().prf?.enabled)) return "";
  // It may replace her only other way in, so the key is encrypted with what signing in yields. Some authenticators evaluate the
  // function only then; one that gives two different results cannot be relied on.
  const [created, asserted] = [secretOf(credential), await usePasskey([{ type: "public-key", id: credential.rawId }])];
  return created && created !== asserted ? "" : asserted;
}
