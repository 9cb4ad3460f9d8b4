// @ts-check
import { text } from './draw-words.js';
import { FIRST_PLAN, rowsOf } from './block-plan.js';
import { renamed } from './house-copies.js';
import { newId } from './house-model.js';
import { FIRST_TABLE, tableOf } from './table-plan.js';

/** @typedef {import('./house-model.js').Thing} Thing */

/**
 * The thing that a tool makes, under a name that nothing has yet.
 * @param {import('./drawing-state.js').DrawingState} state
 * @param {number} x
 * @param {number} y
 * @returns {Thing}
 */
export function newThing({ tool, house }, x, y) {
  const { type, ...fields } = fieldsOf(tool);
  const category = house.categories[0]?.key ?? '';
  const sold = type !== 'shape' && type !== 'text';
  const thing = { type, id: newId(), x, y, ...(sold && { category }), ...fields };
  const taken = new Set(house.floors.flatMap(({ things }) => things).map((one) => `${one.section ?? ''}\n${one.type === 'block' ? '' : one.name ?? ''}`));
  return renamed(thing, taken);
}

/**
 * @param {import('./drawing-state.js').Tool} tool
 * @returns {Omit<Thing, 'id' | 'x' | 'y'>}
 */
function fieldsOf(tool) {
  switch (tool) {
    case 'block':
      return { type: 'block', section: text('firstSection'), rows: /** @type {any} */ (rowsOf(FIRST_PLAN)), plan: { ...FIRST_PLAN } };
    case 'round':
    case 'long':
      return { type: 'table', name: `${text('firstTable')} 1`, ...plannedTable({ ...FIRST_TABLE, shape: tool }) };
    case 'booth':
      return { type: 'booth', name: `${text('firstBooth')} 1`, width: 200, height: 160 };
    case 'area':
      return { type: 'area', name: text('firstArea'), capacity: 100 };
    case 'stage':
      return { type: 'shape', kind: 'stage', text: text('stage') };
    case 'wall':
      return { type: 'shape', kind: 'wall' };
    default:
      return { type: 'text', text: text('firstText'), size: 60 };
  }
}

/**
 * What a table is by its plan.
 * @param {import('./table-plan.js').TablePlan} plan
 * @returns {Partial<Thing>}
 */
export const plannedTable = (plan) => ({ ...tableOf(plan), plan: { ...plan } });

/**
 * How a table is made; one that came without a plan becomes as large as its chairs need.
 * @param {Thing} table
 * @returns {import('./table-plan.js').TablePlan}
 */
export const planOfTable = ({ shape = 'round', seats = [], plan }) => ({ ...FIRST_TABLE, shape, chairs: seats.length, ...plan });
