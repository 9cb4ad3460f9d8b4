import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import './office-buyer.js';
import './office-correction.js';
import './office-extension.js';
import './office-history.js';
import './office-order-tickets.js';
import { OfficePart, pill } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { isHouseMoney, minorUnits, money, orderWords, when } from './office-words.js';
import { linesName } from './seat-words.js';
import { printTickets } from './till-printer.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');
const books = textsOf('books');

const CANCELLABLE = ['open', 'confirmed', 'captured'];
/** What is said of a cancelled order. */
const CANCELLED = {
  'refund-due': (told) => text('cancelledDue', told),
  refunded: (told) => text('cancelledRefunded', told),
};

/** One order: what was bought, what was paid, and the ways to give it back. */
export class OfficeOrder extends OfficePart {
  static properties = {
    event: {},
    reference: {},
    zone: {},
    past: { type: Boolean },
    order: { state: true },
    changed: { state: true },
    bookings: { state: true },
    missing: { state: true },
    changing: { state: true },
  };

  static styles = [office, css`
    h2 code { font-size: 19px; }
    office-buyer, office-history { display: block; margin-top: 16px; }
    tfoot td { font-weight: 640; }
    @media (max-width: 640px) { .wide { display: none; } }
  `];

  constructor() {
    super();
    this.reference = '';
    /** Whether its event was deleted: it is read, and nothing is done to it. */
    this.past = false;
    this.forget();
  }

  forget() {
    this.order = null;
    this.bookings = null;
    /** Where the tickets of places are that were booked without an order. */
    this.ticketPage = '';
    this.missing = false;
    this.changing = false;
    this.changed = 0;
  }

  willUpdate(changed) {
    if (changed.has('reference')) {
      this.forget();
      this.load();
    }
  }

  path(...rest) {
    return eventPath(this.event, 'orders', this.reference, ...rest);
  }

  load() {
    return this.latest(() => this.find(this.reference), (found) => Object.assign(this, found));
  }

  /** An order; or seats that were booked without an order of ours, by the reference that the shop gave. */
  async find(reference) {
    try {
      const order = await this.desk.get(eventPath(this.event, 'orders', reference));
      await this.desk.names.learnOf([order]);
      return { order };
    } catch (error) {
      if (error.status !== 404) {
        throw error;
      }
    }
    if (this.past) {
      return { missing: true };
    }
    const { items: owners } = await this.desk.pages(`${eventPath(this.event, 'owners')}?limit=10000`, Infinity);
    await this.desk.names.learnSeats(this.event);
    const bookings = owners.filter(({ order }) => order === reference);
    // Behind the last ticket the node has none to make, and names the page all the same.
    const behind = `${eventPath(this.event, 'orders', reference, 'tickets')}?after=1000000000`;
    const ticketPage = bookings.length > 0 ? (await this.desk.get(behind)).link : '';
    return { bookings, ticketPage, missing: bookings.length === 0 && this.changed === 0 };
  }

  /**
   * Takes the order that is shown through steps, also when another one is opened before they are done.
   *
   * @param said words what has become of it
   */
  act(said, ...steps) {
    const { reference } = this;
    return this.attempt(async () => {
      let { order } = this;
      for (const step of steps) {
        order = await step(order);
        if (this.reference === reference) {
          this.order = order;
          this.changed += 1;
        }
      }
      this.tell('order', order);
      this.say(said(order), order.state === 'refund-due' ? 'warn' : 'good');
    });
  }

  cancel(withRefund) {
    this.renderRoot.querySelector('dialog').close();
    const [cancellation, back] = [this.path('cancellation'), this.path('refund')];
    let why = '';
    const cancel = () => this.desk.post(cancellation, {});
    // The order is cancelled by then, whoever returns its money.
    const refund = (order) => (order.state !== 'refund-due' ? order : this.desk.post(back, {}).catch((error) => {
      why = refusalOf(error);
      return order;
    }));
    return this.act((order) => `${cancelled(order)} ${why}`.trim(), cancel, ...(withRefund ? [refund] : []));
  }

  refund() {
    return this.act(({ order }) => text('refunded', { order }), () => this.desk.post(this.path('refund'), {}));
  }

  /** Notes what was returned by other means: all that is due of a payment, or a part of it. */
  async recordRefund(event) {
    event.preventDefault();
    const { order } = this;
    const form = event.target;
    const value = (id) => this.renderRoot.querySelector(id)?.value.trim() ?? '';
    const [{ payment, amount: due }] = order.paymentsDue.filter((each) => !value('#refund-payment') || each.payment === value('#refund-payment'));
    const amount = value('#refund-amount') === '' ? due : minorUnits(value('#refund-amount'), order.currencyDigits);
    if (!(amount > 0 && amount <= due)) {
      this.say(text('amountUpTo', { amount: money(due, order.currency, order.currencyDigits) }), 'warn');
      return;
    }
    const body = { refund: value('#refund-reference'), ...(amount < due || order.paymentsDue.length > 1 ? { payment, amount } : {}) };
    await this.act(
      ({ order: name, refundDue }) => text(refundDue > 0 ? 'stillDue' : 'noted', { order: name }),
      () => this.desk.post(this.path('refunds'), body),
    );
    form.reset();
  }

  /** Takes over what became of an order that a part was changed of; null when it was left as it is. */
  corrected({ detail: order }) {
    this.changing = false;
    if (order) {
      const price = (amount) => money(amount, order.currency, order.currencyDigits);
      const owed = order.corrected?.owed ?? 0;
      this.order = order;
      this.changed += 1;
      this.tell('order', order);
      this.say(order.refundDue > 0 ? text('changedDue', { order: order.order, amount: price(order.refundDue) })
        : owed > 0 ? text('changedOwed', { order: order.order, amount: price(owed) }) : text('changed', { order: order.order }), order.refundDue + owed > 0 ? 'warn' : 'good');
    }
  }

  /** Notes what the buyer paid later for a changed order. */
  async recordPayment(event) {
    event.preventDefault();
    const { order } = this;
    const body = { payment: this.renderRoot.querySelector('#paid-reference').value.trim(), amount: order.corrected.owed };
    await this.act(({ order: name }) => text('paidNoted', { order: name }), () => this.desk.post(this.path('payments'), body));
  }

  release() {
    const { reference, bookings } = this;
    return this.attempt(async () => {
      const objects = bookings.map(({ label, quantity }) => (quantity > 1 ? { label, quantity } : label));
      await this.desk.post(eventPath(this.event, 'releases'), { order: reference, objects });
      this.say(text('released', { order: reference }));
      if (this.reference === reference) {
        this.changed += 1;
        await this.load();
      }
    });
  }

  render() {
    if (this.missing) {
      return html`<p class="notice warn" id="no-order">${text('unknown', { order: this.reference })}</p>`;
    }
    if (this.bookings) {
      return this.renderBookings();
    }
    return this.order ? this.renderOrder() : html`<p class="hint">${text('moment')}</p>`;
  }

  renderBookings() {
    return html`<section class="card stack tight"><h2><code>${this.reference}</code></h2>
      <p class="hint">${text('bookedHint')}</p>
      <p>${this.bookings.map(({ label, quantity }) => `${quantity > 1 ? `${quantity} × ` : ''}${this.desk.names.seat(label)}`).join('; ')}</p>
      <div class="line">${this.renderPrint(this.bookings)}
        ${this.ticketPage ? html`<a href=${this.ticketPage} target="_blank" rel="noopener">${text('forBuyer')}</a>` : nothing}
        <button class="stop" id="release" ?disabled=${this.busy || this.bookings.length === 0} @click=${this.release}>${text('release')}</button></div></section>
      ${this.renderHistory()}`;
  }

  renderOrder() {
    const { order } = this;
    const price = (amount) => money(amount, order.currency, order.currencyDigits);
    return html`<section class="card stack" id="order">
      <div class="line ends"><h2>${text('order')} <code>${order.order}</code></h2>${pill(orderWords(order.state, order.total))}</div>
      <div class="scroll" tabindex="0" role="region" aria-label=${text('lines')}><table>
        <thead><tr><th>${text('seat')}</th><th class="wide">${text('category')}</th><th>${text('ticket')}</th><th class="number wide">${text('price')}</th><th class="number wide">${text('fee')}</th><th class="number">${text('total')}</th></tr></thead>
        <tbody>${order.lines.map((line) => html`<tr>
          <td><a href="#/event/${encodeURIComponent(line.event)}/seat/${encodeURIComponent(line.label)}">${linesName([line])}</a>${line.event === this.event ? nothing : html` <small>${this.desk.names.evening(line.event)}</small>`}</td>
          <td class="wide">${line.categoryName || line.category}</td><td>${line.ticketTypeName || line.ticketType}</td>
          <td class="number wide">${price(line.price * line.quantity)}</td><td class="number wide">${price(line.fee * line.quantity)}</td><td class="number">${price(line.total)}</td></tr>`)}</tbody>
        <tfoot>${order.orderFee > 0 ? html`<tr><td colspan="2">${text('orderFee')}</td><td class="wide" colspan="3"></td><td class="number">${price(order.orderFee)}</td></tr>` : nothing}
          ${this.renderAdjusted(order, price)}
          <tr><td colspan="2">${text('total')}</td><td class="wide" colspan="3"></td><td class="number">${price(order.total)}</td></tr></tfoot></table></div>
      <dl><dt>${text('opened')}</dt><dd>${when(order.openedAt, this.zone)}</dd><dt>${text('lastChange')}</dt><dd>${when(order.changedAt, this.zone)}</dd>
        ${order.buyer && !order.buyer.startsWith('token:') ? html`<dt>${text('buyer')}</dt><dd><code>${order.buyer}</code></dd>` : nothing}
        ${order.reference ? html`<dt>${text('shopReference')}</dt><dd id="shop-reference"><code>${order.reference}</code></dd>` : nothing}
        ${order.payment ? html`<dt>${text('payment')}</dt><dd>${paymentName(order.payment)}</dd>` : nothing}
        ${(order.paymentsDue ?? []).map(({ payment, amount }) => html`<dt>${text('toBeReturned')}</dt><dd>${order.paymentsDue.length > 1 || payment !== order.payment ? text('ofPayment', { amount: price(amount), payment }) : price(amount)}</dd>`)}
        ${(order.refunds ?? []).map(({ refund, amount }) => html`<dt>${text('refund')}</dt><dd>${price(amount)}: ${paymentName(refund)}</dd>`)}
        ${(order.failedRefunds ?? []).map((refund) => html`<dt>${text('refund')}</dt><dd class="failed">${text('cameBack')}: <code>${refund}</code></dd>`)}
        ${order.corrected ? this.renderCorrected(order.corrected, price) : nothing}
        ${order.code ? html`<dt>${text('code')}</dt><dd id="code"><code>${order.code}</code>${order.saved > 0 ? ` · ${text('savedBy', { amount: price(order.saved) })}` : ''}</dd>` : nothing}
        ${order.link ? html`<dt>${text('forBuyer')}</dt><dd><a href=${order.link} target="_blank" rel="noopener">${text('page')}</a>
          ${order.payment ? html` · <a id="receipt" href=${order.link.replace('?', '/receipt?')} target="_blank" rel="noopener">${text('receipt')}</a>` : nothing}</dd>` : nothing}</dl>
      ${this.past ? nothing : this.renderActs(order)}</section>
      ${this.past || !hasTickets(order) ? nothing : html`<office-order-tickets .desk=${this.desk} .order=${order} @resale=${() => (this.changed += 1)}></office-order-tickets>`}
      ${this.past ? nothing : html`<office-buyer .desk=${this.desk} .event=${this.event} .zone=${this.zone} .reference=${order.order} .tickets=${hasTickets(order)}></office-buyer>
        ${this.renderHistory()}`}`;
  }

  /** @param places lines of the order, or bookings: each with how many people it is for */
  renderPrint(places) {
    return printTickets(this.path('tickets'), places, 'button');
  }

  /** What a changed order costs besides its lines, so that they add up. */
  renderAdjusted({ lines, orderFee, total }, price) {
    const adjusted = lines.reduce((rest, line) => rest - line.total, total - orderFee);
    return adjusted === 0 ? nothing : html`<tr><td colspan="2">${text(adjusted > 0 ? 'keptOfIt' : 'allowed')}</td><td class="wide" colspan="3"></td><td class="number">${price(adjusted)}</td></tr>`;
  }

  renderCorrected({ returned, kept, allowance, paid, owed }, price) {
    const seats = linesName(returned);
    const row = (name, amount) => (amount > 0 ? html`<dt>${name}</dt><dd>${price(amount)}</dd>` : nothing);
    return html`${seats ? html`<dt>${text('givenBack')}</dt><dd id="given-back">${seats}</dd>` : nothing}
      ${row(text('paidInAll'), paid)} ${row(text('keptOfIt'), kept)} ${row(text('allowed'), allowance)} ${row(text('stillToPay'), owed)}`;
  }

  /** A changed order needs the amount received, which the list of payments asks for. */
  renderMarkAsPaid({ order, payment, corrected }) {
    const record = () => this.act(() => text('markedAsPaid', { order }), () => this.desk.post(this.path('payments'), { payment }));
    return corrected ? html`<a class="button go" href="#/payments">${text('markAsPaid')}</a>`
      : html`<button class="go" id="mark-paid" ?disabled=${this.busy} @click=${record}>${text('markAsPaid')}</button>`;
  }

  renderHistory() {
    return html`<office-history .desk=${this.desk} .event=${this.event} .zone=${this.zone} order=${this.reference} .after=${this.changed}></office-history>`;
  }

  renderActs({ order, state, lines, total, refundDue, paymentsDue = [], payment, corrected, failedRefunds }) {
    // The provider returns what is due of a payment of its own; everything else is returned by other means.
    const provided = !isHouseMoney({ order, payment });
    const own = provided && paymentsDue.some((due) => due.payment === payment);
    const changeable = hasTickets({ state, total }) || Boolean(this.order.awaited);
    if (this.changing && changeable) {
      return html`<office-correction .desk=${this.desk} .event=${this.event} .order=${this.order} @corrected=${this.corrected}></office-correction>`;
    }
    return html`${this.order.awaited ? html`<office-extension .desk=${this.desk} .order=${this.order} .zone=${this.zone}
      @extended=${({ detail }) => Object.assign(this, { order: detail, changed: this.changed + 1 })}></office-extension>` : nothing}
      ${failedRefunds && refundDue > 0 ? html`<p class="notice warn" id="came-back">${text('cameBackMeans')}</p>` : nothing}
      <div class="line">
        ${this.order.awaited ? this.renderMarkAsPaid(this.order) : nothing}
        ${changeable ? this.renderPrint(lines) : nothing}
        ${changeable ? html`<button class="plain" id="change" ?disabled=${this.busy} @click=${() => (this.changing = true)}>${text('changeAsk')}</button>` : nothing}
        ${CANCELLABLE.includes(state) ? html`<button class="stop" id="cancel" ?disabled=${this.busy}
          @click=${() => this.renderRoot.querySelector('dialog').showModal()}>${text('cancelAsk')}</button>` : nothing}
        ${own ? html`<button class="go" id="refund" ?disabled=${this.busy} @click=${this.refund}>${text('returnMoney')}</button>` : nothing}
        ${refundDue > 0 || corrected?.owed > 0 ? html`<a class="button ${own ? '' : 'go'}" id="at-till" href=${eventPlace(this.event, 'till', order)}>${text('atTill')}</a>` : nothing}</div>
      ${refundDue > 0 ? html`<form class="line" @submit=${this.recordRefund}>
        <label class="grow">${text('returned')} <small>${text('returnedHint')}</small><input id="refund-reference" required maxlength="128" autocomplete="off"></label>
        ${paymentsDue.length > 1 ? html`<label>${text('payment')} <select id="refund-payment">${paymentsDue.map((due) => html`<option>${due.payment}</option>`)}</select></label>` : nothing}
        <label>${text('amount')} <small>${text('amountHint')}</small><input id="refund-amount" inputmode="decimal" autocomplete="off" size="8"></label>
        <button class="plain low" ?disabled=${this.busy}>${text('note')}</button></form>` : nothing}
      ${corrected?.owed > 0 ? html`<form class="line" @submit=${this.recordPayment}>
        <label class="grow">${text('paidLater', { amount: money(corrected.owed, this.order.currency, this.order.currencyDigits) })} <small>${text('paidLaterHint')}</small><input id="paid-reference" required maxlength="128" autocomplete="off"></label>
        <button class="plain low" id="note-payment" ?disabled=${this.busy}>${text('notePayment')}</button></form>` : nothing}
      <dialog aria-labelledby="cancelling"><div class="stack"><h2 id="cancelling">${text('cancelSure')}</h2>
        <p><b>${this.desk.names.evening(this.event)}</b><br>${linesName(lines)}</p><p>${text('cancelMeans')} ${state === 'captured' && total > 0 ? text('cancelPaid') : ''}</p>
        <div class="line">${provided && state === 'captured' && total > 0 ? html`<button class="stop" id="cancel-refund" @click=${() => this.cancel(true)}>${text('cancelRefund')}</button>` : nothing}
          <button class=${provided && state === 'captured' && total > 0 ? 'plain' : 'stop'} id="cancel-only" @click=${() => this.cancel(false)}>${text('cancel')}</button>
          <button class="plain" autofocus @click=${() => this.renderRoot.querySelector('dialog').close()}>${text('keep')}</button></div></div></dialog>`;
  }
}

/** How money came or went: the house's own ways in words, a provider's by its reference. */
function paymentName(reference) {
  const [, way] = reference.match(/^(transfer|cash|terminal)\//) ?? [];
  return way ? books(`way.${way}`) : html`<code>${reference}</code>`;
}

function hasTickets({ state, total }) {
  return state === 'captured' || (state === 'confirmed' && total === 0);
}

function cancelled({ order, state }) {
  return CANCELLED[state]?.({ order }) ?? text('cancelled', { order });
}

/** Why the node did not do something; everything else is a failure. */
function refusalOf(error) {
  if (error.status === undefined) {
    throw error;
  }
  return error.message;
}

customElements.define('office-order', OfficeOrder);
