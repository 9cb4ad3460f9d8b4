// @ts-check
import { timeAt } from './formats.js';
import { textsOf } from './texts.js';

const text = textsOf('door');

const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

/** @param {number} seconds Unix time */
export const timeOf = (seconds) => timeAt(seconds * 1000, ZONE, { hour: '2-digit', minute: '2-digit' });

/** @param {string} at */
export const dateOf = (at) => timeAt(at, ZONE, { weekday: 'short', day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });

/**
 * A seat as its ticket has it: "Stalls, row C, seat 5". What is in no row keeps its label.
 * @param {string} label
 * @param {string} section
 * @param {string} row
 */
export function seatWords(label, section, row) {
  const inSection = section !== '' && label.startsWith(`${section}-`);
  const seat = label.slice((inSection ? section.length + 1 : 0) + row.length + 1);
  return !row ? label : section ? text('seatOfSection', { section, row, seat }) : text('seatInRow', { row, seat });
}

/** When and where somebody came in. @param {import('./door-scans.js').Entry} entry */
export function entryWords({ entrance, scan: { seconds, unsure } }) {
  const time = timeOf(seconds);
  return text('entry', { time: unsure ? text('about', { time }) : time, entrance });
}

/**
 * Why somebody may pass, or not.
 * @param {import('./door-verdict.js').Verdict} verdict
 * @returns {string}
 */
export function reasonWords({ reason, entry, entrance, place, isNew }) {
  switch (reason) {
    case 'in':
    case 'out':
      return isNew ? text('soldSince') : '';
    case 'alreadyIn':
      return entry ? text('alreadyIn', { entry: entryWords(entry) }) : '';
    case 'otherEntrance':
      return text('otherEntrance', { entrance });
    case 'otherDate':
      return text('otherDate');
    case 'otherTicket':
      return text('otherTicket', { place });
    case 'moved':
      return place ? text('moved', { place }) : text('movedDate');
    case 'transferred':
      return text('transferred');
    case 'reissued':
      return text('reissued');
    case 'resold':
      return text('resold');
    case 'cancelled':
      return text('cancelled');
    case 'notIn':
      return text('notIn');
    case 'unchecked':
      return text('unchecked');
    case 'notOurs':
      return text('notOurs');
    default:
      return text('notTicket');
  }
}
