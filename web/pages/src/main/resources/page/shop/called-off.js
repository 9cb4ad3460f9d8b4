// @ts-check
import { html } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/** The states in which an order has lost its places. */
const ENDED = new Set(['cancelled', 'refund-due', 'refunded']);

/** What organisers say of the shows of an order that they have called off. */
export class CalledOff {
  /** @param {import('lit').ReactiveElement} page */
  constructor(page) {
    this.page = page;
    /** As of which change of the order. */
    this.asOf = '';
    /** One for each show; it may be empty. @type {string[]} */
    this.notes = [];
  }

  /**
   * Looks again whenever the order has changed. Places that it still has are of shows that take place.
   * @param {{state: string, changedAt: string, lines: {event: string}[], corrected?: {returned: {event: string}[]}}} order
   */
  async follow({ state, changedAt, lines, corrected }) {
    if (this.asOf === changedAt) {
      return;
    }
    this.asOf = changedAt;
    const events = new Set([...ENDED.has(state) ? lines : [], ...corrected?.returned ?? []].map(({ event }) => event).filter(Boolean));
    const answers = await Promise.all([...events].map((event) => fetch(`/v1/events/${encodeURIComponent(event)}/show`).catch(() => null)));
    const told = await Promise.all(answers.map((answer) => (answer?.ok ? answer.json() : {})));
    this.notes = told.map((/** @type {{calledOff?: string}} */ { calledOff }) => calledOff).filter((note) => note !== undefined);
    this.page.requestUpdate();
  }

  render() {
    return this.notes.map((note) => html`<p class="called-off"><b>${text('calledOff')}</b> ${note}</p>`);
  }
}
