// @ts-check
import { css, html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { RefundWatch, manualRefundText, splitRefund, splitRefundText } from './refund-status.js';
import './seatkeeper-map.js';
import { balance, mayOffsetGoodwill, newPlaces } from './correction-money.js';
import { groupBy } from './group-by.js';
import { AREA } from './map-chart.js';
import { OfficeChoice } from './office-choice.js';
import { WishOnce, eventPath } from './office-desk.js';
import { statesOf } from './office-order-tickets.js';
import './office-other-date.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { majorText, minorUnits, money } from './office-words.js';
import { balanceOf, depositOf } from './order-document.js';
import { changeOrder, correctionMessage } from './order-refund.js';
import { byNumber, holderOf, kindOf } from './order-state.js';
import { PriceList } from './price-list.js';
import { ReturnedTickets } from './returned-tickets.js';
import { chosenName, linesName, ticketCount } from './seat-words.js';
import { textsOf } from './texts.js';

/** @typedef {import('./correction-money.js').Order} Order */
/** @typedef {import('./correction-money.js').Line} Line */
/** @typedef {import('./order-state.js').Ticket} Ticket */

const text = textsOf('orders');

/** Changes a part of an order: seats go back, others take their place, or it costs less. */
export class OfficeCorrection extends OfficePart {
  static properties = {
    event: {},
    order: { attribute: false },
    preselected: { attribute: false },
    deleted: { attribute: false },
    loading: { state: true },
    refundNow: { state: true },
    prices: { state: true },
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
    .seats input[type='number'], .area input { width: 84px; }
    .tickets label { margin-top: 10px; overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {Order} */
    this.order = /** @type {any} */ (null);
    /** @type {PriceList | null} */
    this.prices = null;
    /** The ticket that is selected at the start. @type {Ticket | null} */
    this.preselected = null;
    /** A deleted event's orders can only get a goodwill refund. */
    this.deleted = false;
    this.loading = false;
    this.refundNow = true;
    this.refund = new RefundWatch(this, () => this.order);
    this.once = new WishOnce();
    this.returned = new ReturnedTickets(null);
    this.moving = false;
    /** The event in which the new places are. */
    this.where = '';
    this.pricing = 'kept';
    /** @type {any} */
    this.choice = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.returned = new ReturnedTickets(this.preselected);
    if (!this.deleted) {
      this.go(this.event);
      this.loadTickets();
    }
  }

  /** The form also works while personal data is unavailable: the node then chooses among equal tickets. */
  async loadTickets() {
    this.loading = true;
    const holders = await this.desk.get(eventPath(this.event, 'orders', this.order.order, 'holders')).catch(() => null);
    if (holders) {
      this.returned.load(holders);
    } else if (this.preselected && ticketCount(this.order.lines.filter((line) => kindOf(line) === kindOf(/** @type {Ticket} */ (this.preselected)))) > 1) {
      // The node might choose another ticket than the one whose button was pressed.
      this.returned = new ReturnedTickets(null);
    }
    this.returned.unavailable = !holders;
    this.loading = false;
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
    const { lines: returned, fields } = this.returned.of(this.kinds);
    const places = this.moving && prices && choice.chart ? [...choice.selected].map(([object, quantity]) => ({
      label: choice.chart.labels[object], category: choice.chart.categories[choice.chart.category[object]].key, quantity,
    })) : [];
    const { taken, cost, mixed } = prices ? newPlaces(places, returned, prices, (old, category, price) => this.pricing === 'before' || order.total === 0
      || (this.pricing === 'kept' && old.event === this.where && old.category === category && old.price + old.fee !== price)) : { taken: [], cost: 0, mixed: false };
    const [kept, allowance] = [this.typed('#kept'), this.typed('#allowance')];
    const { status } = this.refund;
    const refundDue = status ? status.refundDue - (status.underWay ?? 0) : order.refundDue;
    const back = balance({ ...order, refundDue }, returned, cost, kept, allowance);
    const upTo = back > 0 && mayOffsetGoodwill(order, returned, taken.length > 0 ? this.where : '');
    const split = splitRefund(order, status, back);
    const refundable = split.automatic > 0;
    return { returned, fields, taken, mixed, kept, allowance, back, upTo, split, refundable, refunds: refundable && this.refundNow };
  }

  /** @param {Event} event */
  async change(event) {
    event.preventDefault();
    const { fields, taken, kept, allowance, refunds } = this.wish;
    const body = {
      corrections: this.order.corrected?.times ?? 0,
      ...fields,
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
    if (this.moving && this.wish.returned.length === 0) {
      this.returned.counts = new Map(this.kinds.map(([kind, lines]) => [kind, ticketCount(lines)]));
    }
  }

  /**
   * A standing area gets a place for each returned ticket that has none yet.
   * @param {CustomEvent} event
   */
  picked(event) {
    event.preventDefault();
    const { choice, wish } = this;
    const object = choice.chart.indexOf(event.detail.label);
    choice.toggleAll([object]);
    if (choice.selected.has(object) && choice.chart.kind[object] === AREA) {
      this.setQuantity(object, ticketCount(wish.returned) - ticketCount(wish.taken));
    }
  }

  /**
   * @param {number} object a selected standing area
   * @param {number} quantity
   */
  setQuantity(object, quantity) {
    this.choice.selected.set(object, Math.max(1, Math.round(quantity) || 1));
    this.choice.tell();
  }

  render() {
    const { order, wish } = this;
    const price = (/** @type {number} */ amount) => money(amount, order.currency, order.currencyDigits);
    const clear = Number.isFinite(wish.kept) && Number.isFinite(wish.allowance);
    const { status } = this.refund;
    const nothingYet = !status || this.loading || wish.mixed || this.returned.hasUnknownAmount(this.kinds)
      || (wish.returned.length === 0 && wish.taken.length === 0 && !(wish.allowance > 0)) || (this.moving && wish.taken.length === 0);
    return html`<form class="stack" id="correction" @submit=${this.change} @input=${() => this.requestUpdate()}>
      <h2 tabindex="-1">${text('changeTitle')}: ${this.desk.names.evening(this.event, order.eventName)}</h2>
      ${this.deleted ? html`<p class="notice">${text('restoreFirst')}</p>` : this.renderPlaces(price)}
      ${order.awaited ? nothing : html`<div class="fields">
        ${this.deleted ? nothing : html`<label>${text('keptFee')} <input id="kept" inputmode="decimal" autocomplete="off" placeholder=${majorText(0, order.currencyDigits)}></label>`}
        <label>${text('allowance')} <input id="allowance" inputmode="decimal" autocomplete="off" placeholder=${majorText(0, order.currencyDigits)}></label></div>`}
      ${nothingYet || !wish.refundable ? nothing : html`<label class="check"><input id="refund-now" type="checkbox" .checked=${this.refundNow}
        @change=${() => (this.refundNow = !this.refundNow)}> ${order.paymentMethod ? text('refundNowThrough', { method: order.paymentMethod.name }) : text('refundNow')}</label>`}
      ${nothingYet ? nothing : html`<p class="notice ${wish.back < 0 || !clear ? 'warn' : ''}" id="outcome" role="status">${
        order.awaited ? reservationOutcome(order, wish.back, price) : clear ? outcome(wish, price, manualRefundText(order, status)) : text('amountUnclear')}</p>`}
      <div class="line"><button class="go" id="correct" ?disabled=${this.busy || nothingYet || !clear}>${
        wish.refunds && !nothingYet ? refundLabel(wish.upTo, price(wish.split.automatic)) : text('changeNow')}</button>
        <button type="button" class="plain" ?disabled=${this.busy} @click=${() => this.tell('corrected', null)}>${text('leaveIt')}</button></div></form>`;
  }

  /** @param {(amount: number) => string} price */
  renderPlaces(price) {
    return html`<fieldset class="seats"><legend class="label">${text('giveBack')}</legend>
        ${this.kinds.map(([kind, lines]) => [this.renderKind(kind, lines, price), this.renderAffected(kind), this.renderTicketChoice(kind)])}
        ${this.returned.hasUnknownAmount(this.kinds) ? html`<p class="notice warn" role="status">${text('ticketsUnavailable')}</p>` : nothing}
        ${this.returned.named && this.kinds.some(([, lines]) => ticketCount(lines) > 1) ? html`<p class="hint">${text('standingOrder')}</p>` : nothing}</fieldset>
      <label class="check"><input id="moving" type="checkbox" .checked=${this.moving} @change=${this.move}> ${text('otherSeats')}</label>
      ${this.moving ? this.renderMap() : nothing}`;
  }

  /**
   * Names the tickets that go back, and warns of those that were used or passed on. If the node chooses, any of them may go back.
   * @param {string} kind
   */
  renderAffected(kind) {
    const { returned } = this;
    const known = returned.named || [0, returned.queue(kind).length].includes(returned.count(kind));
    return (known ? returned.chosen(kind) : returned.queue(kind).filter(isInUse))
      .map((ticket) => html`<p class="affected ${isInUse(ticket) ? 'notice warn' : 'hint'}">${describe(ticket)}</p>`);
  }

  /** @param {string} kind */
  renderTicketChoice(kind) {
    const { returned } = this;
    const chosen = new Set(returned.chosen(kind));
    return !returned.named || returned.queue(kind).length < 2 ? nothing : html`<details class="tickets"><summary>${text('chooseTickets')}</summary>
      ${returned.queue(kind).toSorted(byNumber).map((ticket) => html`<label class="check"><input type="checkbox" name="ticket" value=${ticket.number} .checked=${chosen.has(ticket)}
        @input=${() => returned.toggle(ticket)}> ${describe(ticket)}</label>`)}</details>`;
  }

  /**
   * @param {string} kind
   * @param {Line[]} lines
   * @param {(amount: number) => string} price
   */
  renderKind(kind, lines, price) {
    const [line] = lines;
    const count = ticketCount(lines);
    const take = (/** @type {number} */ quantity) => this.returned.counts.set(kind, quantity);
    const name = [linesName([{ ...line, quantity: 1 }]), line.ticketTypeName, ...new Set(lines.map((each) => price(each.price + each.fee)))].filter(Boolean).join(' · ');
    return count === 1
      ? html`<label class="check"><input type="checkbox" name="returned" value=${line.label} .checked=${Boolean(this.returned.count(kind))}
          @input=${(/** @type {any} */ { target }) => take(target.checked ? 1 : 0)}> ${name}</label>`
      : html`<label class="check"><input type="number" name="returned" min="0" max=${count} .value=${String(this.returned.count(kind))}
          @input=${(/** @type {any} */ { target }) => take(Math.min(count, Math.max(0, Math.round(Number(target.value)))))}> ${text('ofTickets', { count, name })}</label>`;
  }

  renderMap() {
    const { chart, selected, areas } = this.choice;
    const { returned, taken, mixed } = this.wish;
    const lost = taken.length > 0 ? ticketCount(returned) - ticketCount(taken) : 0;
    return html`<office-other-date .desk=${this.desk} .event=${this.event} .order=${this.order.order}
        @date=${(/** @type {CustomEvent<string>} */ { detail }) => this.go(detail)}></office-other-date>
      <p id="new-seats">${selected.size > 0 ? html`<b>${this.desk.names.evening(this.where)}</b>: ${chosenName(chart, selected)}` : text('chooseNew')}</p>
      ${areas.map((/** @type {number} */ object) => html`<label class="check area"><input type="number" name="quantity" min="1" required .value=${String(selected.get(object))}
        @input=${(/** @type {any} */ { target }) => target.value && this.setQuantity(object, Number(target.value))}> ${text('newQuantity', { name: chosenName(chart, new Map([[object, 1]])) })}</label>`)}
      ${mixed || lost > 0 ? html`<p class="notice warn" id="move-warning" role="status">${mixed ? text('moveOneKind') : text('fewerPlaces', { count: lost })}</p>` : nothing}
      <div class="house">${keyed(this.where, html`<seatkeeper-map event=${this.where} selectable .shop=${this.choice} @pick=${this.picked}
        @failed=${(/** @type {CustomEvent} */ { detail }) => this.say(detail.message, 'warn')}></seatkeeper-map>`)}</div>
      <label>${text('newPrice')} <select id="new-price" @change=${(/** @type {any} */ { target }) => (this.pricing = target.value)}>
        ${this.order.total === 0 ? nothing : html`<option value="kept" .selected=${this.pricing === 'kept'}>${text('priceKept')}</option>
          <option value="now" .selected=${this.pricing === 'now'}>${text('priceNow')}</option>`}
        <option value="before" .selected=${this.pricing === 'before' || this.order.total === 0}>${text('priceBefore')}</option></select></label>`;
  }
}

/** @param {Ticket} ticket */
function isInUse({ resale, scans }) {
  return resale.status !== 'none' || Boolean(scans?.length);
}

/** @param {Ticket} ticket */
function describe(ticket) {
  return (isInUse(ticket) ? [ticket.number, ...statesOf(ticket), holderOf(ticket, null), ticket.invited] : [ticket.number]).filter(Boolean).join(' · ');
}

/**
 * @param {boolean} upTo
 * @param {string} amount
 */
function refundLabel(upTo, amount) {
  return upTo ? text('changeAndRefundUpTo', { amount }) : text('changeAndRefund', { amount });
}

/**
 * @param {{back: number, kept: number, upTo: boolean, split: import('./refund-status.js').RefundSplit, refundable: boolean, refunds: boolean}} wish
 * @param {(amount: number) => string} price
 * @param {string} manual the advice if the provider cannot refund
 */
function outcome({ back, kept, upTo, split, refundable, refunds }, price, manual) {
  const amount = price(Math.abs(back));
  const exact = refunds ? text('goesBack', { amount }) : back > 0 ? text('becomesDue', { amount }) : back < 0 ? text('isOwed', { amount }) : text('evenMoney');
  return [
    upTo ? text('refundUpTo', { amount }) : exact,
    refunds && splitRefundText(split, price),
    kept > 0 && text('isKept', { amount: price(kept) }),
    back > 0 && !refundable && manual,
  ].filter(Boolean).join(' ');
}

/**
 * @param {import('./correction-money.js').Order} order
 * @param {number} reduction of its total
 * @param {(amount: number) => string} price
 */
function reservationOutcome(order, reduction, price) {
  const rest = balanceOf(order) - reduction;
  const deposit = depositOf(order);
  if (deposit === 0) {
    return text('thenToPay', { amount: price(rest) });
  }
  return rest < 0 ? text('becomesDue', { amount: price(-rest) }) : text('thenRestToPay', { paid: price(deposit), amount: price(rest) });
}

customElements.define('office-correction', OfficeCorrection);
