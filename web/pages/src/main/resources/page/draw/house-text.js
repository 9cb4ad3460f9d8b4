// @ts-check

/** @typedef {import('./house-model.js').House} House */
/** @typedef {import('./house-model.js').Thing} Thing */

/** @type {WeakMap<object, string>} */
const written = new WeakMap();

/**
 * A house as JSON. What did not change is not written anew: of a large house little is left to do after each step.
 * @param {House} house
 */
export function textOfHouse({ floors, ...house }) {
  const all = floors.map(({ things, ...floor }) => joined(floor, 'things', `[${things.map(textOfThing).join(',')}]`));
  return joined(house, 'floors', `[${all.join(',')}]`);
}

/** @param {Thing} thing */
function textOfThing({ rows, ...thing }) {
  return rows ? joined(thing, 'rows', `[${rows.map(textOfRow).join(',')}]`) : JSON.stringify(thing);
}

/** @param {import('./house-model.js').Row} row */
function textOfRow(row) {
  let text = written.get(row);
  if (text === undefined) {
    text = JSON.stringify(row);
    written.set(row, text);
  }
  return text;
}

/** @type {(fields: object, name: string, value: string) => string} */
function joined(fields, name, value) {
  const own = JSON.stringify(fields).slice(1, -1);
  return `{${own}${own ? ',' : ''}"${name}":${value}}`;
}
