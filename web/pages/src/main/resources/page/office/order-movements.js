// @ts-check
import { css, html, nothing } from 'lit';
import { when } from './office-words.js';
import { pricesOf } from './order-state.js';
import { linesName } from './seat-words.js';
import { staffNames } from './staff-names.js';
import { hasText, textsOf } from './texts.js';

/** An order's ledger: its payments, refunds and retained fees. */

const text = textsOf('orders');
const books = textsOf('books');

/** The references of the venue's own payment methods say nothing to staff that the method does not. */
const OWN_REFERENCE = /^(transfer|counter|cash|terminal)\//;

/**
 * @typedef {{
 *   kind: string, amount: number, net: number, reference: string, way?: string, paymentMethod?: {name: string}, at?: string, by?: string,
 *   lines: import('./seat-words.js').Line[],
 * }} Movement
 * @typedef {{movements: Movement[], returnedTwice?: number, staff: Map<string, string>}} Ledger the earliest movement first
 */

export const movementStyle = css`
  #movements { margin: 0; padding: 0; list-style: none; }
  #movements li { padding: 10px 0; border-top: 1px solid var(--line); font-size: 14.5px; overflow-wrap: anywhere; }
  #movements li:first-child { padding-top: 0; border-top: 0; }
  #movements li:last-child { padding-bottom: 0; }
  #movements .line { flex-wrap: nowrap; align-items: baseline; }
  #movements b { font-weight: 600; }
  #movements .amount { font-variant-numeric: tabular-nums; white-space: nowrap; }
`;

/**
 * @param {import('./office-desk.js').OfficeDesk} desk
 * @param {string} path the order's
 * @returns {Promise<Ledger>}
 */
export async function readLedger(desk, path) {
  /** @type {{items: Movement[], returnedTwice?: number}} */
  const { items, returnedTwice } = await desk.get(`${path}/movements`);
  return { movements: items, returnedTwice, staff: await staffNames(desk, items.map(({ by }) => ({ key: by }))) };
}

/**
 * @param {import('./order-state.js').Order} order
 * @param {Ledger | null} ledger
 * @param {string} zone
 */
export function renderLedger(order, ledger, zone) {
  if (!ledger?.movements.length) {
    return nothing;
  }
  const price = pricesOf(order);
  return html`<section class="card stack tight"><h3>${text('movements')}</h3><ol id="movements">${ledger.movements.map((movement) => {
    const { kind, amount, net, reference, at, by, lines } = movement;
    const name = hasText('orders', `movement.${kind}`) ? text(`movement.${kind}`) : kind;
    const facts = [methodName(movement), at && when(at, zone), by && text('timeline.by', { name: ledger.staff.get(by) ?? by })];
    // A retained fee moves no money, so it has no sign.
    return html`<li><div class="line ends"><b>${name}</b><b class="amount">${net > 0 ? '+' : ''}${price(net || amount)}</b></div>
      <p class="hint">${facts.filter(Boolean).join(' · ')}</p>
      ${lines.length > 0 ? html`<p class="hint">${linesName(lines)}</p>` : nothing}
      ${reference && !OWN_REFERENCE.test(reference) ? html`<p class="hint"><code>${reference}</code></p>` : nothing}</li>`;
  })}</ol>
    ${ledger.returnedTwice ? html`<p class="notice warn line ends" id="returned-twice">${books('returnedTwice')} <b>${price(ledger.returnedTwice)}</b></p>` : nothing}</section>`;
}

/** @param {Movement} movement */
function methodName({ way, paymentMethod }) {
  return paymentMethod?.name ?? (way ? books(`way.${way}`) : '');
}
