// @ts-check
import { PageMemory, parsed } from './page-memory.js';

/** Others may use the same computer: so long after a purchase a new tab still shows it. */
export const BOUGHT_MILLIS = 10 * 60_000;

/** Clocks that differ by less tell the same end of a hold. */
const SAME_MILLIS = 1000;

const PREFIX = 'seatkeeper:basket:';

/**
 * An order's name: until when other tabs may know it, by this browser's clock.
 * @typedef {{order: string, key: string, until?: number}} Name
 */
/**
 * @typedef {{types?: any[], opening?: import('./till.js').Opening | null, order?: Name | null, asked?: boolean, methods?: string[], token?: string, paid?: Name[]}} Till
 * @typedef {{token?: string, held?: any[], code?: string, price?: string, source?: Record<string, string>, till?: Till,
 *   interruption?: import('./shop-interruption.js').Interruption | null}} Kept
 * @typedef {import('./shop.js').Shop} Shop
 */

/**
 * What somebody holds and has ordered, kept for the tab until that is closed. On the event's own page all tabs of the
 * browser share it, for as long as the seats are held, and shortly after the purchase.
 */
export class KeptBasket {
  /**
   * @param {string} node the node's origin
   * @param {string} event
   */
  constructor(node, event) {
    this.name = `seatkeeper:${node}/${event}`;
    this.sharedName = `${PREFIX}${node}/${event}`;
    this.tab = new PageMemory('sessionStorage');
    this.browser = new PageMemory('localStorage');
    /** Whose basket all tabs share; null for none. @type {Shop | null} */
    this.shop = null;
    /** Whether another tab has changed something that this one has not taken yet. */
    this.news = false;
    /** Whether this tab only learns what another one has told: it has nothing to tell itself. */
    this.learning = false;
  }

  /** Whether a reload finds again what is kept. */
  get works() {
    return this.tab.works;
  }

  /**
   * Has all tabs agree from now on.
   * @param {Shop} shop
   */
  share(shop) {
    this.shop = shop;
    sweep(this.browser);
    addEventListener('storage', ({ key }) => {
      this.news ||= key === this.sharedName;
      this.take();
    });
    shop.addEventListener('change', () => this.take());
  }

  /**
   * What is kept for this tab.
   * @param {boolean} all whether what all tabs share counts, too
   * @returns {Kept}
   */
  read(all = this.shop !== null) {
    const own = parsed(this.tab.read(this.name));
    const shared = all ? this.shared() : null;
    return shared && !isOther(own, shared) ? merged(own, shared) : own;
  }

  /**
   * Keeps what is the visitor's now; answers whether it outlasts a reload.
   * @param {Kept} kept
   */
  write(kept) {
    const lasts = this.tab.write(this.name, JSON.stringify(kept));
    if (this.shop?.returns.begun && !this.learning) {
      this.publish(kept, this.shop.remainingMillis);
    }
    return lasts;
  }

  /** Has this tab's next page begin the checkout of a waiting list offer. @param {string} mail the fan's address */
  noteOffer(mail) {
    this.tab.write(`${this.name}:offer`, JSON.stringify({ mail }));
  }

  /** That address, once; undefined without an offer. @returns {string | undefined} */
  takeOffer() {
    const { mail } = parsed(this.tab.read(`${this.name}:offer`));
    this.tab.attempt((/** @type {Storage} */ storage) => storage.removeItem(`${this.name}:offer`));
    return mail;
  }

  /** What the tabs share; null for nothing, or nothing any more. @returns {Kept | null} */
  shared() {
    const { until = 0, kept = null } = parsed(this.browser.read(this.sharedName));
    return kept && living(kept, until);
  }

  /**
   * @param {Kept} kept
   * @param {number} remainingMillis
   */
  publish(kept, remainingMillis) {
    const until = Date.now() + remainingMillis;
    const told = living({ ...kept, interruption: null, till: { ...kept.till, token: '' } }, until);
    const before = parsed(this.browser.read(this.sharedName));
    if (!same(told, before.kept) || (told && Math.abs(until - before.until) > SAME_MILLIS)) {
      // That somebody has ended the purchase is told, too: it is not the same as a time that is over.
      this.browser.write(this.sharedName, JSON.stringify({ until, kept: told }));
    }
    clearTimeout(this.sweeping);
    this.sweeping = setTimeout(() => sweep(this.browser), Math.max(remainingMillis, BOUGHT_MILLIS) + SAME_MILLIS);
  }

  /** Takes up what another tab has changed, once nothing is under way here. */
  take() {
    const { shop } = this;
    if (!this.news || !shop || shop.busy || !shop.returns.begun) {
      return;
    }
    this.news = false;
    const own = parsed(this.tab.read(this.name));
    const shared = this.shared() ?? {};
    const { until = 0 } = parsed(this.browser.read(this.sharedName));
    if (until === 0 || isOther(own, shared)) {
      return;
    }
    if (same(living(own, Infinity), shared)) {
      if (own.token && !own.till?.order && Math.abs(until - Date.now() - shop.remainingMillis) > SAME_MILLIS) {
        // Another tab has got more time.
        this.learning = true;
        shop.returns.lookAgain().finally(() => (this.learning = false));
      }
      return;
    }
    if (own.token && shared.token && own.token !== shared.token) {
      // Both tabs have begun at once: these seats would be nobody's until their time is over.
      shop.desk.ask('DELETE', `/v1/hold-tokens/${own.token}`).catch(() => {});
    }
    this.tab.write(this.name, JSON.stringify(merged(own, shared)));
    shop.returns.beginAgain();
  }
}

/**
 * What of a basket is to be known to other tabs; null for nothing.
 * @param {Kept} kept
 * @param {number} until when its hold ends
 * @returns {Kept | null}
 */
function living(kept, until) {
  const now = Date.now();
  const { till = {} } = kept;
  const paid = (till.paid ?? []).filter((order) => (order.until ?? 0) > now);
  // The answer to a payment may come later than the end of the hold.
  const holds = until + (till.asked ? BOUGHT_MILLIS : 0) > now && Boolean(kept.token || till.order || till.opening);
  if (!holds && paid.length === 0) {
    return null;
  }
  return holds ? { ...kept, till: { ...till, paid } } : { till: { paid } };
}

/**
 * Whether an order is under way in this tab that the others know nothing of: it goes on. That they have ended a purchase
 * does not end one that the bank may still pay: it may have been another.
 * @param {Kept} own
 * @param {Kept} shared
 */
function isOther({ token, till = {} }, shared) {
  const unanswered = till.asked === true && !shared.till?.paid?.some(({ order }) => order === till.order?.order);
  // A tab that was busy meanwhile publishes the same token without its order.
  const missed = unanswered && Boolean(till.order) && !shared.till?.order;
  // A request that also holds the places has no token to compare yet.
  return missed || till.opening?.holds || (Boolean(till.order || till.opening) && (Boolean(shared.token) || unanswered) && token !== shared.token);
}

/**
 * What all tabs know, with what only this one does: orders from before, and the card of a payment that it has begun.
 * @param {Kept} own
 * @param {Kept} shared
 * @returns {Kept}
 */
function merged(own, shared) {
  const before = own.till?.paid ?? [];
  const told = shared.till?.paid ?? [];
  const has = (/** @type {Name[]} */ names, /** @type {Name} */ { order }) => names.some((name) => name.order === order);
  const isSame = own.till?.order?.order === shared.till?.order?.order;
  return {
    ...shared,
    interruption: own.interruption,
    code: shared.code || own.code,
    price: shared.price || own.price,
    till: {
      ...shared.till,
      token: isSame ? own.till?.token : '',
      paid: [
        // What the others have put away is not told to new tabs by this one.
        ...before.map((name) => (has(told, name) ? name : { ...name, until: 0 })),
        ...told.filter((name) => !has(before, name)),
      ],
    },
  };
}

/**
 * @param {Kept | null | undefined} one
 * @param {Kept | null | undefined} other
 */
function same(one, other) {
  return essence(one) === essence(other);
}

/** @param {Kept | null | undefined} kept */
function essence(kept) {
  const { token = '', held = [], till = {} } = kept ?? {};
  const { types = [], opening, order, asked = false, paid = [] } = till;
  // What is held is looked up where a token is; an order has its own list.
  const seats = order || opening ? [] : held.map((each) => JSON.stringify(each)).sort();
  return JSON.stringify([token, seats, types, opening?.key, order?.order, asked, paid.map(({ order: name }) => name).sort()]);
}

/**
 * Removes what nobody is to find any more, of all events.
 * @param {PageMemory} browser
 */
function sweep(browser) {
  browser.attempt((/** @type {Storage} */ storage) => {
    for (const name of Object.keys(storage).filter((key) => key.startsWith(PREFIX))) {
      const { until = 0, kept = {} } = parsed(storage.getItem(name));
      if (!kept || !living(kept, until)) {
        storage.removeItem(name);
      }
    }
    return true;
  });
}
