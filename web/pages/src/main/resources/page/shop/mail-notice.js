// @ts-check
import { html, nothing } from 'lit';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./order-document.js').Order} Order
 * @typedef {import('./shop.js').Shop} Shop
 */

const text = textsOf('order');

/** The addresses that this page has sent, by order. They are not stored. @type {Map<string, string>} */
const addresses = new Map();

/** The tab stores which order has an address, because a bank's approval may reload the page. @param {Shop} shop */
const storageKey = ({ memory }) => `${memory.name}:mailed`;

/**
 * Records where an order's email goes.
 * @param {Shop} shop
 * @param {string} order
 * @param {string} address empty for nowhere
 */
export function noteAddress(shop, order, address) {
  addresses.set(order, address);
  shop.memory.tab.write(storageKey(shop), address ? order : '');
}

/** The last payment went ahead without its buyer's details, so no email follows. @param {Shop} shop */
export function dropAddress(shop) {
  noteAddress(shop, [...addresses.keys()].at(-1) ?? '', '');
}

/**
 * Announces the email that a completed checkout causes, if any.
 * @param {import('./seat-page.js').SeatPage} page
 * @param {Order} order
 */
export function renderMailNotice({ mails, shop }, { order, awaited, total }) {
  const address = addresses.get(order);
  if (!mails || !(address || shop.memory.tab.read(storageKey(shop)) === order)) {
    return nothing;
  }
  const to = { address: address || text('yourAddress') };
  return html`<p id="mailed">${text(awaited ? 'mailedInstructions' : total > 0 ? 'mailedTickets' : 'mailedLink', to)}</p>`;
}
