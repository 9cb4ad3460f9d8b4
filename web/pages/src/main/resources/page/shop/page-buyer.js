// @ts-check
import { html } from 'lit';
import { language } from './language.js';
import { answersIn } from './page-questions.js';
import { textsOf } from './texts.js';

/** @typedef {import('./shop.js').Shop} Shop */

const text = textsOf('shop');

/**
 * Asks who buys, who may leave out the name, and the address where the organiser allows it.
 *
 * @param {Shop} shop
 * @param {boolean} busy
 */
export function renderBuyer(shop, busy) {
  const { asked, ways } = shop.till;
  // Buyers who have begun to pay have said it, or did not need to.
  const asksMail = ways.asksMail && !asked;
  return html`<label for="buyer-name">${text('buyerName')}</label>
    <input id="buyer-name" name="buyer" autocomplete="name" maxlength="200" .value=${shop.person?.name ?? ''} ?disabled=${busy}>
    <label for="buyer-mail">${asksMail ? text('buyerMailAsked') : text('buyerMail')}</label>
    <input id="buyer-mail" name="mail" type="email" ?required=${asksMail} autocomplete="email" maxlength="254" .value=${shop.person?.mail ?? ''} ?disabled=${busy}>`;
}

/**
 * Returns what the buyer has typed, as a payment carries it, and remembers it for the next order.
 *
 * @param {Shop} shop
 * @param {HTMLFormControlsCollection} fields
 */
export function readBuyer(shop, fields) {
  const typed = (/** @type {string} */ name) => /** @type {HTMLInputElement | null} */ (fields.namedItem(name))?.value.trim() ?? '';
  const answers = answersIn(shop.till.ways, fields);
  const buyer = { name: typed('buyer'), mail: typed('mail'), ...answers };
  shop.person = buyer;
  return buyer.name || buyer.mail || Object.keys(answers).length > 0 ? { ...buyer, language } : undefined;
}
