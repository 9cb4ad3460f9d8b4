// @ts-check
import { css, html, nothing } from 'lit';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { formatTotal } from './overview-sales.js';
import { mailsWait } from './setup-words.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

const POLL_MILLIS = 60_000;

/** @typedef {{event: string, order: string, state?: string}} Problem */

/** What somebody has to act on for an event; nothing while all is well. */
export class OverviewAttention extends OfficePart {
  static properties = { event: {}, figures: { attribute: false }, disputes: { state: true }, mails: { state: true }, mailsWait: { state: true }, noSeller: { state: true } };

  static styles = [office, css`
    :host { display: contents; }
    .card { padding-block: 14px; box-shadow: 0 0 0 1px var(--line), inset 4px 0 0 var(--warn); }
    a { display: flex; gap: 12px; align-items: center; justify-content: space-between; min-height: 38px; color: var(--text); text-decoration: none; }
    a + a { border-top: 1px solid var(--line); }
    a b { flex: none; color: var(--accent); font-size: 14px; font-weight: 600; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {import('./overview-sales.js').Figures | null} */
    this.figures = null;
    /** @type {Problem[]} */
    this.disputes = [];
    /** @type {Problem[]} */
    this.mails = [];
    this.mailsWait = false;
    this.noSeller = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(POLL_MILLIS, async () => (this.disputes = (await this.read('/v1/disputes')).filter(({ state }) => state === 'open')));
    if (this.desk.session?.role !== 'reader') {
      this.repeat(POLL_MILLIS, async () => (this.mails = (await this.read('/v1/mails/failures')).filter(({ order }) => order)));
    }
    if (this.desk.session?.role === 'owner' && this.desk.session.mode === 'live') {
      this.repeat(POLL_MILLIS, async () => (this.mailsWait = mailsWait(await this.desk.get('/v1/connections'))));
      this.repeat(POLL_MILLIS, async () => (this.noSeller = !(await this.desk.get('/v1/seller')).name?.trim()));
    }
  }

  /**
   * @param {string} path
   * @returns {Promise<Problem[]>}
   */
  async read(path) {
    return (await this.desk.get(path)).items.filter((/** @type {Problem} */ { event }) => event === this.event);
  }

  render() {
    const { event, figures, disputes, mails } = this;
    const refundDue = figures && formatTotal(figures, 'refundDue');
    const listsMails = mails.length > 1 && this.desk.session?.role === 'owner';
    const item = (/** @type {string} */ words, /** @type {string} */ href) => html`<a href=${href}><span>${words}</span> <b>${text('attention.review')}</b></a>`;
    const items = [
      figures?.soldTwice && item(`${text('soldTwice')}: ${text('stopTheSale')}`, eventPlace(event, 'monitor')),
      figures?.providerDown && item(text('attention.providerDown'), eventPlace(event, 'monitor')),
      this.mailsWait && item(text('attention.mailsWait'), '#/connections'),
      this.noSeller && figures?.money.captured && item(text('attention.noSeller'), '#/profile'),
      disputes.length > 0 && item(text('attention.disputes', { count: disputes.length }), '#/refunds'),
      refundDue && item(text('attention.refunds', { money: refundDue }), '#/refunds'),
      mails.length > 0 && item(text('attention.mails', { count: mails.length }), listsMails ? '#/connections' : eventPlace(event, 'orders', mails[0].order)),
    ].filter(Boolean);
    return items.length === 0 ? nothing : html`<section class="card" id="attention"><h2>${text('attention.title')}</h2>${items}</section>`;
  }
}

customElements.define('overview-attention', OverviewAttention);
