// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { when } from './office-words.js';
import { hasTickets } from './order-state.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

/** Shows and corrects an order's buyer, and resends or reissues their tickets. Fires `buyer-changed` after each. */
export class OfficeBuyer extends OfficePart {
  static properties = { order: { attribute: false }, buyer: { attribute: false }, zone: {}, deleted: { attribute: false }, editing: { state: true } };

  static styles = [office, css`
    h3 { margin: 0; font-size: 16px; }
    #person, dialog span { overflow-wrap: anywhere; }
    #person b { display: block; font-size: 17px; }
    dl { grid-template-columns: minmax(0, 1fr); gap: 0; }
    dt { margin-top: 8px; font-size: 13px; overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    this.order = { event: '', order: '', state: '', total: 0, refundDue: 0 };
    /** @type {import('./order-state.js').Buyer} */
    this.buyer = { name: '', mail: '', language: '' };
    this.zone = '';
    /** Whether the order's event was deleted. */
    this.deleted = false;
    this.editing = false;
  }

  /** @param {boolean} editing */
  async edit(editing) {
    this.editing = editing;
    await this.updateComplete;
    /** @type {HTMLElement | null} */ (this.renderRoot.querySelector('#name, #edit-buyer'))?.focus();
  }

  /** @param {SubmitEvent} submit */
  save(submit) {
    submit.preventDefault();
    const typed = Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (submit.target)));
    const { mails } = this.buyer;
    return this.attempt(async () => {
      await this.store(typed);
      this.edit(false);
      const removed = !this.buyer.mail && mails?.length && hasTickets(this.order);
      this.report('key' in this.buyer ? text('buyerReissued') : removed ? text('buyerRemoved') : text('buyerSaved'));
    });
  }

  sendTickets() {
    return this.attempt(async () => {
      await this.desk.post(eventPath(this.order.event, 'orders', this.order.order, 'mails'), { kind: 'tickets' });
      this.report(text('ticketsQueued', { mail: this.buyer.mail }));
    });
  }

  get dialog() {
    return /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
  }

  considerReissue() {
    this.dialog.querySelector('form')?.reset();
    this.dialog.showModal();
  }

  /** @param {SubmitEvent} submit */
  reissue(submit) {
    submit.preventDefault();
    const form = /** @type {HTMLFormElement} */ (submit.target);
    const wrong = new FormData(form).get('address') === 'wrong';
    this.dialog.close();
    return this.attempt(async () => {
      if (wrong) {
        // A stranger's address must go even if money is due, and it may be all that the order has.
        await this.store({ name: this.buyer.name, mail: '' }, '?force=true');
      }
      await this.desk.post(eventPath(this.order.event, 'orders', this.order.order, 'reissue'));
      this.report(text('reissued'));
    });
  }

  /**
   * @param {object} details
   * @param {string} [query]
   */
  async store(details, query = '') {
    const { language } = this.buyer;
    this.buyer = await this.desk.put(eventPath(this.order.event, 'orders', this.order.order, 'buyer') + query, { ...details, ...(language ? { language } : {}) });
  }

  /** @param {string} message */
  report(message) {
    this.say(message);
    this.tell('buyer-changed', null);
    this.tell('attention-changed', null);
  }

  render() {
    const { keptUntil } = this.buyer;
    return html`<section class="card stack tight"><h3>${text('buyer')}</h3>
      ${this.editing ? this.renderForm() : this.renderPerson()} ${this.renderCheckout()}
      ${keptUntil ? html`<p class="hint">${this.order.refundDue ? text('buyerKeptUntilSettled') : text('buyerKept', { time: when(keptUntil, this.zone) })}</p>` : nothing}
      ${this.renderReissue()}</section>`;
  }

  /** Neither answer is preselected, because the wrong one would send the new tickets to a stranger. */
  renderReissue() {
    const { mail, mails } = this.buyer;
    const answer = (/** @type {string} */ value, /** @type {string} */ words) =>
      html`<label class="check"><input type="radio" name="address" id="address-${value}" value=${value} required> <span>${words}</span></label>`;
    return html`<dialog aria-labelledby="reissuing"><form class="stack" @submit=${this.reissue}>
      <h2 id="reissuing">${text('reissue')}</h2><p>${text('reissueMeans')}</p>
      ${mail && !mails ? html`<p>${text('reissueNoMail')}</p>` : nothing}
      ${mail && mails ? [answer('right', text('reissueRight', { mail })), answer('wrong', text('reissueWrong'))] : nothing}
      <div class="line"><button class="stop" id="reissue">${text('reissue')}</button>
        <button class="plain" type="button" autofocus @click=${() => this.dialog.close()}>${text('reissueKeep')}</button></div></form></dialog>`;
  }

  renderPerson() {
    const { name, mail, mails } = this.buyer;
    return html`<p id="person">${name || mail ? html`<b>${name}</b> ${mail}` : text('noBuyer')}</p>
      <div class="line"><button class="plain small" id="edit-buyer" @click=${() => this.edit(true)}>${text('buyerEdit')}</button>
        ${mails && mail && hasTickets(this.order) && !this.deleted
          ? html`<button class="plain small" id="send-tickets" ?disabled=${this.busy} @click=${this.sendTickets}>${text('sendTickets')}</button>` : nothing}
        ${hasTickets(this.order) && !this.deleted
          ? html`<button class="plain small" id="consider-reissue" ?disabled=${this.busy} @click=${this.considerReissue}>${text('reissue')}</button>` : nothing}</div>`;
  }

  renderForm() {
    return html`<form class="stack tight" @submit=${this.save}>
      <label>${text('buyerName')} <input id="name" name="name" maxlength="200" autocomplete="off" value=${this.buyer.name}></label>
      <label>${text('buyerMail')} <input id="mail" name="mail" type="email" maxlength="254" autocomplete="off" value=${this.buyer.mail}></label>
      <div class="line"><button class="go small" id="save" ?disabled=${this.busy}>${text('buyerSave')}</button>
        <button class="plain small" type="button" @click=${() => this.edit(false)}>${text('leaveIt')}</button></div></form>`;
  }

  renderCheckout() {
    const { checkout, marketingConsentAt } = this.buyer;
    const rows = [
      ...checkout?.answers.map(({ question, answer }) => [question, answer]) ?? [],
      [text('termsAccepted'), when(checkout?.termsAcceptedAt, this.zone)],
      [text('marketingConsent'), when(marketingConsentAt, this.zone)],
    ].filter(([, value]) => value);
    return rows.length > 0 ? html`<dl id="checkout">${rows.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>` : nothing;
  }
}

customElements.define('office-buyer', OfficeBuyer);
