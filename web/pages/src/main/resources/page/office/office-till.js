// @ts-check
import { css, html, nothing } from 'lit';
import './office-correction.js';
import { eventPath } from './office-desk.js';
import { byDate, eveningName } from './office-names.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office, tiles } from './office-style.js';
import { majorText, minorUnits, money, when } from './office-words.js';
import './order-search.js';
import { eveningOf } from './order-table.js';
import { OWN_TILL, findOwnTill } from './own-till.js';
import { PageMemory } from './page-memory.js';
import { linesName } from './seat-words.js';
import { textsOf } from './texts.js';
import './till-money.js';
import { printTickets, renderPaper } from './till-printer.js';
import './till-sale.js';

const text = textsOf('money');

const LAST_KNOWN = 'seatkeeper:last-known-till';
const CLOSED_PAGE = 50;
const SUMS_MILLIS = 5000;

/**
 * @typedef {import('./till-desk.js').Till} Till
 * @typedef {import('./till-desk.js').Order} Order
 */

/** The till at which this browser sells: opened with change in it, counted at the end. */
export class OfficeTill extends OfficePart {
  static properties = {
    event: {},
    evening: {},
    about: {},
    zone: {},
    prices: { attribute: false },
    tills: { state: true },
    counting: { state: true },
    found: { state: true },
    given: { state: true },
    changing: { state: true },
  };

  static styles = [office, tiles, css`
    .bar { display: flex; flex-wrap: wrap; gap: 10px 12px; align-items: start; padding-block: 12px; }
    .bar select { width: auto; max-width: 100%; }
    .bar #evening { flex: 1 1 260px; font-weight: 660; }
    .bar order-search { flex: 1 1 300px; }
    .bar order-search[listing] { flex-basis: 100%; order: 1; }
    @media (max-width: 640px) { .bar #paper { flex: 1 1 150px; } .bar #count-till { flex: 1 1 110px; white-space: normal; line-height: 1.15; } .bar #evening { font-size: 14px; } }
  `];

  constructor() {
    super();
    this.event = '';
    this.evening = '';
    /** The reference of an order that somebody has come with. */
    this.about = '';
    this.zone = '';
    /** @type {any} */
    this.prices = null;
    /** @type {Till[] | null} */
    this.tills = null;
    this.closedPages = 1;
    this.moreClosed = false;
    this.counting = false;
    this.sumsRequests = 0;
    /** An order from elsewhere, to be paid or returned here. @type {Order | null} */
    this.found = null;
    /** The change that the buyer of that order gets back. */
    this.given = 0;
    this.changing = false;
    this.memory = new PageMemory('localStorage');
  }

  connectedCallback() {
    super.connectedCallback();
    this.load();
    // Colleagues can share a till, so its sums also change without a sale on this page.
    this.repeat(SUMS_MILLIS, () => this.refreshSums());
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('about') && this.about) {
      this.find({ event: this.event, order: this.about });
    }
  }

  /** @param {boolean} [counting] whether to show the sums, which must be current */
  load(counting = false) {
    const { desk } = this;
    const ask = async () => {
      await Promise.all([desk.names.learnUpcoming(), desk.names.learn([this.event])]);
      return Promise.all([desk.pages('/v1/open-tills', Infinity), desk.pages(`/v1/closed-tills?limit=${CLOSED_PAGE}`, this.closedPages)]).catch((error) => {
        // Listing tills needs all cells, but selling with an open one does not.
        const items = JSON.parse(this.memory.read(LAST_KNOWN) ?? '[]');
        if (error.code !== 'CELL_UNAVAILABLE' || this.tills || items.length === 0) {
          throw error;
        }
        return [{ items }, { items: [], more: false }];
      });
    };
    return this.latest(ask, (/** @type {{items: Till[], more: boolean}[]} */ [open, closed]) => {
      this.tills = [...open.items, ...closed.items];
      this.moreClosed = closed.more;
      this.counting = counting;
      this.remember();
    });
  }

  /** Stores this browser's till, without its sums. */
  remember() {
    this.memory.write(LAST_KNOWN, JSON.stringify(this.current ? [this.current] : [], ['till', 'name', 'currency', 'currencyDigits']));
  }

  loadMore() {
    this.closedPages++;
    return this.load();
  }

  /** The till of this browser, as long as it is open. */
  get current() {
    const id = this.memory.read(OWN_TILL);
    return this.tills?.find(({ till, closedAt }) => till === id && !closedAt);
  }

  /** @param {Till} till */
  use({ till }) {
    this.memory.write(OWN_TILL, till);
    this.remember();
    this.requestUpdate();
  }

  /** @param {string} id */
  typed(id) {
    return /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#${id}`)).value.trim();
  }

  /** @param {Event} event */
  open(event) {
    event.preventDefault();
    const currency = this.prices?.currency || this.typed('currency').toUpperCase();
    const change = minorUnits(this.typed('float') || '0', this.prices?.currencyDigits ?? 2);
    if (Number.isNaN(change)) {
      this.say(text('till.noAmount'), 'warn');
      return undefined;
    }
    return this.attempt(async () => {
      const till = await this.desk.post('/v1/tills', { name: this.typed('till-name'), currency, change });
      this.tills = [till, ...this.tills ?? []];
      this.use(till);
    });
  }

  /** @param {Event} event */
  close(event) {
    event.preventDefault();
    const till = /** @type {Till} */ (this.current);
    const counted = minorUnits(this.typed('counted'), till.currencyDigits);
    if (Number.isNaN(counted)) {
      this.say(text('till.noAmount'), 'warn');
      return undefined;
    }
    return this.attempt(async () => {
      const closed = await this.desk.post(`/v1/tills/${till.till}/closing`, { counted });
      this.counting = false;
      this.tills = (this.tills ?? []).map((one) => (one.till === closed.till ? closed : one));
      this.remember();
      const { difference, currency, currencyDigits } = closed;
      this.say(difference === 0 ? text('till.right') : text('till.differs', { price: money(difference, currency, currencyDigits) }), difference === 0 ? 'good' : 'warn');
    });
  }

  /** Looks at the sums again, and asks for what is in the drawer. */
  count() {
    return this.load(true);
  }

  /** Keeps the sums current while they are shown. */
  async refreshSums() {
    if (!this.counting) {
      return;
    }
    const request = ++this.sumsRequests;
    const till = await findOwnTill(this.desk);
    // A late response must neither replace newer sums nor reopen a till that was closed meanwhile.
    if (till && request === this.sumsRequests && this.counting) {
      this.tills = (this.tills ?? []).map((each) => (each.till === till.till ? till : each));
    }
  }

  /** @param {{event: string, order: string}} meant */
  find(meant) {
    return this.attempt(async () => this.showOrder(await this.desk.get(eventPath(eveningOf(meant), 'orders', meant.order))));
  }

  /** @param {Order | null} order */
  showOrder(order) {
    this.found = order;
    this.given = 0;
    this.changing = false;
  }

  /** @param {CustomEvent<{order: Order, given: number}>} event */
  settled({ detail: { order, given } }) {
    const returned = (this.found?.refundDue ?? 0) > 0;
    // Who has paid wants the tickets printed next.
    this.showOrder(returned ? null : order);
    this.given = given;
    this.say(returned ? text('till.returned', { order: order.order }) : text('due.isPaid', { order: order.order }));
  }

  render() {
    if (!this.tills) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    const till = this.current;
    return till ? this.renderOpen(till) : this.renderClosed(this.tills);
  }

  /** @param {Till[]} tills */
  renderClosed(tills) {
    const open = tills.filter(({ closedAt }) => !closedAt);
    const closed = tills.filter(({ closedAt }) => closedAt);
    return html`<div class="stack"><form class="card stack" @submit=${this.open}><h2>${text('till.openTitle')}</h2><p class="hint">${text('till.openHint')}</p>
        <div class="fields"><label>${text('till.name')} <input id="till-name" required maxlength="60" autocomplete="off" value=${text('till.nameExample')}></label>
          <label>${text('till.float')} <input id="float" inputmode="decimal" autocomplete="off" placeholder=${majorText(0, this.prices?.currencyDigits ?? 2)}></label>
          ${this.prices?.currency ? nothing : html`<label>${text('till.currency')} <input id="currency" required pattern="[A-Za-z]{3}" maxlength="3" value="EUR"></label>`}</div>
        <div class="line"><button class="go" id="open-till" ?disabled=${this.busy}>${text('till.open')}</button>
          ${open.map((till) => html`<button type="button" class="plain" @click=${() => this.use(till)}>${text('till.goOn', { name: till.name })}</button>`)}</div></form>
      ${closed.length > 0 ? html`<section class="card stack"><h2>${text('till.before')}</h2><div class="scroll" tabindex="0" role="region" aria-label=${text('till.before')}><table>
        <thead><tr><th>${text('till.name')}</th><th>${text('till.closedAt')}</th><th class="number">${text('till.expected')}</th><th class="number">${text('till.counted')}</th><th class="number">${text('till.difference')}</th></tr></thead>
        <tbody>${closed.map((till) => html`<tr><td>${till.name}</td><td>${when(till.closedAt, this.zone)}</td>
          ${[till.expected, till.counted ?? 0, till.difference ?? 0].map((amount) => html`<td class="number">${money(amount, till.currency, till.currencyDigits)}</td>`)}</tr>`)}</tbody></table></div>
        ${this.renderMore('more-tills', this.moreClosed, () => this.loadMore())}</section>` : nothing}</div>`;
  }

  /** @param {Till} till */
  renderOpen(till) {
    const { names } = this.desk;
    const others = names.upcoming.filter((/** @type {import('./office-names.js').Evening} */ each) => each.key !== this.event && !each.calledOff);
    const evenings = byDate([...others, names.evenings.get(this.event) ?? { key: this.event, name: this.evening }]);
    return html`<div class="stack" @paid=${() => this.refreshSums().catch((error) => this.refused(error))}><div class="card bar" role="group" aria-label=${till.name}>
        <select id="evening" aria-label=${text('till.evening')} @change=${(/** @type {any} */ { target }) => (location.hash = eventPlace(target.value, 'till'))}>
          ${evenings.map((each) => html`<option value=${each.key} .selected=${each.key === this.event}>${eveningName(each)}</option>`)}</select>
        <order-search .desk=${this.desk} .event=${this.event} @found=${(/** @type {CustomEvent} */ { detail }) => this.find(detail)}></order-search>
        ${renderPaper(() => this.repaint())}
        <button class="plain" id="count-till" ?disabled=${this.busy} @click=${this.count}>${text('till.countNow')}</button></div>
      ${this.counting ? this.renderCounting(till) : nothing}
      ${this.found ? this.renderFound(till, this.found) : nothing}
      <till-sale .desk=${this.desk} .event=${this.event} .evening=${this.evening} .till=${till} .prices=${this.prices}></till-sale></div>`;
  }

  /** Links to tickets name the paper. */
  repaint() {
    this.requestUpdate();
    /** @type {import('./till-sale.js').TillSale | null} */ (this.renderRoot.querySelector('till-sale'))?.repaint();
  }

  /**
   * @param {Till} till
   * @param {Order} order
   */
  renderFound(till, order) {
    const event = eveningOf(order);
    const show = (/** @type {CustomEvent<Order | null>} */ { detail }) => this.showOrder(detail ?? order);
    return html`<section class="card stack" id="found"><div class="line ends"><h2>${text('due.order')} <code>${order.order}</code></h2>
        <button class="plain small" @click=${() => this.showOrder(null)}>${text('till.leave')}</button></div>
      ${this.changing ? html`<office-correction .desk=${this.desk} .event=${event} .order=${order} @corrected=${show}></office-correction>` : html`
        <p><b>${this.desk.names.evening(event, order.eventName)}</b><br>${linesName(order.lines)}</p>
        ${this.given > 0 ? html`<p class="notice good" role="status"><span>${text('till.change')} <b id="given">${money(this.given, order.currency, order.currencyDigits)}</b></span></p>` : nothing}
        <till-money .desk=${this.desk} .till=${till} .order=${order} @paid=${this.settled} @changed-order=${show}>
          ${printTickets(eventPath(event, 'orders', order.order, 'tickets'), order.lines, 'button')}
          <button class="plain" id="change" @click=${() => (this.changing = true)}>${text('till.changeAsk')}</button></till-money>`}</section>`;
  }

  /** @param {Till} till */
  renderCounting({ name, sums, change, expected, currency, currencyDigits }) {
    const tile = (/** @type {string} */ name, /** @type {number} */ amount) => html`<div class="card tile"><span class="kicker">${name}</span><b>${money(amount, currency, currencyDigits)}</b></div>`;
    return html`<section class="stack" id="sums"><h2>${name}</h2><div class="tiles money">
        ${tile(text('till.float'), change)} ${tile(text('till.cash'), sums.cash)} ${tile(text('till.cashBack'), sums.cashReturned)}
        ${tile(text('till.terminal'), sums.terminal - sums.terminalReturned)} ${tile(text('till.expected'), expected)}</div>
      <form class="card line" @submit=${this.close}><label class="grow">${text('till.countedHint')} <input id="counted" required inputmode="decimal" autocomplete="off"></label>
        <button class="go low" id="close-till" ?disabled=${this.busy}>${text('till.close')}</button>
        <button type="button" class="plain low" @click=${() => (this.counting = false)}>${text('till.goOnSelling')}</button></form>
      <p class="hint">${text('till.notFiscal')}</p></section>`;
  }
}

customElements.define('office-till', OfficeTill);
