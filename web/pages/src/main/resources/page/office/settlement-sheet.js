// @ts-check
import { css, html, nothing } from 'lit';
import { timeAt } from './formats.js';
import { eveningName } from './office-names.js';
import { ownZone } from './office-time.js';
import { money, number } from './office-words.js';
import { textsOf } from './texts.js';

/** A settlement as tables, on the screen and on paper. `SettlementWorkbook` has the same with the same words. */

const text = textsOf('books');

/**
 * @typedef {{sold: number, returned: number, sales: number, fees: number, refunds: number, total: number, tax: number}} Sums
 * @typedef {{
 *   currency: string, currencyDigits: number, sums: Sums, toPay: number, toReturn: number, otherDates: number, deposits?: number, returnedTwice?: number,
 *   rows: {kind: string, category: string, ticketType: string, paidBy: string, paymentMethod?: {name: string}, price: number, sums: Sums}[],
 *   taxes: {percent: string, net: number, tax: number, total: number}[], money: {way: string, paymentMethod?: {name: string}, taken: number, returned: number}[],
 *   evenings: {name: string, startsAt?: string, timeZone: string, tickets: number, total: number}[],
 * }} Sheet
 * @typedef {{sheets: Sheet[], tills: import('./till-desk.js').Till[], bookedWithoutOrder?: number}} Settlement
 */

export const sheetStyle = css`
  .sums { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(400px, 100%), 1fr)); gap: 16px; align-items: start; }
  th, td { padding: 8px 10px; }
  tfoot td { border-top: 2px solid var(--line-strong); font-weight: 680; }
  tfoot tr + tr td { border-top: 0; font-weight: inherit; }
  /* A phone has room for what was sold, and for how much. */
  @media screen and (max-width: 640px) {
    th, td { padding: 8px 5px; }
    .many :is(th, td):is(:nth-child(4), :nth-child(n + 6):nth-child(-n + 9), :nth-child(11)) { display: none; }
    th { white-space: normal; }
  }
  @media print {
    .stack, .sums { gap: 8pt; }
    .sums { grid-template-columns: 2fr 3fr; }
    .card { padding: 0; box-shadow: none; break-inside: avoid; }
    .scroll { overflow: visible; }
    table, th { font-size: 7.5pt; white-space: normal; }
    th, td { padding: 2pt 3pt; }
  }
`;

/**
 * @param {string[]} heads
 * @param {number} words how many columns are no figures
 * @param {string[][]} rows
 * @param {string[]} [total]
 * @param {string[]} [apart] a row that is not part of the total
 */
function table(heads, words, rows, total, apart) {
  const cells = (/** @type {string[]} */ row) => html`<tr>${row.map((cell, at) => html`<td class=${at < words ? '' : 'number'}>${cell}</td>`)}</tr>`;
  return html`<div class="card"><div class="scroll" tabindex="0" role="region" aria-label=${heads[0]}><table class=${words > 2 && total ? 'many' : ''}>
    <thead><tr>${heads.map((head, at) => html`<th class=${at < words ? '' : 'number'}>${head}</th>`)}</tr></thead>
    <tbody>${rows.map(cells)}</tbody>${total ? html`<tfoot>${cells(total)}${apart ? cells(apart) : nothing}</tfoot>` : nothing}</table></div></div>`;
}

/**
 * @param {Settlement} settlement
 * @param {boolean} ofDays whether it is of several evenings
 */
export function renderSettlement({ sheets, tills }, ofDays) {
  return html`${sheets.map((sheet) => renderSheet(sheet, ofDays))} ${tills.length > 0 ? renderTills(tills) : nothing}`;
}

/**
 * @param {Sheet} sheet
 * @param {boolean} ofDays
 */
function renderSheet(sheet, ofDays) {
  const price = (/** @type {number} */ amount) => (sheet.currency ? money(amount, sheet.currency, sheet.currencyDigits) : '');
  const sums = (/** @type {Sums} */ { sold, returned, sales, fees, refunds, total, tax }) => [number(sold), number(returned), ...[sales, fees, refunds, total, tax].map(price)];
  const rest = /** @type {[string, number][]} */ ([[text('toPay'), sheet.toPay], [text('toReturn'), -sheet.toReturn], [text('returnedTwice'), sheet.returnedTwice ?? 0],
    [text(ofDays ? 'onOtherDays' : 'otherDates'), sheet.otherDates]]);
  return html`${table(
    [text('category'), text('ticketType'), text('paidBy'), text('price'), text('sold'), text('returned'), text('sales'), text('fees'), text('refunds'), text('total'), text('tax')], 3,
    sheet.rows.map((row) => [row.kind === 'ticket' ? row.category : text(`kind.${row.kind}`), row.ticketType, row.paymentMethod?.name ?? (row.paidBy ? text(`way.${row.paidBy}`) : text('way.free')),
      row.kind === 'ticket' ? price(row.price) : '', ...sums(row.sums)]),
    [text('total'), '', '', '', ...sums(sheet.sums)],
  )}
    ${sheet.currency ? html`<div class="sums">
      ${table([text('rate'), text('net'), text('tax'), text('total')], 1, sheet.taxes.map(({ percent, net, tax, total }) => [`${number(Number(percent))} %`, ...[net, tax, total].map(price)]))}
      ${table([text('money'), text('taken'), text('paidBack'), text('total')], 1, [
    ...sheet.money.map(({ way, paymentMethod, taken, returned }) => [paymentMethod?.name ?? text(`way.${way}`), ...[taken, returned, taken - returned].map(price)]),
    ...rest.filter(([, amount]) => amount !== 0).map(([name, amount]) => [name, '', '', price(amount)]),
  ], [text('total'), '', '', price(sheet.sums.total)], sheet.deposits ? [text('deposits'), '', '', price(sheet.deposits)] : undefined)}</div>` : nothing}
    ${ofDays ? table([text('evening'), text('tickets'), text('total')], 1, sheet.evenings.map((evening) => [eveningName(evening), number(evening.tickets), price(evening.total)])) : nothing}`;
}

/** @param {Settlement['tills']} tills */
function renderTills(tills) {
  const time = (/** @type {string | undefined} */ at) => (at ? timeAt(at, ownZone(), { dateStyle: 'short', timeStyle: 'short' }) : '');
  return table(
    [text('till'), text('opened'), text('closed'), text('float'), text('cashTaken'), text('cashReturned'), text('terminalTaken'), text('terminalReturned'), text('counted'), text('difference')], 3,
    tills.map(({ name, openedAt, closedAt, change, sums, counted, difference, currency, currencyDigits }) => [name, time(openedAt), time(closedAt),
      ...[change, sums.cash, sums.cashReturned, sums.terminal, sums.terminalReturned, counted, difference].map((amount) => (amount === undefined ? '' : money(amount, currency, currencyDigits)))]),
  );
}
