// @ts-check

/** The currency that somebody most likely sells in. */

const USUAL = 'EUR';
const CURRENCIES = {
  EUR: '', AUD: 'AU', BRL: 'BR', CAD: 'CA', CHF: 'CH LI', CLP: 'CL', CNY: 'CN', COP: 'CO', CZK: 'CZ', DKK: 'DK FO GL', GBP: 'GB IM JE GG', HKD: 'HK',
  HUF: 'HU', IDR: 'ID', ILS: 'IL', INR: 'IN', ISK: 'IS', JPY: 'JP', KRW: 'KR', MXN: 'MX', MYR: 'MY', NOK: 'NO', NZD: 'NZ', PHP: 'PH', PLN: 'PL',
  RON: 'RO', RSD: 'RS', SEK: 'SE', SGD: 'SG', THB: 'TH', TRY: 'TR', TWD: 'TW', UAH: 'UA', USD: 'US PR EC SV', ZAR: 'ZA',
};

export const COMMON_CURRENCIES = Object.keys(CURRENCIES).sort();

const SIGN = `(?:${COMMON_CURRENCIES.join('|')}|Fr\\.?|Euro|\\p{Sc})`;
/** "45", "45,00 €", "CHF 45.50": what a list without categories calls them. "PK 1" is no price. */
export const PRICE = new RegExp(`^${SIGN}?\\s*(\\d{1,6}(?:[.,]\\d{1,2})?)(?:[.,][-–—]+)?\\s*${SIGN}?$`, 'u');

/**
 * By the browser's region; of several languages the first that names one counts.
 * @param {readonly string[]} languages as `navigator.languages`
 */
export function likelyCountry(languages) {
  const locales = languages.map((language) => new Intl.Locale(language));
  return locales.find((locale) => locale.region)?.region ?? locales[0]?.maximize().region ?? '';
}

/** @param {string} country */
export function currencyOf(country) {
  return Object.entries(CURRENCIES).find(([, regions]) => regions.split(' ').includes(country))?.[0] ?? USUAL;
}

/**
 * The currency that prices such as "45,00 €" or "CHF 45.50" name; empty when they name none.
 * @param {string} price
 */
export function namedCurrency(price) {
  const [code = ''] = price.match(/\b[A-Z]{3}\b/) ?? [];
  return code || (price.includes('€') ? 'EUR' : price.includes('£') ? 'GBP' : '');
}
