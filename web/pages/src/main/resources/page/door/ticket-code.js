// @ts-check
import { loadModule, sayLacking } from './patience.js';
import { sha256 } from './sha256.js';

/** A ticket's code, as docs/developers/ticket-format.md describes it. */

const FORMAT = '1';
const DIGITS = 200;
const CONTENT_BYTES = 19;
const SIGNATURE_BYTES = 64;
const PURPOSE = new TextEncoder().encode('seatkeeper ticket 1');
const LIBRARY = '/page/signature-verifier.js';
const CURVE = { name: 'ECDSA', namedCurve: 'P-256' };

/**
 * A person's place: `event`, `object`, `ordinal` and `order` name it, `seconds` says since when the order has it.
 * @typedef {{event: number, object: number, ordinal: number, order: number, ticketType: number, seconds: number, retired?: boolean, ended?: boolean}} Code
 */

/**
 * The bytes of a code; null when a text is none.
 * @param {string} text
 */
function bytesOf(text) {
  if (!text.startsWith(FORMAT) || text.length !== FORMAT.length + DIGITS || !/^\d+$/.test(text)) {
    return null;
  }
  const hex = BigInt(text.slice(FORMAT.length)).toString(16).padStart(2 * (CONTENT_BYTES + SIGNATURE_BYTES), '0');
  return hex.length > 2 * (CONTENT_BYTES + SIGNATURE_BYTES) ? null : Uint8Array.from(hex.match(/../g) ?? [], (byte) => parseInt(byte, 16));
}

/**
 * @param {Uint8Array} bytes
 * @param {number} from
 * @param {number} count
 */
const numberAt = (bytes, from, count) => bytes.subarray(from, from + count).reduce((number, byte) => number * 256 + byte, 0);

/** @param {Uint8Array} bytes @returns {Code} */
const contentOf = (bytes) => ({
  event: numberAt(bytes, 0, 4),
  object: numberAt(bytes, 4, 3),
  ordinal: numberAt(bytes, 7, 2),
  order: numberAt(bytes, 9, 5),
  ticketType: numberAt(bytes, 14, 1),
  seconds: numberAt(bytes, 15, 4),
});

/** What a code claims, whoever has signed it; null when it is none. It must admit nobody. @param {string} text */
export function unverifiedCode(text) {
  const bytes = bytesOf(text);
  return bytes && contentOf(bytes);
}

/** @typedef {(message: Uint8Array<ArrayBuffer>, signature: Uint8Array<ArrayBuffer>) => boolean | Promise<boolean>} Verifier */

/** @param {Uint8Array<ArrayBuffer>} spki @returns {Verifier} */
function webCryptoVerifier(spki) {
  const key = crypto.subtle.importKey('spki', spki, CURVE, false, ['verify']);
  return async (message, signature) => crypto.subtle.verify({ name: 'ECDSA', hash: 'SHA-256' }, await key, signature, message);
}

/** @param {Uint8Array<ArrayBuffer>} spki @returns {Promise<Verifier>} */
async function downloadVerifier(spki) {
  /** @type {typeof import('./page/signature-verifier.js')} */
  const { PublicKey } = await loadModule(new URL(LIBRARY, location.href), Boolean, () => sayLacking(LIBRARY, true));
  sayLacking(LIBRARY, false);
  const key = new PublicKey(new Int8Array(spki));
  return (message, signature) => key.verify(new Int8Array(sha256(message)), new Int8Array(signature));
}

/** @typedef {{publicKey: string, retired: boolean}} TicketKey the key is SPKI in base64 */

/** Checks codes with the public keys of a workspace's tickets. */
export class TicketCheck {
  /**
   * @param {TicketKey[]} keys
   * @param {string[]} endedKeys those whose tickets are recognised, but not valid
   */
  constructor(keys, endedKeys = []) {
    this.keys = keys;
    /** @type {(TicketKey & {ended?: boolean})[]} */
    this.signers = [...keys, ...endedKeys.map((publicKey) => ({ publicKey, retired: true, ended: true }))];
    /** Whether codes can be checked offline. Browsers offer Web Crypto only over HTTPS. */
    this.isReady = Boolean(globalThis.crypto?.subtle);
    this.verifier = Promise.all(this.signers.map(({ publicKey }) => {
      const spki = Uint8Array.from(atob(publicKey), (letter) => letter.charCodeAt(0));
      return this.isReady ? webCryptoVerifier(spki) : downloadVerifier(spki);
    }));
    this.verifier.then(() => { this.isReady = true; });
  }

  /**
   * The key that has signed a message.
   * @param {Uint8Array<ArrayBuffer>} message
   * @param {Uint8Array<ArrayBuffer>} signature
   */
  async signerOf(message, signature) {
    for (const [at, verify] of (await this.verifier).entries()) {
      if (await verify(message, signature)) {
        return this.signers[at];
      }
    }
    return null;
  }

  /**
   * What a code says; null when it is none, or nobody here has signed it.
   * @param {string} text
   * @returns {Promise<Code | null>}
   */
  async read(text) {
    const bytes = bytesOf(text);
    if (!bytes) {
      return null;
    }
    const message = new Uint8Array(PURPOSE.length + CONTENT_BYTES);
    message.set(PURPOSE);
    message.set(bytes.subarray(0, CONTENT_BYTES), PURPOSE.length);
    const signer = await this.signerOf(message, bytes.slice(CONTENT_BYTES));
    return signer && { ...contentOf(bytes), ...(signer.retired ? { retired: true } : {}), ...(signer.ended ? { ended: true } : {}) };
  }
}
