// @ts-check
import { dropTogether } from './companions.js';
import { neighbours } from './map-neighbours.js';
import { namesOf } from './map-words.js';
import { textsOf } from './texts.js';

const text = textsOf('map');

/**
 * What a shop's visitor is offered for chosen seats that have just gone to somebody else: to `take` others, and `drop` some.
 * @typedef {{gone: number[], take: number[], drop: number[], hold: boolean}} Offer
 * @typedef {{places: Map<number, number>, types: Map<number, string[]>}} Lapsed
 * @typedef {import('./shop.js').Shop} Shop
 */

/**
 * Offers other seats for those that went, and says so.
 *
 * @param {Shop} shop
 * @param {number[]} gone objects that are chosen no more
 * @param {boolean} holding whether they were about to be held: taking the offer holds the others at once
 */
export function offerOthers(shop, gone, holding) {
  const found = neighbours(shop.chart, gone, shop.selected, shop.isFree);
  gone.forEach((object) => dropTogether(shop, object));
  shop.offer = found && { ...found, gone, hold: holding };
  const told = { count: gone.length, gone: namesOf(shop.chart, gone), other: found ? namesOf(shop.chart, found.take) : '' };
  const said = found ? text('goneInstead', told) : text('gone', told);
  shop.say(said, 'warn');
  shop.tell();
  shop.fire('gone', { gone, offer: found?.take ?? [], text: said });
}

/** Takes the offer: chooses the other seats, or holds them when that was under way. @param {Shop} shop */
export async function takeOffered(shop) {
  const { offer } = shop;
  if (!offer || shop.busy) {
    return;
  }
  shop.offer = null;
  offer.drop.forEach((object) => shop.selected.delete(object));
  offer.take.forEach((object) => shop.selected.set(object, 1));
  shop.tell();
  if (offer.hold) {
    await shop.hold();
  }
}

/**
 * @param {Shop} shop
 * @returns {Lapsed}
 */
export function heldNow({ held, basket }) {
  return { places: new Map(held), types: new Map(basket.types) };
}

/**
 * Says that the time is over, and remembers for which places.
 * @param {Shop} shop
 * @param {Lapsed} lapsed
 */
export function tellLapsed(shop, lapsed) {
  shop.lapsed = lapsed;
  shop.say(text('timeOver'), 'warn');
  shop.fire('lapsed', lapsed.places);
}

/** Holds again what was held; for what has gone meanwhile, others are offered. @param {Shop} shop */
export async function takeAgain(shop) {
  const { lapsed } = shop;
  if (!lapsed || shop.busy) {
    return;
  }
  shop.lapsed = null;
  lapsed.places.forEach((quantity, object) => shop.selected.set(object, quantity));
  lapsed.types.forEach((types, object) => shop.basket.types.set(object, types));
  await shop.hold();
}
