// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { fetchEarly } from './early-answers.js';
import { amountOf, decimal } from './formats.js';
import { isChanged } from './order-document.js';
import { feeRateOf, isOnTop, rateOf, taxesIn } from './tax-math.js';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./tax-math.js').Taxes} Taxes
 * @typedef {{event: string, ticketType: string, quantity: number, price: number, fee: number}} Line
 * @typedef {{event: string, lines: Line[], orderFee: number, total: number, currency: string, currencyDigits: number, corrected?: import('./order-document.js').Corrected}} Order
 */

const text = textsOf('order');

/** @type {Map<string, Promise<Taxes | null>>} */
const known = new Map();

/**
 * The taxes of an event, which are asked for once.
 * @param {string} event
 */
function taxesOf(event) {
  if (!known.has(event)) {
    known.set(event, fetchEarly(`/v1/events/${encodeURIComponent(event)}/taxes`, {}, Infinity)
      .then(async (response) => (response.ok ? (await response.json()).taxes ?? null : null))
      .catch(() => null));
  }
  return known.get(event);
}

/** What of an order's price is tax. Its receipt says so, too, once it is paid. */
export class OrderTaxes extends LitElement {
  static properties = { order: { attribute: false }, taxes: { state: true } };

  static styles = css`
    dl { display: grid; grid-template-columns: 1fr auto; gap: 4px 12px; margin: -8px 0 18px; color: var(--muted); font-size: 14px; }
    dd { margin: 0; text-align: right; font-variant-numeric: tabular-nums; }
  `;

  constructor() {
    super();
    /** @type {Order | null} */
    this.order = null;
    /** @type {Map<string, Taxes | null | undefined>} by the key of the event */
    this.taxes = new Map();
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('order') && this.order) {
      this.learn([...new Set([this.order.event, ...this.order.lines.map(({ event }) => event)])]);
    }
  }

  /** @param {string[]} events */
  async learn(events) {
    if (!events.every((event) => this.taxes.has(event))) {
      this.taxes = new Map(await Promise.all(events.map(async (event) => /** @type {const} */ ([event, await taxesOf(event)]))));
    }
  }

  render() {
    const { order } = this;
    const first = this.taxes.get(order?.event ?? '');
    if (!order?.currency || !first || isChanged(order) || order.total === 0) {
      return nothing;
    }
    const say = (/** @type {number} */ amount) => amountOf(amount, order.currency, order.currencyDigits);
    const charges = order.lines.flatMap(({ event, ticketType, quantity, price, fee }) => {
      const taxes = this.taxes.get(event) ?? first;
      return [{ ...rateOf(taxes, ticketType), each: price, quantity }, { ...feeRateOf(taxes), each: fee, quantity }];
    });
    const taxes = taxesIn([...charges, { ...feeRateOf(first), each: order.orderFee, quantity: 1 }], first.included).filter(({ tax }) => tax > 0);
    const onTop = isOnTop(first);
    const name = first.name ?? text('vat');
    const net = taxes.reduce((rest, { tax }) => rest - tax, order.total);
    return html`<dl>${onTop ? html`<dt>${text('withoutTax')}</dt><dd id="net">${say(net)}</dd>` : nothing}
      ${taxes.map(({ percent, tax }) => html`<dt>${text(onTop ? 'tax' : 'taxIncluded', {
        name, percent: decimal(Number(percent), percent.split('.')[1]?.length ?? 0) })}</dt><dd class="tax">${say(tax)}</dd>`)}</dl>`;
  }
}

customElements.define('order-taxes', OrderTaxes);
