// @ts-check
// A k6 load test that buys tickets as the event page does. See docs/operators/load-testing.md.
import { sleep } from 'k6';
import exec from 'k6/execution';
import http from 'k6/http';
import { Counter, Rate, Trend } from 'k6/metrics';

const URL = required('URL').replace(/\/+$/, '');
const KEY = required('KEY');
const EVENT = `/v1/events/${encodeURIComponent(required('EVENT'))}`;
const SEATS = count('SEATS', 2);
const RATE = count('RATE', 20);
const CLIENTS = count('CLIENTS', 0);
const DURATION = __ENV.DURATION || '1m';
const MAIL = __ENV.MAIL || '';

const MAX_ATTEMPTS = 8;
const STEPS = ['start', 'pay', 'tickets'];

if (!KEY.startsWith('pk_test_')) {
  throw new Error('KEY must be the public key of a test workspace (pk_test_...): the test books seats.');
}

const purchases = new Counter('purchases');
const failed = new Rate('purchases_failed');
const retries = new Counter('retries');
const stepDuration = new Trend('step_duration', true);

/** @type {import('k6/options').Options} */
export const options = {
  scenarios: {
    buyers: CLIENTS > 0
      ? { executor: 'shared-iterations', vus: CLIENTS, iterations: count('PURCHASES', 1000), maxDuration: '1h' }
      : { executor: 'constant-arrival-rate', rate: RATE, duration: DURATION, preAllocatedVUs: RATE, maxVUs: 10 * RATE },
  },
  // A threshold for each step also makes k6 list it in the summary.
  thresholds: {
    purchases_failed: ['rate<0.01'],
    dropped_iterations: ['count==0'],
    ...Object.fromEntries(STEPS.map((step) => [`step_duration{step:${step}}`, [`p(99)<${count('P99_MILLIS', 2000)}`]])),
  },
  summaryTrendStats: ['med', 'p(99)', 'max'],
};

/** @param {string} name */
function required(name) {
  const value = __ENV[name];
  if (!value) {
    throw new Error(`${name} is missing. Pass it as -e ${name}=...`);
  }
  return value;
}

/**
 * @param {string} name
 * @param {number} fallback
 */
function count(name, fallback) {
  const value = __ENV[name];
  if (value && !/^[1-9]\d*$/.test(value)) {
    throw new Error(`${name} must be a whole number above 0, not "${value}".`);
  }
  return value ? Number(value) : fallback;
}

/** One buyer's requests, which see their own writes on any node. */
class Buyer {
  causalToken = '';

  /**
   * Sends a request, and retries it with the same idempotency key. The step's duration includes the retries.
   * @param {string} step
   * @param {string} method
   * @param {string} path
   * @param {object} [body]
   * @param {Record<string, string>} [more] further headers
   * @returns {any} the response's JSON
   */
  send(step, method, path, body, more) {
    /** @type {Record<string, string>} */
    const headers = { Authorization: `Bearer ${KEY}`, ...more };
    if (body) {
      headers['Content-Type'] = 'application/json';
      headers['Idempotency-Key'] = crypto.randomUUID();
    } else if (this.causalToken) {
      headers['Seatkeeper-Token'] = this.causalToken;
    }
    const began = Date.now();
    for (let attempt = 1; ; attempt++) {
      // The name replaces the URL, which would make a time series for each order.
      const response = http.request(method, URL + path, body ? JSON.stringify(body) : null, { headers, tags: { name: step } });
      if (response.status === 200 || response.status === 201) {
        // The clock has only whole milliseconds.
        stepDuration.add(attempt === 1 ? response.timings.blocked + response.timings.duration : Date.now() - began, { step });
        this.causalToken = response.headers['Seatkeeper-Token'] ?? this.causalToken;
        return response.json();
      }
      if (attempt === MAX_ATTEMPTS || ![0, 202, 429, 502, 503, 504].includes(response.status)) {
        throw new Error(`${step}: ${response.status} ${response.body || response.error}`);
      }
      retries.add(1, { step });
      sleep((Number(response.headers['Retry-After']) || 1) * (1 + Math.random() / 2));
    }
  }

  buy() {
    const { order, key, link } = this.send('start', 'POST', `${EVENT}/purchases`, { bestAvailable: { count: SEATS } }).order;
    const path = `${EVENT}/orders/${order}`;
    const mail = MAIL.replace('*', order);
    const buyer = { name: 'Load Test', ...(mail ? { mail } : {}) };
    this.send('pay', 'POST', `${path}/payment`, { key, buyer, card: { number: '4242424242424242' } });
    // A cluster that still issues links with a query may have nodes that ignore the header.
    const { tickets } = link.includes('?key=')
      ? this.send('tickets', 'GET', `${path}/tickets?key=${key}`)
      : this.send('tickets', 'GET', `${path}/tickets`, undefined, { 'Seatkeeper-Order-Key': key });
    if (tickets.length !== SEATS) {
      throw new Error(`tickets: order ${order} has ${tickets.length} instead of ${SEATS}`);
    }
  }
}

/** Ends the test at once if the address, the key or the event is wrong. */
export function setup() {
  const response = http.get(`${URL}${EVENT}/sale`, { headers: { Authorization: `Bearer ${KEY}` } });
  if (response.status !== 200) {
    exec.test.abort(`The event cannot be read: ${response.status} ${response.body || response.error}`);
  }
}

let logged = false;

export default function buy() {
  try {
    new Buyer().buy();
    purchases.add(1);
    failed.add(false);
  } catch (error) {
    failed.add(true);
    if (!logged) {
      logged = true;
      console.warn(String(error));
    }
  }
}
