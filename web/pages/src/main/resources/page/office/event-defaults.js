// @ts-check
import { eventPath } from './office-desk.js';
import { grossOf, isOnTop, rateOf } from './tax-math.js';

/** What a new event begins with: safe checkout settings, and what the organiser has entered before. */

/**
 * @typedef {import('./office-desk.js').OfficeDesk} Desk
 * @typedef {{currency: string, feePerTicket: number, feePerOrder: number, prices: {amount: number}[]}} Prices
 * @typedef {{name: string, ways?: object, taxes?: import('./tax-math.js').Taxes, prices: Prices, place?: {name: string}}} Template
 */

const CHECKOUT = { closesAfterEvent: true, limitByMail: true, requiresTerms: true, shortReceiptNumbers: true };

/** How many upcoming and past events are looked at. */
const CANDIDATES = 5;

/**
 * The nearest event that has payment methods or taxes; null for none.
 * @param {Desk} desk
 * @returns {Promise<Template | null>}
 */
export async function findTemplate(desk) {
  const lists = await Promise.all(['upcoming', 'past'].map((period) => desk.get(`/v1/${period}-events?limit=${CANDIDATES}`)));
  for (const { key, name } of lists.flatMap(({ items }) => items)) {
    const [{ revision, ways }, { taxes }] = await Promise.all(['payment-ways', 'taxes'].map((part) => desk.get(eventPath(key, part))));
    if (revision > 0 || taxes) {
      const [prices, { show }] = await Promise.all(['prices', 'show'].map((part) => desk.get(eventPath(key, part))));
      return { name: name || key, ways: revision > 0 ? ways : undefined, taxes: taxes ? { ...taxes, ticketTypes: [] } : undefined, prices, place: show.place };
    }
  }
  return null;
}

/**
 * Typed prices with the template's fees, and with its tax where that comes on top.
 * @template {Prices} P
 * @param {P} prices
 * @param {Template | null} template
 * @returns {P}
 */
export function withTemplate(prices, template) {
  const taxes = template?.taxes;
  const fees = template?.prices.currency === prices.currency ? template.prices : prices;
  const paid = (/** @type {number} */ amount) => (taxes && isOnTop(taxes) ? grossOf(amount, rateOf(taxes, '').percent) : amount);
  return { ...prices, feePerTicket: fees.feePerTicket, feePerOrder: fees.feePerOrder, prices: prices.prices.map((price) => ({ ...price, amount: paid(price.amount) })) };
}

/**
 * @param {Desk} desk
 * @param {string} event
 * @param {Template | null} template
 * @param {boolean} ticketList
 */
export async function applyDefaults(desk, event, template, ticketList) {
  await desk.put(eventPath(event, 'checkout'), { ...CHECKOUT, ticketList });
  if (template?.ways) {
    await desk.put(eventPath(event, 'payment-ways'), template.ways);
  }
  if (template?.taxes) {
    await desk.put(eventPath(event, 'taxes'), template.taxes);
  }
}
