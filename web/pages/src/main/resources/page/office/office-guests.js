// @ts-check
import { css, html, nothing } from 'lit';
import './office-list-file.js';
import { language } from './language.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('lists');

/** @typedef {{orders: number, people: number, known: number, mails: number, failed: number, changed: number, outdated: number, barcodes: number, notes: string[],
 *   preview: import('./office-list-file.js').Preview}} Brought */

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

  /** Old barcodes are kept unless the organiser turns that off. @param {Brought | null} checked */
  show(checked) {
    const keeps = checked?.preview.list.columns.includes('barcode') && !this.list.options.barcodes;
    Object.assign(this, { checked, booked: null });
    this.requestUpdate();
    if (keeps) {
      this.list.setOptions({ barcodes: 'true' });
    }
  }

  book() {
    return this.attempt(async () => {
      try {
        const booked = await this.list.send({ mails: String(this.mails), language });
        await this.list.take(null);
        this.booked = booked;
      } catch (error) {
        this.list.show(/** @type {any} */ (error));
      }
      this.tell('guests-booked', {});
    });
  }

  render() {
    const { checked, booked } = this;
    return html`<details class="card" @toggle=${this.askForMail}><summary id="guests">${text('guests')}</summary><div class="stack">
      <p class="hint">${text('guestsHint')}</p>
      <office-list-file .desk=${this.desk} .path=${eventPath(this.event, 'guest-imports')}
        @list-checked=${(/** @type {CustomEvent} */ { detail }) => this.show(detail)}></office-list-file>
      ${this.renderSwitches()}
      ${checked ? this.renderChecked(checked) : nothing}
      <div role="status">${booked ? html`<div class="notice ${booked.failed > 0 ? 'warn' : 'good'}" id="booked"><b>${text('booked', { count: booked.orders })}</b>
        ${booked.changed > 0 ? html`<span>${text('changed', { count: booked.changed })}</span>` : nothing}
        ${booked.mails > 0 ? html`<span>${text('mailed', { count: booked.mails })}</span>` : nothing}
        ${booked.failed > 0 ? html`<span>${text('failed', { count: booked.failed })}</span><span lang="en">${booked.notes.at(-1)}</span>` : nothing}</div>` : nothing}</div></div></details>`;
  }

  /** These stay while the list is checked again or has errors, so that they can be turned off. */
  renderSwitches() {
    const { barcodes, update } = this.list?.options ?? {};
    const box = (/** @type {string} */ option, /** @type {string | undefined} */ value, /** @type {string} */ label) => html`<label class="check"><input type="checkbox" id=${option} .checked=${value === 'true'}
      @change=${(/** @type {any} */ { target }) => this.list.setOptions({ [option]: String(target.checked) })}> ${label}</label>`;
    return html`${barcodes ? box('barcodes', barcodes, text('barcodes')) : nothing}${update || this.checked?.outdated ? box('update', update, text('update')) : nothing}`;
  }

  /** @param {Brought} checked */
  renderChecked({ orders, people, known, changed, outdated, barcodes }) {
    const sends = this.mails && known > 0;
    return html`<p id="found"><b>${text('orders', { count: orders })}${orders > 0 ? `, ${text('people', { count: people })}` : ''}.</b> ${known > 0 ? text('known', { count: known }) : nothing}
        ${changed > 0 ? text('willChange', { count: changed }) : nothing} ${outdated > 0 ? text('outdated', { count: outdated }) : nothing}</p>
      <p class="hint">${text('noMoney')} ${barcodes > 0 ? text('oldBarcodes', { count: barcodes }) : orders > 0 ? text('newTicketsOnly') : nothing}</p>
      ${this.sends ? html`<label class="check"><input type="checkbox" id="mails" .checked=${this.mails}
        @change=${(/** @type {any} */ { target }) => (this.mails = target.checked)}> ${text('sendTickets')}</label>` : html`<p class="hint">${text('noMail')}</p>`}
      <div><button class="go" id="book" ?disabled=${this.busy || (orders + changed + barcodes === 0 && !sends)} @click=${this.book}>${text(orders > 0 ? 'book' : sends && changed === 0 ? 'send' : 'apply')}</button></div>`;
  }
}

customElements.define('office-guests', OfficeGuests);
