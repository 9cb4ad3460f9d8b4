// @ts-check

/** A phone's clock that differs by more than this since the node was heard was set, or is bad. */
const JUMP_MILLIS = 10_000;

/** Answers that took longer say too little about the time. */
const SLOW_MILLIS = 4000;

/** The node's time as well as the phone knows it: phones differ by minutes, and two of them must agree who came first. */
export class DoorClock {
  /** @param {number | undefined} offset what the phone's clock lacks, as it was kept */
  constructor(offset) {
    this.offset = offset ?? 0;
    this.isSet = offset !== undefined;
  }

  now() {
    return Date.now() + this.offset;
  }

  /**
   * Learns the node's time from an answer. Returns whether the phone's clock was wrong since the last one.
   * @param {number} nodeMillis
   * @param {number} askedMillis by the phone's clock
   */
  heard(nodeMillis, askedMillis) {
    const heardMillis = Date.now();
    const took = heardMillis - askedMillis;
    if (this.isSet && (took < 0 || took > SLOW_MILLIS)) {
      return false;
    }
    const offset = nodeMillis - (askedMillis + heardMillis) / 2;
    const jumped = this.isSet && Math.abs(offset - this.offset) > JUMP_MILLIS;
    this.offset = offset;
    this.isSet = true;
    return jumped;
  }
}
