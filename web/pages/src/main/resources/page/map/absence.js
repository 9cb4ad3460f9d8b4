// @ts-check
/** Clocks that differ by less were only set right. */
const ASLEEP_MILLIS = 3000;

/**
 * Notices that the device has slept. The monotonic clock and all timers may stop meanwhile, so that
 * more time seems to be left than there is; the wall clock goes on.
 */
export class Absence {
  constructor() {
    this.wall = 0;
    this.monotonic = 0;
    this.look();
  }

  look() {
    this.wall = Date.now();
    this.monotonic = performance.now();
  }

  /** Whether the device has slept since this was asked last. */
  over() {
    const { wall, monotonic } = this;
    this.look();
    return this.wall - wall - (this.monotonic - monotonic) > ASLEEP_MILLIS;
  }
}
