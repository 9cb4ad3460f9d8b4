// @ts-check
import { LitElement, css, html, nothing, svg } from 'lit';
import { pageKey, withKey } from './link-key.js';
import { pause, waitMillis } from './patience.js';
import { money } from './price-list.js';
import { inZone } from './sale-clock.js';
import { textsOf } from './texts.js';

const text = textsOf('order');

const TOLD_MILLIS = 2500;

/**
 * @typedef {{
 *   way: string, until: string, timeZone: string, amount: number, currency: string, currencyDigits: number, purpose: string,
 *   holder?: string, iban?: string, bic?: string, account?: string, text?: string, giroCode?: {size: number, path: string},
 * }} Instructions
 */

/**
 * Puts a text on the clipboard; pages over plain HTTP have only the old way.
 * @param {string} value
 */
async function copied(value) {
  if (navigator.clipboard) {
    await navigator.clipboard.writeText(value);
    return;
  }
  const field = document.createElement('textarea');
  field.value = value;
  document.body.append(field);
  field.select();
  document.execCommand('copy');
  field.remove();
}

/** How a buyer pays an order that is booked: how much, to whom, with which text, until when. */
export class PayInstructions extends LitElement {
  static properties = {
    event: {},
    order: {},
    amount: { attribute: false },
    known: { state: true },
    copied: { state: true },
  };

  static styles = css`
    :host { display: block; margin: 0 0 22px; }
    dl { display: grid; gap: 2px; margin: 0; }
    .line { padding: 7px 0; border-bottom: 1px solid var(--line); }
    dt { color: var(--muted); font-size: 13px; }
    dd { display: flex; justify-content: space-between; gap: 12px; align-items: center; margin: 0; }
    dd span { font-size: 17px; font-weight: 600; overflow-wrap: anywhere; white-space: pre-line; font-variant-numeric: tabular-nums; }
    button { flex: none; min-width: 88px; min-height: 40px; margin-top: -10px; padding: 0 14px; border: 0; border-radius: 10px;
      background: var(--raised); color: var(--text); font: inherit; font-size: 14px; cursor: pointer; }
    button:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
    p { margin: 14px 0 0; white-space: pre-line; font-size: 15px; }
    figure { display: grid; grid-template-columns: 168px minmax(0, 1fr); gap: 16px; align-items: center; margin: 18px 0 0; }
    figure svg { width: 168px; height: 168px; border-radius: 8px; background: #fff; }
    figcaption { color: var(--muted); font-size: 14px; }
    @media (max-width: 420px) { figure { grid-template-columns: minmax(0, 1fr); justify-items: center; text-align: center; } figure svg { width: 212px; height: 212px; } }
  `;

  constructor() {
    super();
    this.event = '';
    this.order = '';
    /** What the order has left to pay. The instructions are read again when it changes. */
    this.amount = 0;
    /** @type {Instructions | null} */
    this.known = null;
    /** What was copied last. */
    this.copied = '';
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('amount')) {
      this.known = null;
      this.look();
    }
  }

  /** Asks until there is an answer. A refusal means that the order was paid or has ended: its page says so in a moment. */
  async look() {
    const path = `/v1/events/${encodeURIComponent(this.event)}/orders/${encodeURIComponent(this.order)}/payment`;
    for (let tries = 0; this.isConnected && !this.known; tries++) {
      const response = await fetch(...withKey(path, pageKey())).catch(() => null);
      if (response?.ok) {
        this.known = await response.json().catch(() => null);
      } else if (response && response.status < 500 && response.status !== 429) {
        return;
      }
      await pause(waitMillis(tries, 0));
    }
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  async copy(name, value) {
    await copied(value);
    this.copied = name;
    setTimeout(() => (this.copied = ''), TOLD_MILLIS);
  }

  /**
   * @param {string} name
   * @param {string | undefined} value
   * @param {string} plain as it is copied; nothing where that is of no use
   */
  renderLine(name, value, plain = '') {
    const label = text(`pay.${name}`);
    return value ? html`<div class="line"><dt>${label}</dt><dd><span id=${name}>${value}</span>
      ${plain ? html`<button aria-label=${text('copyWhat', { what: label })} @click=${() => this.copy(name, plain)}>
        ${this.copied === name ? text('copied') : text('copy')}</button>` : nothing}</dd></div>` : nothing;
  }

  render() {
    const { known } = this;
    if (!known) {
      return nothing;
    }
    const { amount, currency, currencyDigits: digits, until, timeZone, purpose, holder, iban, bic, account, giroCode } = known;
    const transfer = known.way === 'transfer';
    const typed = (amount / 10 ** digits).toFixed(digits);
    return html`<dl>
        ${this.renderLine('amount', money(amount, currency, digits), transfer ? typed : '')}
        ${this.renderLine('holder', holder, holder)}
        ${this.renderLine('iban', iban, iban?.replaceAll(' ', ''))}
        ${this.renderLine('bic', bic, bic)}
        ${this.renderLine('account', account, account)}
        ${this.renderLine('purpose', purpose, purpose)}
        ${this.renderLine('until', inZone(until, timeZone, { dateStyle: 'long', timeStyle: 'short' }))}</dl>
      <p>${transfer ? holder ? text('transferHint') : text('askForAccount') : text('counterHint')}</p>
      ${known.text ? html`<p>${known.text}</p>` : nothing}
      ${giroCode ? html`<figure><svg viewBox="0 0 ${giroCode.size} ${giroCode.size}" role="img" aria-label=${text('giroCode')} shape-rendering="crispEdges">
          ${svg`<path d=${giroCode.path} fill="#000"/>`}</svg>
        <figcaption>${text('scan')}</figcaption></figure>` : nothing}`;
  }
}

customElements.define('pay-instructions', PayInstructions);
