// @ts-check
import { addCopies, excerptOf, keepCopied, lastCopied, withCategoriesOf } from './house-copies.js';
import { hasCorners, moveCorners, partsOf, removeCorners } from './house-corners.js';
import { changeThings, group, groupOf, mirrored, moved, painted, pivotOf, remove, turned, withThings } from './house-edits.js';
import { boxAround, onFloor } from './house-figure.js';
import { HouseHistory } from './house-history.js';
import { changeSeats, moveSeats, removeSeats } from './house-seats.js';

/** @typedef {import('./house-model.js').House} House */
/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-faults.js').Fault} Fault */
/** @typedef {'choose' | 'block' | 'round' | 'long' | 'booth' | 'area' | 'stage' | 'wall' | 'text' | 'best' | 'measure' | 'picture'} Tool */

/**
 * What somebody is drawing: the house with its past, what is chosen, and what the next click does. It tells `change`
 * when any of it is otherwise, and `edit` when the house is.
 */
export class DrawingState extends EventTarget {
  /** @param {House} house */
  constructor(house) {
    super();
    this.history = new HouseHistory(house);
    this.floor = 0;
    /** @type {ReadonlySet<string>} */
    this.chosen = new Set();
    /** The thing whose single seats or corners are being changed; empty for none. */
    this.opened = '';
    /** Those of its seats or corners that are chosen. @type {ReadonlySet<number>} */
    this.seats = new Set();
    /** @type {Tool} */
    this.tool = 'choose';
    /** @type {Fault[]} */
    this.faults = [];
    /** What was copied here last. @type {House | null} */
    this.copied = null;
  }

  get house() {
    return this.history.house;
  }

  get things() {
    return this.house.floors[this.floor].things;
  }

  get chosenThings() {
    return this.things.filter(({ id }) => this.chosen.has(id));
  }

  get openedThing() {
    return this.things.find(({ id }) => id === this.opened);
  }

  tell(name = 'change') {
    this.dispatchEvent(new Event(name));
  }

  /**
   * Takes the next state of the house.
   * @param {House} house
   * @param {string} [what] tells edits that are undone as one
   */
  edit(house, what) {
    if (house !== this.house) {
      this.history.add(house, what);
      this.edited();
    }
  }

  edited() {
    this.floor = Math.min(this.floor, this.house.floors.length - 1);
    const there = new Set(this.things.map(({ id }) => id));
    this.chosen = new Set([...this.chosen].filter((id) => there.has(id)));
    this.opened = there.has(this.opened) ? this.opened : '';
    const count = this.openedThing ? partsOf(this.openedThing).length : 0;
    this.seats = new Set([...this.seats].filter((at) => at < count));
    this.tell('edit');
    this.tell();
  }

  undo() {
    if (this.history.canUndo) {
      this.history.undo();
      this.edited();
    }
  }

  redo() {
    if (this.history.canRedo) {
      this.history.redo();
      this.edited();
    }
  }

  /**
   * Chooses things with all that is grouped with them.
   * @param {Iterable<string>} ids
   * @param {boolean} more whether others stay chosen; what is chosen already is then let go
   */
  choose(ids, more = false) {
    const whole = [...ids].flatMap((id) => groupOf(this.house, id) ?? [id]);
    const chosen = new Set(more ? this.chosen : []);
    const all = more && whole.every((id) => chosen.has(id));
    whole.forEach((id) => (all ? chosen.delete(id) : chosen.add(id)));
    this.chosen = chosen;
    this.close(false);
    this.tell();
  }

  chooseAll() {
    if (this.openedThing) {
      this.chooseSeats(partsOf(this.openedThing).map((_, at) => at));
    } else {
      this.choose(this.things.map(({ id }) => id));
    }
  }

  /** What is chosen at once: single things, and groups. */
  parties() {
    const seen = new Set();
    return this.things.flatMap(({ id }) => {
      const party = seen.has(id) ? [] : groupOf(this.house, id) ?? [id];
      party.forEach((one) => seen.add(one));
      return party.length > 0 ? [party] : [];
    });
  }

  /**
   * Chooses the thing or group before or after the one that is chosen.
   * @param {number} step
   * @returns {boolean} false where there is none
   */
  chooseNext(step) {
    const opened = this.openedThing;
    if (opened) {
      const { length } = partsOf(opened);
      const at = this.seats.size === 0 ? (step > 0 ? 0 : length - 1) : (step > 0 ? Math.max(...this.seats) : Math.min(...this.seats)) + step;
      const there = at >= 0 && at < length;
      this.chooseSeats(there ? [at] : []);
      return there;
    }
    const parties = this.parties();
    const places = parties.flatMap((ids, at) => (ids.some((id) => this.chosen.has(id)) ? [at] : []));
    const next = parties[places.length === 0 ? (step > 0 ? 0 : parties.length - 1) : (step > 0 ? Math.max(...places) : Math.min(...places)) + step];
    this.chosen = new Set(next ?? []);
    this.tell();
    return next !== undefined;
  }

  /**
   * @param {Iterable<number>} seats
   * @param {boolean} more
   */
  chooseSeats(seats, more = false) {
    const list = [...seats];
    const chosen = new Set(more ? this.seats : []);
    const all = more && list.every((at) => chosen.has(at));
    list.forEach((at) => (all ? chosen.delete(at) : chosen.add(at)));
    this.seats = chosen;
    this.tell();
  }

  /**
   * Shows a thing's single seats, or its corners.
   * @param {string} id
   * @param {boolean} more whether those that are chosen stay so
   */
  open(id, more = false) {
    const thing = this.things.find((one) => one.id === id);
    if (thing && (thing.type === 'block' || thing.type === 'table' || hasCorners(thing))) {
      this.chosen = new Set([id]);
      this.opened = id;
      this.seats = new Set(more ? this.seats : []);
      this.tell();
    }
  }

  close(tells = true) {
    this.opened = '';
    this.seats = new Set();
    if (tells) {
      this.tell();
    }
  }

  /** @param {number} floor */
  goTo(floor) {
    this.floor = floor;
    this.choose([]);
  }

  /** @param {Tool} tool */
  take(tool) {
    this.tool = tool;
    this.close();
  }

  /**
   * Changes what is chosen.
   * @param {(thing: Thing) => Thing} change
   * @param {string} [what]
   */
  change(change, what) {
    if (this.chosen.size > 0) {
      this.edit(changeThings(this.house, this.floor, this.chosen, change), what && `${what} ${[...this.chosen]}`);
    }
  }

  /**
   * Moves what is chosen: seats where a thing is open, else things.
   * @param {number} dx
   * @param {number} dy
   * @param {string} [what]
   */
  move(dx, dy, what) {
    const opened = this.openedThing;
    if (!opened) {
      this.change(moved(dx, dy), what);
    } else if (this.seats.size > 0) {
      const [x, y] = onFloor({ x: 0, y: 0, turn: -(opened.turn ?? 0) }, dx, dy);
      this.change((thing) => (hasCorners(thing) ? moveCorners : moveSeats)(thing, this.seats, x, y), what && `${what} ${[...this.seats]}`);
    }
  }

  /**
   * @param {number} degrees
   * @param {string} [what]
   */
  turn(degrees, what) {
    this.change(turned(degrees, pivotOf(this.chosenThings)), what);
  }

  mirror() {
    const box = boxAround(this.chosenThings);
    if (box) {
      this.change(mirrored((box.left + box.right) / 2));
    }
  }

  remove() {
    const { seats } = this;
    if (this.openedThing && seats.size > 0) {
      this.seats = new Set();
      this.change((thing) => (hasCorners(thing) ? removeCorners : removeSeats)(thing, seats));
    } else if (!this.openedThing && this.chosen.size > 0) {
      this.edit(remove(this.house, this.floor, this.chosen));
    }
  }

  /** @param {string} category */
  paint(category) {
    const { seats } = this;
    this.change(this.openedThing && !hasCorners(this.openedThing) && seats.size > 0 ? (thing) => changeSeats(thing, seats, { category }) : painted(category));
  }

  async copy() {
    if (this.chosen.size > 0) {
      this.copied = excerptOf(this.house, this.chosenThings);
      await keepCopied(this.copied);
    }
  }

  /** Adds what was copied last, in this house or another one. */
  async paste() {
    const excerpt = await lastCopied() ?? this.copied;
    if (excerpt) {
      this.addCopies(withCategoriesOf(this.house, excerpt), excerpt.floors[0].things, excerpt.table?.groups);
    }
  }

  duplicate() {
    this.addCopies(this.house, this.chosenThings, this.house.table?.groups);
  }

  /** Fires `paste`. @param {House} to @param {Thing[]} things @param {string[][]} [groups] */
  addCopies(to, things, groups = []) {
    if (things.length > 0) {
      const { house, ids } = addCopies(to, this.floor, things, groups);
      this.opened = '';
      this.edit(house);
      this.choose(ids);
      this.tell('paste');
    }
  }

  /** @param {Thing} thing */
  add(thing) {
    this.edit(withThings(this.house, this.floor, (things) => [...things, thing]));
    this.tool = 'choose';
    this.choose([thing.id]);
  }

  /** Marks the place that "best seats" are nearest to; without one, the stage decides. @param {{x: number, y: number}} [focus] */
  markBest(focus) {
    this.tool = 'choose';
    this.edit({ ...this.house, floors: this.house.floors.map((floor, at) => (at === this.floor ? { ...floor, focus } : floor)) });
  }

  get isGrouped() {
    return this.chosen.size > 1 && groupOf(this.house, [...this.chosen][0])?.length === this.chosen.size;
  }

  /** Makes a group of what is chosen, or single things of a group. */
  group() {
    if (this.chosen.size > 1) {
      this.edit(group(this.house, this.chosen, this.isGrouped));
    }
  }
}
