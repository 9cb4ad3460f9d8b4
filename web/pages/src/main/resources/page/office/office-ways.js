// @ts-check
import { css, html, nothing } from 'lit';
import { listed } from './formats.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { saveForDates } from './run-scope.js';
import { textsOf } from './texts.js';

const text = textsOf('money');

/**
 * @typedef {{days: number, holder: string, iban?: string, bic?: string, account?: string, text?: string}} BankTransfer
 * @typedef {{hoursBefore?: number, days?: number, text?: string}} Counter
 * @typedef {{card?: boolean, transfer?: BankTransfer, counter?: Counter}} Ways
 * @typedef {{way: string}} Offered
 */

/** How an event is paid: by card, by bank transfer, at the counter. */
export class OfficeWays extends OfficePart {
  static properties = {
    event: {},
    currency: {},
    online: { state: true },
    ways: { state: true },
    offered: { state: true },
    transfers: { state: true },
    counts: { state: true },
  };

  static styles = [office, css`
    textarea { height: 74px; padding: 10px 12px; line-height: 1.4; resize: vertical; }
    fieldset { display: grid; gap: 14px; margin: 0; padding: 16px 0 0; border: 0; border-top: 1px solid var(--line); min-width: 0; }
  `];

  constructor() {
    super();
    this.event = '';
    this.currency = '';
    /** @type {import('./setup-methods.js').Method[]} */
    this.online = [];
    /** @type {Ways | null} */
    this.ways = null;
    /** @type {string[]} */
    this.offered = [];
    this.transfers = false;
    this.counts = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(eventPath(this.event, 'payment-ways')), (/** @type {any} */ kept) => this.take(kept));
    if (this.desk.session.role === 'owner') {
      // Only a hint depends on it.
      this.desk.get('/v1/payment-methods').then((/** @type {any} */ { methods }) => (this.online = methods), () => undefined);
    }
  }

  /** @param {{ways: Ways, offered: Offered[]}} kept */
  take({ ways, offered }) {
    this.ways = ways;
    this.offered = offered.map(({ way }) => way);
    this.transfers = Boolean(ways.transfer);
    this.counts = Boolean(ways.counter);
  }

  /** @param {Event} event */
  async save(event) {
    event.preventDefault();
    const typed = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#${id}`)).value.trim() || undefined;
    const numbered = (/** @type {string} */ id) => (typed(id) === undefined ? undefined : Number(typed(id)));
    const ways = {
      card: /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#card')).checked,
      transfer: this.transfers ? { days: numbered('days'), holder: typed('holder'), iban: typed('iban'), bic: typed('bic'), account: typed('account'), text: typed('transfer-text') } : undefined,
      counter: this.counts ? { hoursBefore: numbered('hours-before'), days: numbered('counter-days'), text: typed('counter-text') } : undefined,
    };
    await this.attempt(() => saveForDates(this, 'payment-methods', async () => {
      this.take(await this.desk.put(eventPath(this.event, 'payment-ways'), ways));
      this.say(text('ways.saved'));
    }));
  }

  render() {
    const { ways } = this;
    if (!ways) {
      return nothing;
    }
    return html`<form class="card stack work" @submit=${this.save}>
      <h2>${text('ways.title')}</h2><p class="hint">${text('ways.hint')}</p>
      <label class="check"><input id="card" type="checkbox" .checked=${ways.card !== false}> ${text('ways.card')}</label>
      ${this.renderOnline()}
      <fieldset><label class="check"><input id="transfer" type="checkbox" .checked=${this.transfers}
          @change=${(/** @type {any} */ { target }) => (this.transfers = target.checked)}> ${text('ways.transfer')}</label>
        ${this.transfers ? this.renderTransfer(ways.transfer) : nothing}</fieldset>
      <fieldset><label class="check"><input id="counter" type="checkbox" .checked=${this.counts}
          @change=${(/** @type {any} */ { target }) => (this.counts = target.checked)}> ${text('ways.counter')}</label>
        ${this.counts ? this.renderCounter(ways.counter) : nothing}</fieldset>
      <button hidden></button></form>`;
  }

  /** The methods that come with cards in the event's currency, and those that could. */
  renderOnline() {
    const { currency } = this;
    const possible = this.online.filter(({ currencies }) => currencies.length === 0 || currencies.includes(currency));
    if (!currency || possible.length === 0) {
      return nothing;
    }
    const [on, off] = [true, false].map((wanted) => listed(possible.filter(({ offered }) => offered === wanted).map(({ name }) => name)));
    return html`<p class="hint" id="online-methods">${on && text('ways.withCard', { methods: on })} ${off && text('ways.possible', { currency, methods: off })}
      <a href="#/connections">${text('ways.chooseMethods')}</a></p>`;
  }

  /** @param {BankTransfer | undefined} known */
  renderTransfer(known) {
    return html`<div class="fields">
        <label>${text('ways.days')} <small>${text('ways.daysHint')}</small><input id="days" type="number" required min="1" max="90" .value=${String(known?.days ?? 7)}></label>
        <label>${text('ways.holder')} <input id="holder" required maxlength="70" autocomplete="off" .value=${known?.holder ?? ''}></label>
        <label>IBAN <input id="iban" maxlength="42" autocomplete="off" spellcheck="false" .value=${known?.iban ?? ''}></label>
        <label>BIC <small>${text('ways.ifNeeded')}</small><input id="bic" maxlength="11" autocomplete="off" spellcheck="false" .value=${known?.bic ?? ''}></label></div>
      <label>${text('ways.account')} <textarea id="account" maxlength="400" .value=${known?.account ?? ''}></textarea></label>
      <label>${text('ways.text')} <textarea id="transfer-text" maxlength="1000" .value=${known?.text ?? ''}></textarea></label>
      ${known && !this.offered.includes('transfer') ? html`<p class="notice warn">${text('ways.transferLate')}</p>` : nothing}
      <p class="hint">${text('ways.endsByItself')}</p>`;
  }

  /** @param {Counter | undefined} known */
  renderCounter(known) {
    const said = (/** @type {number | undefined} */ value) => (value === undefined ? '' : String(value));
    return html`<div class="fields">
        <label>${text('ways.hoursBefore')} <input id="hours-before" type="number" min="0" max="1000" .value=${known ? said(known.hoursBefore) : '2'}></label>
        <label>${text('ways.counterDays')} <input id="counter-days" type="number" min="1" max="90" .value=${said(known?.days)}></label></div>
      <label>${text('ways.where')} <textarea id="counter-text" maxlength="1000" .value=${known?.text ?? ''}></textarea></label>
      ${known && !this.offered.includes('counter') ? html`<p class="notice warn">${text('ways.counterLate')}</p>` : nothing}`;
  }
}

customElements.define('office-ways', OfficeWays);
