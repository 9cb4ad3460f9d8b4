// @ts-check
import { AREA } from './map-chart.js';
import { namesOf } from './map-words.js';
import { placesOf, wordsOf } from './refusal-words.js';
import { dropEntry } from './room-entry.js';
import { Refusal } from './shop-desk.js';
import { dropBasket } from './shop-interruption.js';
import { textsOf } from './texts.js';

const text = textsOf('map');

/** @typedef {import('./shop.js').Shop} Shop */

/** Refusals of a code that is good for nothing now: the buyer can go on without it. */
const CODE_GONE = new Set(['CODE_UNKNOWN', 'CODE_NOT_YET', 'CODE_ENDED', 'CODE_USED_UP', 'TICKET_TYPE_NEEDS_CODE']);

/** The prices that the page shows are out of date. */
const TIER_GONE = new Set(['TICKET_TYPE_SOLD_OUT', 'TICKET_TYPE_NOT_ON_SALE']);

/** What a refusal changes for a shop's visitor, and how it is told. @param {Shop} shop @param {unknown} error */
export async function refused(shop, error) {
  if (!(error instanceof Refusal)) {
    throw error;
  }
  const { order } = shop.till;
  if (error.ofOrderKey && order) {
    shop.till.dropWithdrawn(order);
    return;
  }
  if (error.ofHoldToken && shop.held.size > 0 && !shop.till.open) {
    dropBasket(shop);
    return;
  }
  if (error.ofHoldToken) {
    dropEntry(shop.event);
    shop.inside.end();
  }
  if (error.code === 'TOKEN_EXPIRED') {
    dropEntry(shop.event);
    shop.expired();
  }
  if (error.code === 'ROOM_FIRST' && shop.held.size === 0) {
    shop.terms.useCode('');
    shop.lease.forget();
    dropEntry(shop.event);
    shop.fire('room');
    return;
  }
  shop.closed ||= error.code === 'ONLINE_BOOKING_CLOSED';
  if (TIER_GONE.has(error.code)) {
    shop.say(wordsOf(error, shop), 'warn');
    await shop.priceWatch.refresh();
    await shop.code.again();
  } else if (CODE_GONE.has(error.code)) {
    shop.code.drop();
    shop.say(wordsOf(error, shop), 'warn');
  } else if (error.code === 'PRESALE_CODE_NEEDED' && shop.terms.presaleCode) {
    shop.terms.useCode('');
    shop.say(text('codeOpensNothing'), 'warn');
  } else if (error.pointer === '/card/methods') {
    shop.say(wordsOf(error, shop), 'warn');
    await shop.till.ways.learnRemainingMethods(shop.desk);
  } else if (error.code === 'CHECKOUT_INCOMPLETE' || error.pointer.includes('/answers') || error.ofPaymentMethod) {
    // The organiser may have changed the form since it was read.
    shop.say(wordsOf(error, shop), 'warn');
    await shop.till.ways.learn(shop.desk);
  } else if (error.code === 'NOT_HELD_BY_TOKEN') {
    await lostHeld(shop, error);
  } else if (error.unknown && shop.lease.token && !shop.till.ordering) {
    await lookAtHeld(shop, error);
  } else {
    lostChosen(shop, error);
  }
}

/**
 * Nobody knows whether it was done: what is held tells, before the map takes the visitor's seats for somebody else's.
 * @param {Shop} shop
 * @param {Refusal} error
 */
async function lookAtHeld(shop, error) {
  const before = new Map(shop.held);
  shop.say(wordsOf(error, shop), 'warn');
  await shop.lease.recall();
  shop.took(before);
}

/**
 * Something that was held is not any more, perhaps by the box office's doing: the rest still is.
 * @param {Shop} shop
 * @param {Refusal} error
 */
async function lostHeld(shop, error) {
  const before = new Map(shop.held);
  await shop.lease.recall();
  const gone = [...before].filter(([object, quantity]) => (shop.held.get(object) ?? 0) < quantity);
  const places = namesOf(shop.chart, gone.map(([object]) => object));
  const said = shop.held.size > 0 ? text('lostSome', { places }) : text('lostAll', { places });
  shop.say(gone.length > 0 ? said : wordsOf(error, shop), 'warn');
}

/** What was chosen and cannot be had is chosen no more. @param {Shop} shop @param {Refusal} error */
function lostChosen(shop, error) {
  const gone = placesOf(error, shop.chart).filter((object) => shop.selected.has(object));
  const kept = error.code === 'CHANNEL_NOT_ALLOWED';
  if (!kept && gone.length > 0 && gone.every((object) => shop.chart.kind[object] !== AREA)) {
    shop.lost(gone, true);
    return;
  }
  gone.forEach((object) => shop.selected.delete(object));
  if (kept) {
    shop.keptSeats.ask();
  }
  shop.say(wordsOf(error, shop), 'warn');
}
