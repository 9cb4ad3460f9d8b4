// @ts-check
import { css, html, nothing } from 'lit';
import { actionMenu, menuStyle } from './action-menu.js';
import { receiptLink } from './link-key.js';
import './office-another-payment.js';
import { renderUnknown } from './office-booking.js';
import './office-buyer.js';
import './office-correction.js';
import { eventPath } from './office-desk.js';
import './office-order-balance.js';
import './office-order-tickets.js';
import './office-order-timeline.js';
import { OfficePart, pill } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { readOpenClaims } from './open-claims.js';
import { movementStyle, readLedger, renderLedger } from './order-movements.js';
import { hasHadMoney, paymentStyle, renderPayment } from './order-payment.js';
import { cancelOrder } from './order-refund.js';
import { allTickets, hasTickets, orderBadge, pricesOf } from './order-state.js';
import { eveningOf } from './order-table.js';
import { RefundWatch, cancellationRefund, manualRefundText, splitRefund, splitRefundText } from './refund-status.js';
import { linesName } from './seat-words.js';
import { textsOf } from './texts.js';
import { printTickets } from './till-printer.js';

const text = textsOf('orders');

const CANCELLABLE = ['open', 'confirmed', 'captured'];
const MAIL_POLL_MILLIS = 1500;
/** The email about a change is queued shortly after it. */
const MAIL_POLLS_AFTER_CHANGE = 6;

/** @typedef {import('./order-state.js').Order} Order */

/** An order's page. Each order gets an element of its own, so a late response cannot reach another. */
export class OfficeOrder extends OfficePart {
  static properties = {
    event: {},
    reference: {},
    zone: {},
    deleted: { type: Boolean },
    past: { type: Boolean },
    order: { state: true },
    buyer: { state: true },
    tickets: { state: true },
    ledger: { state: true },
    missing: { state: true },
    returning: { state: true },
    claims: { state: true },
  };

  static styles = [office, menuStyle, paymentStyle, movementStyle, css`
    .back { justify-self: start; padding: 4px 0; font-size: 14px; font-weight: 580; text-decoration: none; }
    .title h2 { font-size: 21px; }
    h3 { margin: 0; font-size: 16px; }
    .actions { gap: 8px; }
    .actions .menu { margin-left: auto; }
    .actions > .print { background: var(--panel); box-shadow: inset 0 0 0 1px color-mix(in srgb, var(--muted) 45%, transparent); }
    dialog button { white-space: normal; }
    @media (max-width: 640px) {
      .actions, #change { width: 100%; }
      .actions > .print { flex: 1; }
    }
    @media (min-width: 1180px) {
      .parts:has(office-buyer) { grid-template-columns: minmax(0, 1fr) 300px; }
      office-buyer { order: 1; }
    }
  `];

  constructor() {
    super();
    this.event = '';
    this.reference = '';
    this.zone = '';
    /** Whether the event was deleted: money can still be refunded, but there are no tickets. */
    this.deleted = false;
    /** Whether the event was deleted permanently, which leaves only the order itself. */
    this.past = false;
    /** @type {Order | null} */
    this.order = null;
    /** @type {import('./order-state.js').Buyer | null} */
    this.buyer = null;
    /** @type {import('./order-state.js').Ticket[]} */
    this.tickets = [];
    /** @type {import('./order-movements.js').Ledger | null} */
    this.ledger = null;
    this.missing = false;
    /** During a correction, the ticket that it starts with, or empty. @type {import('./order-state.js').Ticket | '' | null} */
    this.returning = null;
    /** The open payments, refunds and disputes that the confirmation of an erasure names. @type {string[]} */
    this.claims = [];
    this.mailPolls = 0;
    this.refund = new RefundWatch(this, () => (this.past || !this.order ? null : { ...this.order, event: this.event }), () => this.load());
  }

  connectedCallback() {
    super.connectedCallback();
    this.load();
    this.repeat(MAIL_POLL_MILLIS, () => this.pollMails());
  }

  /** Those who cannot change an order do not see its personal data either. */
  get editable() {
    return !this.past && this.desk.session?.role !== 'reader';
  }

  /** @param {string[]} rest */
  path(...rest) {
    return eventPath(this.event, 'orders', this.reference, ...rest);
  }

  /** @param {Order} [changed] the order, if a change has just returned it */
  load(changed) {
    if (changed) {
      this.order = changed;
      this.refund.refresh();
      this.mailPolls = MAIL_POLLS_AFTER_CHANGE;
    }
    return this.latest(() => this.read(changed), (/** @type {object} */ found) => Object.assign(this, found));
  }

  /** @param {Order} [known] */
  async read(known) {
    const order = known ?? await this.desk.get(this.path()).catch((/** @type {any} */ error) => (error.status === 404 ? null : Promise.reject(error)));
    if (!order) {
      return { missing: true };
    }
    // An order can be refunded while personal data or the ledger is unavailable.
    const personal = (/** @type {string} */ part) => (this.editable ? this.desk.get(this.path(part)).catch((/** @type {Error} */ error) => this.refused(error)) : null);
    const movements = readLedger(this.desk, this.path()).catch((error) => (error.status === 404 ? null : this.refused(error)));
    const [buyer, holders, ledger] = await Promise.all([personal('buyer'), personal('holders'), movements, this.desk.names.learnOf([order])]);
    return { order, buyer: buyer ?? null, tickets: holders ? allTickets(holders) : [], ledger: ledger ?? null };
  }

  async pollMails() {
    const { buyer } = this;
    if (buyer?.mails && (this.mailPolls-- > 0 || buyer.mails.some(({ state }) => state === 'waiting'))) {
      const current = await this.desk.get(this.path('buyer'));
      if (this.buyer === buyer) {
        this.buyer = current;
      }
    }
  }

  /** @param {boolean} refunds */
  cancel(refunds) {
    return this.attempt(async () => this.load(await cancelOrder(this, { event: this.event, order: this.reference, refunded: this.order?.refunded }, refunds)));
  }

  considerErasure() {
    return this.attempt(async () => {
      this.claims = await readOpenClaims(this.desk, this.path());
      await this.updateComplete;
      this.openDialog('#erasure');
    });
  }

  /** Only a confirmation that has named the money may override the node's rejection. */
  eraseBuyer() {
    return this.attempt(async () => {
      try {
        await this.desk.delete(this.path('buyer') + (this.claims.length > 0 ? '?force=true' : ''));
      } catch (error) {
        if (/** @type {{code?: string}} */ (error).code !== 'BUYER_UNSETTLED' || (await readOpenClaims(this.desk, this.path())).length > 0) {
          throw error;
        }
        // The order itself does not show this claim, so only the rejection reveals it.
        this.claims = [text('claim.other')];
        await this.updateComplete;
        this.openDialog('#erasure');
        return;
      }
      this.say(text('buyerForgotten'));
      this.tell('attention-changed', null);
      await this.load();
    });
  }

  /** @param {CustomEvent<Order | null>} event without an order if the correction was discarded */
  async corrected({ detail }) {
    this.returning = null;
    this.load(detail ?? undefined);
    await this.updateComplete;
    scrollTo(0, 0);
    /** @type {HTMLElement | null} */ (this.renderRoot.querySelector('#change') ?? this.renderRoot.querySelector('.back'))?.focus();
  }

  /** @param {string} selector */
  openDialog(selector) {
    /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector(selector)).showModal();
  }

  render() {
    return html`<div class="stack tight"><a class="back" id="all-orders" href=${eventPlace(this.event, 'orders')}><span aria-hidden="true">←</span> ${text('allOrders')}</a>
      ${this.order ? this.renderOrder(this.order) : this.missing ? this.renderMissing() : html`<p class="hint">${text('moment')}</p>`}</div>`;
  }

  renderMissing() {
    return this.past ? renderUnknown(this.reference)
      : html`<office-booking .desk=${this.desk} .event=${this.event} .zone=${this.zone} .reference=${this.reference}></office-booking>`;
  }

  /** @param {Order} order */
  renderOrder(order) {
    const changeable = this.editable && (hasTickets(order) || Boolean(order.awaited));
    const correcting = changeable && this.returning !== null;
    return html`<div class="stack" id="order">
      <div class="line ends"><div class="line title"><h2>${text('order')} ${order.order}</h2>${pill(orderBadge(order, this.refund.status?.underWay))}</div>
        ${correcting ? nothing : this.renderActions(order, changeable)}</div>
      ${correcting ? html`<office-correction class="card" .desk=${this.desk} .event=${this.event} .order=${order} .preselected=${this.returning || null}
        .deleted=${this.deleted} @corrected=${this.corrected}></office-correction>` : this.renderParts(order, changeable)}</div>
      ${this.editable ? [this.renderCancellation(order), this.renderErasure()] : nothing}`;
  }

  /**
   * @param {Order} order
   * @param {boolean} changeable
   */
  renderParts(order, changeable) {
    const { desk, event, zone, buyer, tickets, ledger } = this;
    const outstanding = order.awaited || order.refundDue > 0 || order.corrected?.owed;
    return html`${this.editable && outstanding ? html`<office-order-balance .desk=${desk} .event=${event} .zone=${zone} .order=${order}
        .refund=${this.refund.status} @settled=${(/** @type {CustomEvent<Order>} */ { detail }) => this.load(detail)}
        @outdated=${() => this.load()}></office-order-balance>` : nothing}
      <div class="stack parts">
        ${buyer ? html`<office-buyer .desk=${desk} .zone=${zone} .order=${order} .buyer=${buyer} .deleted=${this.deleted} @buyer-changed=${() => this.load()}></office-buyer>` : nothing}
        <div class="stack">
          <office-order-tickets .desk=${desk} .event=${event} .order=${order} .buyer=${buyer} .tickets=${tickets} .changeable=${changeable && !this.deleted}
            @resale=${() => this.load()} @refund-ticket=${(/** @type {CustomEvent<import('./order-state.js').Ticket>} */ { detail }) => (this.returning = detail)}></office-order-tickets>
          ${renderPayment(order, zone)} ${renderLedger(order, ledger, zone)}
          ${this.editable && hasHadMoney(order) ? html`<office-another-payment .desk=${desk} .event=${event} .order=${order}
            @settled=${(/** @type {CustomEvent<Order>} */ { detail }) => this.load(detail)}></office-another-payment>` : nothing}
          ${this.past ? nothing : html`<office-order-timeline .desk=${desk} .zone=${zone} .order=${order} .buyer=${buyer} .tickets=${tickets}
            .movements=${ledger?.movements ?? []}></office-order-timeline>`}</div></div>`;
  }

  /**
   * @param {Order} order
   * @param {boolean} changeable
   */
  renderActions(order, changeable) {
    const cancellable = this.editable && CANCELLABLE.includes(order.state);
    const erasable = this.buyer?.name || this.buyer?.mail || this.buyer?.checkout;
    return html`<div class="line actions">
      ${changeable ? html`<button class="go small" id="change" ?disabled=${this.busy} @click=${() => (this.returning = '')}>${text('changeAsk')}</button>
        ${this.deleted || order.awaited ? nothing : printTickets(this.path('tickets'), order.lines, 'button small')}` : nothing}
      ${order.key ? actionMenu('order-menu', text('actions'), html`
        <a href=${order.link} target="_blank" rel="noopener">${text('buyersPage')}</a>
        ${order.payment ? html`<a id="receipt" href=${receiptLink(order.link)} target="_blank" rel="noopener">${text('receipt')}</a>` : nothing}
        ${cancellable || erasable ? html`<hr>` : nothing}
        ${cancellable ? html`<button class="danger" id="cancel" ?disabled=${this.busy || !this.refund.status} @click=${() => this.openDialog('#cancellation')}>${text('cancel')}…</button>` : nothing}
        ${erasable ? html`<button class="danger" id="forget" ?disabled=${this.busy} @click=${this.considerErasure}>${text('buyerForget')}…</button>` : nothing}`) : nothing}</div>`;
  }

  /** @param {Order} order */
  renderCancellation(order) {
    const { status } = this.refund;
    const refund = cancellationRefund(order, status);
    const amount = pricesOf(order)(refund);
    const split = splitRefund(order, status, refund);
    const automatic = split.automatic > 0;
    return html`<dialog id="cancellation" aria-labelledby="cancelling"><form method="dialog" class="stack"><h2 id="cancelling">${text('cancelSure')}</h2>
      <p><b>${this.desk.names.evening(eveningOf(order))}</b><br>${linesName(order.lines)}</p>
      <p>${text('cancelMeans')} ${automatic ? splitRefundText(split, pricesOf(order)) || text('goesBack', { amount })
        : refund > 0 ? `${text('becomesDue', { amount })} ${manualRefundText(order, status)}` : ''}</p>
      <div class="stack tight">${automatic ? html`<button class="stop" id="cancel-refund" @click=${() => this.cancel(true)}>${text('cancelRefund')}</button>` : nothing}
        <button class=${automatic ? 'plain' : 'stop'} id="cancel-only" @click=${() => this.cancel(false)}>${automatic ? text('cancelRefundLater') : text('cancel')}</button>
        <button class="plain" autofocus>${text('keep')}</button></div></form></dialog>`;
  }

  renderErasure() {
    return html`<dialog id="erasure" aria-labelledby="erasing"><form method="dialog" class="stack"><h2 id="erasing">${text('buyerForget')}</h2>
      <p>${text('buyerForgetMeans')}</p>
      ${this.claims.length > 0 ? html`<p id="open-claims"><b>${this.claims.join(' ')}</b> ${text('claim.lost')}</p>` : nothing}
      <div class="line"><button class="stop" id="forget-now" @click=${this.eraseBuyer}>${text('buyerForget')}</button>
        <button class="plain" autofocus>${text('buyerKeep')}</button></div></form></dialog>`;
  }
}

customElements.define('office-order', OfficeOrder);
