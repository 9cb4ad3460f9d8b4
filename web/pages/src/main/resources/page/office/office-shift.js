// @ts-check
import { css, html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { dateOf } from './office-names.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import './scan-button.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

const PAGE = 8;

/** @typedef {{items: import('./office-names.js').Evening[], more: boolean}} Events */

/** The start page of check-in and counter staff: the next events, each with one button. */
export class OfficeShift extends OfficePart {
  static properties = { upcoming: { state: true }, past: { state: true } };

  static styles = [office, css`
    :host { max-width: 720px; margin: 0 auto; }
    h2 a { color: inherit; text-decoration: none; overflow-wrap: anywhere; }
    .button { min-height: 48px; }
    @media (max-width: 640px) { scan-button, .button { flex-basis: 100%; } }
  `];

  constructor() {
    super();
    /** @type {Events | null} */
    this.upcoming = null;
    /** A festival counts as past on its second day, while its gates are still open. @type {Events} */
    this.past = { items: [], more: false };
    this.pages = { upcoming: 0, past: 0 };
  }

  connectedCallback() {
    super.connectedCallback();
    this.attempt(() => Promise.all([this.loadMore('upcoming'), this.loadMore('past')]));
  }

  get scans() {
    return this.desk.session?.role === 'door';
  }

  /** @param {'upcoming' | 'past'} period */
  async loadMore(period) {
    /** @type {Events} */
    const { items, more } = await this.desk.names.listReachable(period, { limit: PAGE }, ++this.pages[period]);
    this[period] = { items: items.filter(({ calledOff }) => !calledOff), more };
  }

  render() {
    const { upcoming, past } = this;
    return html`<div class="stack"><h1>${this.scans ? text('tab.door') : text('place.shift')}</h1>
      ${upcoming ? this.renderEvents('upcoming', upcoming) : html`<p class="hint">${text('moment')}</p>`}
      ${upcoming?.items.length === 0 && !upcoming.more ? html`<p class="card empty">${text('shift.none')}</p>` : nothing}
      ${past.items.length > 0 || past.more ? html`<p class="kicker">${text('over')}</p>${this.renderEvents('past', past)}` : nothing}</div>`;
  }

  /**
   * @param {'upcoming' | 'past'} period
   * @param {Events} events
   */
  renderEvents(period, { items, more }) {
    return html`${repeat(items, ({ key }) => key, (event, index) => {
      const next = period === 'upcoming' && index === 0;
      return html`<section class="card line ends">
        <div class="grow"><h2><a href=${eventPlace(event.key)}>${event.name || event.key}</a></h2><p class="hint">${dateOf(event) || text('noDate')}</p></div>
        ${this.scans ? html`<scan-button .desk=${this.desk} .event=${event.key} ?quiet=${!next}></scan-button>`
          : html`<a class="button ${next ? 'go' : ''}" href=${eventPlace(event.key, 'till')}>${text('shift.sell')}</a>`}</section>`;
    })}${this.renderMore(`more-${period}`, more, () => this.loadMore(period))}`;
  }
}

customElements.define('office-shift', OfficeShift);
