// @ts-check
import { html } from 'lit';
import { number } from './formats.js';
import { language } from './language.js';
import { renderPdfControl } from './pdf-download.js';

/** The node makes so many tickets at a time. */
export const AT_ONCE = 500;

/**
 * Links to an order's tickets on paper: one, and several for large groups.
 * @param {string} path where the order's tickets are in the API
 * @param {string} key the order's; empty for who is logged in at the box office
 * @param {number} count how many tickets there are
 * @param {string} said
 * @param {string} look the links' class
 * @param {string} paper `roll` for a receipt printer
 */
export function printLinks(path, key, count, said, look = '', paper = '') {
  const firsts = Array.from({ length: Math.ceil(count / AT_ONCE) }, (_, part) => part * AT_ONCE);
  return firsts.map((after) => {
    const query = new URLSearchParams({ lang: language, after: String(after), ...(paper ? { paper } : {}) });
    const range = firsts.length > 1 ? ` ${number(after + 1)}–${number(Math.min(after + AT_ONCE, count))}` : '';
    return html`${renderPdfControl(`${path}.pdf?${query}`, key, said + range, { look: `print ${look}` })} `;
  });
}
