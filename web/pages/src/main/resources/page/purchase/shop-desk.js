// @ts-check
import { fetchEarly } from './early-answers.js';
import { withKey } from './link-key.js';
import { OwnWrites } from './own-writes.js';
import { pause, retryAfterMillis, waitMillis } from './patience.js';

const TRIES = 3;
const BUSY_TRIES = 8;
const TRY_MILLIS = 10_000;
/** Where nothing can be done before there is an answer: two seconds at first, and at most some ten. */
const FIRST_PATIENCE = 2;
const MOST_PATIENCE = 4;

/**
 * @typedef {{code?: string, title?: string, detail?: string, objects?: string[], field?: string, pointer?: string}} Problem
 * @typedef {{reason: 'busy' | 'away', millis: number}} Wait
 * @typedef {{refusal: Refusal, again: boolean, busy?: boolean, askedMillis?: number, answer?: undefined}} Failure
 * @typedef {{buyer?: string, buyerSignature?: string}} Buyer
 */

/** A refusal in the words of the API. */
export class Refusal extends Error {
  /**
   * @param {number} status
   * @param {Problem | null} [problem]
   */
  constructor(status, problem) {
    super(problem?.detail ?? problem?.title ?? `The server answered ${status}.`);
    this.status = status;
    this.code = problem?.code ?? '';
    this.pointer = problem?.pointer ?? '';
    this.objects = problem?.objects ?? [];
    /** Whether what was asked for may have been done all the same: there was no answer, or none of the node's own. */
    this.unknown = status === 0 || status === 502 || status === 504;
    /** Whether too many wrong codes came from here: asking again at once would be answered in the same way. */
    this.ofCodes = status === 429 && ['code', 'presaleCode'].includes(problem?.field ?? '');
    /** Whether an order's key no longer opens it. */
    this.ofOrderKey = this.code === 'ORDER_KEY_NEEDED';
    /** Whether a hold token is no longer accepted, although its time may not be up. */
    this.ofHoldToken = ['HOLD_TOKEN_INVALID', 'TOKEN_OF_ANOTHER_WORKSPACE'].includes(this.code);
    this.ofPaymentMethod = this.code === 'VALUE_INVALID' && ['/way', '/card', '/card/methods'].includes(this.pointer);
  }

  /** Whether the same question may be answered otherwise in a moment. A pause is an answer. */
  get passing() {
    const { status, code } = this;
    return status === 0 || status === 429 || code.startsWith('CAUSAL_TOKEN_') || (status >= 500 && code !== 'SALE_PAUSED');
  }
}

/** Where a shop asks its node, patiently: what was not executed is asked again, with the same key. */
export class Desk {
  /**
   * @param {string} node the node's origin
   * @param {(wait: Wait | null) => unknown} tellWait hears `{reason, millis}` before each wait, and null when that is over
   */
  constructor(node, tellWait) {
    this.node = node;
    this.tellWait = tellWait;
    /** @type {Wait | null} */
    this.waiting = null;
    this.own = new OwnWrites();
    /** The paths at which {@link read} has found the order's key withdrawn, which is final. @type {Set<string>} */
    this.withdrawn = new Set();
  }

  /**
   * One request; asked again with the same key when nobody knows whether it was done.
   * @param {string} method
   * @param {string} path
   * @param {string} key
   * @param {unknown} [body]
   * @param {string} idempotencyKey
   * @param {string} orderKey
   * @returns {Promise<any>} the answer's document; null where it has none
   */
  async ask(method, path, key, body, idempotencyKey = randomKey(), orderKey = '') {
    const [address, { headers }] = withKey(this.node + path, orderKey);
    headers.authorization = `Bearer ${key}`;
    if (body !== undefined) {
      headers['content-type'] = 'application/json';
      headers['idempotency-key'] = idempotencyKey;
    }
    let unknown = false;
    try {
      for (let attempt = 1; ; attempt++) {
        const failure = await this.once(method, address, headers, body);
        if (failure.answer !== undefined) {
          return failure.answer;
        }
        // That a node is too busy now does not say what became of the question before.
        unknown ||= failure.refusal.unknown;
        failure.refusal.unknown = unknown && failure.again;
        if (!failure.again || attempt >= (failure.busy ? BUSY_TRIES : TRIES)) {
          throw failure.refusal;
        }
        const millis = waitMillis(attempt - 1, failure.askedMillis ?? 0);
        this.wait({ reason: failure.busy ? 'busy' : 'away', millis });
        await pause(millis);
      }
    } finally {
      this.wait(null);
    }
  }

  /**
   * Reads what needs no key, until there is an answer; null when it is refused, or not answered so often.
   * @param {string} path
   * @param {number} tries
   * @param {RequestInit & {signal: AbortSignal}} options
   * @returns {Promise<any>}
   */
  async read(path, tries, options) {
    const { signal } = options;
    /** @type {Response | null} */
    let response = null;
    for (let attempt = 0; attempt < tries && !signal.aborted; attempt++) {
      if (attempt > 0) {
        await pause(waitMillis(attempt - 1, retryAfterMillis(response)), signal);
      }
      response = await fetchEarly(this.node + path, options).catch(() => null);
      const document = await response?.json().catch(() => null);
      if (response?.ok && document) {
        return document;
      }
      if (response && response.status >= 400 && response.status < 500 && response.status !== 429) {
        if (new Refusal(response.status, document).ofOrderKey) {
          this.withdrawn.add(path.split('?')[0]);
        }
        return null;
      }
    }
    return null;
  }

  /**
   * Says that the node cannot answer yet, or that it has.
   * @param {Wait | null} detail
   */
  wait(detail) {
    if (detail || this.waiting) {
      this.waiting = detail;
      this.tellWait(detail);
    }
  }

  /**
   * @param {string} method
   * @param {string} url
   * @param {Record<string, string>} headers
   * @param {unknown} body
   * @returns {Promise<{answer: object | null} | Failure>}
   */
  async once(method, url, headers, body) {
    let response;
    let answer = null;
    try {
      response = await fetch(url, {
        method,
        headers: { ...headers, ...this.own.headers(method) },
        body: body === undefined ? undefined : JSON.stringify(body),
        signal: AbortSignal.timeout(TRY_MILLIS),
      });
      if (response.ok && response.status !== 204) {
        answer = await response.json();
      }
    } catch {
      const detail = 'The server cannot be reached. Try again in a moment.';
      return { again: true, refusal: new Refusal(0, { detail }) };
    }
    if (response.ok) {
      this.own.learn(method, response);
      return { answer };
    }
    const problem = await response.json().catch(() => null);
    const forgotten = problem?.code?.startsWith('CAUSAL_TOKEN_');
    this.own.learn(method, response, problem);
    // A pause is an answer, and the page hears of its end: asking again would not shorten it.
    const refusal = new Refusal(response.status, problem);
    const busy = (response.status === 503 || response.status === 429) && problem?.code !== 'SALE_PAUSED' && !refusal.ofCodes;
    return {
      again: busy || forgotten || response.status === 502 || response.status === 504,
      busy,
      askedMillis: retryAfterMillis(response),
      refusal,
    };
  }
}

/**
 * Asks until there is an answer; null for a refusal that will not change.
 * @template T
 * @param {() => Promise<T>} question
 * @param {AbortSignal} signal
 * @returns {Promise<T | null>}
 */
export async function insist(question, signal) {
  for (let patience = FIRST_PATIENCE; ; patience = Math.min(patience + 1, MOST_PATIENCE)) {
    try {
      return await question();
    } catch (error) {
      if (!(error instanceof Refusal) || signal.aborted) {
        throw error;
      }
      if (!error.passing) {
        return null;
      }
    }
    await pause(waitMillis(patience, 0), signal);
  }
}

/** A new idempotency key. */
export function randomKey() {
  const bytes = crypto.getRandomValues(new Uint8Array(18));
  return btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_');
}

/**
 * A buyer as the API names one; nobody without a name.
 * @param {string | null | undefined} buyer
 * @param {string | null | undefined} buyerSignature
 * @returns {Buyer}
 */
export function buyerOf(buyer, buyerSignature) {
  return buyer ? { buyer, ...(buyerSignature ? { buyerSignature } : {}) } : {};
}
