import { chooseTogether } from './companions.js';
import { AREA } from './map-chart.js';
import { namesOf } from './map-words.js';
import { textsOf } from './texts.js';
import { addTyped } from './type-choice.js';

const text = textsOf('map');

/** What happens when a visitor who may choose points at an object, and the page has nothing against it. */
export function choose(map, object) {
  const { shop, chart } = map;
  const place = namesOf(chart, [object]);
  if (shop.held.has(object) || shop.booked.has(object)) {
    shop.say(shop.held.has(object) ? text('placeHeldForYou', { place }) : text('placeYours', { place }), 'good');
  } else if (shop.shut) {
    shop.say(shop.shut, '');
  } else if (chart.kind[object] === AREA && shop.selected.has(object)) {
    addTyped(map, object, () => shop.setQuantity(object, shop.selected.get(object) + 1));
  } else if (shop.selected.has(object)) {
    chooseTogether(map, object);
  } else if (map.isFree(object)) {
    addTyped(map, object, () => chooseTogether(map, object));
  } else {
    shop.say(text('placeIs', { place, status: map.describe(object).status }), '');
  }
}
