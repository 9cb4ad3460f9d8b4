// @ts-check
import { OfficeRefusal, eventPath } from './office-desk.js';
import { RunDialog } from './run-dialog.js';
import { DETAILS } from './run-words.js';
import { textsOf } from './texts.js';

/** @typedef {import('./office-part.js').OfficePart & {event: string}} Part */
/** @typedef {import('./run-words.js').RunDate} RunDate */

const text = textsOf('office');

/**
 * Saves a change to an event. If its run has other dates to come, asks first which of them get the change too.
 *
 * Call it inside `part.attempt`. If the person cancels, it throws a refusal, so the form stays unsaved.
 * Announce success inside `save`: the message about the other dates then replaces that one.
 *
 * @template T
 * @param {Part} part
 * @param {'prices' | 'taxes' | 'payment-methods' | 'details' | 'checkout'} aspect
 * @param {() => Promise<T>} save saves this date
 * @param {string[]} settings those that the other dates take over, as the API names them
 * @param {boolean} notifyBuyers whether to propose emails about a new door time or venue
 * @returns {Promise<T>}
 */
export async function saveForDates(part, aspect, save, settings = aspect === 'details' ? DETAILS : [aspect], notifyBuyers = true) {
  const { desk, event } = part;
  const others = settings.length > 0 ? await otherDates(part) : [];
  if (others.every(({ locked }) => locked)) {
    return save();
  }
  const dialog = Object.assign(new RunDialog(), { aspect, settings, others, notifyBuyers });
  // Not in the part, which the person may leave while the dates are being saved.
  document.body.append(dialog);
  try {
    const chosen = await dialog.choose();
    if (!chosen) {
      throw new OfficeRefusal(0, { detail: text('run.notSaved') });
    }
    const saved = await save();
    if (chosen.length > 0) {
      const missed = await applyTo(chosen, dialog, (dates) => desk.post(eventPath(event, 'run', 'changes'), { settings, dates, notifyBuyers: dialog.notifyBuyers && undefined }));
      part.say(missed > 0 ? text('run.missed', { count: missed }) : text('run.saved', { count: chosen.length + 1 }), missed > 0 ? 'warn' : 'good');
    }
    return saved;
  } finally {
    dialog.remove();
  }
}

/**
 * @param {Part} part
 * @returns {Promise<RunDate[]>}
 */
async function otherDates({ desk, event }) {
  const { dates } = await desk.get(eventPath(event, 'run'));
  return dates.filter((/** @type {RunDate} */ { key }) => key !== event);
}

/**
 * Offers to retry until every date has the change, and returns how many may still lack it.
 * @param {string[]} dates
 * @param {RunDialog} dialog
 * @param {(dates: string[]) => Promise<{dates: {key: string, outcome: string, code?: string, detail?: string}[]}>} send
 * @returns {Promise<number>}
 */
async function applyTo(dates, dialog, send) {
  const failures = await send(dates).then(
    (response) => response.dates.filter(({ outcome }) => !['changed', 'unchanged'].includes(outcome))
      .map((date) => ({ key: date.key, reason: date.outcome === 'rejected' ? new OfficeRefusal(422, date).message : text(`run.locked.${date.outcome}`) })),
    ({ message }) => dates.map((key) => ({ key, reason: message })));
  return failures.length > 0 && await dialog.offerRetry(failures) ? applyTo(failures.map(({ key }) => key), dialog, send) : failures.length;
}
