// @ts-check
import { css, html, nothing } from 'lit';
import { language } from './language.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{ticket: string, number: string, event: string, label: string, name: string, mail: string, invited: string,
 *   resale: {status: string, returnable: boolean, transferable: boolean}}} Ticket
 */

const text = textsOf('resale');

/** @type {Record<string, () => string>} */
const STATES = { offered: () => text('ticket.offered'), sent: () => text('ticket.sent'), received: () => text('ticket.received'), resold: () => text('ticket.resold') };

/** Returns and transfers of an order's tickets, on the buyer's behalf. Fires `resale` after a change. */
export class OfficeOrderTickets extends OfficePart {
  static properties = { order: { attribute: false }, tickets: { state: true } };

  static styles = [office, css`
    section { margin-top: 16px; }
    li { padding: 10px 0; list-style: none; }
    li + li { border-top: 1px solid var(--line); }
    ul { margin: 0; padding: 0; }
    .state, .person { display: block; overflow-wrap: anywhere; }
    summary { padding: 10px 0; cursor: pointer; }
  `];

  constructor() {
    super();
    this.order = { event: '', order: '' };
    /** @type {Ticket[]} */
    this.tickets = [];
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('order')) {
      this.tickets = [];
      this.load();
    }
  }

  load() {
    return this.latest(() => this.read(), (/** @type {Ticket[]} */ tickets) => (this.tickets = tickets));
  }

  /** None if there is nothing to show or do, and for a role that sees no personal data. */
  async read() {
    const { event, order } = this.order;
    /** @type {{items: Ticket[]}} */
    const { items } = await this.desk.get(eventPath(event, 'orders', order, 'holders'))
      .catch((/** @type {{status?: number}} */ error) => (error.status === 403 ? { items: [] } : Promise.reject(error)));
    return items.some(({ resale }) => resale.status !== 'none' || resale.returnable || resale.transferable) ? items : [];
  }

  /**
   * @param {Ticket} ticket
   * @param {'return' | 'transfer'} what
   * @param {object | null} body null to take it back
   */
  change({ event, ticket }, what, body) {
    const path = eventPath(event, 'orders', this.order.order, 'tickets', ticket, what);
    return this.attempt(async () => {
      await (body ? this.desk.put(path, body) : this.desk.delete(path));
      this.tell('resale', null);
      await this.load();
    });
  }

  /**
   * @param {SubmitEvent} submit
   * @param {Ticket} ticket
   */
  transfer(submit, ticket) {
    submit.preventDefault();
    return this.change(ticket, 'transfer', { mail: String(new FormData(/** @type {HTMLFormElement} */ (submit.target)).get('mail')).trim(), language });
  }

  render() {
    return this.tickets.length === 0 ? nothing : html`<section class="card stack tight"><h2>${text('tickets')}</h2>
      <ul aria-live="polite">${this.tickets.map((ticket) => this.renderTicket(ticket))}</ul></section>`;
  }

  /** @param {Ticket} ticket */
  renderTicket(ticket) {
    const { status, returnable, transferable } = ticket.resale;
    const { busy } = this;
    return html`<li><div class="line ends"><span><b>${this.desk.names.seat(ticket.label)}</b> <small>${ticket.number}</small> <span class="state">${STATES[status]?.()}</span>${ticket.invited ? html`<small class="person">${ticket.invited}</small>` : nothing}
      ${ticket.mail ? html`<small class="person">${text('heldBy', { name: [ticket.name, ticket.mail].filter(Boolean).join(', ') })}</small>` : nothing}</span>
      ${status === 'offered' ? html`<button class="plain low withdraw" ?disabled=${busy} @click=${() => this.change(ticket, 'return', null)}>${text('withdraw')}</button>`
      : status === 'sent' ? html`<button class="plain low cancel" ?disabled=${busy} @click=${() => this.change(ticket, 'transfer', null)}>${text('cancelTransfer')}</button>` : nothing}</div>
      ${returnable && status === 'none' ? html`<details class="return"><summary>${text('return')}</summary><p class="hint">${text('returnMeans')}</p>
        <button class="plain low" ?disabled=${busy} @click=${() => this.change(ticket, 'return', {})}>${text('offer')}</button></details>` : nothing}
      ${transferable && status !== 'sent' ? html`<details class="transfer"><summary>${text('transfer')}</summary>
        <form class="line" @submit=${(/** @type {SubmitEvent} */ submit) => this.transfer(submit, ticket)}>
          <label class="grow">${text('recipient')} <input name="mail" type="email" required maxlength="254" autocomplete="off"></label>
          <button class="plain low" ?disabled=${busy}>${text('send')}</button></form></details>` : nothing}</li>`;
  }
}

customElements.define('office-order-tickets', OfficeOrderTickets);
