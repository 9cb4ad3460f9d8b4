// @ts-check
import { css, html, nothing } from 'lit';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { money, when } from './office-words.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{dispute: string, event: string, order: string, state: string, kind?: string, reason: string, amount: number, currency: string,
 *   currencyDigits: number, answerBy: string | null, paymentMethod?: {name: string}}} Dispute
 */

const text = textsOf('sell');
const orderText = textsOf('orders');

const EVERY_MILLIS = 60_000;

/** @type {Record<string, () => {word: string, sign: string, tone: string}>} */
const STATES = {
  open: () => ({ word: text('disputes.open'), sign: '!', tone: 'warn' }),
  answered: () => ({ word: text('disputes.answered'), sign: '…', tone: '' }),
  won: () => ({ word: text('disputes.won'), sign: '✓', tone: 'good' }),
  lost: () => ({ word: text('disputes.lost'), sign: '×', tone: '' }),
};

/** What the state alone does not say. @type {Record<string, (state: string) => string>} */
const KINDS = {
  inquiry: (state) => (state === 'won' ? text('disputes.inquiryClosed') : text('disputes.inquiry')),
  prevented: (state) => (state === 'lost' ? text('disputes.preventedRepaid') : text('disputes.preventedKept')),
};

/** The reasons that are given most; others are shown in the provider's words. @type {Record<string, () => string>} */
const REASONS = {
  fraudulent: () => text('disputes.fraudulent'),
  unrecognized: () => text('disputes.fraudulent'),
  duplicate: () => text('disputes.duplicate'),
  product_not_received: () => text('disputes.notReceived'),
  credit_not_processed: () => text('disputes.notRefunded'),
};

/** Payments that buyers' banks take back; nothing is shown while there are none. */
export class OfficeDisputes extends OfficePart {
  static properties = { disputes: { state: true } };

  static styles = [office, css`code { white-space: nowrap; }`];

  constructor() {
    super();
    /** @type {Dispute[]} */
    this.disputes = [];
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, async () => {
      const { items } = await this.desk.get('/v1/disputes');
      await this.desk.names.learnOf(items);
      this.disputes = items;
    });
  }

  render() {
    const { disputes } = this;
    return disputes.length === 0 ? nothing : html`<section class="card stack" id="disputes"><h2>${text('disputes.title')}</h2>
      <p class="hint">${text('disputes.hint')}</p>
      <div class="scroll" tabindex="0" role="region" aria-label=${text('disputes.title')}><table>
        <thead><tr><th>${orderText('order')}</th><th>${text('disputes.answerBy')}</th><th class="number">${orderText('amount')}</th><th>${orderText('state')}</th><th>${text('disputes.reason')}</th></tr></thead>
        <tbody>${disputes.map((dispute) => this.renderDispute(dispute))}</tbody></table></div></section>`;
  }

  /** @param {Dispute} dispute */
  renderDispute({ event, order, state, kind = '', reason, amount, currency, currencyDigits, answerBy, paymentMethod }) {
    const note = KINDS[kind]?.(state);
    const status = (STATES[state] ?? STATES.open)();
    // Nobody wins or loses what never became a chargeback.
    const closed = note && ['won', 'lost'].includes(state);
    return html`<tr><td><a href="#/event/${encodeURIComponent(event)}/orders/${encodeURIComponent(order)}"><code>${order}</code></a><br><small>${this.desk.names.evening(event)}</small></td>
      <td>${answerBy ? when(answerBy, ownZone()) : nothing}</td><td class="number">${money(amount, currency, currencyDigits)}
        ${paymentMethod ? html`<br><small>${paymentMethod.name}</small>` : nothing}</td>
      <td>${pill(closed ? { ...status, word: text('disputes.closed') } : status)}${note ? html`<br><small>${note}</small>` : nothing}</td>
      <td>${REASONS[reason]?.() ?? reason.replaceAll('_', ' ')}</td></tr>`;
  }
}

customElements.define('office-disputes', OfficeDisputes);
