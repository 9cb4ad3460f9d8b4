// @ts-check
import { takeNote } from './address-note.js';
import { PageMemory } from './page-memory.js';

/** The hold token of who was let in: who leads a visitor to a shop's map gives it, and the shop holds with it. */

const memory = new PageMemory('sessionStorage');

/** The token that this page has got. In an object: the bundles cannot assign to each other's variables. */
const own = { token: '' };

/** @param {string} event */
const nameOf = (event) => `seatkeeper:entry:${event}`;

/**
 * Keeps the token of who has come in on this page.
 * @param {string} holdToken
 */
export function keepEntry(holdToken) {
  own.token = holdToken;
}

/**
 * Takes the token that a link has brought, and keeps it for this tab: loaded again, the page has no other.
 * @param {string} event
 * @param {string} note the name under which the link has it
 */
export function takeEntry(event, note) {
  const brought = takeNote(note);
  if (brought) {
    memory.write(nameOf(event), brought);
  }
}

/**
 * The token that a link has brought to this tab; empty for none.
 * @param {string} event
 */
export function broughtEntry(event) {
  return memory.read(nameOf(event)) ?? '';
}

/**
 * The token to hold with; empty for somebody who needs none.
 * @param {string} event
 */
export function entryToken(event) {
  return own.token || broughtEntry(event);
}

/**
 * Forgets a token that is good for nothing more.
 * @param {string} event
 */
export function dropEntry(event) {
  keepEntry('');
  memory.remove(nameOf(event));
}
