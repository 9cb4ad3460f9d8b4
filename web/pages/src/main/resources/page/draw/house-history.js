// @ts-check

/** @typedef {import('./house-model.js').House} House */

const SAME_MILLIS = 1200;

/**
 * All that a house has been since it was opened. Houses share what did not change, so a step costs little, and there is
 * no end to them.
 */
export class HouseHistory {
  /** @param {House} house */
  constructor(house) {
    /** @type {{house: House, what: string}[]} */
    this.steps = [{ house, what: '' }];
    this.at = 0;
    this.since = 0;
  }

  get house() {
    return this.steps[this.at].house;
  }

  /**
   * @param {House} house
   * @param {string} what tells a step that goes on with the one before, such as a thing that is moved again and again:
   *     both are undone as one
   * @param {number} now
   */
  add(house, what = '', now = Date.now()) {
    const goesOn = what !== '' && this.at > 0 && this.steps[this.at].what === what && now - this.since < SAME_MILLIS;
    this.since = now;
    this.steps.length = this.at + 1;
    if (goesOn) {
      this.steps[this.at] = { house, what };
    } else {
      this.steps.push({ house, what });
      this.at++;
    }
  }

  get canUndo() {
    return this.at > 0;
  }

  get canRedo() {
    return this.at < this.steps.length - 1;
  }

  undo() {
    this.at = Math.max(0, this.at - 1);
    this.since = 0;
    return this.house;
  }

  redo() {
    this.at = Math.min(this.steps.length - 1, this.at + 1);
    this.since = 0;
    return this.house;
  }
}
