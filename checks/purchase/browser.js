// A browser without pages: tabs with their storages, a network that can fail, and a clock that a test moves.
import { AsyncLocalStorage } from 'node:async_hooks';
import { readFileSync } from 'node:fs';
import { CHART, EVENT } from './pretended-node.js';
import './one-folder.js';

const english = JSON.parse(readFileSync(new URL('../../web/pages/src/main/resources/page/text/languages/en.json', import.meta.url), 'utf8'));
const parts = {};
for (const [name, text] of Object.entries(english)) {
  const part = name.slice(0, name.indexOf('.'));
  (parts[part] ??= {})[name.slice(part.length + 1)] = text;
}
globalThis[Symbol.for('seatkeeper.texts')] = { language: 'en', parts };

const { Chart } = await import('/page/map-chart.js');
const { Shop } = await import('/page/shop.js');
export const { buyChosen } = await import('/page/direct-checkout.js');
export const { STATES } = await import('/page/purchase-states.js');

const ORIGIN = 'https://node.example';

/** The page whose code runs. */
const pages = new AsyncLocalStorage();
const page = () => pages.getStore();

Object.defineProperties(globalThis, {
  sessionStorage: { get: () => page().tab.storage },
  localStorage: { get: () => page().shared },
});
Object.assign(globalThis, {
  location: { search: '' },
  addEventListener: (name, listener) => page().events.addEventListener(name, listener),
  fetch: (address, options) => page().fetch(address, options),
  setTimeout: (action, millis) => page().tab.browser.later(page(), action, millis),
  clearTimeout: (timer) => page().tab.browser.timers.delete(timer),
});
Date.now = () => page().tab.browser.node.now;
performance.now = () => page().tab.browser.node.now - page().tab.browser.sleptMillis;
AbortSignal.timeout = () => undefined;

/** As browsers have it: what is kept are its own properties. */
function storageOver(items, changed = () => {}) {
  const methods = {
    getItem: (name) => items[name] ?? null,
    setItem: (name, text) => items[name] !== text && changed(name, (items[name] = text)),
    removeItem: (name) => name in items && changed(name, delete items[name]),
  };
  return new Proxy(items, { get: (_, name) => methods[name] });
}

const turn = () => new Promise(setImmediate);

export class Browser {
  constructor(node) {
    this.node = node;
    this.items = {};
    this.tabs = [];
    this.timers = new Set();
    this.sleptMillis = 0;
    /** `up`, `dead`, or `deaf`: requests arrive, and their answers are lost. */
    this.network = 'up';
    this.open = 0;
  }

  async newTab() {
    const tab = new Tab(this);
    this.tabs.push(tab);
    await tab.load();
    return tab;
  }

  later(owner, action, millis) {
    const timer = { owner, action, at: this.node.now - this.sleptMillis + millis };
    this.timers.add(timer);
    return timer;
  }

  /** Lets all happen that needs no time. */
  async settle() {
    do {
      await turn();
    } while (this.open > 0);
  }

  /** Lets time pass. */
  async wait(millis) {
    const end = this.node.now + millis;
    for (;;) {
      await this.settle();
      const [next] = [...this.timers].filter(({ at }) => at + this.sleptMillis <= end).sort((one, other) => one.at - other.at);
      if (!next) {
        this.node.now = end;
        return;
      }
      this.timers.delete(next);
      this.node.now = Math.max(this.node.now, next.at + this.sleptMillis);
      next.owner.run(next.action);
    }
  }

  /** Time passes, and neither timers nor the monotonic clock notice. */
  sleep(millis) {
    this.node.now += millis;
    this.sleptMillis += millis;
  }
}

/** One load of the event's page, wired as seat-page.js does it. */
class Page {
  constructor(tab) {
    const { browser } = tab;
    this.tab = tab;
    this.shown = true;
    this.events = new EventTarget();
    this.shared = storageOver(browser.items, (key) => browser.tabs.filter((other) => other !== tab).forEach((other) => {
      queueMicrotask(() => other.page.run(() => other.page.events.dispatchEvent(Object.assign(new Event('storage'), { key }))));
    }));
    this.run(() => {
      this.shop = new Shop(ORIGIN, EVENT, 'pk_test_key');
      this.shop.memory.share(this.shop);
      this.shop.addEventListener('say', ({ detail }) => tab.said.push(detail.text));
      this.shop.addEventListener('change', () => tab.changed(this.shop));
      this.shop.begin(new Chart(CHART));
    });
  }

  /** A page that was left does nothing. */
  run(action) {
    return this.shown ? pages.run(this, action) : undefined;
  }

  async fetch(address, { method = 'GET', headers = {}, body } = {}) {
    const { browser } = this.tab;
    const { network } = browser;
    const answer = network === 'dead' ? null
      : browser.node.answer(method, new URL(address).pathname, body && JSON.parse(body), headers['idempotency-key']);
    browser.open++;
    await turn();
    browser.open--;
    if (!this.shown) {
      return new Promise(() => {});
    }
    if (network !== 'up') {
      throw new TypeError('Failed to fetch');
    }
    return { ok: answer.status < 300, status: answer.status, headers: new Map(), json: async () => structuredClone(answer.body) };
  }
}

class Tab {
  constructor(browser) {
    this.browser = browser;
    this.storage = storageOver({});
    this.said = [];
    /** Each change of state that the buyer has seen, as `before>after`; what a page passes while it looks things up is not seen. */
    this.steps = [];
    this.seen = '';
  }

  changed({ state, returns }) {
    if (this.seen && returns.begun && state !== this.seen) {
      this.steps.push(`${this.seen}>${state}`);
    }
    this.seen = returns.begun ? state : '';
  }

  get shop() {
    return this.page.shop;
  }

  get state() {
    return this.shop.state;
  }

  get held() {
    return [...this.shop.held.keys()].map((object) => CHART.labels[object]).sort();
  }

  /** Does something on the page, as far as that needs no time. */
  async do(action) {
    this.page.run(() => action(this.shop));
    await this.browser.settle();
  }

  /** Loads the page, or loads it again; answers with the one before. */
  async load() {
    const before = this.page;
    if (before) {
      before.shown = false;
    }
    this.seen = '';
    this.page = new Page(this);
    await this.browser.settle();
    return before;
  }

  /** Goes back to a page that the browser has kept as it was. */
  backTo(kept) {
    this.page.shown = false;
    this.page = Object.assign(kept, { shown: true });
    this.seen = '';
    return this.do((shop) => shop.returns.beginAgain());
  }
}
