// @ts-check
import { css, html, nothing } from 'lit';
import { timeAt } from './formats.js';
import { language } from './language.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { readSales } from './overview-sales.js';
import { money } from './price-list.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** An event's sales by day, the latest first. */
export class OfficeDays extends OfficePart {
  static properties = { event: {}, zone: {}, days: { state: true } };

  static styles = [office, css`
    .scroll { max-height: 320px; overflow-y: auto; }
    td:first-child { white-space: nowrap; }
    .share { width: 50%; }
    i { display: block; min-width: 2px; height: 10px; border-radius: 5px; background: var(--accent); }
  `];

  constructor() {
    super();
    this.event = '';
    this.zone = 'UTC';
    /** @type {import('./overview-sales.js').Day[]} */
    this.days = [];
  }

  /**
   * It does not poll, because the node reads all of the event's orders for it.
   * @param {Map<string, unknown>} changed
   */
  updated(changed) {
    if (changed.has('event') || changed.has('zone')) {
      this.load();
    }
  }

  load() {
    return this.latest(() => readSales(this.desk, this.event, this.zone), (/** @type {{items: OfficeDays['days']}} */ { items }) => (this.days = items.reverse()));
  }

  render() {
    const most = Math.max(...this.days.map(({ tickets }) => tickets));
    return this.days.length === 0 ? nothing : html`<section class="card stack tight" id="days"><h2>${text('days.title')}</h2>
      <div class="scroll" tabindex="0" role="region" aria-label=${text('days.title')}><table>
        <thead><tr><th>${text('days.day')}</th><th colspan="2">${text('days.tickets')}</th><th class="number">${text('days.amount')}</th></tr></thead>
        <tbody>${this.days.map(({ day, tickets, amount, currency, currencyDigits }) => html`<tr><td>${timeAt(day, 'UTC', { weekday: 'short', day: 'numeric', month: 'short' })}</td>
          <td class="number">${tickets.toLocaleString(language)}</td><td class="share"><i .style=${`width:${(100 * tickets) / most}%`}></i></td>
          <td class="number">${currency ? money(amount, currency, currencyDigits) : ''}</td></tr>`)}</tbody></table></div></section>`;
  }
}

customElements.define('office-days', OfficeDays);
