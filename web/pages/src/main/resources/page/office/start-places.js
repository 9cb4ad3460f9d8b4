// @ts-check

/**
 * How many places each category of a drawing has, by its key. What is sold as a whole is one.
 * @param {{floors: {things: any[]}[]}} drawing
 */
export function placesIn({ floors }) {
  /** @type {Map<string, number>} */
  const places = new Map();
  const add = (/** @type {string} */ category, count = 1) => places.set(category, (places.get(category) ?? 0) + count);
  for (const thing of floors.flatMap(({ things }) => things)) {
    const rows = thing.rows ?? (thing.seats && !thing.whole ? [thing] : []);
    for (const seat of rows.flatMap((/** @type {{seats: any[]}} */ row) => row.seats)) {
      add(seat.category ?? thing.category);
    }
    if (thing.type === 'area') {
      add(thing.category, thing.capacity);
    } else if (thing.type === 'booth' || (thing.type === 'table' && thing.whole)) {
      add(thing.category);
    }
  }
  return places;
}
