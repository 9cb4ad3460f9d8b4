// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { amountOf } from './formats.js';
import './language-choice.js';
import './legal-links.js';
import { renderLinkHelp } from './link-help.js';
import { isRefusal, pageKey, withKey } from './link-key.js';
import { retryAfterMillis, waitMillis } from './patience.js';
import './receipt-recipient.js';
import './receipt-sheet.js';
import { texts, textsOf } from './texts.js';
import { renderHeaderImage, renderVenue, venueStyle } from './venue-look.js';

/** @typedef {import('./receipt-sheet.js').Receipts} Receipts */

const text = textsOf('receipt');
const orderText = textsOf('order');

const ASK_AGAIN_MILLIS = 10_000;

/** The receipts of an order: the first one, and its corrections. */
export class ReceiptPage extends LitElement {
  static properties = {
    event: {},
    order: {},
    /** Whether buyers get mail. */
    mails: { type: Boolean },
    known: { state: true },
    failure: { state: true },
  };

  static styles = [venueStyle, css`
    :host { display: grid; min-height: 100dvh; place-items: start center; padding: clamp(8px, 5vh, 64px) 12px; }
    main { display: grid; gap: 18px; width: min(680px, 100%); }
    p { margin: 0; }
    a { color: var(--text); }
    a:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
    @media print { :host { display: block; min-height: 0; padding: 0; } receipt-recipient, language-choice, .venue, .unprinted { display: none; } }
  `];

  constructor() {
    super();
    this.event = '';
    this.order = '';
    this.mails = false;
    /** Whether the link's key is wrong or withdrawn. */
    this.rejected = false;
    /** @type {Receipts | null} */
    this.known = null;
    this.failure = '';
    this.failures = 0;
    this.next = 0;
  }

  connectedCallback() {
    super.connectedCallback();
    this.look();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.next);
  }

  get path() {
    return `/v1/${['events', this.event, 'orders', this.order, 'receipt'].map(encodeURIComponent).join('/')}`;
  }

  get key() {
    return pageKey();
  }

  /** Asks for the receipts; again while the money is still to come, or there was no answer. */
  async look() {
    clearTimeout(this.next);
    const response = await fetch(...withKey(this.path, this.key)).catch(() => null);
    const found = await response?.json().catch(() => null);
    let again = 0;
    if (response?.ok && found) {
      this.failures = 0;
      this.failure = '';
      this.known = found;
      document.title = `${text('title')} ${found.receipts[0]?.number ?? found.order}`;
      again = found.state === 'unpaid' ? ASK_AGAIN_MILLIS : 0;
    } else if (isRefusal(response)) {
      this.failure = response.status === 404 ? orderText('noSuchOrder') : orderText('wrongLink');
      this.rejected = response.status === 403;
      this.known = this.rejected ? null : this.known;
    } else {
      again = waitMillis(this.failures++, retryAfterMillis(response));
      this.failure = orderText('unreachable');
    }
    if (again > 0 && this.isConnected) {
      this.next = window.setTimeout(() => this.look(), again);
    }
  }

  render() {
    const { known, failure } = this;
    return html`<main>${renderHeaderImage()}${renderVenue()}
      ${known ? this.renderReceipts(known) : html`<p role="status">${failure || orderText('looking')}</p>`}
      ${this.rejected ? renderLinkHelp(this.mails) : nothing}
      <legal-links .event=${this.event}></legal-links><language-choice></language-choice></main>`;
  }

  /** @param {Receipts} known */
  renderReceipts(known) {
    const toPay = amountOf(known.toPay, known.currency || 'EUR', known.currencyDigits);
    return html`
      ${known.state === 'unpaid' ? html`<p role="status" id="unpaid">${text('unpaid', { price: toPay })}</p>` : nothing}
      ${known.state === 'deferred' ? html`<p role="status" id="deferred">${text('deferred')}</p>` : nothing}
      ${known.state === 'none' ? html`<p role="status">${text('nothingPaid')}</p>` : nothing}
      ${known.receipts.map((receipt, at) => html`<receipt-sheet .about=${known} .receipt=${receipt}
        .paper=${`${this.path}.pdf`} .correction=${at} .key=${this.key}></receipt-sheet>`)}
      ${known.state === 'paid' && known.toPay > 0 ? html`<p id="owed">${orderText('stillToPay', { price: toPay })}</p>` : nothing}
      ${known.state === 'none' ? nothing : html`<receipt-recipient .path=${`${this.path}/recipient`} .key=${this.key}
        .recipient=${known.recipient} @kept=${() => this.look()} @rejected=${() => this.look()}></receipt-recipient>`}
      <p class="unprinted"><a href="/o/${encodeURIComponent(this.event)}/${encodeURIComponent(this.order)}${location.search}${location.hash}">${text('toTheOrder')}</a></p>`;
  }
}

Promise.all(['common', 'order', 'receipt'].map(texts)).then(() => customElements.define('receipt-page', ReceiptPage));
