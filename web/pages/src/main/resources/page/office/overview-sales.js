// @ts-check
import { css, html, nothing } from 'lit';
import { number, timeAt } from './formats.js';
import { eventPath } from './office-desk.js';
import { toLocal } from './office-time.js';
import { money } from './price-list.js';
import { textsOf } from './texts.js';

/** An event's sales by day, by ticket type and by source. */

const text = textsOf('office');

const DAY_MILLIS = 86_400_000;
const TREND_DAYS = 28;

/**
 * @typedef {{amount: number, currency: string, currencyDigits: number}} Amount
 * @typedef {Amount & {day: string, tickets: number}} Day
 * @typedef {Amount & {name: string, tickets: number}} TypeSales
 * @typedef {Amount & {kind: string, source: string, tickets: number}} SourceSales
 * @typedef {{items: Day[], ticketTypes?: TypeSales[], sources?: SourceSales[]}} Sales
 * @typedef {{currency: string, currencyDigits: number, open: number, authorised: number, captured: number, refundDue: number, refunded: number, kept?: number, owed?: number,
 *   revenue: number}} Totals
 * @typedef {{seats: number, booked: number, sold: number, soldTwice: number, providerDown: boolean, money: Totals, otherMoney?: Totals[]}} Figures
 */

export const salesStyle = css`
  .trend { display: flex; gap: 3px; height: 112px; margin: 0; padding: 0; border-top: 1px dashed var(--line); list-style: none; }
  .trend li { position: relative; flex: 1; display: flex; align-items: end; border-bottom: 2px solid var(--line); }
  .trend li:hover { background: var(--raised); }
  .trend i { flex: 1; border-radius: 4px 4px 0 0; background: var(--accent); }
  .meter { height: 6px; margin-top: 6px; border-radius: 3px; background: var(--raised); overflow: hidden; }
  .meter i { display: block; height: 100%; background: var(--accent); }
  :is(#types, #sources) :is(th, td):first-child { width: 100%; padding-left: 0; overflow-wrap: anywhere; }
  :is(#types, #sources) :is(th, td):last-child { padding-right: 0; }
`;

/**
 * The node reads all of the event's orders for this.
 * @param {import('./office-desk.js').OfficeDesk} desk
 * @param {string} event
 * @param {string} timeZone
 * @returns {Promise<Sales>}
 */
export function readSales(desk, event, timeZone) {
  return desk.get(`${eventPath(event, 'daily-sales')}?${new URLSearchParams({ timeZone })}`);
}

/**
 * One entry for each currency; none for an event without prices.
 * @param {Figures} figures
 */
export function totalsOf({ money: own, otherMoney = [] }) {
  return [own, ...otherMoney].filter(({ currency }) => currency);
}

/**
 * Empty if all are zero.
 * @param {Amount[]} amounts in different currencies
 */
export function formatAmounts(amounts) {
  return amounts.filter(({ amount }) => amount !== 0).map(({ amount, currency, currencyDigits }) => money(amount, currency, currencyDigits)).join(' + ');
}

/**
 * @param {Figures} figures
 * @param {'revenue' | 'authorised' | 'refundDue'} field
 */
export function formatTotal(figures, field) {
  return formatAmounts(totalsOf(figures).map((totals) => ({ ...totals, amount: totals[field] })));
}

/** @param {string} zone */
export function todayIn(zone) {
  return toLocal(new Date().toISOString(), zone).slice(0, 10);
}

/**
 * @param {Sales} sales
 * @param {string} from such as 2027-03-05
 * @param {number} daysBefore
 */
export function salesOn({ items }, from, daysBefore) {
  const day = new Date(Date.parse(from) - daysBefore * DAY_MILLIS).toISOString().slice(0, 10);
  const rows = items.filter((row) => row.day === day);
  return { day, tickets: rows.reduce((sum, { tickets }) => sum + tickets, 0), amount: formatAmounts(rows) };
}

/**
 * @param {number} part
 * @param {number} whole
 */
export function renderMeter(part, whole) {
  return html`<div class="meter" aria-hidden="true"><i .style=${`width:${(100 * part) / Math.max(1, whole)}%`}></i></div>`;
}

/**
 * The last four weeks, or those up to the last sale if nothing has sold in them.
 * @param {Sales} sales
 * @param {string} today
 */
export function renderTrend(sales, today) {
  const lastSale = sales.items.at(-1)?.day ?? today;
  const end = lastSale <= today && Date.parse(today) - Date.parse(lastSale) < TREND_DAYS * DAY_MILLIS ? today : lastSale;
  const days = Array.from({ length: TREND_DAYS }, (_, index) => salesOn(sales, end, TREND_DAYS - 1 - index));
  const peak = Math.max(1, ...days.map(({ tickets }) => tickets));
  const dateOf = (/** @type {string} */ day) => timeAt(day, 'UTC', { day: 'numeric', month: 'short' });
  return html`<div><p class="hint" aria-hidden="true">${text('overview.peak', { count: peak })}</p><ol class="trend">${days.map(({ day, tickets, amount }) => {
    const label = [dateOf(day), text('overview.tickets', { count: tickets }), amount].filter(Boolean).join(' · ');
    return html`<li title=${label} aria-hidden=${tickets === 0}>${tickets > 0
      ? html`<i role="img" aria-label=${label} .style=${`height:max(2px, ${(100 * tickets) / peak}%)`}></i>` : nothing}</li>`;
  })}</ol><p class="line ends hint" aria-hidden="true"><span>${dateOf(days[0].day)}</span><span>${dateOf(end)}</span></p></div>`;
}

/** @param {TypeSales[]} types */
export function renderTypes(types) {
  return renderShares('types', text('overview.type'), types);
}

/** @param {SourceSales[]} sources */
export function renderSources(sources) {
  const rows = sources.map((row) => ({ ...row, name: row.source || (row.kind === 'other' ? text('overview.otherSources') : text('overview.direct')) }));
  return sources.some(({ source }) => source) ? renderShares('sources', text('overview.source'), rows) : html`<p class="hint">${text('overview.sourcesHint')}</p>`;
}

/**
 * @param {string} id
 * @param {string} heading
 * @param {TypeSales[]} rows
 */
function renderShares(id, heading, rows) {
  const all = rows.reduce((sum, { tickets }) => sum + tickets, 0);
  return html`<table id=${id}><thead><tr><th>${heading}</th><th class="number">${text('sold')}</th><th class="number">${text('days.amount')}</th></tr></thead>
    <tbody>${rows.map((row) => html`<tr><td>${row.name || text('days.tickets')}${renderMeter(row.tickets, all)}</td>
      <td class="number">${number(row.tickets)}</td><td class="number">${formatAmounts([row]) || text('costsNothing')}</td></tr>`)}</tbody></table>`;
}
