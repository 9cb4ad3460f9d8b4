// @ts-check
import { slipOf, toBytes, toText } from './line-slip.js';
import { pause, retryAfterMillis, waitMillis } from './patience.js';
import { solve } from './puzzle.js';

const TRY_MILLIS = 15_000;

/**
 * What came of a question.
 * @typedef {{answer: any, code: string, detail: string, askedMillis: number, unknown: boolean, passing: boolean}} Answer
 */

/** Where the line's page joins and comes in. */
export class LineDesk {
  /**
   * @param {string} event
   * @param {string} key the public key
   * @param {{buyer?: string, buyerSignature?: string}} buyer who the shop says that this is
   */
  constructor(event, key, buyer) {
    this.event = event;
    this.path = `/v1/events/${encodeURIComponent(event)}/line`;
    this.key = key;
    this.buyer = buyer;
  }

  get signed() {
    return Boolean(this.buyer.buyerSignature);
  }

  /** @param {object} person one of `mail`, `phone` and `code`, with what the link needs */
  register(person) {
    return this.ask('/registrations', person, false);
  }

  /**
   * Joins the line: a buyer who is signed or has registered by that, others with a slip and some work.
   * @param {import('./kept-place.js').KeptPlace} kept
   * @param {import('./line-news.js').Line} line
   */
  async join(kept, { puzzle }) {
    const again = kept.sent;
    const { signed } = this;
    const { registration } = kept;
    const secret = signed || registration ? null : kept.secret;
    const body = signed ? this.buyer : secret === null ? { registration } : await this.slip(secret, puzzle);
    kept.sent = true;
    const answer = await this.ask('', { ...body, again }, signed);
    kept.sent = answer.unknown || (again && answer.passing);
    return answer.answer ? { ...answer, answer: { ...answer.answer, secret: answer.answer.secret ?? secret } } : answer;
  }

  /**
   * @param {string} secret
   * @param {import('./line-news.js').Line['puzzle']} puzzle
   */
  async slip(secret, puzzle) {
    const slip = slipOf(this.event, secret);
    const answers = puzzle
      ? await solved({ puzzle: toBytes(puzzle.value), slip, bits: puzzle.bits, answers: puzzle.answers })
      : [];
    return { slip: toText(slip), answers };
  }

  /** @param {import('./kept-place.js').Place} place */
  enter({ secret, batch, leaf, path }) {
    return this.ask('/entries', { secret, batch, leaf, path, ...this.buyer }, true);
  }

  /**
   * For how long a guest's hold token is still good; 0 for one that is over, or none. Asks until somebody answers.
   * @param {string} holdToken
   * @returns {Promise<number>}
   */
  async timeOf(holdToken) {
    // The event's route needs no other cell.
    const read = () => fetch(`/v1/events/${encodeURIComponent(this.event)}/hold-tokens/${encodeURIComponent(holdToken)}`, {
      headers: { authorization: `Bearer ${this.key}` },
      signal: AbortSignal.timeout(TRY_MILLIS),
    });
    for (let tries = 0; ; tries++) {
      const response = await read().catch(() => null);
      const known = response?.ok ? await response.json().catch(() => null) : null;
      if (known) {
        return known.remainingMillis;
      }
      if (response && response.status >= 400 && response.status < 500 && response.status !== 429) {
        return 0;
      }
      await pause(waitMillis(tries, retryAfterMillis(response)));
    }
  }

  /**
   * @param {string} path
   * @param {object} body
   * @param {boolean} signed whether the key goes with it
   * @returns {Promise<Answer>}
   */
  async ask(path, body, signed) {
    const response = await fetch(this.path + path, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...(signed ? { authorization: `Bearer ${this.key}` } : {}) },
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(TRY_MILLIS),
    }).catch(() => null);
    const document = await response?.json().catch(() => null);
    const answer = response?.ok ? document : null;
    const status = answer ? 200 : response?.ok ? 0 : response?.status ?? 0;
    return {
      answer,
      code: document?.code ?? '',
      detail: document?.detail ?? '',
      askedMillis: retryAfterMillis(response),
      unknown: status === 0 || status === 502 || status === 504,
      passing: status === 0 || status === 429 || status >= 500,
    };
  }
}

/**
 * Works a puzzle out beside the page; on it where the browser has no such workers.
 * @param {{puzzle: Uint8Array, slip: Uint8Array, bits: number, answers: number}} task
 * @returns {Promise<number[]>}
 */
async function solved(task) {
  try {
    const worker = new Worker(new URL('./puzzle-worker.js', import.meta.url), { type: 'module' });
    try {
      return await new Promise((resolve, reject) => {
        worker.addEventListener('message', ({ data }) => resolve(data));
        worker.addEventListener('error', reject);
        worker.postMessage(task);
      });
    } finally {
      worker.terminate();
    }
  } catch {
    return solve(task);
  }
}
