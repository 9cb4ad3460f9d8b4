import createClient from 'openapi-fetch';

const FIRST_PAUSE_MILLIS = 250;
const LONGEST_PAUSE_MILLIS = 8000;
/** Longer than the longest wait for changes. */
const ANSWER_MILLIS = 20_000;

export class Refusal extends Error {
  constructor(status, problem) {
    super(problem.detail ?? `The node answered ${status}.`);
    Object.assign(this, { name: 'Refusal', status, code: problem.code, problem });
  }
}

/** 202 is a payment that is still under way. */
const isFinal = ({ status }) => status !== 202 && status !== 429 && status < 500;

/** Waits only for the head of the answer: a stream of changes has no end. */
async function askOnce(url, options, signal) {
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), ANSWER_MILLIS);
  try {
    return await fetch(url, { ...options, signal: AbortSignal.any([signal, late.signal]) });
  } finally {
    clearTimeout(timer);
  }
}

export function connect({ key, nodes, patienceMillis = 60_000 }) {
  let current = 0;

  /** Asks again as docs/developers/api.md says: with the same idempotency key, at the next node. */
  async function ask(request) {
    const { method, headers, signal } = request;
    const { pathname, search } = new URL(request.url);
    if (method !== 'GET' && !headers.has('Idempotency-Key')) {
      headers.set('Idempotency-Key', crypto.randomUUID());
    }
    const body = request.body && await request.arrayBuffer();
    const end = performance.now() + patienceMillis;
    for (let node = current, pause = FIRST_PAUSE_MILLIS; ; node = (node + 1) % nodes.length, pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
      const last = performance.now() >= end;
      const answer = await askOnce(new URL(pathname + search, nodes[node]), { method, headers, body }, signal).catch((error) => {
        if (last || signal.aborted) {
          throw error;
        }
      });
      if (answer && (last || isFinal(answer))) {
        current = node;
        if (answer.status >= 400) {
          throw new Refusal(answer.status, await answer.json().catch(() => ({})));
        }
        return answer;
      }
      await answer?.body?.cancel();
      const least = 1000 * (Number(answer?.headers.get('Retry-After')) || 0);
      await new Promise((resolve) => setTimeout(resolve, Math.max(pause, least) * (1 + Math.random() / 2)));
    }
  }

  return createClient({ baseUrl: nodes[0], headers: { Authorization: `Bearer ${key}` }, fetch: ask });
}
