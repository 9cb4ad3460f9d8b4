// @ts-check

const CONFLICT = 409;
const LOGGED_PAUSE_MILLIS = 700;

/** What the buyers were told, to be compared with what the cluster has. */
export class Ledger {
  /** @type {Map<number, number>} when each seat's booking was acknowledged */
  #booked = new Map();
  /** @type {string[]} */
  #faults = [];
  #markedAt = 0;
  #longestPauseMillis = 0;
  #slowestMillis = 0;
  #bookings = 0;
  lastBookingAt = Date.now();

  /** Starts a scenario's figures. */
  begin() {
    this.#longestPauseMillis = this.#slowestMillis = this.#bookings = 0;
  }

  /**
   * @param {number} seat
   * @param {string} label
   * @param {number} began when the buyer first asked
   * @param {{status: number, body: string}} response the final one, after retries
   * @returns {boolean} whether this buyer got the seat
   */
  record(seat, label, began, { status, body }) {
    const now = Date.now();
    this.#slowestMillis = Math.max(this.#slowestMillis, now - began);
    if (status >= 300) {
      if (status !== CONFLICT) {
        this.fault(`${label} returned ${status}: ${body}`);
      }
      return false;
    }
    if (this.#booked.has(seat)) {
      this.fault(`${label} was SOLD TWICE`);
    }
    const pauseMillis = now - this.lastBookingAt;
    if (pauseMillis >= LOGGED_PAUSE_MILLIS) {
      console.log(`${new Date().toISOString()} pause of ${pauseMillis} ms`);
    }
    this.#longestPauseMillis = Math.max(this.#longestPauseMillis, pauseMillis);
    this.#booked.set(seat, now);
    this.#bookings++;
    this.lastBookingAt = now;
    return true;
  }

  /** @param {string} what */
  fault(what) {
    this.#faults.push(what);
  }

  /** @returns {string} the longest pause, the slowest purchase and the number of bookings */
  figures() {
    const pauseMillis = Math.max(this.#longestPauseMillis, Date.now() - this.lastBookingAt);
    return `${pauseMillis} ${this.#slowestMillis} ${this.#bookings}`;
  }

  acknowledged() {
    return [...this.#booked.keys()];
  }

  mark() {
    this.#markedAt = Date.now();
  }

  /** A full backup lacks later bookings by design. */
  forgetSinceMark() {
    this.#booked = new Map([...this.#booked].filter(([, at]) => at < this.#markedAt));
  }

  verifyStarted() {
    if (this.#booked.size < 20) {
      throw new Error('hardly anything is booked yet');
    }
  }

  /**
   * @param {number[]} acknowledged seats that were acknowledged before the map was read
   * @param {boolean[]} map whether each seat is booked
   * @param {number} requested how many seats anybody has asked for
   */
  verify(acknowledged, map, requested) {
    const lost = acknowledged.filter((seat) => !map[seat]);
    if (lost.length > 0) {
      this.fault(`${lost.length} acknowledged bookings are LOST, the first of them seat ${lost[0]}`);
    }
    if (map.includes(true, requested)) {
      this.fault('a seat is booked that nobody asked for');
    }
    if (this.#faults.length > 0) {
      throw new Error(`${this.#faults.length} faults: ${this.#faults.slice(0, 5).join('; ')}`);
    }
  }
}
