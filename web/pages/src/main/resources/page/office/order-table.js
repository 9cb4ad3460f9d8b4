// @ts-check
import { css, html, nothing } from 'lit';
import { groupBy } from './group-by.js';
import { pill } from './office-part.js';
import { eventPlace } from './office-places.js';
import { when } from './office-words.js';
import { balanceOf, depositOf } from './order-document.js';
import { orderBadge, pricesOf } from './order-state.js';
import { linesName, ticketCount } from './seat-words.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');
const MOST_NAMED = 6;

/**
 * @typedef {{
 *   order: string, event: string, eventName: string, state: string, lines: import('./order-state.js').Line[], total: number, currency: string,
 *   currencyDigits: number, refundDue: number, refunded: number, openedAt: string, failedRefunds?: string[], corrected?: {owed: number, kept: number},
 *   paymentMethod?: {name: string}, underWay?: number, awaited?: {amount?: number},
 * }} Listed
 * @typedef {{
 *   zone: string, names?: Map<string, string>, event?: string, evenings?: import('./office-names.js').OfficeNames, choose?: (order: Listed) => void,
 * }} Way
 */

/** On a phone each order is a small card. */
export const tableStyle = css`
  .orders small { display: block; color: var(--muted); font-size: 12.5px; font-weight: 400; }
  .orders td:first-child { overflow-wrap: anywhere; min-width: 130px; }
  @media (max-width: 640px) {
    .orders thead, .orders .wide { display: none; }
    .orders tr { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 4px 12px; padding: 11px 0; border-bottom: 1px solid var(--line); }
    .orders tr:last-child { border: 0; }
    .orders td { padding: 0; border: 0; }
    .orders .what { grid-area: 2 / 1; }
    .orders .state { grid-area: 2 / 2; }
    .orders .number { grid-area: 1 / 2; }
  }
`;

/**
 * The evening that an order has its seats in now.
 * @param {{event: string, lines?: {event: string}[]}} order
 */
export function eveningOf({ event, lines = [] }) {
  return lines.length === 0 || lines.some((line) => line.event === event) ? event : lines[0].event;
}

/**
 * Orders in a table, each with a link to itself. With `evenings` each says when it is for.
 * @param {Listed[]} orders
 * @param {Way} way
 */
export function orderTable(orders, way) {
  return html`<table class="orders"><thead><tr><th>${text('order')}</th><th>${text('tickets')}</th><th>${text('state')}</th>
      <th class="number">${text('total')}</th><th class="wide">${text('opened')}</th></tr></thead>
    <tbody>${orders.map((order) => renderOrder(order, way))}</tbody></table>`;
}

/**
 * @param {Listed} order
 * @param {Way} way
 */
function renderOrder(order, { zone, names, event, evenings, choose }) {
  const price = pricesOf(order);
  const name = names?.get(order.order);
  const owed = depositOf(order) > 0 ? balanceOf(order) : order.corrected?.owed ?? 0;
  const toRefund = order.refundDue - (order.underWay ?? 0);
  const chosen = (/** @type {Event} */ click) => {
    if (choose) {
      click.preventDefault();
      choose(order);
    }
  };
  return html`<tr>
    <td><a href=${eventPlace(event ?? eveningOf(order), 'orders', order.order)} @click=${chosen}>${name ? html`${name}<small>${order.order}</small>` : html`<code>${order.order}</code>`}</a></td>
    <td class="what">${evenings && eveningOf(order) !== event ? html`<b>${evenings.evening(eveningOf(order), order.eventName)}</b><br>` : nothing}
      ${renderTickets(order.lines)}</td>
    <td class="state">${pill(orderBadge(order, order.underWay))}</td>
    <td class="number">${price(order.total)} ${order.paymentMethod ? html`<small>${order.paymentMethod.name}</small>` : nothing}
      ${owed > 0 ? html`<small>${text('isToPay', { money: price(owed) })}</small>` : nothing}
      ${toRefund > 0 ? html`<small>${text('toReturn', { money: price(toRefund) })}${order.failedRefunds ? ` · ${text('cameBack')}` : ''}</small>` : nothing}</td>
    <td class="wide">${when(order.openedAt, zone)}</td></tr>`;
}

/**
 * The quantity of each ticket type, above the places.
 * @param {Listed['lines']} lines
 */
function renderTickets(lines) {
  const types = groupBy(lines, (line) => line.ticketTypeName || line.categoryName);
  const places = [...new Map(lines.map((line) => [line.label, { ...line, quantity: 1 }])).values()];
  const where = linesName(places.slice(0, MOST_NAMED)) + (places.length > MOST_NAMED ? ' …' : '');
  return html`${[...types].map(([name, alike]) => `${ticketCount(alike)} × ${name}`).join(', ')} ${types.has(where) ? nothing : html`<small>${where}</small>`}`;
}
