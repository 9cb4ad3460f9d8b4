// @ts-check
/** SHA-256 for pages on plain HTTP, where browsers keep theirs to themselves. */

const WORDS_A_BLOCK = 16;
const ROUNDS = 64;

/** The first 32 bits behind the point of a number. */
const behindPoint = (/** @type {number} */ number) => ((number % 1) * 2 ** 32) | 0;

const PRIMES = firstPrimes(ROUNDS);
const START = Int32Array.from(PRIMES.slice(0, 8), (prime) => behindPoint(Math.sqrt(prime)));
const ADDED = Int32Array.from(PRIMES, (prime) => behindPoint(Math.cbrt(prime)));
const schedule = new Int32Array(ROUNDS);

/** @param {number} count */
function firstPrimes(count) {
  /** @type {number[]} */
  const primes = [];
  for (let number = 2; primes.length < count; number++) {
    if (primes.every((prime) => number % prime !== 0)) {
      primes.push(number);
    }
  }
  return primes;
}

/** @param {number} word @param {number} bits */
function turn(word, bits) {
  return (word >>> bits) | (word << (32 - bits));
}

/**
 * The bytes as words, filled up to whole blocks as the hash wants them.
 * @param {Uint8Array} bytes
 */
export function wordsOf(bytes) {
  const blocks = Math.ceil((bytes.length + 9) / 64);
  const words = new Int32Array(blocks * WORDS_A_BLOCK);
  bytes.forEach((byte, at) => (words[at >> 2] |= byte << (24 - 8 * (at % 4))));
  words[bytes.length >> 2] |= 0x80 << (24 - 8 * (bytes.length % 4));
  words[words.length - 1] = bytes.length * 8;
  return words;
}

/**
 * Hashes whole blocks of words.
 * @param {Int32Array} words
 * @param {Int32Array} hash gets the eight words of the hash
 */
export function hashWords(words, hash) {
  hash.set(START);
  for (let block = 0; block < words.length; block += WORDS_A_BLOCK) {
    for (let at = 0; at < WORDS_A_BLOCK; at++) {
      schedule[at] = words[block + at];
    }
    for (let at = WORDS_A_BLOCK; at < ROUNDS; at++) {
      const early = schedule[at - 15];
      const late = schedule[at - 2];
      schedule[at] = schedule[at - 16] + schedule[at - 7]
        + (turn(early, 7) ^ turn(early, 18) ^ (early >>> 3))
        + (turn(late, 17) ^ turn(late, 19) ^ (late >>> 10));
    }
    mix(hash);
  }
}

/** @param {Int32Array} hash */
function mix(hash) {
  let [a, b, c, d, e, f, g, h] = hash;
  for (let at = 0; at < ROUNDS; at++) {
    const first = (h + (turn(e, 6) ^ turn(e, 11) ^ turn(e, 25)) + ((e & f) ^ (~e & g)) + ADDED[at] + schedule[at]) | 0;
    const second = (turn(a, 2) ^ turn(a, 13) ^ turn(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    h = g;
    g = f;
    f = e;
    e = (d + first) | 0;
    d = c;
    c = b;
    b = a;
    a = (first + second) | 0;
  }
  hash[0] += a;
  hash[1] += b;
  hash[2] += c;
  hash[3] += d;
  hash[4] += e;
  hash[5] += f;
  hash[6] += g;
  hash[7] += h;
}

/**
 * The hash of some bytes.
 * @param {Uint8Array} bytes
 */
export function sha256(bytes) {
  const hash = new Int32Array(8);
  hashWords(wordsOf(bytes), hash);
  const view = new DataView(new ArrayBuffer(32));
  hash.forEach((word, at) => view.setInt32(4 * at, word));
  return new Uint8Array(view.buffer);
}
