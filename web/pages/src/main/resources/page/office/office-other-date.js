// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { eveningName } from './office-names.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { listed } from './formats.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

/** So many are named that cannot be chosen for the same reason. */
const MOST_NAMED = 3;

/** @typedef {{event: string, name: string, startsAt?: string, endsAt?: string, timeZone?: string, hindrance?: string}} OtherDate */

/** Lets a clerk choose the date, or the other event, to which a buyer is moved; and says why some cannot be chosen. */
export class OfficeOtherDate extends OfficePart {
  static properties = { event: {}, order: {}, dates: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    this.order = '';
    /** @type {OtherDate[]} */
    this.dates = [];
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(eventPath(this.event, 'orders', this.order, 'other-dates')), (/** @type {{items: OtherDate[]}} */ { items }) => {
      this.dates = items;
    });
  }

  render() {
    const possible = this.dates.filter(({ hindrance }) => !hindrance);
    /** @type {Map<string, OtherDate[]>} */
    const hindered = new Map();
    for (const date of this.dates) {
      if (date.hindrance) {
        hindered.set(date.hindrance, [...(hindered.get(date.hindrance) ?? []), date]);
      }
    }
    return html`<div class="stack tight">${possible.length === 0 ? nothing : html`<label>${text('where')} <select id="other-date"
        @change=${(/** @type {{target: HTMLSelectElement}} */ { target }) => this.tell('date', target.value)}>
        <option value=${this.event}>${text('sameDate')}</option>
        ${possible.map((date) => html`<option value=${date.event}>${eveningName(date)}</option>`)}</select></label>`}
      ${[...hindered].map(([hindrance, dates]) => html`<p class="hint" data-why=${hindrance}>${why(hindrance, dates)}</p>`)}</div>`;
  }
}

/** @param {string} hindrance @param {OtherDate[]} dates */
function why(hindrance, dates) {
  const more = dates.length - MOST_NAMED;
  const events = listed([...dates.slice(0, MOST_NAMED).map(eveningName), ...(more > 0 ? [text('furtherDates', { count: more })] : [])]);
  switch (hindrance) {
    case 'over': return text('hindered.over', { events });
    case 'called-off': return text('hindered.calledOff', { events });
    case 'other-group': return text('hindered.otherGroup', { events });
    case 'other-currency': return text('hindered.otherCurrency', { events });
    case 'was-free': return text('hindered.wasFree', { events });
    default: return text('hindered.stopped', { events });
  }
}

customElements.define('office-other-date', OfficeOtherDate);
