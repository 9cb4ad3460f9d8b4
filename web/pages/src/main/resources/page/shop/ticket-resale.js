// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { amountOf } from './formats.js';
import { language } from './language.js';
import { pageKey } from './link-key.js';
import { request } from './single-request.js';
import { textsOf } from './texts.js';

const text = textsOf('ticket');

/** @type {Record<string, () => string>} */
const FAILURES = {
  RETURN_RESERVED: () => text('beingBought'),
  TICKET_USED: () => text('used'),
  TOO_MANY_ADDRESSES: () => text('tooManyAddresses'),
  TRANSFER_UNKNOWN: () => text('transferGone'),
  VALUE_INVALID: () => text('wrongMail'),
  UNREACHABLE: () => text('notDone'),
};

/**
 * Words the rejection of a return or transfer.
 * @param {string} code
 */
export function failureOf(code) {
  return FAILURES[code]?.() ?? text('notPossible');
}

/** The controls that return or transfer one ticket. It fires `resale` when the ticket has changed. */
export class TicketResale extends LitElement {
  static properties = { ticket: { attribute: false }, failure: { state: true }, busy: { state: true } };

  static styles = css`
    :host { display: block; padding: 8px 20px; border-top: 1px dashed #b9bfcd; font-size: 15px; }
    * { box-sizing: border-box; }
    summary { display: flex; align-items: center; min-height: 44px; text-decoration: underline; cursor: pointer; }
    p { margin: 8px 0; color: #4b5263; }
    b { color: #14171f; }
    [role=alert] { color: #8f2712; }
    input, button { min-height: 44px; margin: 4px 0 8px; padding: 10px 16px; border: 1px solid #79829a; border-radius: 10px; background: #fff; color: #14171f; font: inherit; }
    input { width: 100%; font-size: 16px; }
    button { font-weight: 620; cursor: pointer; }
    :focus-visible { outline: 3px solid #2b4fc7; outline-offset: 2px; }
    @media print { :host { display: none; } }
  `;

  constructor() {
    super();
    /** @type {import('./ticket-card.js').Ticket | null} */
    this.ticket = null;
    this.failure = '';
    this.busy = false;
  }

  /**
   * @param {'return' | 'transfer'} what
   * @param {object | null} body null to take it back
   */
  async change(what, body) {
    const [, , event, order, ticket] = (this.ticket?.link ?? '').split(/[/?#]/);
    const path = `/v1/events/${event}/orders/${order}/tickets/${ticket}/${what}`;
    const key = pageKey();
    this.busy = true;
    const { code } = await (body ? request('PUT', path, { ...body, key }) : request('DELETE', path, undefined, key));
    Object.assign(this, { busy: false, failure: code });
    this.dispatchEvent(new CustomEvent('resale', { bubbles: true, composed: true }));
  }

  /** @param {SubmitEvent} submit */
  send(submit) {
    submit.preventDefault();
    return this.change('transfer', { mail: String(new FormData(/** @type {HTMLFormElement} */ (submit.target)).get('mail')).trim(), language });
  }

  get returnTerms() {
    const { price, resale: { refund = undefined } = {} } = this.ticket ?? {};
    return price && refund !== undefined ? text('returnRefund', { amount: amountOf(refund, price.currency, price.currencyDigits) }) : text('returnMeans');
  }

  render() {
    return html`<div aria-live="polite">${this.renderControls()}</div>${this.failure ? html`<p role="alert">${failureOf(this.failure)}</p>` : nothing}`;
  }

  renderControls() {
    const { status, returnable, transferable } = this.ticket?.resale ?? {};
    const { busy } = this;
    if (status === 'offered') {
      return html`<p><b>${text('offered')}</b> ${this.returnTerms}</p>
        ${returnable ? html`<button id="keep" ?disabled=${busy} @click=${() => this.change('return', null)}>${text('keep')}</button>` : nothing}`;
    }
    if (status === 'sent') {
      return html`<p><b>${text('sent')}</b> ${text('transferMeans')}</p>
        <button id="cancel-transfer" ?disabled=${busy} @click=${() => this.change('transfer', null)}>${text('cancelTransfer')}</button>`;
    }
    return html`${transferable ? html`<details id="transfer"><summary>${text('transfer')}</summary><p>${text('transferMeans')}</p>
        <form @submit=${this.send}><label>${text('recipient')} <input name="mail" type="email" required maxlength="254" autocomplete="off"></label>
          <button ?disabled=${busy}>${text('send')}</button></form></details>` : nothing}
      ${returnable ? html`<details id="return"><summary>${text('return')}</summary><p>${this.returnTerms}</p>
        <button ?disabled=${busy} @click=${() => this.change('return', {})}>${text('returnNow')}</button></details>` : nothing}`;
  }
}

customElements.define('ticket-resale', TicketResale);
