// @ts-check
import { sha256 } from './sha256.js';

/** ECDSA on the curve P-256 for pages on plain HTTP, where browsers keep theirs to themselves. It only checks: there is no secret. */

const PRIME = 2n ** 256n - 2n ** 224n + 2n ** 192n + 2n ** 96n - 1n;
const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
const B = 0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604bn;

/** A point is x / z² and y / z³; z is 0 for the point at infinity. @typedef {[bigint, bigint, bigint]} Point */

/** @type {Point} */
const GENERATOR = [
  0x6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296n,
  0x4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5n,
  1n,
];
/** @type {Point} */
const INFINITY = [1n, 1n, 0n];

/** @param {bigint} number @param {bigint} modulus */
const rest = (number, modulus) => ((number % modulus) + modulus) % modulus;

/** @param {Uint8Array} bytes */
const numberOf = (bytes) => BigInt(`0x${Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')}`);

/**
 * What times a number is 1.
 * @param {bigint} number
 * @param {bigint} modulus
 */
function inverse(number, modulus) {
  let [low, high, one, other] = [rest(number, modulus), modulus, 1n, 0n];
  while (low > 1n) {
    const times = high / low;
    [low, high, one, other] = [high - times * low, low, other - times * one, one];
  }
  return rest(one, modulus);
}

/** @param {Point} point @returns {Point} */
function doubled([x, y, z]) {
  if (z === 0n) {
    return INFINITY;
  }
  const square = (z * z) % PRIME;
  const slope = (3n * (x - square) * (x + square)) % PRIME;
  const y2 = (y * y) % PRIME;
  const middle = (4n * x * y2) % PRIME;
  const newX = rest(slope * slope - 2n * middle, PRIME);
  return [newX, rest(slope * (middle - newX) - 8n * y2 * y2, PRIME), rest(2n * y * z, PRIME)];
}

/** @param {Point} one @param {Point} other @returns {Point} */
function sum(one, other) {
  if (one[2] === 0n || other[2] === 0n) {
    return one[2] === 0n ? other : one;
  }
  const [z1, z2] = [(one[2] * one[2]) % PRIME, (other[2] * other[2]) % PRIME];
  const [x1, x2] = [(one[0] * z2) % PRIME, (other[0] * z1) % PRIME];
  const [y1, y2] = [(one[1] * z2 * other[2]) % PRIME, (other[1] * z1 * one[2]) % PRIME];
  const across = rest(x2 - x1, PRIME);
  const up = rest(y2 - y1, PRIME);
  if (across === 0n) {
    return up === 0n ? doubled(one) : INFINITY;
  }
  const across2 = (across * across) % PRIME;
  const across3 = (across2 * across) % PRIME;
  const middle = (x1 * across2) % PRIME;
  const x = rest(up * up - across3 - 2n * middle, PRIME);
  return [x, rest(up * (middle - x) - y1 * across3, PRIME), rest(across * one[2] * other[2], PRIME)];
}

/**
 * Whether a signature, r and then s, was made with the private key of a public one.
 * @param {Uint8Array} key SPKI: its last 64 bytes are the point
 * @param {Uint8Array} message
 * @param {Uint8Array} signature
 */
export function isSigned(key, message, signature) {
  const [r, s] = [numberOf(signature.subarray(0, 32)), numberOf(signature.subarray(32))];
  /** @type {Point} */
  const point = [numberOf(key.slice(-64, -32)), numberOf(key.slice(-32)), 1n];
  const onCurve = rest(point[1] ** 2n - point[0] ** 3n + 3n * point[0] - B, PRIME) === 0n;
  if (r <= 0n || r >= ORDER || s <= 0n || s >= ORDER || !onCurve) {
    return false;
  }
  const byS = inverse(s, ORDER);
  const ofGenerator = rest(numberOf(sha256(message)) * byS, ORDER);
  const ofKey = rest(r * byS, ORDER);
  const both = sum(GENERATOR, point);
  let found = INFINITY;
  for (let bit = 255n; bit >= 0n; bit--) {
    found = doubled(found);
    const [first, second] = [(ofGenerator >> bit) & 1n, (ofKey >> bit) & 1n];
    if (first || second) {
      found = sum(found, first && second ? both : first ? GENERATOR : point);
    }
  }
  return found[2] !== 0n && ((found[0] * inverse(found[2] ** 2n, PRIME)) % PRIME) % ORDER === r;
}
