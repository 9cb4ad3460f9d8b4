// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { isRefusal, pageKey } from './link-key.js';
import { isPaid } from './order-document.js';
import { pause, waitMillis } from './patience.js';
import './ticket-card.js';
import { fetchForOffline, forgetsSoon, keepForOffline } from './ticket-keeper.js';
import { printLinks } from './ticket-print.js';
import { textsOf } from './texts.js';

/** @typedef {import('./ticket-card.js').Ticket} Ticket */
/** @typedef {{ state: string, house?: string, logo?: string, tickets: Ticket[], transferred?: number, resold?: number }} Tickets */

const text = textsOf('ticket');

/** The tickets of an order, below its state, or why there are none. */
export class TicketList extends LitElement {
  static properties = {
    event: { attribute: false },
    order: { attribute: false },
    about: { attribute: false },
    corrections: { attribute: false },
    known: { state: true },
  };

  static styles = css`
    :host { display: block; }
    section { display: grid; gap: 18px; margin-bottom: 24px; }
    h2, p { margin: 0; }
    h2 { font-size: 20px; }
    p { color: var(--muted); font-size: 15px; }
    .soon { padding: 12px 16px; border-radius: 12px; background: var(--raised); color: var(--text); }
    .print { padding: 0; border: 0; background: none; color: var(--text); font: inherit; text-decoration: underline; cursor: pointer; }
    @media screen and (max-width: 480px) { section { gap: 10px; } h2 { font-size: 17px; } h2 + p { order: 1; } }
    @media print { .soon { display: none; } }
    .print:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
  `;

  constructor() {
    super();
    this.event = '';
    this.order = '';
    /** How the order stands, since tickets come and go with that; empty where places were booked without one. */
    this.about = '';
    /** A resale or an exchange changes the tickets, but not the order's state. */
    this.corrections = 0;
    /** @type {Tickets | null} */
    this.known = null;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('about') || changed.has('order') || changed.has('corrections')) {
      this.load();
    }
  }

  get path() {
    return `/v1/events/${encodeURIComponent(this.event)}/orders/${encodeURIComponent(this.order)}/tickets`;
  }

  get key() {
    return pageKey();
  }

  /** Reads the tickets, part by part for large groups, until the order stands otherwise. */
  async load() {
    const { about, corrections } = this;
    /** @type {Ticket[]} */
    const tickets = [];
    let after = '0';
    let first = true;
    for (let tries = 0; this.isConnected && this.about === about && this.corrections === corrections; tries++) {
      const response = await fetchForOffline(`${this.path}?${new URLSearchParams({ after })}`, this.key).catch(() => null);
      const found = response?.ok ? await response.json().catch(() => null) : null;
      // The first answer was asked for together with the order, which may have been paid or have ended in between.
      const outdated = first && found && about
        && ((found.state === 'valid') !== isPaid({ state: about }) || (found.state === 'unpaid' && about !== 'open'));
      first = false;
      if (outdated) {
        continue;
      }
      if (found) {
        tries = 0;
        after = found.next;
        tickets.push(...found.tickets);
      }
      if (found && !after) {
        this.take({ ...found, tickets });
        return;
      }
      if (isRefusal(response)) {
        this.known = response.status === 403 ? null : this.known;
        this.tell(null);
        return;
      }
      await (found ? null : pause(waitMillis(tries, 0)));
    }
  }

  /** @param {Tickets} found */
  take(found) {
    this.known = found;
    this.tell(found);
    if (found.tickets.length > 0) {
      keepForOffline();
    }
  }

  /** @param {Tickets | null} found null when there is no such order */
  tell(found) {
    this.dispatchEvent(new CustomEvent('tickets', { detail: found }));
  }

  render() {
    const { known } = this;
    if (known?.state === 'unpaid') {
      return html`<section><p id="unpaid">${text('unpaid')}</p></section>`;
    }
    if (known?.state === 'cancelled' && !this.about) {
      return html`<section><p>${text('allCancelled')}</p></section>`;
    }
    const gone = known?.transferred ? html`<section><p id="transferred">${text('transferredCount', { count: known.transferred })}</p></section>` : nothing;
    return known && known.tickets.length > 0 ? html`<section aria-labelledby="title" @resale=${this.load}>
      <h2 id="title">${text('tickets', { count: known.tickets.length })}</h2>
      <p>${text('showAtTheDoor')}
        ${known.tickets.length > 1 ? printLinks(this.path, this.key, known.tickets.length, text('printAll')) : nothing}</p>
      ${forgetsSoon() ? html`<p class="soon">${text('openAgain')}</p>` : nothing}
      ${known.tickets.map((ticket) => html`<ticket-card .ticket=${ticket} .seller=${known}></ticket-card>`)}</section>${gone}` : gone;
  }
}

customElements.define('ticket-list', TicketList);
