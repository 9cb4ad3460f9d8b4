// @ts-check
import { css, html, nothing } from 'lit';
import { actionMenu, menuStyle } from './action-menu.js';
import { language } from './language.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { hasTickets, holderOf, kindOf, pricesOf } from './order-state.js';
import { linesName } from './seat-words.js';
import { textsOf } from './texts.js';

/** @typedef {import('./order-state.js').Ticket} Ticket */
/** @typedef {import('./order-state.js').Line} Line */

const text = textsOf('resale');
const orders = textsOf('orders');

const PAGE = 20;

/**
 * An order's tickets, which staff can return or transfer on the buyer's behalf. Fires `resale` after that, and `refund-ticket` with a ticket to
 * refund.
 */
export class OfficeOrderTickets extends OfficePart {
  static properties = {
    event: {},
    order: { attribute: false },
    buyer: { attribute: false },
    tickets: { attribute: false },
    changeable: { attribute: false },
    form: { state: true },
    shown: { state: true },
  };

  static styles = [office, menuStyle, css`
    h3 { margin: 0; font-size: 16px; }
    ul { margin: 0; padding: 0; }
    li { padding: 12px 0; border-top: 1px solid var(--line); list-style: none; }
    li:last-child { padding-bottom: 0; }
    .about { flex: 1 1 260px; min-width: 0; overflow-wrap: anywhere; }
    .about .line { gap: 2px 10px; margin-bottom: 2px; }
    .about a { color: inherit; font-weight: 620; text-decoration: none; }
    .about a:hover { text-decoration: underline; }
    .actions { margin-left: auto; gap: 8px; }
    .state { padding: 1px 8px; border-radius: 6px; background: var(--raised); font-size: 12.5px; font-weight: 600; }
    .state.valid { background: color-mix(in srgb, var(--good) 18%, transparent); }
    form { margin-top: 10px; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {import('./order-state.js').Order} */
    this.order = /** @type {any} */ (null);
    /** @type {import('./order-state.js').Buyer | null} */
    this.buyer = null;
    /** Empty before tickets are issued, and without access to personal data. @type {Ticket[]} */
    this.tickets = [];
    this.changeable = false;
    /** @type {{number: string, action: 'return' | 'transfer'} | null} */
    this.form = null;
    this.shown = PAGE;
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    if (changed.has('form')) {
      /** @type {HTMLElement | null} */ (this.renderRoot.querySelector('form :is(input, button)'))?.focus();
    }
  }

  /**
   * @param {Ticket} ticket
   * @param {'return' | 'transfer'} action
   * @param {object | null} body null to take it back
   */
  change({ event, ticket }, action, body) {
    const path = eventPath(event, 'orders', this.order.order, 'tickets', ticket, action);
    return this.attempt(async () => {
      await (body ? this.desk.put(path, body) : this.desk.delete(path));
      this.form = null;
      this.tell('resale', null);
    });
  }

  render() {
    const { order, tickets } = this;
    const returned = order.corrected?.returned ?? [];
    const lines = new Map([...returned, ...order.lines].map((line) => [kindOf(line), line]));
    return html`<section class="card stack tight"><h3>${orders('tickets')}</h3>
      <ul aria-live="polite">${tickets.length > 0
        ? tickets.slice(0, this.shown).map((ticket) => this.renderTicket(ticket, lines.get(kindOf(ticket))))
        : [...order.lines.map((line) => this.renderLine(line, lineState(order))), ...returned.map((line) => this.renderLine(line, orders('givenBack')))]}</ul>
      ${this.renderMore('more-tickets', tickets.length > this.shown, async () => (this.shown *= 5))}</section>`;
  }

  /**
   * @param {Line} line
   * @param {string} state
   */
  renderLine(line, state) {
    return html`<li class="about"><div class="line">${this.renderPlace(line, linesName([line]))} <span class="state">${state}</span></div>
      <p class="hint">${this.typeAndPrice(line).join(' · ')}</p></li>`;
  }

  /**
   * @param {{event: string, label: string}} place
   * @param {string} name
   */
  renderPlace({ event, label }, name) {
    return html`<a href=${eventPlace(event, 'seat', label)}>${name}</a>${event === this.event ? nothing : html`<small>${this.desk.names.evening(event)}</small>`}`;
  }

  /** @param {Line | undefined} line */
  typeAndPrice(line) {
    return line ? [line.ticketTypeName, line.total > 0 && pricesOf(this.order)(line.price + line.fee)].filter(Boolean) : [];
  }

  /**
   * @param {Ticket} ticket
   * @param {Line | undefined} line
   */
  renderTicket(ticket, line) {
    const valid = isValid(ticket);
    const holder = valid && holderOf(ticket, this.buyer);
    return html`<li><div class="line"><div class="about">
          <div class="line">${this.renderPlace(ticket, line ? linesName([{ ...line, quantity: 1 }]) : ticket.label)}
            ${statesOf(ticket).map((state) => html`<span class="state ${valid ? 'valid' : ''}">${state}</span>`)}</div>
          <p class="hint">${[ticket.number, ...this.typeAndPrice(line && { ...line, price: ticket.price ?? line.price, fee: ticket.fee ?? line.fee })].join(' · ')}</p>
          ${holder ? html`<p class="hint">${text('heldBy', { name: holder })}</p>` : nothing}
          ${valid && ticket.invited ? html`<p class="hint">${orders('sentTo', { mail: ticket.invited })}</p>` : nothing}</div>
        ${valid && this.changeable ? this.renderActions(ticket, Boolean(line?.total)) : nothing}</div>
      ${valid && this.form?.number === ticket.number ? this.renderForm(ticket, this.form.action) : nothing}</li>`;
  }

  /**
   * @param {Ticket} ticket
   * @param {boolean} paid
   */
  renderActions(ticket, paid) {
    const { number, resale: { status, returnable, transferable } } = ticket;
    const item = (/** @type {string} */ name, /** @type {string} */ label, /** @type {() => unknown} */ action) => html`
      <button class=${name} ?disabled=${this.busy} @click=${action}>${label}</button>`;
    const unused = !ticket.scans?.length;
    const items = [
      status === 'offered' && item('withdraw', text('withdraw'), () => this.change(ticket, 'return', null)),
      status === 'sent' && item('cancel', text('cancelTransfer'), () => this.change(ticket, 'transfer', null)),
      unused && transferable && status !== 'sent' && item('transfer', text('transfer'), () => (this.form = { number, action: 'transfer' })),
      unused && returnable && status === 'none' && item('return', text('return'), () => (this.form = { number, action: 'return' })),
    ].filter(Boolean);
    const refundable = ticket.refundable && status !== 'offered';
    return html`<div class="line actions" role="group" aria-label=${number}>
      ${refundable ? item('plain small refund', paid ? orders('refundTicket') : orders('cancelTicket'), () => this.tell('refund-ticket', ticket)) : nothing}
      ${items.length > 0 ? actionMenu(`menu-${number}`, orders('more'), items) : nothing}</div>`;
  }

  /**
   * @param {Ticket} ticket
   * @param {'return' | 'transfer'} action
   */
  renderForm(ticket, action) {
    const send = (/** @type {SubmitEvent} */ submit) => {
      submit.preventDefault();
      const mail = new FormData(/** @type {HTMLFormElement} */ (submit.target)).get('mail');
      this.change(ticket, action, action === 'transfer' ? { mail, language } : {});
    };
    return html`<form class="line" @submit=${send}>
      ${action === 'transfer' ? html`<label class="grow">${text('recipient')} <input name="mail" type="email" required maxlength="254" autocomplete="off"></label>`
        : html`<p class="hint grow">${text('returnMeans')}</p>`}
      <button class="go low" ?disabled=${this.busy}>${action === 'transfer' ? text('send') : text('offer')}</button>
      <button class="plain low" type="button" @click=${() => (this.form = null)}>${orders('leaveIt')}</button></form>`;
  }
}

/** @param {Ticket} ticket */
function isValid({ cancelled, resale }) {
  return !cancelled && resale.status !== 'resold';
}

/** @param {Ticket} ticket */
export function statesOf({ cancelled, resale: { status }, scans }) {
  const states = [cancelled && orders('ticketCancelled'), status !== 'none' && text(`ticket.${status}`), scans?.at(-1)?.entered && orders('checkedIn')].filter(Boolean);
  return states.length > 0 ? states : [orders('ticketValid')];
}

/** @param {import('./order-state.js').Order} order */
function lineState(order) {
  return hasTickets(order) ? orders('ticketValid') : ['open', 'confirmed'].includes(order.state) ? orders('ticketReserved') : orders('ticketCancelled');
}

customElements.define('office-order-tickets', OfficeOrderTickets);
