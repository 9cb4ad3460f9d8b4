// @ts-check
import { hashWords, wordsOf } from './sha256.js';

/** The small work that joining a line takes, so that one computer cannot join a million times. */

/** Where the answer's lower half begins among the hashed bytes: behind puzzle, slip, number and upper half. */
const ANSWER_WORD = 13;

/**
 * For each number from 0 the first answer whose hash begins with enough zeros.
 * @param {{puzzle: Uint8Array, slip: Uint8Array, bits: number, answers: number}} task
 */
export function solve({ puzzle, slip, bits, answers }) {
  const hash = new Int32Array(8);
  return Array.from({ length: answers }, (_, number) => {
    const words = wordsOf(Uint8Array.from([...puzzle, ...slip, number, 0, 0, 0, 0, 0, 0, 0, 0]));
    for (let answer = 0; ; answer++) {
      words[ANSWER_WORD] = answer >>> 8;
      words[ANSWER_WORD + 1] = ((answer & 255) << 24) | 0x800000;
      hashWords(words, hash);
      if (Math.clz32(hash[0]) >= bits) {
        return answer;
      }
    }
  });
}
