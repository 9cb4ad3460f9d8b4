// @ts-check
import { css, html, nothing } from 'lit';
import { dateTable, renderSales, renderTable } from './date-table.js';
import { WishOnce, eventPath } from './office-desk.js';
import { dateOf } from './office-names.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { toLocal } from './office-time.js';
import { dateState, differencesOf } from './run-words.js';
import { datesOf, timesOf } from './show-dates.js';
import { language } from './language.js';
import { textsOf } from './texts.js';

const text = textsOf('about');
const officeText = textsOf('office');
const MOST_DATES = 100;
/** Monday first, as calendars of most places have it. */
const WEEKDAYS = [1, 2, 3, 4, 5, 6, 0];

/** Lists the dates of an event's run, and adds more. */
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
    run: { state: true },
    drafts: { state: true },
  };

  static styles = [office, dateTable, css`
    @media (min-width: 721px) { table { width: calc(100% + 28px); margin: 0 -14px -10px; } }
  `];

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
    /** @type {import('./run-words.js').RunDate[]} */
    this.run = [];
    /** @type {string[]} the keys of the dates that were added as drafts, and are not yet on sale */
    this.drafts = [];
    this.wish = new WishOnce();
  }

  connectedCallback() {
    super.connectedCallback();
    this.load();
  }

  load() {
    return this.latest(() => this.desk.get(eventPath(this.event, 'run')), (/** @type {{dates: OfficeDates['run']}} */ { dates }) => (this.run = dates));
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
      this.drafts = wish.sameSale ? [] : items.map((/** @type {{key: string}} */ { key }) => key);
      this.say(text('made', { count: items.length }));
    });
    // Also after a failure, which keeps the dates added before it.
    await this.load();
  }

  async openAll() {
    await this.attempt(async () => {
      for (const key of this.drafts) {
        await this.desk.put(eventPath(key, 'sale', 'state'), { state: 'on-sale' });
      }
      this.drafts = [];
      this.say(text('allOpened'));
    });
    await this.load();
  }

  render() {
    const { run } = this;
    return html`<div class="stack">${run.length > 1 ? html`<section class="card stack tight">
      <div class="line ends"><div><h2>${officeText('run.dates', { count: run.length })}</h2><p class="hint">${officeText('run.hint')}</p></div>
        <button class="plain small" @click=${() => /** @type {HTMLElement} */ (this.renderRoot.querySelector('#first')).focus()}>${text('dates')}</button></div>
      ${renderTable(officeText('run.date'), run.map((date) => this.renderDate(date)))}</section>` : nothing}
      ${this.renderForm()}</div>`;
  }

  /** @param {import('./run-words.js').RunDate} date */
  renderDate(date) {
    const when = dateOf(date) || officeText('noDate');
    const settings = differencesOf(date);
    return html`<tr><td>${date.key === this.event ? html`<b>${when}</b><small>${officeText('run.current')}</small>` : html`<a href=${eventPlace(date.key)}>${when}</a>`}
      ${settings ? html`<small>${officeText('run.differs', { settings })}</small>` : nothing}</td>${renderSales(dateState(date), date)}</tr>`;
  }

  renderForm() {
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
      ${this.drafts.length > 0 ? html`<div><button type="button" class="plain" id="open-all" ?disabled=${this.busy} @click=${this.openAll}>${text('openAll')}</button></div>` : nothing}</form>`;
  }
}

customElements.define('office-dates', OfficeDates);
