// @ts-check
import { html, nothing } from 'lit';
import { WishOnce, eventPath } from './office-desk.js';
import { dateOf } from './office-names.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { toLocal } from './office-time.js';
import { datesOf, timesOf } from './show-dates.js';
import { language } from './language.js';
import { textsOf } from './texts.js';

const text = textsOf('about');
const MOST_DATES = 100;
/** Monday first, as calendars of most places have it. */
const WEEKDAYS = [1, 2, 3, 4, 5, 6, 0];

/** Makes further dates of a show, as many at once as a run has. */
export class OfficeDates extends OfficePart {
  static properties = {
    event: {},
    zone: {},
    startsAt: {},
    first: { state: true },
    last: { state: true },
    times: { state: true },
    weekdays: { state: true },
    same: { state: true },
    made: { state: true }, drafts: { state: true },
  };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    this.zone = 'UTC';
    /** @type {string | undefined} */
    this.startsAt = undefined;
    this.first = '';
    this.last = '';
    this.times = '';
    this.weekdays = [...WEEKDAYS];
    this.same = false;
    /** @type {{key: string, startsAt: string}[]} */
    this.made = [];
    /** @type {string[]} the keys of the dates that were added as drafts, and are not yet on sale */
    this.drafts = [];
    this.wish = new WishOnce();
  }

  /** Most shows begin at the same time on all their days. */
  firstUpdated() {
    this.times ||= toLocal(this.startsAt, this.zone).slice(11);
  }

  get dates() {
    const { first, last, weekdays, zone } = this;
    return first ? datesOf({ first, last: last || first, weekdays, times: timesOf(this.times), zone }) : [];
  }

  /** @param {number} day */
  turn(day) {
    this.weekdays = this.weekdays.includes(day) ? this.weekdays.filter((one) => one !== day) : [...this.weekdays, day];
  }

  /** @param {Event} event */
  async make(event) {
    event.preventDefault();
    const wish = { dates: this.dates.map((startsAt) => ({ startsAt })), sameSale: this.same, sameGroup: true };
    await this.attempt(async () => {
      const path = eventPath(this.event, 'copies');
      const { items } = await this.wish.ask(wish, (/** @type {string} */ key) => this.desk.post(path, wish, key));
      this.made = items;
      this.drafts = wish.sameSale ? [] : items.map((/** @type {{key: string}} */ { key }) => key);
      this.say(text('made', { count: items.length }));
    });
  }

  openAll() {
    return this.attempt(async () => {
      for (const key of this.drafts) {
        await this.desk.put(eventPath(key, 'sale', 'state'), { state: 'on-sale' });
      }
      this.drafts = [];
      this.say(text('allOpened'));
    });
  }

  render() {
    const { dates } = this;
    const day = new Intl.DateTimeFormat(language, { weekday: 'short', timeZone: 'UTC' });
    const value = (/** @type {'first' | 'last' | 'times'} */ name) => (/** @type {{target: HTMLInputElement}} */ { target }) => {
      this[name] = target.value;
    };
    return html`<form class="card stack work" @submit=${this.make}>
      <h2>${text('dates')}</h2><p class="hint">${text('datesHint')}</p>
      <div class="fields">
        <label>${text('first')} <input id="first" type="date" required .value=${this.first} @input=${value('first')}></label>
        <label>${text('last')} <small>${text('lastHint')}</small><input id="last" type="date" min=${this.first} .value=${this.last} @input=${value('last')}></label>
        <label>${text('times')} <small>${text('timesHint')}</small><input id="times" required autocomplete="off" placeholder="19:30" .value=${this.times} @input=${value('times')}></label>
      </div>
      ${this.last > this.first ? html`<div class="line" role="group" aria-label=${text('weekdays')}>${WEEKDAYS.map((one) => html`
        <label class="check"><input type="checkbox" .checked=${this.weekdays.includes(one)} @change=${() => this.turn(one)}>${day.format(Date.UTC(2023, 0, 1 + one))}</label>`)}</div>` : nothing}
      <label class="check"><input id="same" type="checkbox" .checked=${this.same} @change=${() => (this.same = !this.same)}> ${text('sameSale')}</label>
      ${this.same ? nothing : html`<p class="hint">${text('asDrafts')}</p>`}
      ${dates.length > MOST_DATES ? html`<p class="notice warn">${text('tooMany', { most: MOST_DATES })}</p>` : nothing}
      <div class="line"><button class="go" id="make" ?disabled=${this.busy || dates.length === 0 || dates.length > MOST_DATES}>${dates.length > 0 ? text('make', { count: dates.length }) : text('addDates')}</button></div>
      ${this.made.length > 0 ? html`<ul>${this.made.map(({ key, startsAt }) => html`
        <li><a href=${eventPlace(key)}>${dateOf({ startsAt, timeZone: this.zone })}</a></li>`)}</ul>` : nothing}
      ${this.drafts.length > 0 ? html`<div><button type="button" class="plain" id="open-all" ?disabled=${this.busy} @click=${this.openAll}>${text('openAll')}</button></div>` : nothing}</form>`;
  }
}

customElements.define('office-dates', OfficeDates);
