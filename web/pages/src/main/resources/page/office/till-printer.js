// @ts-check
import { html } from 'lit';
import { PageMemory } from './page-memory.js';
import { textsOf } from './texts.js';
import { printLinks } from './ticket-print.js';

/** The printer that stands at this computer: sheets, or a roll of 80 mm. */

const text = textsOf('orders');

const MEMORY = 'seatkeeper:paper';
const memory = new PageMemory('localStorage');

/**
 * Links to the tickets of an order, on the paper that this printer has.
 * @param {string} path where the order's tickets are in the API
 * @param {{quantity: number}[]} places each with how many people it is for
 * @param {string} look the links' class
 */
export function printTickets(path, places, look) {
  return printLinks(path, '', places.reduce((sum, { quantity }) => sum + quantity, 0), text('printTickets'), look, memory.read(MEMORY) ?? '');
}

/** @param {() => void} chosen */
export function renderPaper(chosen) {
  const choose = (/** @type {{target: HTMLSelectElement}} */ { target }) => {
    memory.write(MEMORY, target.value);
    chosen();
  };
  return html`<select id="paper" aria-label=${text('paper')} @change=${choose}><option value="">${text('paperSheet')}</option>
    <option value="roll" ?selected=${memory.read(MEMORY) === 'roll'}>${text('paperRoll')}</option></select>`;
}
