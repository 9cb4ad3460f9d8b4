// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { when } from './office-words.js';
import { textsOf } from './texts.js';

/** @typedef {{kind: string, number: number, state: string, at: string, reason: string}} Mail */
/** @typedef {{name: string, mail: string, language: string, marketingConsentAt?: string, keptUntil?: string, mails?: Mail[]}} Buyer */

const text = textsOf('orders');
const AGAIN_MILLIS = 1500;

/** With a reason, some mails say more than their state. */
const WITH_REASON = new Map([['dropped', 'tooMany'], ['waiting', 'putOff']]);

/**
 * A mail with what became of it.
 * @param {Mail} mail
 */
function becameOf(mail) {
  // Only the tickets of a list that was brought without mails have no number.
  return { ...mail, became: mail.number === 0 ? 'heldBack' : (mail.reason && WITH_REASON.get(mail.state)) || mail.state };
}

/** Who bought an order: to be corrected, or forgotten. */
export class OfficeBuyer extends OfficePart {
  static properties = { event: {}, reference: {}, zone: {}, tickets: { type: Boolean }, buyer: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    this.reference = '';
    this.zone = '';
    /** Whether the order has tickets. */
    this.tickets = false;
    /** @type {Buyer | null} */
    this.buyer = null;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('reference') || changed.has('event')) {
      this.buyer = null;
      this.load();
    }
  }

  load() {
    return this.latest(() => this.desk.get(this.path()), (/** @type {Buyer} */ buyer) => {
      this.buyer = buyer;
    });
  }

  /** Looks again for as long as a mail is on its way. */
  updated() {
    clearTimeout(this.timer);
    if (this.buyer?.mails?.some(({ state }) => state === 'waiting')) {
      this.timer = setTimeout(() => this.load(), AGAIN_MILLIS);
    }
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.timer);
  }

  path() {
    return eventPath(this.event, 'orders', this.reference, 'buyer');
  }

  /** @param {SubmitEvent} event */
  save(event) {
    event.preventDefault();
    const typed = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(id)).value;
    return this.attempt(async () => {
      const language = this.buyer?.language;
      this.buyer = await this.desk.put(this.path(), { name: typed('#name'), mail: typed('#mail'), ...(language ? { language } : {}) });
      this.say(text('buyerSaved'));
    });
  }

  sendTickets() {
    return this.attempt(async () => {
      await this.desk.post(eventPath(this.event, 'orders', this.reference, 'mails'), { kind: 'tickets' });
      await this.load();
    });
  }

  forget() {
    return this.attempt(async () => {
      await this.desk.delete(this.path());
      this.buyer = { name: '', mail: '', language: '', mails: this.buyer?.mails && [] };
      this.say(text('buyerForgotten'));
    });
  }

  /**
   * @param {Mail[]} mails
   * @param {string} address
   */
  renderMails(mails, address) {
    return html`${mails.length > 0 ? html`<ul id="mails">${mails.map(becameOf).map(({ kind, became, at, reason }) => html`<li>${kind.startsWith('message-') ? text('mailMessage') : text(`mail.${kind}`)}:
        ${text(`mailState.${became}`, { time: when(at, this.zone), reason })}</li>`)}</ul>` : nothing}
      ${this.tickets && address ? html`<div><button class="plain" type="button" id="send-tickets" ?disabled=${this.busy} @click=${this.sendTickets}>${text('sendTickets')}</button></div>` : nothing}`;
  }

  /** @param {{checkout?: {termsAcceptedAt?: string, answers: {question: string, answer: string}[]}, marketingConsentAt?: string}} buyer */
  renderCheckout({ checkout, marketingConsentAt }) {
    const rows = [
      ...checkout?.answers.map(({ question, answer }) => [question, answer]) ?? [],
      [text('termsAccepted'), checkout?.termsAcceptedAt && when(checkout.termsAcceptedAt, this.zone)],
      [text('marketingConsent'), marketingConsentAt && when(marketingConsentAt, this.zone)],
    ].filter(([, value]) => value);
    return rows.length > 0 ? html`<dl id="checkout">${rows.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>` : nothing;
  }

  render() {
    const { buyer } = this;
    return buyer === null ? nothing : html`<form class="card stack tight" @submit=${this.save}>
      <h2>${text('buyer')}</h2>
      <div class="line">
        <label class="grow">${text('buyerName')} <input id="name" maxlength="200" autocomplete="off" .value=${buyer.name}></label>
        <label class="grow">${text('buyerMail')} <input id="mail" type="email" maxlength="254" autocomplete="off" .value=${buyer.mail}></label>
        <button class="plain low" id="save" ?disabled=${this.busy}>${text('buyerSave')}</button>
        ${buyer.name || buyer.mail ? html`<button class="stop low" type="button" id="forget" ?disabled=${this.busy} @click=${this.forget}>${text('buyerForget')}</button>` : nothing}</div>
      ${this.renderCheckout(buyer)}
      ${buyer.mails ? this.renderMails(buyer.mails, buyer.mail) : nothing}
      ${buyer.keptUntil ? html`<p class="hint">${text('buyerKept', { time: when(buyer.keptUntil, this.zone) })}</p>` : nothing}</form>`;
  }
}

customElements.define('office-buyer', OfficeBuyer);
