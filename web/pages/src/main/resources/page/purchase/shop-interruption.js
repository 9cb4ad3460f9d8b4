// @ts-check
import { dropEntry } from './room-entry.js';
import { textsOf } from './texts.js';

const text = textsOf('map');

/**
 * What a buyer has lost because its hold token or key was withdrawn, as when the owner ends the old signing keys: the `places`
 * of a basket or an order, the reference of the `unpaid` order, and that of a `paid` one, whose link has been replaced.
 * @typedef {{places?: boolean, unpaid?: string, paid?: string}} Interruption
 * @typedef {import('./shop.js').Shop} Shop
 */

/** Drops a basket whose token is no longer accepted. Its places stay held at the node until their time is up. @param {Shop} shop */
export function dropBasket(shop) {
  const { till } = shop;
  // An order has a key of its own, which outlasts the token after a restore without the sealing keys.
  if (!till.open && !till.unseen.order) {
    dropPlaces(shop, {});
  }
}

/**
 * Reports an order that the till has dropped.
 * @param {Shop} shop
 * @param {string} order its reference
 * @param {boolean} paid whether the page has seen it paid
 */
export function reportWithdrawn(shop, order, paid) {
  if (paid) {
    report(shop, { paid: order });
  } else {
    dropPlaces(shop, { unpaid: order });
  }
}

/** @param {Shop} shop @param {Interruption} lost */
function dropPlaces(shop, lost) {
  const places = new Map(shop.held);
  dropEntry(shop.event);
  shop.inside.end();
  shop.lease.forget();
  report(shop, { ...lost, places: true });
  if (places.size > 0) {
    // A shop's own page that has given the token must get a new one.
    shop.fire('lapsed', places);
  }
}

/** @param {Shop} shop @param {Interruption} lost */
function report(shop, lost) {
  shop.interruption = { ...shop.interruption, ...lost };
  shop.offer = null;
  shop.say(explain(shop).join(' '), 'warn');
  shop.changed();
}

/**
 * The paragraphs that explain an interruption. The page cannot learn any more whether a payment has gone through.
 * @param {Shop} shop
 */
export function explain({ interruption, mails }) {
  const { places, unpaid, paid } = interruption ?? {};
  return [
    places ? text('interrupted') : '',
    unpaid ? text(mails ? 'interruptedPaidMail' : 'interruptedPaidAsk', { order: unpaid }) : '',
    paid ? text(mails ? 'orderReplacedMail' : 'orderReplacedAsk', { order: paid }) : '',
  ].filter(Boolean);
}
