// @ts-check
import { withKey } from './link-key.js';
import { isPaid, pathOf } from './order-document.js';
import { pause, retryAfterMillis, waitMillis } from './patience.js';
import { sha256 } from './sha256.js';

/** @typedef {import('./order-document.js').Order} Order */

/** The backoff starts at 4 seconds and ends at 30, so an order is watched for at least half an hour. */
const FIRST_BACKOFF = 3;
const MAX_CHECKS = 64;
const ID_BYTES = 16;

/** All that the host page may know. @param {Order} order @param {string} key */
function summarise({ event, lines, total, currency, currencyDigits, awaited }, key) {
  const hash = sha256(new TextEncoder().encode(`purchase:${key}`)).slice(0, ID_BYTES);
  const id = Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return { id, event, tickets: lines.reduce((sum, { quantity }) => sum + quantity, 0), total, currency, currencyDigits, paid: !awaited };
}

/** Money from a bank can still book an expired order. @param {Order} order */
function mayBeBooked({ state, paymentMethod }) {
  return state === 'open' || (state === 'expired' && paymentMethod?.late === false);
}

/** Polls orders whose payment has begun, because their buyers may never return from the bank. */
export class PurchaseWatcher {
  /** @param {(purchase: ReturnType<typeof summarise>) => void} onPurchase is called once for each booked order */
  constructor(onPurchase) {
    this.onPurchase = onPurchase;
    /** @type {Set<string>} */
    this.seen = new Set();
    this.wakeUp = new AbortController();
  }

  /** Starts to watch an order; a known one is checked now. @param {{event: string, order: string, key: string}} name */
  async watch(name) {
    const path = `/v1/events/${encodeURIComponent(name.event)}${pathOf(name)}`;
    if (this.seen.has(path)) {
      this.checkNow();
      return;
    }
    this.seen.add(path);
    /** @type {Response | null} */
    let response = null;
    for (let check = 0; check < MAX_CHECKS; check++) {
      await pause(waitMillis(FIRST_BACKOFF + check, retryAfterMillis(response)), this.wakeUp.signal);
      const [address, options] = withKey(path, name.key);
      response = await fetch(address, { credentials: 'omit', ...options }).catch(() => null);
      /** @type {Order | null} */
      const order = response?.ok ? await response.json().catch(() => null) : null;
      if (order && isPaid(order)) {
        this.onPurchase(summarise(order, name.key));
      }
      if (order && !mayBeBooked(order)) {
        return;
      }
    }
  }

  checkNow() {
    this.wakeUp.abort();
    this.wakeUp = new AbortController();
  }
}
