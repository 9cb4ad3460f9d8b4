// @ts-check

/**
 * What is said of a ticket: whether its owner may pass, and why not.
 *
 * @typedef {'in' | 'out' | 'notTicket' | 'notOurs' | 'otherDate' | 'otherTicket' | 'cancelled' | 'resold' | 'moved' | 'transferred'
 *   | 'reissued' | 'unchecked' | 'alreadyIn' | 'otherEntrance' | 'notIn'} Reason
 * @typedef {{
 *   good: boolean, reason: Reason, event: import('./door-event.js').DoorEvent | null, ticket: import('./door-scans.js').Ticket | null,
 *   label: string, type: string, name: string, isNew: boolean,
 *   entry: import('./door-scans.js').Entry | null, entrance: string, place: string
 * }} Verdict `isNew`: sold since the phone has heard of the node; `entry`: when and where somebody came in with it;
 *   `entrance`: where its owner is to go; `place`: the one that its owner has now
 */

/** Digits that are no ticket of any kind are told apart from those of somebody else. */
const LOOKS_LIKE_TICKET = /^\d{201}$/;

/**
 * The verdict on what was scanned.
 * @param {string} text
 * @param {import('./ticket-code.js').Code | null} code what it says; null when nobody here has signed it
 * @param {import('./door-event.js').DoorEvent | null} event the one it is for; null when that is not at this door
 * @param {string} entrance this one
 * @param {boolean} goingOut
 * @returns {Verdict}
 */
export function verdictOn(text, code, event, entrance, goingOut) {
  /** @type {Verdict} */
  const verdict = { good: false, reason: 'notTicket', event, ticket: code, label: '', type: '', name: '', isNew: false, entry: null, entrance: '', place: '' };
  if (!code) {
    return { ...verdict, reason: LOOKS_LIKE_TICKET.test(text) ? 'notOurs' : 'notTicket' };
  }
  if (!event) {
    return { ...verdict, reason: 'otherDate' };
  }
  const { places } = event;
  const former = places.find(code) ? undefined : places.formerly(code);
  // A reissue affects neither transferred tickets nor barcodes from another system, which have no time.
  const isWithdrawn = code.seconds > 0 && places.predatesReissue(code) && (former?.reusedSeconds || places.find(code)?.holder === 0);
  // An ended key is also retired, so its codes that are not on the list are refused below.
  if (isWithdrawn || (code.ended && (former?.reusedSeconds || places.find(code)))) {
    return { ...verdict, reason: 'reissued', label: places.labelOf(code.object) };
  }
  if (former?.reusedSeconds) {
    const now = { ...code, object: Number(former.toObject), ordinal: Number(former.toOrdinal), seconds: Math.max(code.seconds && places.seconds, code.seconds) };
    return verdictOn(text, now, event, entrance, goingOut);
  }
  const place = places.find(code);
  const named = { ...verdict, label: places.labelOf(code.object), type: place?.type ?? places.ticketTypes[code.ticketType] ?? '', name: place?.name ?? '' };
  // The list says who had a place at its moment: a ticket that is older and not on it was cancelled, a newer one was sold since.
  if (!place && former?.transferred) {
    return { ...named, reason: 'transferred' };
  }
  // A retired key signs no new sale.
  if (!place && (code.retired || code.seconds < places.seconds)) {
    if (former) {
      return { ...named, reason: 'moved', place: former.toObject === undefined ? '' : places.labelOf(former.toObject) };
    }
    return { ...named, reason: places.isResold(code) ? 'resold' : 'cancelled' };
  }
  return { ...passing(event, code, entrance, goingOut, named), isNew: !place };
}

/**
 * The verdict on a ticket for another date whose order has places here, as after an exchange; null if it has none.
 * @param {import('./ticket-code.js').Code} code
 * @param {import('./door-event.js').DoorEvent[]} events
 * @returns {Verdict | null}
 */
export function oldTicketOf(code, events) {
  const [found] = events.flatMap(({ places }) => places.ofOrder(code.order).map(({ object, name }) => ({ name, place: places.labelOf(object) })));
  return found ? { ...verdictOn('', code, null, '', false), ...found, reason: 'otherTicket' } : null;
}

/**
 * The verdict on a barcode from another system; null if no event here has it. One for several people admits the next of them.
 * @param {string} text
 * @param {import('./door-event.js').DoorEvent[]} events
 * @param {string} entrance
 * @param {boolean} goingOut
 * @returns {Verdict | null}
 */
export function importedTicketOf(text, events, entrance, goingOut) {
  const verdicts = events.flatMap((event) => event.places.imported(text).map(({ order, object, ordinal }) =>
    verdictOn(text, { event: event.about.number, order, object, ordinal, ticketType: -1, seconds: 0 }, event, entrance, goingOut)));
  return verdicts.find(({ good }) => good) ?? verdicts.find(({ reason }) => reason === 'otherEntrance') ?? verdicts[0] ?? null;
}

/**
 * The verdict on somebody who has a place.
 * @param {import('./door-event.js').DoorEvent} event
 * @param {import('./door-scans.js').Ticket} ticket
 * @param {string} entrance
 * @param {boolean} goingOut
 * @param {Verdict} named
 * @returns {Verdict}
 */
function passing(event, ticket, entrance, goingOut, named) {
  const { inside, entries } = event.scans.history(ticket);
  if (goingOut) {
    return { ...named, good: inside, reason: inside ? 'out' : 'notIn' };
  }
  if (inside) {
    return { ...named, reason: 'alreadyIn', entry: entries[entries.length - 1] };
  }
  const own = event.places.entranceOf(ticket.object);
  const elsewhere = own !== '' && own !== entrance && event.places.hasEntrance(entrance);
  return elsewhere ? { ...named, reason: 'otherEntrance', entrance: own } : { ...named, good: true, reason: 'in' };
}
