// @ts-check
import { css, html, nothing } from 'lit';
import { anotherPaymentLink } from './office-another-payment.js';
import { WishOnce, eventPath } from './office-desk.js';
import { OfficePart, pill } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { lasting, majorText, minorUnits, money, orderWords, when } from './office-words.js';
import { depositOf, isChanged } from './order-document.js';
import { findByReference } from './order-lookup.js';
import { partError, paymentOutcome } from './order-payment.js';
import { textsOf } from './texts.js';

const text = textsOf('money');

const EVERY_MILLIS = 10_000;
const PAGE = 1000;
const SOON_MILLIS = 24 * 3600_000;

/**
 * @typedef {{
 *   order: string, event: string, eventName: string, state: string, total: number, currency: string, currencyDigits: number,
 *   payment: string, refundDue: number, changedAt: string, awaited?: {way: string, until: string, amount?: number}, corrected?: {owed: number},
 * }} Order
 */

/** The orders of the workspace that wait for money, and whichever somebody looks for who has it. */
export class OfficePayments extends OfficePart {
  static properties = {
    orders: { state: true },
    search: { state: true },
    failure: { state: true },
    again: { state: true },
    receiving: { state: true },
  };

  static styles = [office, css`
    td small { color: var(--muted); }
    @media (max-width: 640px) {
      thead { display: none; }
      tbody tr { display: grid; grid-template-columns: minmax(0, 1fr) auto; border-top: 1px solid var(--line); }
      tbody td { border: 0; }
      .acts { flex-direction: column; align-items: stretch; }
    }
  `];

  constructor() {
    super();
    /** @type {Order[] | null} */
    this.orders = null;
    this.search = '';
    this.pages = 1;
    this.more = false;
    /** Names by order. @type {Map<string, string>} */
    this.buyers = new Map();
    /** Orders with the reference that was searched for, which the list does not have. @type {{event: string, order: string}[]} */
    this.unlisted = [];
    this.failure = '';
    /** The order for which somebody paid twice, as long as that is asked about. @type {Order | null} */
    this.again = null;
    /** The order whose amount is being entered: a part, or perhaps its total before a change. @type {{order: Order, part: boolean} | null} */
    this.receiving = null;
    this.once = new WishOnce();
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  async load() {
    const { search } = this;
    try {
      const { items, buyers, more } = await this.ofBuyers(search) ?? await this.desk.pages(`/v1/payments-due?limit=${PAGE}${search && `&search=${encodeURIComponent(search)}`}`, this.pages);
      await this.desk.names.learnOf(items);
      // A reservation leaves the list once a card or a till has paid it, but its transfer can still arrive.
      const unlisted = items.length === 0 ? await findByReference(this.desk, search) : [];
      if (search === this.search) {
        this.unlisted = unlisted;
        this.buyers = buyers;
        this.orders = items;
        this.more = more;
        this.failure = '';
      }
    } catch (error) {
      this.failure = /** @type {Error} */ (error).message;
      throw error;
    }
  }

  /** @param {Event} event */
  find(event) {
    event.preventDefault();
    this.search = /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#search')).value.trim();
    this.pages = 1;
    return this.latest(() => this.load(), () => undefined);
  }

  /**
   * The unpaid orders of the buyers with a name; null if there are none. Names are sent in a body, to keep them out of logs.
   * @param {string} search
   */
  async ofBuyers(search) {
    if (!/^[\p{L}\s'’.-]+$/u.test(search) || this.desk.session.role === 'reader') {
      return null;
    }
    /** @type {{items: {event: string, order: string, name: string}[]}} */
    const found = await this.desk.post('/v1/people/search', { text: search });
    const orders = await Promise.all(found.items.map(({ event, order }) => this.desk.get(eventPath(event, 'orders', order)).catch(() => null)));
    const items = orders.filter((order) => order?.awaited);
    return items.length > 0 ? { items, buyers: new Map(found.items.map(({ order, name }) => [order, name])), more: false } : null;
  }

  loadMore() {
    this.pages++;
    return this.load();
  }

  /**
   * The money is there. What that means the node says: it may have come too late.
   * @param {Order} order
   * @param {string} payment
   * @param {number} [amount] in minor units; the order's price by default
   * @param {boolean} [part] whether the tickets wait for the rest
   */
  paid(order, payment, amount, part = false) {
    this.again = null;
    this.receiving = null;
    const body = { payment, amount, ...(part && { part }) };
    return this.attempt(async () => {
      const now = await this.once.ask([order.order, body], (/** @type {string} */ key) => this.desk.post(eventPath(order.event, 'orders', order.order, 'payments'), body, key))
        .catch((/** @type {any} */ error) => (error.code === 'PAYMENT_DIFFERS' && order.awaited ? null : Promise.reject(error)));
      if (now) {
        this.say(...paymentOutcome(now, text('due.isPaid', { order: order.order }), part));
      } else {
        this.say(text('due.differs', { order: order.order }), 'warn');
      }
      if (now?.refundDue > 0) {
        this.tell('attention-changed', null);
      }
      await this.load();
    });
  }

  /** @param {Order} order */
  paidTwice(order) {
    this.again = order;
    this.openDialog();
  }

  /**
   * @param {Order} order
   * @param {boolean} part
   */
  askAmount(order, part) {
    this.receiving = { order, part };
    this.openDialog();
  }

  openDialog() {
    this.updateComplete.then(() => /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog')).showModal());
  }

  render() {
    const { orders } = this;
    const soon = (orders ?? []).filter(({ awaited }) => awaited && Date.parse(awaited.until) - Date.now() < SOON_MILLIS).length;
    return html`<div class="stack"><div><h1>${text('due.title')}</h1><p class="hint">${text('due.hint')}</p></div>
      ${this.failure ? html`<p class="notice warn" role="alert">${this.failure}</p>` : nothing}
      ${soon > 0 ? html`<p class="notice warn" id="soon">${text('due.soon', { count: soon })}</p>` : nothing}
      <form class="card line" @submit=${this.find}>
        <label class="grow">${text('due.search')} <input id="search" type="search" maxlength="40" autocomplete="off" spellcheck="false" placeholder="K7Q2-9XFD"></label>
        <button class="go low" id="find">${text('due.find')}</button></form>
      <section class="card stack">${orders === null ? html`<p class="hint">${text('moment')}</p>`
        : orders.length === 0 ? this.renderEmpty() : this.renderTable(orders)}
        ${this.renderMore('more', this.more, () => this.loadMore())}</section>
      ${this.renderTwice()}${this.renderAmount()}</div>`;
  }

  renderEmpty() {
    if (this.unlisted.length === 0) {
      return html`<p class="empty">${this.search ? text('due.noneSuch') : text('due.none')}</p>`;
    }
    return this.unlisted.map(({ event, order }) => html`<p class="empty">${text('due.unlisted', { order })}
      <a class="unlisted" href=${eventPlace(event, 'orders', order)}>${text('due.openOrder')}</a></p>`);
  }

  /** @param {Order[]} orders */
  renderTable(orders) {
    return html`<div class="scroll" tabindex="0" role="region" aria-label=${text('due.title')}><table>
      <thead><tr><th>${text('due.order')}</th><th class="number">${text('due.amount')}</th><th>${text('due.until')}</th><th></th></tr></thead>
      <tbody>${orders.map((order) => html`<tr>
        <td><a href="#/event/${encodeURIComponent(order.event)}/orders/${encodeURIComponent(order.order)}"><code id=${`order-${order.order}`}>${order.order}</code></a> ${this.buyers.get(order.order)}<br><small>${this.desk.names.evening(order.event, order.eventName)}</small></td>
        <td class="number">${this.renderDue(order)}</td>
        <td>${this.renderUntil(order)}</td><td>${this.renderAct(order)}</td></tr>`)}</tbody></table></div>`;
  }

  /** @param {Order} order */
  renderDue(order) {
    const price = (/** @type {number} */ amount) => money(amount, order.currency, order.currencyDigits);
    const deposit = depositOf(order);
    return html`${price(order.total - deposit)}${deposit > 0 ? html`<br><small>${text('paidOfTotal', { paid: price(deposit), total: price(order.total) })}</small>` : nothing}`;
  }

  /** @param {Order} order */
  renderUntil({ awaited, state, changedAt }) {
    if (!awaited) {
      return html`${pill(orderWords(state))}<br><small>${when(changedAt, ownZone())}</small>`;
    }
    const left = Date.parse(awaited.until) - Date.now();
    return html`${left < SOON_MILLIS ? pill({ word: text('due.left', { time: lasting(left) }), sign: '!', tone: 'warn' }) : when(awaited.until, ownZone())}
      <br><small>${text(`way.${awaited.way}`)}</small>`;
  }

  /** @param {Order} order */
  renderAct(order) {
    const { awaited, state, payment, refundDue } = order;
    if (this.desk.session?.role === 'reader') {
      return nothing;
    }
    if (awaited || state === 'voided' || state === 'cancelled') {
      return html`<div class="line acts"><button class=${awaited ? 'go small' : 'plain small'} ?disabled=${this.busy} aria-label=${text('due.paidOrder', { order: order.order })}
        @click=${() => (isChanged(order) ? this.askAmount(order, false) : this.paid(order, payment, order.total - depositOf(order)))}>${awaited ? text('due.paid') : text('due.paidLate')}</button>
        ${awaited ? html`<button class="plain small part" ?disabled=${this.busy} aria-describedby=${`order-${order.order}`}
          @click=${() => this.askAmount(order, true)}>${text('due.paidPart')}</button>` : nothing}</div>`;
    }
    if (state === 'refund-due' || state === 'refunded') {
      return anotherPaymentLink(order, text('due.paidLate'));
    }
    // After parts or a change, only the clerk knows which amount came again.
    if (state === 'captured' && order.corrected) {
      return anotherPaymentLink(order, text('due.twice'));
    }
    return state === 'captured' && refundDue === 0
      ? html`<button class="plain small" ?disabled=${this.busy} @click=${() => this.paidTwice(order)}>${text('due.twice')}</button>` : nothing;
  }

  renderButtons() {
    return html`<div class="line"><button class="go">${text('due.note')}</button>
      <button class="plain" type="button" @click=${() => this.renderRoot.querySelector('dialog')?.close()}>${text('due.back')}</button></div>`;
  }

  renderTwice() {
    const order = this.again;
    const note = (/** @type {Event} */ event) => {
      event.preventDefault();
      const bank = /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#bank-reference')).value.trim();
      return order && this.paid(order, bank);
    };
    return order ? html`<dialog aria-labelledby="twice" @close=${() => (this.again = null)}><form class="stack" @submit=${note}><h2 id="twice">${text('due.twiceTitle', { order: order.order })}</h2>
      <p>${text('due.twiceMeans')}</p>
      <label>${text('due.bankReference')} <input id="bank-reference" required maxlength="128" autocomplete="off"></label>
      ${this.renderButtons()}</form></dialog>` : nothing;
  }

  renderAmount() {
    if (!this.receiving) {
      return nothing;
    }
    const { order, part } = this.receiving;
    const field = () => /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#received'));
    const amount = () => minorUnits(field().value, order.currencyDigits);
    const due = majorText(order.total - depositOf(order), order.currencyDigits);
    const check = () => field().setCustomValidity(part ? partError(order, amount()) : amount() > 0 ? '' : text('due.amountInvalid', { example: due }));
    const record = (/** @type {Event} */ event) => {
      event.preventDefault();
      return this.paid(order, order.payment, amount(), part);
    };
    return html`<dialog aria-labelledby="amount-title" @close=${() => (this.receiving = null)}><form class="stack" @submit=${record}>
      <h2 id="amount-title">${text('due.amountTitle', { order: order.order })}</h2>
      <p>${part ? text('due.partMeans') : text('due.amountMeans')}</p>
      <label>${text('due.received', { currency: order.currency })} <input id="received" required inputmode="decimal" autocomplete="off" value=${part ? '' : due} @input=${check}></label>
      ${this.renderButtons()}</form></dialog>`;
  }
}

customElements.define('office-payments', OfficePayments);
