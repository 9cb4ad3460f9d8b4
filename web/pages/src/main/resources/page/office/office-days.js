// @ts-check
import { css, html, nothing } from 'lit';
import { timeAt } from './formats.js';
import { language } from './language.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { money } from './price-list.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** The node reads all of the event's orders for it. */
const EVERY_MILLIS = 60_000;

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
    /** @type {{day: string, tickets: number, amount: number, currency: string, currencyDigits: number}[]} */
    this.days = [];
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    if (changed.get('zone') !== undefined && this.days.length > 0) {
      this.load().catch((error) => this.refused(error));
    }
  }

  async load() {
    const { items } = await this.desk.get(`${eventPath(this.event, 'daily-sales')}?${new URLSearchParams({ timeZone: this.zone || 'UTC' })}`);
    this.days = items.reverse();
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
