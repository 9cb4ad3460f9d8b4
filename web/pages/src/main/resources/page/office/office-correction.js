// @ts-check
import { css, html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { RefundWatch, manualRefundText } from './refund-status.js';
import './seatkeeper-map.js';
import { balance, newPlaces } from './correction-money.js';
import { groupBy } from './group-by.js';
import { OfficeChoice } from './office-choice.js';
import { WishOnce, eventPath } from './office-desk.js';
import { statesOf } from './office-order-tickets.js';
import './office-other-date.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { majorText, minorUnits, money } from './office-words.js';
import { changeOrder, correctionMessage } from './order-refund.js';
import { holderOf, kindOf, returnQueues } from './order-state.js';
import { PriceList } from './price-list.js';
import { chosenName, linesName, ticketCount } from './seat-words.js';
import { textsOf } from './texts.js';

/** @typedef {import('./correction-money.js').Order} Order */
/** @typedef {import('./correction-money.js').Line} Line */

const text = textsOf('orders');

/** Changes a part of an order: seats go back, others take their place, or it costs less. */
export class OfficeCorrection extends OfficePart {
  static properties = {
    event: {},
    order: { attribute: false },
    preselected: { attribute: false },
    deleted: { attribute: false },
    queues: { state: true },
    refundNow: { state: true },
    prices: { state: true },
    returned: { state: true },
    moving: { state: true },
    where: { state: true },
    pricing: { state: true },
  };

  static styles = [office, css`
    .house { position: relative; height: 52dvh; min-height: 300px; border-radius: 14px; overflow: hidden; box-shadow: 0 0 0 1px var(--line); }
    seatkeeper-map { position: absolute; inset: 0; }
    h2[tabindex]:focus-visible { outline: 0; }
    legend { margin-bottom: 10px; padding: 0; }
    .fields { max-width: 520px; }
    .affected { overflow-wrap: anywhere; }
    #correct { white-space: normal; }
    .seats { display: grid; gap: 10px; border: 0; border-bottom: 1px solid var(--line); margin: 0; padding: 0 0 16px; min-width: 0; }
    .seats input[type='number'] { width: 84px; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {Order} */
    this.order = /** @type {any} */ (null);
    /** @type {PriceList | null} */
    this.prices = null;
    /** The kind of ticket of which one is selected at the start. */
    this.preselected = '';
    /** A deleted event's orders can only get a goodwill refund. */
    this.deleted = false;
    this.queues = returnQueues([]);
    this.refundNow = true;
    this.refund = new RefundWatch(this, () => this.order);
    this.once = new WishOnce();
    /** @type {Map<string, number>} how many tickets of each kind go back */
    this.returned = new Map();
    this.moving = false;
    /** The event in which the new places are. */
    this.where = '';
    this.pricing = 'kept';
    /** @type {any} */
    this.choice = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.returned = new Map(this.preselected ? [[this.preselected, 1]] : []);
    if (!this.deleted) {
      this.go(this.event);
      this.loadTickets();
    }
  }

  /** The form also works while personal data is unavailable. */
  async loadTickets() {
    const holders = await this.desk.get(eventPath(this.event, 'orders', this.order.order, 'holders')).catch(() => null);
    this.queues = returnQueues(holders?.items ?? []);
  }

  firstUpdated() {
    this.renderRoot.querySelector('h2')?.focus();
  }

  /** The order's lines, by their kind of ticket. */
  get kinds() {
    return [...groupBy(this.order.lines, kindOf)];
  }

  /** Chooses the event in which the new places are. @param {string} where */
  go(where) {
    const choice = new OfficeChoice(where);
    choice.addEventListener('change', () => this.requestUpdate());
    Object.assign(this, { where, choice, prices: null });
    this.latest(() => this.desk.names.learn([where]).then(() => this.desk.get(eventPath(where, 'prices'))), (/** @type {any} */ found) => {
      this.prices = new PriceList(found);
      choice.takeAllPrices(found);
    });
  }

  get map() {
    return this.renderRoot.querySelector('seatkeeper-map');
  }

  /** @param {string} id */
  typed(id) {
    const field = /** @type {HTMLInputElement | null} */ (this.renderRoot.querySelector(id));
    const value = field?.value.trim() ?? '';
    return value === '' ? 0 : minorUnits(value, this.order.currencyDigits);
  }

  /** What is to be changed, as the node takes it, and what follows for the buyer. */
  get wish() {
    const { order, prices, choice } = this;
    const returned = this.kinds.flatMap(([kind, lines]) => firstTickets(lines, this.returned.get(kind) ?? 0));
    const places = this.moving && prices && choice.chart ? [...choice.selected].map(([object, quantity]) => ({
      label: choice.chart.labels[object], category: choice.chart.categories[choice.chart.category[object]].key, quantity,
    })) : [];
    const { taken, cost } = prices ? newPlaces(places, returned, prices, (old, category, price) => this.pricing === 'before' || order.total === 0
      || (this.pricing === 'kept' && old.event === this.where && old.category === category && old.price + old.fee !== price)) : { taken: [], cost: 0 };
    const [kept, allowance] = [this.typed('#kept'), this.typed('#allowance')];
    const { status } = this.refund;
    const refundDue = status ? status.refundDue - (status.underWay ?? 0) : order.refundDue;
    const back = balance({ ...order, refundDue }, returned, cost, kept, allowance);
    const refundable = back > 0 && Boolean(status?.automatic);
    return { returned, taken, kept, allowance, back, refundable, refunds: refundable && this.refundNow };
  }

  /** @param {Event} event */
  async change(event) {
    event.preventDefault();
    const { returned, taken, kept, allowance, refunds } = this.wish;
    const body = {
      corrections: this.order.corrected?.times ?? 0,
      ...(returned.length > 0 ? { returned: returned.map(({ event: of, label, quantity, ticketType }) => ({ event: of, label, quantity, ...(ticketType ? { ticketType } : {}) })) } : {}),
      ...(taken.length > 0 ? { taken: taken.map((place) => ({ ...place, event: this.where })) } : {}),
      kept, allowance,
      ...(refunds ? { refund: true } : {}),
    };
    await this.attempt(async () => {
      const before = { ...this.order, event: this.event };
      const { order, reason, underWay } = await this.once.ask(body, (/** @type {string} */ key) => changeOrder(this.desk, before, { step: 'corrections', body, refunds, key }));
      const message = underWay ? text('changed', { order: order.order }) : correctionMessage(before, order);
      this.say(`${message} ${reason}`.trim(), (order.refundDue > 0 && !underWay) || order.corrected?.owed ? 'warn' : 'good');
      this.tell('attention-changed', null);
      this.tell('corrected', order);
    });
  }

  /** Who moves a buyer, and has named no seats, means all of them. */
  move() {
    this.moving = !this.moving;
    if (this.moving && ![...this.returned.values()].some(Boolean)) {
      this.returned = new Map(this.kinds.map(([kind, lines]) => [kind, ticketCount(lines)]));
    }
  }

  /** @param {CustomEvent} event */
  picked(event) {
    event.preventDefault();
    this.choice.toggleAll([this.choice.chart.indexOf(event.detail.label)]);
  }

  render() {
    const { order, wish } = this;
    const price = (/** @type {number} */ amount) => money(amount, order.currency, order.currencyDigits);
    const clear = Number.isFinite(wish.kept) && Number.isFinite(wish.allowance);
    const { status } = this.refund;
    const nothingYet = !status || (wish.returned.length === 0 && wish.taken.length === 0 && !(wish.allowance > 0)) || (this.moving && wish.taken.length === 0);
    return html`<form class="stack" id="correction" @submit=${this.change} @input=${() => this.requestUpdate()}>
      <h2 tabindex="-1">${text('changeTitle')}: ${this.desk.names.evening(this.event, order.eventName)}</h2>
      ${this.deleted ? html`<p class="notice">${text('restoreFirst')}</p>` : this.renderPlaces(price)}
      ${order.awaited ? nothing : html`<div class="fields">
        ${this.deleted ? nothing : html`<label>${text('keptFee')} <input id="kept" inputmode="decimal" autocomplete="off" placeholder=${majorText(0, order.currencyDigits)}></label>`}
        <label>${text('allowance')} <input id="allowance" inputmode="decimal" autocomplete="off" placeholder=${majorText(0, order.currencyDigits)}></label></div>`}
      ${nothingYet || !wish.refundable ? nothing : html`<label class="check"><input id="refund-now" type="checkbox" .checked=${this.refundNow}
        @change=${() => (this.refundNow = !this.refundNow)}> ${order.paymentMethod ? text('refundNowThrough', { method: order.paymentMethod.name }) : text('refundNow')}</label>`}
      ${nothingYet ? nothing : html`<p class="notice ${wish.back < 0 || !clear ? 'warn' : ''}" id="outcome" role="status">${
        order.awaited ? text('thenToPay', { amount: price(order.total - wish.back) }) : clear ? outcome(wish, price, manualRefundText(order, status)) : text('amountUnclear')}</p>`}
      <div class="line"><button class="go" id="correct" ?disabled=${this.busy || nothingYet || !clear}>${
        wish.refunds && !nothingYet ? text('changeAndRefund', { amount: price(wish.back) }) : text('changeNow')}</button>
        <button type="button" class="plain" ?disabled=${this.busy} @click=${() => this.tell('corrected', null)}>${text('leaveIt')}</button></div></form>`;
  }

  /** @param {(amount: number) => string} price */
  renderPlaces(price) {
    return html`<fieldset class="seats"><legend class="label">${text('giveBack')}</legend>
        ${this.kinds.map(([kind, lines]) => [this.renderKind(kind, lines, price), this.renderAffected(kind)])}
        ${this.kinds.some(([, lines]) => ticketCount(lines) > 1) ? html`<p class="hint">${text('standingOrder')}</p>` : nothing}</fieldset>
      <label class="check"><input id="moving" type="checkbox" .checked=${this.moving} @change=${this.move}> ${text('otherSeats')}</label>
      ${this.moving ? this.renderMap() : nothing}`;
  }

  /**
   * Names the tickets that go back, and warns of those that were used or passed on.
   * @param {string} kind
   */
  renderAffected(kind) {
    return this.queues.get(kind)?.slice(0, this.returned.get(kind) ?? 0).map((ticket) => {
      const inUse = ticket.resale.status !== 'none' || ticket.scans?.at(-1)?.entered;
      const words = inUse ? [ticket.number, ...statesOf(ticket), holderOf(ticket, null), ticket.invited] : [ticket.number];
      return html`<p class="affected ${inUse ? 'notice warn' : 'hint'}">${words.filter(Boolean).join(' · ')}</p>`;
    });
  }

  /**
   * @param {string} kind
   * @param {Line[]} lines
   * @param {(amount: number) => string} price
   */
  renderKind(kind, lines, price) {
    const [line] = lines;
    const count = ticketCount(lines);
    const take = (/** @type {number} */ quantity) => (this.returned = new Map(this.returned).set(kind, quantity));
    const name = [linesName([{ ...line, quantity: 1 }]), line.ticketTypeName, ...new Set(lines.map((each) => price(each.price + each.fee)))].filter(Boolean).join(' · ');
    return count === 1
      ? html`<label class="check"><input type="checkbox" name="returned" value=${line.label} .checked=${Boolean(this.returned.get(kind))}
          @change=${(/** @type {any} */ { target }) => take(target.checked ? 1 : 0)}> ${name}</label>`
      : html`<label class="check"><input type="number" name="returned" min="0" max=${count} .value=${String(this.returned.get(kind) ?? 0)}
          @input=${(/** @type {any} */ { target }) => take(Math.min(count, Math.max(0, Math.round(Number(target.value)))))}> ${text('ofTickets', { count, name })}</label>`;
  }

  renderMap() {
    const { chart, selected } = this.choice;
    return html`<office-other-date .desk=${this.desk} .event=${this.event} .order=${this.order.order}
        @date=${(/** @type {CustomEvent<string>} */ { detail }) => this.go(detail)}></office-other-date>
      <p id="new-seats">${selected.size > 0 ? html`<b>${this.desk.names.evening(this.where)}</b>: ${chosenName(chart, selected)}` : text('chooseNew')}</p>
      <div class="house">${keyed(this.where, html`<seatkeeper-map event=${this.where} selectable .shop=${this.choice} @pick=${this.picked}
        @failed=${(/** @type {CustomEvent} */ { detail }) => this.say(detail.message, 'warn')}></seatkeeper-map>`)}</div>
      <label>${text('newPrice')} <select id="new-price" @change=${(/** @type {any} */ { target }) => (this.pricing = target.value)}>
        ${this.order.total === 0 ? nothing : html`<option value="kept">${text('priceKept')}</option><option value="now">${text('priceNow')}</option>`}
        <option value="before">${text('priceBefore')}</option></select></label>`;
  }
}

/**
 * The engine takes tickets of one kind from their first line, whatever its price.
 * @param {Line[]} lines
 * @param {number} count
 */
function firstTickets(lines, count) {
  let left = count;
  return lines.flatMap((line) => {
    const quantity = Math.min(left, line.quantity);
    left -= quantity;
    return quantity > 0 ? [{ ...line, quantity }] : [];
  });
}

/**
 * @param {{back: number, kept: number, refundable: boolean, refunds: boolean}} wish
 * @param {(amount: number) => string} price
 * @param {string} manual the advice if the provider cannot refund
 */
function outcome({ back, kept, refundable, refunds }, price, manual) {
  const amount = price(Math.abs(back));
  return [
    refunds ? text('goesBack', { amount }) : back > 0 ? text('becomesDue', { amount }) : back < 0 ? text('isOwed', { amount }) : text('evenMoney'),
    kept > 0 && text('isKept', { amount: price(kept) }),
    back > 0 && !refundable && manual,
  ].filter(Boolean).join(' ');
}

customElements.define('office-correction', OfficeCorrection);
