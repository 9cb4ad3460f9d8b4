// @ts-check
import { html } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { language } from './language.js';
import { COMMON_CURRENCIES } from './start-currency.js';
import { text } from './start-words.js';

/**
 * The server's currencies, with their decimal places.
 * @param {import('./office-desk.js').OfficeDesk} desk
 */
export async function loadCurrencies(desk) {
  /** @type {{items: {currency: string, currencyDigits: number}[]}} */
  const { items } = await desk.get('/v1/currencies');
  return new Map(items.map(({ currency, currencyDigits }) => [currency, currencyDigits]));
}

/**
 * Common currencies come first, because the full list has hundreds, including obsolete ones.
 * @param {Map<string, number>} currencies
 * @param {string} selected
 * @param {(currency: string) => unknown} choose
 */
export function renderCurrencySelect(currencies, selected, choose) {
  const names = new Intl.DisplayNames(language, { type: 'currency' });
  const others = [...new Set([...currencies.keys(), selected])].filter((code) => !COMMON_CURRENCIES.includes(code));
  const options = (/** @type {string[]} */ codes) => repeat(codes, (code) => code,
    (code) => html`<option value=${code} .selected=${code === selected}>${code} – ${names.of(code)}</option>`);
  return html`<select id="currency" @input=${(/** @type {{target: HTMLSelectElement}} */ { target }) => choose(target.value)}>
    ${options(COMMON_CURRENCIES)}<optgroup label=${text('otherCurrencies')}>${options(others)}</optgroup></select>`;
}
