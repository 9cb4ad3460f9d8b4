// @ts-check
import { pill } from './office-part.js';
import { textsOf } from './texts.js';

/** The texts of the first start and of the settings. */
export const text = textsOf('setup');

/**
 * Who has set something.
 * @param {string} setBy
 */
export function renderSet(setBy) {
  return pill({ word: text(`setBy.${setBy}`), sign: setBy === 'nobody' ? '○' : '✓', tone: setBy === 'nobody' ? 'quiet' : 'good' });
}

/**
 * Whether emails are held back, because their links have no address.
 * @param {{mail: {setBy: string}, address: {address: string}}} connections
 */
export function mailsWait({ mail, address }) {
  return mail.setBy !== 'nobody' && !address.address;
}
