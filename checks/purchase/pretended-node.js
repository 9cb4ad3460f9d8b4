// As much of a node as a purchase meets, with a time that a test moves. The browser tests of the build meet real ones.

export const EVENT = 'show';
export const HOLD_MILLIS = 600_000;
export const PAY_MILLIS = 300_000;
export const BANK_MILLIS = 20_000;
export const CARDS = { accepted: '4242424242424242', declined: '4000000000000002', slow: '4000000000000077' };

const LABELS = ['S-A-1', 'S-A-2', 'S-A-3', 'S-A-4', 'S-A-5', 'S-A-6'];
const PRICE = 2500;

export const CHART = {
  name: 'A row',
  sections: [{ label: 'S', zone: '', entrance: '' }],
  categories: [{ key: 'all', label: 'All', color: '', accessible: false }],
  decorations: [],
  labels: LABELS,
  x: LABELS.map((_, seat) => 100 * seat),
  y: LABELS.map(() => 0),
  category: LABELS.map(() => 0),
  section: LABELS.map(() => 0),
  distance: LABELS.map(() => 1),
  flags: btoa('\0'.repeat(LABELS.length)),
  runs: [0, LABELS.length],
  outlines: {},
  capacities: {},
};

const READ = {
  '': { settings: { maxHoldMillis: HOLD_MILLIS, maxExtensions: 1, maxExtendedMillis: HOLD_MILLIS, objectsPerToken: 10, purchaseLimit: 0 } },
  '/sale': { state: 'on-sale', opened: true, onSaleAt: null, opensInMillis: null, timeZone: '', presales: [] },
  '/kept': { ranges: [] },
  '/prices': {
    currency: 'EUR', currencyDigits: 2, feePerTicket: 0, feePerOrder: 0,
    ticketTypes: [{ key: 'adult', name: 'Adult' }, { key: 'child', name: 'Child' }],
    prices: [{ category: 'all', ticketType: 'adult', amount: PRICE }, { category: 'all', ticketType: 'child', amount: PRICE }],
  },
};

const refuse = (code, objects = []) => ({ status: 409, body: { code, objects } });
const agree = (body) => ({ status: 200, body });

export class PretendedNode {
  constructor() {
    this.now = 1_800_000_000_000;
    /** When each token ends. */
    this.tokens = new Map();
    /** The token or the order that has a seat, by its label. */
    this.owners = new Map();
    this.orders = new Map();
    this.answered = new Map();
    this.storesBuyers = true;
    /** The tokens and orders whose signatures are no longer accepted. */
    this.withdrawn = new Set();
  }

  endKeys() {
    this.withdrawn = new Set([...this.tokens.keys(), ...this.orders.keys()]);
  }

  get paid() {
    return [...this.orders.values()].filter(({ state }) => state === 'captured');
  }

  /** A request with a key that is known gets its first answer. */
  answer(method, path, body, key) {
    this.passTime();
    const answer = this.answered.get(key) ?? structuredClone(this.route(method, path, body));
    if (key && !path.endsWith('/payment')) {
      this.answered.set(key, answer);
    }
    return answer;
  }

  route(method, path, body) {
    const [, token, extensions] = path.match(/^\/v1(?:\/events\/[^/]+)?\/hold-tokens\/([^/]+)(\/extensions)?$/) ?? [];
    if (this.withdrawn.has(token ?? body?.holdToken)) {
      return { status: 400, body: { code: 'HOLD_TOKEN_INVALID' } };
    }
    if (token) {
      return this.ofToken(method, token, extensions && body.extendMillis);
    }
    if (path === '/v1/hold-tokens') {
      const holdToken = `token-${this.tokens.size}`;
      this.tokens.set(holdToken, this.now + body.holdMillis);
      return agree({ holdToken });
    }
    const below = path.slice(`/v1/events/${EVENT}`.length);
    const [, order, step] = below.match(/^\/orders\/([^/]+)\/?(.*)$/) ?? [];
    if (this.withdrawn.has(order)) {
      return { status: 403, body: { code: 'ORDER_KEY_NEEDED' } };
    }
    if (order) {
      return this.ofOrder(this.orders.get(order), step, body);
    }
    if (method === 'GET') {
      return agree(READ[below]);
    }
    if (below === '/purchases') {
      return this.startPurchase(body);
    }
    if (this.remaining(body.holdToken) === 0) {
      return refuse('TOKEN_EXPIRED');
    }
    if ([...this.orders.values()].some(({ token: own, state }) => own === body.holdToken && state === 'open')) {
      return refuse('ORDER_STILL_OPEN');
    }
    return { '/holds': this.hold, '/releases': this.release, '/orders': this.openOrder }[below].call(this, body);
  }

  remaining(token) {
    return Math.max(0, (this.tokens.get(token) ?? 0) - this.now);
  }

  seatsOf(owner) {
    return LABELS.filter((label) => this.owners.get(label) === owner);
  }

  passTime() {
    for (const order of this.orders.values()) {
      if (order.state === 'open' && order.answeredAt <= Math.min(this.now, this.tokens.get(order.token))) {
        this.capture(order);
      } else if (order.state === 'open' && this.remaining(order.token) === 0) {
        order.state = 'expired';
      }
    }
    [...this.tokens.keys()].filter((token) => this.remaining(token) === 0).forEach((token) => this.free(token));
  }

  free(owner) {
    this.seatsOf(owner).forEach((label) => this.owners.delete(label));
  }

  ofToken(method, token, extendMillis) {
    if (method === 'DELETE') {
      this.tokens.set(token, this.now);
    } else if (extendMillis && this.remaining(token) === 0) {
      return refuse('TOKEN_EXPIRED');
    } else if (extendMillis) {
      this.tokens.set(token, this.tokens.get(token) + extendMillis);
    }
    const objects = this.seatsOf(token).map((label) => ({ event: EVENT, label }));
    return agree({ remainingMillis: this.remaining(token), extensionsLeft: 1, objects });
  }

  hold({ holdToken, objects, bestAvailable }) {
    const wanted = objects ?? this.seatsOf(undefined).slice(0, bestAvailable.count);
    const taken = wanted.filter((label) => this.owners.has(label));
    if (taken.length > 0 || wanted.length === 0) {
      return refuse(objects ? 'OBJECT_NOT_FREE' : 'NO_BEST_AVAILABLE', taken);
    }
    wanted.forEach((label) => this.owners.set(label, holdToken));
    return agree({ objects: wanted.map((label) => ({ label })), remainingMillis: this.remaining(holdToken) });
  }

  holds(holdToken, labels) {
    return labels.length > 0 && labels.every((label) => this.owners.get(label) === holdToken);
  }

  release({ holdToken, objects }) {
    if (!this.holds(holdToken, objects)) {
      return refuse('NOT_HELD_BY_TOKEN');
    }
    objects.forEach((label) => this.owners.delete(label));
    return agree({});
  }

  openOrder({ holdToken, items }) {
    if (!this.holds(holdToken, items.map(({ label }) => label))) {
      return refuse('NOT_HELD_BY_TOKEN');
    }
    const lines = items.map((item) => ({ event: EVENT, ...item }));
    const order = { order: `order-${this.orders.size}`, key: 'key', token: holdToken, state: 'open', lines, total: PRICE * lines.length };
    this.orders.set(order.order, order);
    this.tokens.set(holdToken, this.now + PAY_MILLIS);
    return this.ofOrder(order, '');
  }

  startPurchase({ holdMillis, items }) {
    const { holdToken } = this.route('POST', '/v1/hold-tokens', { holdMillis }).body;
    const held = this.hold({ holdToken, objects: items.map(({ label }) => label) });
    return held.status === 200 ? agree({ holdToken, order: this.openOrder({ holdToken, items }).body }) : held;
  }

  ofOrder(order, step, body) {
    if (!this.storesBuyers && (step === 'buyer' || body?.buyer)) {
      return { status: 503, body: { code: 'UNAVAILABLE' } };
    }
    if (step && order.state !== 'open') {
      return refuse('ORDER_ENDED');
    }
    if (step === 'cancellation') {
      this.cancel(order);
    } else if (step === 'payment' && !order.answeredAt) {
      this.pay(order, body.card.number);
    }
    return agree({ ...order, remainingMillis: order.state === 'open' ? this.remaining(order.token) : 0 });
  }

  pay(order, card) {
    if (card === CARDS.slow) {
      order.answeredAt = this.now + BANK_MILLIS;
    } else if (card === CARDS.declined) {
      order.state = 'failed';
    } else {
      this.capture(order);
    }
  }

  capture(order) {
    order.state = 'captured';
    order.lines.forEach(({ label }) => this.owners.set(label, order.order));
  }

  cancel(order) {
    order.state = 'cancelled';
    this.free(order.token);
  }
}
