// @ts-check
import { css, html, nothing } from 'lit';
import { receiptLink } from './link-key.js';
import { AREA } from './map-chart.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { counterTickets, counterTotal, nameOf } from './office-total.js';
import { money, when } from './office-words.js';
import { hasTickets } from './order-state.js';
import { chosenName, linesName } from './seat-words.js';
import { textsOf } from './texts.js';
import './till-money.js';
import { printTickets } from './till-printer.js';

const text = textsOf('money');

/**
 * @typedef {import('./till-desk.js').Order} Order
 * @typedef {import('./office-choice.js').OfficeChoice} OfficeChoice
 */

/**
 * Turns the places that a clerk has selected into an order, and takes its payment. The counter and the seating chart
 * put their own controls for selecting into its slot. The event `paying` reports whether an order awaits its payment.
 */
export class CounterCheckout extends OfficePart {
  static properties = {
    event: {},
    evening: {},
    till: { attribute: false },
    prices: { attribute: false },
    choice: { attribute: false },
    sale: { attribute: false },
    external: { type: Boolean },
    order: { state: true },
    sold: { state: true },
    coded: { state: true },
    withFees: { state: true },
  };

  static styles = [office, css`
    .seats { overflow-wrap: anywhere; }
    .total { font-size: 34px; font-weight: 700; letter-spacing: -.02em; font-variant-numeric: tabular-nums; }
    button, select, input:not([type='checkbox']), .notice .button { min-height: 48px; }
  `];

  constructor() {
    super();
    this.event = '';
    this.evening = '';
    /** Null if this browser has no open till. @type {import('./till-desk.js').Till | null} */
    this.till = null;
    /** @type {any} */
    this.prices = null;
    /** @type {OfficeChoice | null} */
    this.choice = null;
    /** @type {import('./till-desk.js').TillDesk | null} */
    this.sale = null;
    /** Whether the clerk may record a payment that no till has taken. */
    this.external = false;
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
    this.choiceChanged = () => {
      if (this.choice?.size) {
        this.sold = null;
      }
      this.requestUpdate();
    };
  }

  connectedCallback() {
    super.connectedCallback();
    this.choice?.addEventListener('change', this.choiceChanged);
    this.latest(() => this.desk.get(eventPath(this.event, 'payment-ways')), (/** @type {{offered: {way: string}[]}} */ { offered }) => {
      this.reserves = offered.some(({ way }) => way === 'counter');
    });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.choice?.removeEventListener('change', this.choiceChanged);
    this.sale?.leave();
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (this.prices && ['prices', 'coded', 'withFees'].some((name) => changed.has(name))) {
      this.choice?.takeAllPrices({ ...this.coded?.prices ?? this.prices, ...(this.withoutFees && { feePerTicket: 0, feePerOrder: 0 }) });
    }
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    if (changed.has('order')) {
      this.tell('paying', this.order !== null);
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

  toPay(complimentary = false) {
    return this.attempt(async () => {
      this.order = await this.sale?.order(/** @type {OfficeChoice} */ (this.choice), { code: this.coded?.typed ?? '', withoutFees: this.withoutFees, complimentary }) ?? null;
    });
  }

  /** @param {Order} order */
  async payExternally(order) {
    const paidOrder = await this.attempt(async () => this.sale?.payExternally(order));
    if (paidOrder) {
      await this.finish({ order: paidOrder, given: 0 });
    }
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

  /**
   * A part turns the sale into a reservation, which outlives this page and must not be left without its name.
   * @param {Order} order
   */
  async showChanged(order) {
    const { buyer } = this;
    this.order = order;
    if (order.awaited && (buyer.name || buyer.mail)) {
      // Not as an attempt, which would make the end of the sale skip saving a name that was corrected meanwhile.
      await this.desk.put(eventPath(this.event, 'orders', order.order, 'buyer'), buyer).catch((/** @type {Error} */ error) => this.refused(error));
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
    return html`<div class="stack">${this.order ? this.renderPayment(this.order) : this.renderChoice(/** @type {OfficeChoice} */ (this.choice))}</div>`;
  }

  /** @param {Order} order */
  renderPayment(order) {
    return html`<p class="seats"><b>${this.evening}</b><br>${linesName(order.lines)}</p>
      <label>${text('till.buyer')} <input id="buyer-name" maxlength="100" autocomplete="off"></label>
      <label>${text('till.buyerMail')} <input id="buyer-mail" type="email" maxlength="254" autocomplete="off"></label>
      ${this.till ? html`<till-money .desk=${this.desk} .till=${this.till} .order=${order} @paid=${(/** @type {CustomEvent} */ { detail }) => this.finish(detail)}
        @changed-order=${(/** @type {CustomEvent<Order>} */ { detail }) => this.showChanged(detail)}></till-money>` : nothing}
      ${this.external && order.state === 'open' ? this.renderExternal(order) : nothing}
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

  /** @param {Order} order */
  renderExternal(order) {
    const { till } = this;
    const free = order.total === 0;
    return till && free ? nothing : html`<div class="stack tight">
      ${till ? nothing : html`<p class="total" id="total">${order.currency ? money(order.total, order.currency, order.currencyDigits) : nothing}</p>`}
      <button class=${till ? 'plain' : 'go'} id="paid-elsewhere" ?disabled=${this.busy} @click=${() => this.payExternally(order)}>${free ? text('till.toBook') : text('till.paidElsewhere')}</button>
      ${free ? nothing : html`<p class="hint">${text('till.paidElsewhereHint')} ${till ? nothing : text('till.noTillHint')}</p>`}</div>`;
  }

  /** @param {OfficeChoice} choice */
  renderChoice(choice) {
    const { sold } = this;
    return html`${sold ? html`<div class="notice good" id="sold"><b>${text('till.sold')} <code>${sold.order}</code></b><span>${linesName(sold.lines)}</span>
        ${this.given > 0 ? html`<span>${text('till.change')} <b id="given">${money(this.given, sold.currency, sold.currencyDigits)}</b></span>` : nothing}
        <div class="line">${printTickets(eventPath(this.event, 'orders', sold.order, 'tickets'), sold.lines, 'button go')}
          ${sold.total > 0 ? html`<a id="receipt" href=${receiptLink(sold.link)} target="_blank" rel="noopener">${text('till.receipt')}</a>` : nothing}
          <a id="order-page" href=${sold.link} target="_blank" rel="noopener">${text('till.orderPage')}</a></div></div>` : nothing}
      <slot></slot>
      ${choice.size === 0 ? nothing : html`${choice.areas.map((object) => this.renderArea(choice, object))} ${this.renderTickets(choice)}`}`;
  }

  /**
   * @param {OfficeChoice} choice
   * @param {number} object
   */
  renderArea(choice, object) {
    const { chart } = choice;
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

customElements.define('counter-checkout', CounterCheckout);
