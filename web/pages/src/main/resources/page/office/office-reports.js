// @ts-check
import { html, nothing } from 'lit';
import './office-days.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office, tiles } from './office-style.js';
import { totalsOf } from './overview-sales.js';
import { money } from './price-list.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** An event's order totals, sales by day and exports. */
export class OfficeReports extends OfficePart {
  static properties = { event: {}, zone: {}, figures: { attribute: false } };

  static styles = [office, tiles];

  constructor() {
    super();
    this.event = '';
    this.zone = 'UTC';
    /** @type {import('./overview-sales.js').Figures | null} */
    this.figures = null;
  }

  render() {
    const { event } = this;
    const totals = this.figures ? totalsOf(this.figures) : [];
    const download = (/** @type {string} */ name, /** @type {string} */ label) => html`
      <a class="button small" id="${name}-sheet" href=${eventPath(event, `${name}.xlsx`)} download="${event}-${name}.xlsx">${label}</a>`;
    return html`<div class="stack">${totals.map(renderTotals)}
      ${totals.length > 0 ? html`<p class="hint">${text('moneyHint')}</p>` : nothing}
      <office-days .desk=${this.desk} .event=${event} .zone=${this.zone}></office-days>
      <section class="card line ends"><div><h2>${text('spreadsheets')}</h2><p class="hint">${text('spreadsheetsHint')}</p></div>
        <div class="line"><a class="button small go" id="to-books" href=${eventPlace(event, 'books')}>${text('tab.books')}</a>
          ${download('orders', text('tab.orders'))}${download('receipts', text('receipts'))}${download('report', text('report'))}</div></section></div>`;
  }
}

/** @param {import('./overview-sales.js').Totals} totals */
function renderTotals({ currency, currencyDigits, open, authorised, revenue, refundDue, refunded, kept = 0, owed = 0 }) {
  const tile = (/** @type {string} */ name, /** @type {number} */ amount, /** @type {string} */ note, warn = false) => html`
    <div class="card tile ${warn ? 'warn' : ''}"><p class="kicker">${name}</p><b>${money(amount, currency, currencyDigits)}</b><small>${note}</small></div>`;
  return html`<section class="tiles money" aria-label=${text('moneyIn', { currency })}>
    ${tile(text('overview.revenue'), revenue, text('overview.afterRefunds'))} ${tile(text('confirmed'), authorised, text('confirmedMeans'))} ${tile(text('open'), open, text('openMeans'))}
    ${tile(text('refundDue'), refundDue, refundDue > 0 ? `! ${text('toReturn')}` : text('nothingToReturn'), refundDue > 0)} ${tile(text('refunded'), refunded, text('refundedMeans'))}
    ${kept > 0 ? tile(text('kept'), kept, text('keptMeans')) : nothing} ${owed > 0 ? tile(text('owed'), owed, text('owedMeans')) : nothing}</section>`;
}

customElements.define('office-reports', OfficeReports);
