// @ts-check
import { namesOf } from './map-words.js';
import { textsOf } from './texts.js';

const text = textsOf('map');

/**
 * What a buyer is told of places, by the code of the API's refusal.
 * @type {Record<string, (told: {places: string, count: number}) => string>}
 */
const OF_PLACES = {
  OBJECT_NOT_FREE: (told) => text('notFree', told),
  OBJECT_NOT_FOR_SALE: (told) => text('notSold', told),
  OBJECT_BLOCKED: (told) => text('notSold', told),
  TICKET_TYPE_NOT_OFFERED: (told) => text('typeNotOffered', told),
  CHANNEL_NOT_ALLOWED: (told) => text('keptPlaces', told),
  AREA_FULL: (told) => text('areaFull', told),
  SEAT_LEFT_ALONE: (told) => text('leftAlone', told),
};

/** These name as their object how many places somebody may have. */
const MOST = new Set(['TOKEN_HOLDS_TOO_MUCH', 'PURCHASE_LIMIT_EXCEEDED']);

/** What a buyer is told otherwise. @type {Record<string, () => string>} */
const WORDS = {
  NO_BEST_AVAILABLE: () => text('noBest'),
  NOT_HELD_BY_TOKEN: () => text('notHeld'),
  TOKEN_EXPIRED: () => text('timeOver'),
  TOKEN_EXTENSIONS_USED_UP: () => text('noMoreTime'),
  TOKEN_LIFE_USED_UP: () => text('noMoreTime'),
  TOKEN_ORDERS_USED_UP: () => text('tokenUsedUp'),
  HOLD_TOKEN_INVALID: () => text('tokenUsedUp'),
  TOKEN_OF_ANOTHER_WORKSPACE: () => text('tokenUsedUp'),
  NOT_ON_SALE_YET: () => text('notOnSaleYet'),
  PRESALE_CODE_NEEDED: () => text('codeNeeded'),
  CODE_UNKNOWN: () => text('codeUnknown'),
  CODE_NOT_YET: () => text('codeNotYet'),
  CODE_ENDED: () => text('codeEnded'),
  CODE_USED_UP: () => text('codeUsedUp'),
  CODE_FOR_FEWER_TICKETS: () => text('codeForFewer'),
  TICKET_TYPE_NEEDS_CODE: () => text('typeNeedsCode'),
  SALE_PAUSED: () => text('salePaused'),
  SALE_STOPPED: () => text('salePaused'),
  SALE_CLOSED: () => text('saleClosed'),
  ONLINE_BOOKING_CLOSED: () => text('bookingClosed'),
  TICKET_TYPE_SOLD_OUT: () => text('tierGone'),
  TICKET_TYPE_NOT_ON_SALE: () => text('tierGone'),
  CHECKOUT_INCOMPLETE: () => text('checkoutIncomplete'),
  EVENT_FENCED: () => text('saleStopped'),
  EVENT_UNKNOWN: () => text('noSuchEvent'),
  ROOM_FIRST: () => text('roomFirst'),
  ORDER_STILL_OPEN: () => text('payFirst'),
  ORDER_ENDED: () => text('orderEnded'),
  ORDER_ENDS_SOON: () => text('endsSoon'),
  ORDER_UNKNOWN: () => text('orderUnknown'),
  PROVIDER_REFUSES: () => text('providerRefuses'),
  PROVIDER_SILENT: () => text('providerSilent'),
  PAYMENT_LINE_TOO_LONG: () => text('payLineTooLong'),
  NO_PAYMENT_PROVIDER: () => text('noProvider'),
  BUYER_SIGNATURE_INVALID: () => text('buyerUnknown'),
  OUTCOME_UNKNOWN: () => text('outcomeUnknown'),
};

/** What is refused only because there is much to do. */
const BUSY = new Set([429, 502, 503, 504]);

/**
 * The places that a refusal names, by their numbers in the chart.
 * @param {any} error a Refusal
 * @param {any} chart
 * @returns {number[]}
 */
export function placesOf(error, chart) {
  return MOST.has(error.code) ? []
    : error.objects.map((/** @type {any} */ found) => chart.indexOf(found.label ?? found))
      .filter((/** @type {number} */ object) => object >= 0);
}

/**
 * What a buyer is told of a refusal; in the API's own English where there are no words for it.
 * @param {any} error a Refusal
 * @param {any} shop
 * @returns {string}
 */
export function wordsOf(error, shop) {
  const { status, code } = error;
  if (status === 0) {
    return text('unreachable');
  }
  if (error.ofPaymentMethod) {
    return text('methodUnavailable');
  }
  if (error.ofCodes) {
    return text('codeWait');
  }
  if (code === 'VALUE_INVALID' && /^(\/buyer)?\/(name|mail)$/.test(error.pointer)) {
    return text('buyerInvalid');
  }
  if (MOST.has(code) && Number(error.objects[0]) > 0) {
    return text('mostPlaces', { count: Number(error.objects[0]) });
  }
  const objects = placesOf(error, shop.chart);
  if (OF_PLACES[code] && objects.length > 0) {
    return OF_PLACES[code]({ places: namesOf(shop.chart, objects), count: objects.length });
  }
  return WORDS[code]?.() ?? (BUSY.has(status) ? text('busy') : error.message);
}
