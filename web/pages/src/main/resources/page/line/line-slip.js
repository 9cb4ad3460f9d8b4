// @ts-check
import { sha256 } from './sha256.js';

/** Slips and places in line, as the node works them out. */

/** @param {Uint8Array} bytes */
export function toText(bytes) {
  return btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** @param {string} text in base64url */
export function toBytes(text) {
  const plain = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(plain, (letter) => letter.charCodeAt(0));
}

/** @param {Uint8Array[]} parts */
function joined(...parts) {
  return Uint8Array.from(parts.flatMap((part) => [...part]));
}

/** A secret that nobody else has. */
export function makeSecret() {
  return toText(crypto.getRandomValues(new Uint8Array(16)));
}

/**
 * The slip of a secret.
 * @param {string} event
 * @param {string} secret in base64url
 */
export function slipOf(event, secret) {
  return sha256(joined(new TextEncoder().encode(`seatkeeper slip\n${event}\n`), toBytes(secret)));
}

/**
 * The closed draw that a place is in.
 * @param {import('./line-news.js').Line} line
 * @param {import('./kept-place.js').Place} place
 */
export function drawOf({ draw, laterDraws = [] }, { batch }) {
  return draw && [draw, ...laterDraws].find(({ firstBatch = 0, batches }) => firstBatch <= batch && batch < batches);
}

/**
 * How many stand before somebody in the whole line; null while that is not drawn.
 * @param {import('./line-news.js').Line} line
 * @param {string} event
 * @param {import('./kept-place.js').Place} place
 */
export function positionOf(line, event, place) {
  if (place.late) {
    return place.before + place.leaf;
  }
  const draw = drawOf(line, place);
  if (!draw?.seed) {
    return null;
  }
  const seed = Uint8Array.from(draw.seed.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));
  const drawn = new DataView(sha256(joined(seed, slipOf(event, place.secret))).buffer).getBigUint64(0);
  return (draw.before ?? 0) + Number((drawn * BigInt(draw.people)) >> 64n);
}
