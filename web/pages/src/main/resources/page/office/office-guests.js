// @ts-check
import { css, html, nothing } from 'lit';
import './office-list-file.js';
import { language } from './language.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('lists');

/** @typedef {{orders: number, people: number, known: number, mails: number, failed: number, notes: string[]}} Brought */

/** Books guests, or the buyers of another system, from a spreadsheet. It fires `guests-booked`. */
export class OfficeGuests extends OfficePart {
  static properties = { event: {}, checked: { state: true }, booked: { state: true }, mails: { state: true }, sends: { state: true } };

  static styles = [office, css`
    summary { cursor: pointer; font-weight: 640; }
    details[open] summary { margin-bottom: 14px; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {Brought | null} */
    this.checked = null;
    /** @type {Brought | null} */
    this.booked = null;
    this.mails = false;
    /** Whether the node has a mail server. */
    this.sends = false;
  }

  /** @returns {import('./office-list-file.js').OfficeListFile} */
  get list() {
    return /** @type {any} */ (this.renderRoot.querySelector('office-list-file'));
  }

  async askForMail() {
    this.sends = (await this.desk.get('/v1/mails/reminder').catch(() => null))?.sends ?? true;
  }

  book() {
    return this.attempt(async () => {
      try {
        const booked = await this.list.send({ mails: String(this.mails), language });
        await this.list.take(null);
        this.booked = booked;
      } catch (error) {
        this.list.show(error);
      }
      this.tell('guests-booked', {});
    });
  }

  render() {
    const { checked, booked } = this;
    return html`<details class="card" @toggle=${this.askForMail}><summary id="guests">${text('guests')}</summary><div class="stack">
      <p class="hint">${text('guestsHint')}</p>
      <office-list-file .desk=${this.desk} .path=${eventPath(this.event, 'guest-lists')}
        @list-checked=${(/** @type {CustomEvent} */ { detail }) => Object.assign(this, { checked: detail, booked: null })}></office-list-file>
      ${checked ? this.renderChecked(checked) : nothing}
      <div role="status">${booked ? html`<div class="notice ${booked.failed > 0 ? 'warn' : 'good'}" id="booked"><b>${text('booked', { count: booked.orders })}</b>
        ${booked.mails > 0 ? html`<span>${text('mailed', { count: booked.mails })}</span>` : nothing}
        ${booked.failed > 0 ? html`<span>${text('failed', { count: booked.failed })}</span><span lang="en">${booked.notes.at(-1)}</span>` : nothing}</div>` : nothing}</div></div></details>`;
  }

  /** @param {Brought} checked */
  renderChecked({ orders, people, known }) {
    return html`<p id="found"><b>${text('orders', { count: orders })}${orders > 0 ? `, ${text('people', { count: people })}` : ''}.</b> ${known > 0 ? text('known', { count: known }) : nothing}</p>
      <p class="hint">${text('noMoney')}</p>
      ${this.sends ? html`<label class="check"><input type="checkbox" id="mails" .checked=${this.mails}
        @change=${(/** @type {any} */ { target }) => (this.mails = target.checked)}> ${text('sendTickets')}</label>` : html`<p class="hint">${text('noMail')}</p>`}
      <div><button class="go" id="book" ?disabled=${this.busy || (orders === 0 && !(this.mails && known > 0))} @click=${this.book}>${text(orders === 0 && this.mails ? 'send' : 'book')}</button></div>`;
  }
}

customElements.define('office-guests', OfficeGuests);
