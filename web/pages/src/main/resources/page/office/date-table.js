// @ts-check
import { css, html } from 'lit';
import { pill } from './office-part.js';
import { money, number } from './office-words.js';
import { textsOf } from './texts.js';

/** The table that the list of events and a run's list of dates share. */

const text = textsOf('office');

export const dateTable = css`
  td:first-child { width: 50%; overflow-wrap: anywhere; }
  .sold { white-space: nowrap; font-variant-numeric: tabular-nums; }
  .bar { width: 130px; height: 5px; margin-top: 5px; border-radius: 3px; background: color-mix(in srgb, var(--muted) 22%, transparent); overflow: hidden; }
  .bar i { display: block; height: 100%; background: var(--accent); }
  td small { display: block; color: var(--muted); font-size: 13px; font-weight: 450; }
  @media (max-width: 720px) {
    .bar, thead { display: none; }
    tbody tr { display: flex; flex-wrap: wrap; gap: 8px 12px; align-items: center; padding: 12px 0; border-bottom: 1px solid var(--line); }
    tbody tr:last-child { border-bottom: 0; }
    tbody :is(td, th) { padding: 0; border: 0; }
    td:first-child { width: 100%; }
    td.number { margin-inline-start: auto; }
  }
`;

/**
 * @param {string} heading of the first column
 * @param {unknown} rows
 */
export function renderTable(heading, rows) {
  return html`<table><thead><tr><th>${heading}</th><th>${text('state')}</th><th>${text('sold')}</th><th class="number">${text('overview.revenue')}</th></tr></thead>
    <tbody>${rows}</tbody></table>`;
}

/**
 * The cells after the first.
 * @param {{word: string, sign: string, tone: string}} state
 * @param {import('./run-words.js').Sales} sales
 */
export function renderSales(state, { booked = 0, seats, paid }) {
  return html`<td>${pill(state)}</td>${paid ? html`
    <td class="sold">${number(booked)} <span class="hint">${text('ofPlaces', { count: seats })}</span>
      <div class="bar" aria-hidden="true"><i .style=${`width:${(100 * booked) / Math.max(1, seats)}%`}></i></div></td>
    <td class="number">${paid.map(({ amount, currency, currencyDigits }) => money(amount, currency, currencyDigits)).join(' + ') || text('costsNothing')}</td>`
    : html`<td colspan="2"></td>`}`;
}
