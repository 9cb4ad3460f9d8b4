// @ts-check
import { MAX_CURVE, isAsPlanned, rowsOf, wholePlan } from './block-plan.js';
import { aislesForSeats } from './plan-aisles.js';

/** The handles that resize and curve a block. All points are in the block's own coordinates. */

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Point} Point */
/** @typedef {import('./block-plan.js').BlockPlan} BlockPlan */
/** @typedef {'seats' | 'rows' | 'curve'} BlockHandle */

/** From the centre of a seat to its handle, clear of the row's name. */
const MARGIN = 60;

/**
 * A block that was imported or edited seat by seat has no handles, because they would regenerate its seats.
 * @param {Thing} block
 * @returns {{kind: BlockHandle, point: Point}[]}
 */
export function blockHandles({ plan, rows = [] }) {
  const ends = rows.flatMap(({ seats }) => seats.at(plan?.mirrored ? 0 : -1) ?? []);
  if (!plan || ends.length === 0 || !isAsPlanned(plan, rows)) {
    return [];
  }
  const [above, below] = [ends[Math.floor((ends.length - 1) / 2)], ends[Math.floor(ends.length / 2)]];
  return [
    { kind: 'seats', point: [(above.x + below.x) / 2 + MARGIN, (above.y + below.y) / 2] },
    { kind: 'rows', point: [0, (rows.length - 1) * wholePlan(plan).rowGap + MARGIN] },
    { kind: 'curve', point: [ends[0].x, ends[0].y - MARGIN] },
  ];
}

/**
 * Starts a drag.
 * @param {Thing} block
 * @param {BlockHandle} kind
 * @returns {(dx: number, dy: number) => Thing} the block with its handle moved so far
 */
export function dragBlockHandle(block, kind) {
  const start = wholePlan(block.plan);
  let latest = block;
  return (dx, dy) => {
    const plan = wholePlan({ ...start, ...changeOf(start, kind, dx, dy) });
    // Most pointer moves change nothing, and new rows have to be measured and painted again.
    if (plan[kind] !== wholePlan(latest.plan)[kind]) {
      latest = { ...block, plan, rows: rowsOf(plan) };
    }
    return latest;
  };
}

/**
 * @param {BlockPlan} plan
 * @param {BlockHandle} kind
 * @param {number} dx
 * @param {number} dy
 * @returns {Partial<BlockPlan>}
 */
function changeOf(plan, kind, dx, dy) {
  if (kind === 'rows') {
    return { rows: plan.rows + dy / plan.rowGap };
  }
  if (kind === 'seats') {
    // The block grows on both sides, so that it stays centred on the stage.
    const { seats } = wholePlan({ seats: plan.seats + (2 * dx) / plan.seatGap });
    return { seats, aisles: aislesForSeats(plan, seats), lastSeats: plan.lastSeats && plan.lastSeats + seats - plan.seats };
  }
  // The ends of a shallow arc rise by an eighth of its length per radian.
  const degrees = ((-8 * dy) / (plan.seats * plan.seatGap)) * (180 / Math.PI);
  return { curve: Math.min(Math.max(MAX_CURVE, plan.curve), plan.curve + 2 * Math.round(degrees / 2)) };
}
