// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import './office-history.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';
import { printTickets } from './till-printer.js';

const text = textsOf('orders');

/** Beyond the last ticket, so that the node returns the page's link without signing any. */
const AFTER_ALL_TICKETS = 1_000_000_000;

/** @typedef {{order: string, label: string, quantity: number}} Place */

/** The places that were booked under a reference, without an order. */
export class OfficeBooking extends OfficePart {
  static properties = { event: {}, reference: {}, zone: {}, places: { state: true }, released: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    this.reference = '';
    this.zone = '';
    /** @type {Place[] | null} */
    this.places = null;
    this.link = '';
    this.released = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.read(), (/** @type {object} */ found) => Object.assign(this, found));
  }

  get ticketsPath() {
    return eventPath(this.event, 'orders', this.reference, 'tickets');
  }

  async read() {
    const [{ items }] = await Promise.all([this.desk.pages(`${eventPath(this.event, 'owners')}?limit=10000`, Infinity), this.desk.names.learnSeats(this.event)]);
    const places = items.filter((/** @type {Place} */ { order }) => order === this.reference);
    return { places, link: places.length > 0 ? (await this.desk.get(`${this.ticketsPath}?after=${AFTER_ALL_TICKETS}`)).link : '' };
  }

  release() {
    const objects = this.places?.map(({ label, quantity }) => (quantity > 1 ? { label, quantity } : label));
    return this.attempt(async () => {
      await this.desk.post(eventPath(this.event, 'releases'), { order: this.reference, objects });
      this.released = true;
      this.say(text('released', { order: this.reference }));
    });
  }

  render() {
    const { places } = this;
    if (!places?.length) {
      return places ? renderUnknown(this.reference) : html`<p class="hint">${text('moment')}</p>`;
    }
    return html`<div class="stack"><section class="card stack tight"><h2>${this.reference}</h2><p class="hint">${text('bookedHint')}</p>
        ${this.released ? nothing : html`<p>${places.map(({ label, quantity }) => `${quantity > 1 ? `${quantity} × ` : ''}${this.desk.names.seat(label)}`).join('; ')}</p>
          <div class="line">${printTickets(this.ticketsPath, places, 'button')}
            <a class="button" href=${this.link} target="_blank" rel="noopener">${text('buyersPage')}</a>
            <button class="plain" id="release" ?disabled=${this.busy} @click=${this.release}>${text('release')}</button></div>`}</section>
      <office-history .desk=${this.desk} .event=${this.event} .zone=${this.zone} order=${this.reference} .after=${this.released}></office-history></div>`;
  }
}

/** @param {string} order */
export function renderUnknown(order) {
  return html`<p class="notice warn" id="no-order">${text('unknown', { order })}</p>`;
}

customElements.define('office-booking', OfficeBooking);
