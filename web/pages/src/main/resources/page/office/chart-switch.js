// @ts-check
import { eventPath } from './office-desk.js';
import { textsOf } from './texts.js';

/** Switches events to another version of their seating chart. */

/** @typedef {import('./office-desk.js').OfficeDesk} Desk */
/** @typedef {{key: string, name: string, chart: string, chartVersion: number, startsAt?: string, endsAt?: string, timeZone?: string}} ChartedEvent */

const text = textsOf('about');
const MAX_LABELS = 6;

/**
 * @param {Desk} desk
 * @param {string} event
 * @param {number} chartVersion
 * @returns {Promise<{known?: ChartedEvent, reason: string}>} the updated event, or the reason why there is none
 */
export async function switchChart(desk, event, chartVersion) {
  try {
    return { known: await desk.patch(eventPath(event), { chartVersion }), reason: '' };
  } catch (error) {
    const { status, code, objects, message } = /** @type {import('./office-desk.js').OfficeRefusal} */ (error);
    if (status === undefined) {
      throw error;
    }
    if (code === 'PLACES_IN_USE') {
      return { reason: text('chartLacksSeats', { seats: objects.slice(0, MAX_LABELS).join(', ') + (objects.length > MAX_LABELS ? ', …' : '') }) };
    }
    return { reason: code === 'PRICES_NOT_POSSIBLE' ? text('chartLacksCategory') : message };
  }
}

/**
 * Whether the chart has changes that an event does not use. Numbers alone do not tell: an event's own capacity is a version too.
 * @param {Desk} desk
 * @param {ChartedEvent} event
 * @param {number} newest the chart's version
 */
export async function isOutdated(desk, { key, chartVersion }, newest) {
  return chartVersion < newest && !(await desk.get(eventPath(key, 'chart-status')).catch(ignoreMissing))?.upToDate;
}

/**
 * The other dates of an event's run that can still be changed, and use an older version of its chart.
 * @param {Desk} desk
 * @param {ChartedEvent} event
 * @param {number} newest the chart's version
 */
export async function outdatedDates(desk, event, newest) {
  const run = newest > 1 ? await desk.get(eventPath(event.key, 'run')).catch(ignoreMissing) : null;
  /** @type {ChartedEvent[]} */
  const outdated = [];
  for (const { key, locked } of run?.dates ?? []) {
    const date = key === event.key || locked ? null : await desk.get(eventPath(key)).catch(ignoreMissing);
    if (date?.chart === event.chart && await isOutdated(desk, date, newest)) {
      outdated.push(date);
    }
  }
  return outdated;
}

/** A date may just have been deleted. @param {{status?: number}} error */
function ignoreMissing(error) {
  if (error.status !== 404) {
    throw error;
  }
  return null;
}
