// @ts-check
import { css, html, nothing } from 'lit';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { money, when } from './office-words.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{payment: string, event: string, order: string, purged: boolean, amount?: number, currency?: string, currencyDigits?: number,
 *   reportedAt: string}} UnmatchedPayment
 */

const text = textsOf('sell');

const EVERY_MILLIS = 60_000;

/** Captured payments whose order was purged or is unknown; nothing is shown while there are none. */
export class OfficeUnmatchedPayments extends OfficePart {
  static properties = { payments: { state: true } };

  static styles = [office, css`
    .payment { display: flex; flex-wrap: wrap; gap: 8px 16px; align-items: center; padding-top: 12px; border-top: 1px solid var(--line); }
    .payment div { flex: 1 1 240px; overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    /** @type {UnmatchedPayment[]} */
    this.payments = [];
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, async () => {
      this.payments = (await this.desk.get('/v1/unmatched-payments')).items;
    });
  }

  /** @param {string} payment */
  async dismiss(payment) {
    await this.desk.delete(`/v1/unmatched-payments/${encodeURIComponent(payment)}`);
    this.payments = this.payments.filter((other) => other.payment !== payment);
    this.say(text('unmatched.dismissed', { payment }));
    this.tell('attention-changed', null);
  }

  render() {
    const { payments } = this;
    return payments.length === 0 ? nothing : html`<section class="card stack" id="unmatched"><h2>${text('unmatched.title')}</h2>
      <p class="hint">${text('unmatched.hint')}</p>
      ${payments.map((payment) => this.renderPayment(payment))}</section>`;
  }

  /** @param {UnmatchedPayment} unmatched */
  renderPayment({ payment, event, order, purged, amount, currency, currencyDigits = 0, reportedAt }) {
    return html`<div class="payment"><div><code>${payment}</code><br>
        <small>${when(reportedAt, ownZone())} · ${event} · <code>${order}</code><br>${purged ? text('unmatched.purged') : text('unmatched.unknown')}</small></div>
      ${amount && currency ? html`<b>${money(amount, currency, currencyDigits)}</b>` : nothing}
      ${this.desk.session?.role === 'reader' ? nothing : html`
        <button class="plain" ?disabled=${this.busy} @click=${() => this.attempt(() => this.dismiss(payment))}>${text('unmatched.dismiss')}</button>`}</div>`;
  }
}

customElements.define('office-unmatched-payments', OfficeUnmatchedPayments);
