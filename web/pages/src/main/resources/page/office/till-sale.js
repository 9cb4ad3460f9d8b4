// @ts-check
import { css, html, nothing } from 'lit';
import { receiptLink } from './link-key.js';
import './seatkeeper-map.js';
import { AREA } from './map-chart.js';
import { OfficeChoice } from './office-choice.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { counterTickets, counterTotal, nameOf } from './office-total.js';
import { money, when } from './office-words.js';
import { hasTickets } from './order-state.js';
import { chosenName, linesName } from './seat-words.js';
import { textsOf } from './texts.js';
import { TillDesk } from './till-desk.js';
import './till-money.js';
import { printTickets } from './till-printer.js';

const text = textsOf('money');

const MOST_BEST = 20;

/** @typedef {import('./till-desk.js').Order} Order */

/** Places are chosen on the map, or the best that are left; then they are paid. */
export class TillSale extends OfficePart {
  static properties = {
    event: {},
    evening: {},
    till: { attribute: false },
    prices: { attribute: false },
    chart: { state: true },
    order: { state: true },
    sold: { state: true },
    coded: { state: true },
    withFees: { state: true },
  };

  static styles = [office, css`
    .both { display: grid; grid-template-columns: minmax(0, 1fr) 360px; gap: 16px; align-items: start; }
    .house { position: relative; height: calc(100dvh - 310px); min-height: 400px; border-radius: 16px; overflow: hidden; box-shadow: 0 0 0 1px var(--line); }
    seatkeeper-map { position: absolute; inset: 0; }
    .seats { overflow-wrap: anywhere; }
    .pair { display: grid; grid-template-columns: 84px minmax(0, 1fr); gap: 10px; }
    .card :is(button, select, input:not([type='checkbox'])) { min-height: 48px; }
    .notice .button { min-height: 48px; }
    @media (max-width: 940px) { .both { grid-template-columns: minmax(0, 1fr); } .house { height: 44dvh; min-height: 280px; } }
  `];

  constructor() {
    super();
    this.event = '';
    this.evening = '';
    /** @type {any} */
    this.till = null;
    /** @type {any} */
    this.prices = null;
    /** @type {any} */
    this.chart = null;
    /** The order that is to be paid. @type {Order | null} */
    this.order = null;
    /** @type {Order | null} */
    this.sold = null;
    /** The change that the last buyer gets back. */
    this.given = 0;
    /** The code that this buyer has brought, and its prices. @type {{typed: string, prices: object} | null} */
    this.coded = null;
    /** Booking fees are for those who buy online, unless the clerk says otherwise. */
    this.withFees = false;
    /** Whether the event can be paid at the counter later. */
    this.reserves = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.choice = new OfficeChoice(this.event);
    this.choice.addEventListener('change', () => this.requestUpdate());
    this.sale = new TillDesk(this.desk, this.event);
    this.latest(() => this.desk.get(eventPath(this.event, 'payment-ways')), (/** @type {{offered: {way: string}[]}} */ { offered }) => {
      this.reserves = offered.some(({ way }) => way === 'counter');
    });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.sale?.leave();
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (this.prices && ['prices', 'coded', 'withFees'].some((name) => changed.has(name))) {
      this.choice?.takeAllPrices({ ...this.coded?.prices ?? this.prices, ...(this.withoutFees && { feePerTicket: 0, feePerOrder: 0 }) });
    }
  }

  get hasFees() {
    return this.prices?.feePerTicket > 0 || this.prices?.feePerOrder > 0;
  }

  get withoutFees() {
    return this.hasFees && !this.withFees;
  }

  /** @param {string} id */
  typed(id) {
    return /** @type {HTMLInputElement | null} */ (this.renderRoot.querySelector(`#${id}`))?.value.trim() ?? '';
  }

  /** @param {Event} event */
  useCode(event) {
    event.preventDefault();
    const code = this.typed('code');
    return this.attempt(async () => (this.coded = code ? { typed: code, prices: await this.desk.post(eventPath(this.event, 'prices'), { code }) } : null));
  }

  /** @param {CustomEvent} event */
  drawn({ detail }) {
    this.chart = detail.chart;
    this.desk.names.takeSeats(this.event, detail.chart);
  }

  get map() {
    return /** @type {any} */ (this.renderRoot.querySelector('seatkeeper-map'));
  }

  restyle() {
    this.map?.applyTheme();
  }

  /** @param {CustomEvent} event */
  picked(event) {
    event.preventDefault();
    if (!this.order && this.choice) {
      this.sold = null;
      this.choice.toggleAll([this.chart.indexOf(event.detail.label)]);
    }
  }

  /** @param {Event} event */
  best(event) {
    event.preventDefault();
    return this.attempt(async () => {
      const places = await this.sale?.best(Number(this.typed('count')), this.typed('category'));
      this.sold = null;
      this.choice?.selected.clear();
      places?.forEach(({ label, quantity }) => this.choice?.selected.set(this.chart.indexOf(label), quantity));
      this.choice?.tell();
      this.map.focusOn([...this.choice?.selected.keys() ?? []]);
    });
  }

  toPay(complimentary = false) {
    return this.attempt(async () => {
      this.order = await this.sale?.order(/** @type {OfficeChoice} */ (this.choice), { code: this.coded?.typed ?? '', withoutFees: this.withoutFees, complimentary }) ?? null;
    });
  }

  /**
   * Ends the sale, which has no tickets if it was cancelled after a part was paid.
   * @param {{order: Order, given: number}} outcome
   */
  async finish({ order, given }) {
    const { buyer } = this;
    Object.assign(this, { sold: hasTickets(order) ? order : null, given, order: null, coded: null });
    this.choice?.clear();
    if (order.state === 'refunded') {
      this.say(text('till.returned', { order: order.order }));
    } else if (buyer.name || buyer.mail) {
      await this.attempt(() => this.desk.put(eventPath(this.event, 'orders', order.order, 'buyer'), buyer));
    }
  }

  get buyer() {
    return { name: this.typed('buyer-name'), mail: this.typed('buyer-mail') };
  }

  /** Keeps the seats for a caller who pays at the counter later. A sale that is paid in part is a reservation already. @param {Order} order */
  reserve({ order, awaited }) {
    return this.attempt(async () => {
      await this.desk.put(eventPath(this.event, 'orders', order, 'buyer'), this.buyer);
      if (!awaited) {
        await this.desk.post(eventPath(this.event, 'orders', order, 'payment'), { way: 'counter' });
      }
      this.order = null;
      this.choice?.clear();
      this.say(awaited ? text('till.reservedUntil', { order, time: when(awaited.until, ownZone()) }) : text('till.reserved', { order }));
    });
  }

  /** What was paid in part is handed back next. @param {Order} order */
  giveUp(order) {
    return this.attempt(async () => {
      const cancelled = await this.sale?.giveUp(order);
      this.order = cancelled?.refundDue > 0 ? cancelled : null;
    });
  }

  render() {
    return html`<div class="both"><div class="house">
        <seatkeeper-map event=${this.event} selectable .shop=${this.choice} @pick=${this.picked}
          @chart=${this.drawn}
          @failed=${(/** @type {CustomEvent} */ { detail }) => this.say(detail.message, 'warn')}></seatkeeper-map></div>
      <div class="card stack">${this.order ? this.renderPayment(this.order) : this.chart ? this.renderChoice() : html`<p class="hint">${text('moment')}</p>`}</div></div>`;
  }

  /** @param {Order} order */
  renderPayment(order) {
    return html`<p class="seats"><b>${this.evening}</b><br>${linesName(order.lines)}</p>
      <label>${text('till.buyer')} <input id="buyer-name" maxlength="100" autocomplete="off"></label>
      <label>${text('till.buyerMail')} <input id="buyer-mail" type="email" maxlength="254" autocomplete="off"></label>
      <till-money .desk=${this.desk} .till=${this.till} .order=${order} @paid=${(/** @type {CustomEvent} */ { detail }) => this.finish(detail)}
        @changed-order=${(/** @type {CustomEvent<Order>} */ { detail }) => (this.order = detail)}></till-money>
      <div class="line">${this.renderWaysOut(order)}</div>`;
  }

  /** @param {Order} order */
  renderWaysOut(order) {
    if (order.state !== 'open' && !order.awaited) {
      return html`<button class="plain" id="leave" @click=${() => this.finish({ order, given: 0 })}>${text('till.leave')}</button>`;
    }
    return html`${order.awaited || (this.reserves && order.total > 0) ? html`<button class="plain" id="reserve" ?disabled=${this.busy}
        @click=${() => this.reserve(order)}>${order.awaited ? text('till.restLater') : text('till.reserve')}</button>` : nothing}
      <button class="plain" id="give-up" ?disabled=${this.busy} @click=${() => this.giveUp(order)}>${text('till.giveUp')}</button>`;
  }

  renderChoice() {
    const { chart, sold } = this;
    const choice = /** @type {OfficeChoice} */ (this.choice);
    return html`${sold ? html`<div class="notice good" id="sold"><b>${text('till.sold')} <code>${sold.order}</code></b><span>${linesName(sold.lines)}</span>
        ${this.given > 0 ? html`<span>${text('till.change')} <b id="given">${money(this.given, sold.currency, sold.currencyDigits)}</b></span>` : nothing}
        <div class="line">${printTickets(eventPath(this.event, 'orders', sold.order, 'tickets'), sold.lines, 'button go')}
          ${sold.total > 0 ? html`<a id="receipt" href=${receiptLink(sold.link)} target="_blank" rel="noopener">${text('till.receipt')}</a>` : nothing}
          <a id="order-page" href=${sold.link} target="_blank" rel="noopener">${text('till.orderPage')}</a></div></div>` : nothing}
      <form class="stack tight" @submit=${this.best}><div class="pair">
          <label>${text('till.count')} <input id="count" type="number" required min="1" max=${MOST_BEST} value="2"></label>
          <label>${text('till.category')} <select id="category"><option value="">${text('till.any')}</option>${chart.categories.map((/** @type {any} */ { key, label }) => html`<option value=${key}>${label}</option>`)}</select></label></div>
        <button class="plain" id="best" ?disabled=${this.busy}>${text('till.best')}</button></form>
      ${choice.size === 0 ? html`<p class="hint">${text('till.choose')}</p>` : html`
        <div class="line ends"><b class="seats">${chosenName(chart, choice.selected)}</b><button class="plain small" id="clear" @click=${() => choice.clear()}>${text('till.none')}</button></div>
        ${choice.areas.map((object) => this.renderArea(choice, object))}
        ${this.renderTickets(choice)}`}`;
  }

  /**
   * @param {OfficeChoice} choice
   * @param {number} object
   */
  renderArea(choice, object) {
    const { chart } = this;
    return chart.kind[object] === AREA ? html`<label>${text('till.placesOf', { label: chosenName(chart, [[object, 1]]) })}
      <input type="number" min="1" max=${Math.min(100, chart.capacity(object))} .value=${String(choice.selected.get(object))}
        @change=${(/** @type {any} */ { target }) => { choice.selected.set(object, Math.max(1, Number(target.value))); choice.tell(); }}></label>` : nothing;
  }

  /** @param {OfficeChoice} choice */
  renderTickets(choice) {
    const { prices, otherTypes } = /** @type {any} */ (choice);
    const free = !prices || prices.free;
    const tickets = free ? [] : counterTickets(choice);
    if (tickets === null) {
      return html`<p class="notice warn">${text('till.noPrice')}</p>`;
    }
    return html`<div class="fields">${tickets.filter(({ most }) => most > 0).map(({ category, type, quantity, most }) => html`
        <label>${type.name} <small>${category.label}, ${prices.money(prices.amount(category.key, type.key))}</small>
          <select @change=${(/** @type {any} */ { target }) => { otherTypes.set(nameOf(category, type), Number(target.value)); choice.tell(); }}>
            ${Array.from({ length: most + 1 }, (_, count) => html`<option value=${count} .selected=${count === quantity}>${count}</option>`)}</select></label>`)}</div>
      ${this.prices?.takesCodes ? html`<form class="line" @submit=${this.useCode}><label class="grow">${text('till.code')}
          <input id="code" maxlength="64" autocomplete="off" spellcheck="false" .value=${this.coded?.typed ?? ''}></label>
        <button class="plain low" id="use-code" ?disabled=${this.busy}>${text('till.useCode')}</button></form>` : nothing}
      ${this.hasFees ? html`<label class="check"><input type="checkbox" id="with-fees" .checked=${this.withFees}
        @change=${(/** @type {any} */ { target }) => (this.withFees = target.checked)}> ${text('till.withFees')}</label>` : nothing}
      <button class="go" id="to-pay" ?disabled=${this.busy || choice.size > 100} @click=${() => this.toPay()}>${free ? text('till.toBook') : text('till.toPay', { price: prices.money(counterTotal(prices, tickets)) })}</button>
      ${free ? nothing : html`<button class="plain" id="complimentary" ?disabled=${this.busy || choice.size > 100} @click=${() => this.toPay(true)}>${text('till.complimentary')}</button>`}`;
  }
}

customElements.define('till-sale', TillSale);
