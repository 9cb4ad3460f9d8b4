// @ts-check
import { css, html, nothing } from 'lit';
import { dateTable, renderSales, renderTable } from './date-table.js';
import { OfficeRefusal, WishOnce, eventPath } from './office-desk.js';
import { dateOf } from './office-names.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { toLocal } from './office-time.js';
import { dateState, differencesOf } from './run-words.js';
import { datesOf, exactInstant, timesOf } from './show-dates.js';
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
    twins: { state: true },
    taken: { state: true },
  };

  static styles = [office, dateTable, css`
    @media (min-width: 721px) { table { width: calc(100% + 28px); margin: 0 -14px -10px; } }
    #preview { margin: 0; padding: 10px 14px; max-height: 230px; overflow-y: auto; list-style: none; border: 1px solid var(--line); border-radius: 12px; line-height: 1.7; }
    #preview .skipped { color: var(--muted); }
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
    /** Whether dates are added although the run has others at their times. */
    this.twins = false;
    /** The run's start times. A failed request leaves them as they were, so that its retry is the same request. @type {Set<number>} */
    this.taken = new Set();
    this.wish = new WishOnce();
  }

  connectedCallback() {
    super.connectedCallback();
    this.load();
  }

  load(hasFailed = false) {
    return this.latest(() => this.desk.get(eventPath(this.event, 'run')), (/** @type {{dates: OfficeDates['run']}} */ { dates }) => {
      this.run = dates;
      if (!hasFailed) {
        this.taken = new Set(dates.filter(({ locked }) => locked !== 'cancelled').map(({ startsAt = '' }) => Date.parse(startsAt)));
      }
    });
  }

  /** Most shows begin at the same time on all their days. */
  firstUpdated() {
    this.times ||= toLocal(this.startsAt, this.zone).slice(11);
  }

  /** The dates that the form describes, each with the reason why it is skipped, if any. */
  get planned() {
    const { first, last, weekdays, zone } = this;
    const locals = first ? datesOf({ first, last: last || first, weekdays: last > first ? weekdays : WEEKDAYS, times: timesOf(this.times).times }) : [];
    return locals.map((local) => {
      const startsAt = exactInstant(local, zone);
      const millis = Date.parse(startsAt ?? '');
      const exists = this.taken.has(millis);
      const skipped = [[!startsAt, 'noSuchTime'], [exists && !this.twins, 'dateExists'], [millis < Date.now(), 'datePast']].find(([applies]) => applies)?.[1];
      return { local, startsAt, exists, skipped };
    });
  }

  get drafts() {
    return this.run.filter(({ saleState, saleStopped, locked }) => saleState === 'draft' && !saleStopped && !locked).map(({ key }) => key);
  }

  /** @param {number} day */
  turn(day) {
    this.weekdays = this.weekdays.includes(day) ? this.weekdays.filter((one) => one !== day) : [...this.weekdays, day];
  }

  /** @param {Event} event */
  async make(event) {
    event.preventDefault();
    const dates = this.planned.filter(({ skipped }) => !skipped).map(({ startsAt }) => ({ startsAt }));
    const wish = { dates, sameSale: this.same, sameGroup: true, allowSameTime: this.twins || undefined };
    const made = await this.attempt(async () => {
      const path = eventPath(this.event, 'copies');
      const { items } = await this.wish.ask(wish, (/** @type {string} */ key) => this.desk.post(path, wish, key));
      this.twins = false;
      this.say(text('made', { count: items.length }));
      return true;
    });
    // Also after a failure, which keeps the dates added before it.
    await this.load(!made);
  }

  async openAll() {
    await this.attempt(async () => {
      const { dates } = await this.desk.post(eventPath(this.event, 'run', 'opening'), { dates: this.drafts });
      const rejected = dates.find((/** @type {{outcome: string}} */ { outcome }) => outcome === 'rejected');
      if (rejected) {
        throw new OfficeRefusal(422, rejected);
      }
      this.say(text('allOpened'));
    });
    await this.load();
  }

  render() {
    const { run, drafts } = this;
    return html`<div class="stack">${run.length > 1 ? html`<section class="card stack tight">
      <div class="line ends"><div><h2>${officeText('run.dates', { count: run.length })}</h2><p class="hint">${officeText('run.hint')}</p></div>
        <button class="plain small" @click=${() => /** @type {HTMLElement} */ (this.renderRoot.querySelector('#first')).focus()}>${text('dates')}</button></div>
      ${drafts.length > 0 ? html`<div><button class="go small" id="open-all" ?disabled=${this.busy} @click=${this.openAll}>${text('openAll', { count: drafts.length })}</button></div>` : nothing}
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
    const { planned } = this;
    const { unclear } = timesOf(this.times);
    const count = unclear.length > 0 ? 0 : planned.filter(({ skipped }) => !skipped).length;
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
      ${unclear.length > 0 ? html`<p class="notice warn" id="unclear" role="status">${text('unclearTime', { time: unclear[0] })}</p>` : this.renderPreview(planned)}
      <label class="check"><input id="same" type="checkbox" .checked=${this.same} @change=${() => (this.same = !this.same)}> ${text('sameSale')}</label>
      ${this.same ? nothing : html`<p class="hint">${text('asDrafts')}</p>`}
      ${count > MOST_DATES ? html`<p class="notice warn">${text('tooMany', { most: MOST_DATES })}</p>` : nothing}
      <div class="line"><button class="go" id="make" ?disabled=${this.busy || count === 0 || count > MOST_DATES}>${count > 0 ? text('make', { count }) : text('addDates')}</button></div></form>`;
  }

  /** @param {OfficeDates['planned']} planned */
  renderPreview(planned) {
    return planned.length === 0 ? nothing : html`
      <ul id="preview" tabindex="0" aria-label=${text('preview')}>${planned.map(({ local, skipped }) => html`
        <li class=${skipped ? 'skipped' : ''}>${dateOf({ startsAt: `${local}Z` })}${skipped ? ` · ${text(`skipped.${skipped}`)}` : ''}</li>`)}</ul>
      ${planned.some(({ exists }) => exists) ? html`
        <label class="check"><input id="twins" type="checkbox" .checked=${this.twins} @change=${() => (this.twins = !this.twins)}> ${text('twins')}</label>` : nothing}`;
  }
}

customElements.define('office-dates', OfficeDates);
