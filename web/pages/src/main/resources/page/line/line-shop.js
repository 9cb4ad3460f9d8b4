// @ts-check
import { PageMemory, parsed } from './page-memory.js';

/** Who comes back so often within so long is sent on no more: the shop does not take the pass. */
const MOST_TIMES = 3;
const AWHILE_MILLIS = 60_000;

/** The way from an event's line to a shop's own page. */
export class LineShop {
  /**
   * @param {string} event
   * @param {string} address one that the node lets people go to
   */
  constructor(event, address) {
    this.url = new URL(address);
    if (this.url.host === location.host) {
      // The node does not know for sure whether a proxy before it encrypts.
      this.url.protocol = location.protocol;
    }
    this.memory = new PageMemory('sessionStorage');
    this.name = `seatkeeper:sent:${event}`;
  }

  /** How the buyer knows the shop. */
  get host() {
    return this.url.host;
  }

  /** When the visitor was sent on lately, by the browser's clock. @returns {number[]} */
  get times() {
    const { times } = parsed(this.memory.read(this.name));
    return Array.isArray(times) ? times.filter((time) => Math.abs(Date.now() - time) < AWHILE_MILLIS) : [];
  }

  /** Whether the shop sends the visitor back each time. */
  get refuses() {
    return this.times.length >= MOST_TIMES;
  }

  forgive() {
    this.memory.remove(this.name);
  }

  /**
   * Goes on to the shop. Who goes back from there comes to what was before the line.
   * @param {{pass: string, holdToken: string}} entry
   */
  enter({ pass, holdToken }) {
    this.memory.write(this.name, JSON.stringify({ times: [...this.times, Date.now()] }));
    const { url } = this;
    url.searchParams.set('seatkeeper_pass', pass);
    url.hash = `${url.hash ? `${url.hash}&` : ''}holdToken=${holdToken}`;
    location.replace(url);
  }
}
