// @ts-check
import { rowsOf, wholePlan } from './block-plan.js';
import { tableOf } from './table-plan.js';

/** A whole house of a few choices, as a drawing. Lengths are centimetres; the front row is at y = 0, the stage above it. */

/** @typedef {import('./block-plan.js').BlockPlan} BlockPlan */
/** @typedef {{type: string, x: number, y: number} & Record<string, any>} Thing */
/** @typedef {{key: string, name: string, color: string}} Category */
/** @typedef {{seatkeeperDrawing: 1, name: string, categories: Category[], floors: {name: string, things: Thing[]}[]}} Drawing */

/**
 * @typedef {object} HousePlan
 * @property {string} name
 * @property {'theatre' | 'hall' | 'tables' | 'standing'} room
 * @property {Partial<BlockPlan>} block the seats in rows
 * @property {number} levels how many price levels the rows or tables have, 1 to 3
 * @property {number} standing people who stand
 * @property {number} balconyRows
 * @property {number} boxes with four seats each, on each side
 * @property {number} tables
 * @property {number} chairs at each table
 */

/** @type {Readonly<HousePlan>} */
export const FIRST_HOUSE = Object.freeze({
  name: '',
  room: 'theatre',
  block: { rows: 12, seats: 20, aisles: [{ after: 10, width: 120 }] },
  levels: 3,
  standing: 0,
  balconyRows: 0,
  boxes: 0,
  tables: 20,
  chairs: 8,
});

/** What stands in the drawing, in the organiser's language. */
export const NAMES = /** @type {const} */ (['stage', 'floor', 'front', 'middle', 'back', 'seats', 'balcony', 'box', 'boxes', 'standing', 'stalls', 'table']);

const COLORS = { front: '#f5b84c', middle: '#3fb6c9', back: '#7c86f0', seats: '#3fb6c9', balcony: '#58c48d', boxes: '#f0718a', standing: '#c58af0' };
const LEVELS = [['seats'], ['front', 'back'], ['front', 'middle', 'back']];
const THEATRE_CURVE = 42;
const STAGE_HEIGHT = 350;
const STAGE_GAP = 150;
const BALCONY_GAP = 260;
const BOX_GAP = 170;
const BOX_STEP = 190;
const BOX_SEAT = 60;
const TABLE_GAP = 110;
/** People who stand closely; the room that they get on the drawing. */
const PEOPLE_PER_SQUARE_METRE = 3;
const STANDING_WIDTH = 1200;

/**
 * @param {HousePlan} plan
 * @param {Record<typeof NAMES[number], string>} names
 * @returns {Drawing}
 */
export function drawingOf(plan, names) {
  const things = [...main(plan, names)];
  const seated = extentOf(things);
  if (plan.boxes > 0 && inRows(plan)) {
    things.push(...boxes(plan, names, seated));
  }
  if (plan.balconyRows > 0 && plan.room !== 'tables') {
    things.push(balcony(plan, names, seated));
  }
  let top = seated.top - STAGE_GAP;
  if (plan.standing > 0 && plan.room !== 'standing') {
    const area = standing(plan.standing, names, Math.max(600, (seated.right - seated.left) * 0.8));
    things.push({ ...area, y: top - heightOf(area) });
    top -= heightOf(area) + STAGE_GAP / 2;
  }
  const half = Math.max(300, Math.min(900, (seated.right - seated.left) * 0.36));
  const stage = { type: 'shape', kind: 'stage', text: names.stage, x: 0, y: top - STAGE_HEIGHT, outline: rectangle(half, STAGE_HEIGHT) };
  return {
    seatkeeperDrawing: 1,
    name: plan.name.trim(),
    categories: categoriesOf(things, names),
    floors: [{ name: names.floor, things: [stage, ...things].map((thing, at) => ({ id: `t${at + 1}`, ...thing })) }],
  };
}

/** @param {HousePlan} plan */
const inRows = ({ room }) => room === 'theatre' || room === 'hall';

/**
 * @param {HousePlan} plan
 * @param {Record<string, string>} names
 * @returns {Thing[]}
 */
function main(plan, names) {
  if (plan.room === 'standing') {
    return [standing(plan.standing || 300, names, STANDING_WIDTH)];
  }
  if (plan.room === 'tables') {
    return tables(plan, names);
  }
  return [block(levelled(blockOf(plan), plan.levels), 0, plan.balconyRows > 0 ? names.stalls : '')];
}

/**
 * The rows' plan: in a theatre they go around the stage.
 * @param {HousePlan} plan
 * @returns {BlockPlan}
 */
export function blockOf({ room, block: some }) {
  return wholePlan({ ...some, curve: some.curve ?? (room === 'theatre' ? THEATRE_CURVE : 0) });
}

/**
 * Gives the rows their price levels: as exceptions, which a changed plan keeps.
 * @param {BlockPlan} plan
 * @param {number} levels
 */
function levelled(plan, levels) {
  const keys = LEVELS[Math.min(levels, plan.rows, LEVELS.length) - 1];
  const each = Array.from({ length: plan.rows }, (_, row) => ({ row: row + 1, category: keys[Math.floor((row * keys.length) / plan.rows)] }))
    .filter(({ category }) => category !== keys[0]);
  const exceptions = [
    ...plan.exceptions.filter(({ seat }) => seat !== undefined),
    ...each.map((level) => ({ ...plan.exceptions.find(({ row, seat }) => row === level.row && seat === undefined), ...level })),
    ...plan.exceptions.filter(({ row, seat }) => seat === undefined && !each.some((level) => level.row === row)),
  ];
  return { plan: { ...plan, exceptions }, category: keys[0] };
}

/**
 * @param {{plan: BlockPlan, category: string}} levels
 * @param {number} y
 * @param {string} section
 * @returns {Thing}
 */
function block({ plan, category }, y, section) {
  return { type: 'block', x: 0, y, ...(section ? { section } : {}), category, plan, rows: rowsOf(plan) };
}

/**
 * @param {HousePlan} plan
 * @param {Record<string, string>} names
 * @param {Extent} seated
 */
function balcony(plan, names, seated) {
  const { rows, curve, ...stalls } = blockOf(plan);
  const y = Math.max(...(inRows(plan) ? [(rows - 1) * stalls.rowGap] : []), seated.bottom) + BALCONY_GAP;
  // Around the same centre as the stalls.
  const radius = curve > 0 ? (stalls.seats * stalls.seatGap * 180) / (Math.PI * curve) : Infinity;
  const around = { ...stalls, rows: plan.balconyRows, wheelchairs: 0, skipped: [], exceptions: [], curve: Math.round((curve * radius) / (radius + y)) || 0 };
  return block({ plan: around, category: 'balcony' }, y, names.balcony);
}

/**
 * @param {HousePlan} plan
 * @param {Record<string, string>} names
 * @param {Extent} seated
 * @returns {Thing[]}
 */
function boxes(plan, names, seated) {
  return [-1, 1].flatMap((side, at) => Array.from({ length: plan.boxes }, (_, box) => ({
    type: 'block',
    x: side < 0 ? seated.left - BOX_GAP : seated.right + BOX_GAP,
    y: seated.top + BOX_SEAT + box * BOX_STEP,
    section: `${names.box} ${at * plan.boxes + box + 1}`,
    category: 'boxes',
    rows: [{ name: '', seats: [0, 1, 2, 3].map((seat) => ({ name: String(seat + 1), x: (seat % 2 ? 0.5 : -0.5) * BOX_SEAT, y: (seat > 1 ? 0.5 : -0.5) * BOX_SEAT })) }],
  })));
}

/**
 * @param {HousePlan} plan
 * @param {Record<string, string>} names
 * @returns {Thing[]}
 */
function tables({ tables: count, chairs, levels }, names) {
  const table = tableOf({ chairs });
  const step = table.width + 2 * TABLE_GAP;
  const across = Math.max(1, Math.ceil(Math.sqrt(count * 1.5)));
  const rows = Math.ceil(count / across);
  const keys = LEVELS[Math.min(levels, rows, LEVELS.length) - 1];
  return Array.from({ length: count }, (_, at) => {
    const row = Math.floor(at / across);
    const inRow = Math.min(across, count - row * across);
    return { type: 'table', name: `${names.table} ${at + 1}`, category: keys[Math.floor((row * keys.length) / rows)],
      x: ((at % across) - (inRow - 1) / 2) * step, y: row * step, plan: { chairs }, ...table };
  });
}

/**
 * @param {number} capacity
 * @param {Record<string, string>} names
 * @param {number} width
 * @returns {Thing}
 */
function standing(capacity, names, width) {
  const height = Math.round(Math.min(1200, Math.max(250, (capacity / PEOPLE_PER_SQUARE_METRE) * (10_000 / width))));
  return { type: 'area', name: names.standing, category: 'standing', capacity, x: 0, y: 0, outline: rectangle(Math.round(width / 2), height) };
}

/**
 * @param {number} half
 * @param {number} height
 */
const rectangle = (half, height) => [[-half, 0], [half, 0], [half, height], [-half, height]].map(([x, y]) => [Math.round(x), y]);

/** @param {Thing} area */
const heightOf = (area) => area.outline[2][1];

/** @typedef {{left: number, right: number, top: number, bottom: number}} Extent */

/**
 * @param {Thing[]} things
 * @returns {Extent}
 */
function extentOf(things) {
  const points = things.flatMap(({ x, y, rows, seats, outline }) => [
    ...(rows ?? []).flatMap((/** @type {{seats: {x: number, y: number}[]}} */ row) => row.seats),
    ...(seats ?? []),
    ...(outline ?? []).map((/** @type {number[]} */ corner) => ({ x: corner[0], y: corner[1] })),
  ].map((point) => ({ x: x + point.x, y: y + point.y })));
  const xs = points.map(({ x }) => x);
  const ys = points.map(({ y }) => y);
  return { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) };
}

/**
 * Those that something has, in the order in which the choices name them.
 * @param {Thing[]} things
 * @param {Record<string, string>} names
 * @returns {Category[]}
 */
function categoriesOf(things, names) {
  const used = new Set(things.flatMap(({ category, rows }) => [category,
    ...(rows ?? []).flatMap((/** @type {{seats: {category?: string}[]}} */ row) => row.seats.map((seat) => seat.category))]));
  return Object.entries(COLORS).filter(([key]) => used.has(key)).map(([key, color]) => ({ key, name: names[key], color }));
}
