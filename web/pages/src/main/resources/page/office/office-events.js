// @ts-check
import { css, html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { dateTable, renderSales, renderTable } from './date-table.js';
import './office-deleted.js';
import { dateOf } from './office-names.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { dateRangeOf, dateState, runState } from './run-words.js';
import './setup-welcome.js';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./run-words.js').Run} Run
 * @typedef {{items: Run[], more: boolean, unreachable: string[]}} RunList
 * @typedef {'upcoming' | 'past'} Period
 */

const text = textsOf('office');

const REFRESH_MILLIS = 5000;
const PAGE_SIZES = { upcoming: 50, past: 10 };

/** The upcoming and past events. A run is one row, which expands to its dates. */
export class OfficeEvents extends OfficePart {
  static properties = { lists: { state: true }, expanded: { state: true }, failure: { state: true }, welcome: { state: true } };

  static styles = [office, dateTable, css`
    .list { padding: 6px 8px; }
    .event { display: flex; gap: 14px; align-items: center; }
    .event a { flex: 1; display: flex; gap: 14px; align-items: center; color: var(--text); font-size: 15.5px; }
    .event a:hover { color: var(--accent); text-decoration: none; }
    .poster { flex: none; display: grid; place-items: center; width: 56px; height: 56px; border-radius: 8px; background: var(--raised); object-fit: contain; }
    span.poster::before { content: attr(data-initial); color: var(--muted); font-size: 22px; }
    .event button::after { content: ''; width: 6px; height: 6px; border: solid; border-width: 0 1.5px 1.5px 0; transform: translateY(-2px) rotate(45deg); }
    .event button[aria-expanded='true']::after { transform: translateY(2px) rotate(225deg); }
    .date a { display: block; font-weight: 540; }
    .over th { padding-top: 22px; font-size: 14px; color: var(--text); }
    @media (min-width: 721px) { .date td:first-child { padding-inline-start: 84px; } }
    @media (max-width: 720px) {
      .list { padding: 4px 14px; }
      .event, .event a { gap: 10px; }
      tr.date { padding-inline-start: 12px; border-inline-start: 2px solid var(--line); }
    }
  `];

  constructor() {
    super();
    /** @type {Record<Period, RunList> | null} */
    this.lists = null;
    this.pages = { upcoming: 1, past: 1 };
    /** The keys of the runs that show their dates. @type {string[]} */
    this.expanded = [];
    this.failure = '';
    /** Whether this is a first start. */
    this.welcome = false;
  }

  get owns() {
    return this.desk.session?.role === 'owner';
  }

  get hasEvents() {
    return Object.values(this.lists ?? {}).some(({ items }) => items.length > 0);
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(REFRESH_MILLIS, () => this.load());
  }

  async load() {
    const { pages } = this;
    try {
      const [upcoming, past] = await Promise.all([this.fetchRuns('upcoming'), this.fetchRuns('past')]);
      const cells = [...new Set([...upcoming.unreachable, ...past.unreachable])].join(', ');
      const none = !cells && upcoming.items.length + past.items.length === 0;
      const welcome = none && this.owns && !(await this.desk.get('/v1/profile')).name;
      if (pages === this.pages) {
        Object.assign(this, { lists: { upcoming, past }, welcome, failure: cells && text('eventsMissing', { cells }) });
      }
    } catch (error) {
      this.failure = /** @type {Error} */ (error).message;
      throw error;
    }
  }

  /**
   * @param {Period} period
   * @returns {Promise<RunList>}
   */
  fetchRuns(period) {
    const limit = PAGE_SIZES[period];
    return this.desk.pages(`/v1/runs?limit=${limit}&past=${period === 'past'}`, this.pages[period]);
  }

  /** @param {Period} period */
  loadMore(period) {
    this.pages = { ...this.pages, [period]: this.pages[period] + 1 };
    return this.load();
  }

  /** @param {string} key */
  toggle(key) {
    this.expanded = this.expanded.includes(key) ? this.expanded.filter((other) => other !== key) : [...this.expanded, key];
  }

  render() {
    return html`<div class="stack">
      <div class="line ends"><h1>${text('events')}</h1>${this.owns ? html`<a class="button ${this.welcome ? '' : 'go'}" href="#/new" id="new">${text('newEvent')}</a>` : nothing}</div>
      ${this.failure ? html`<p class="notice warn">${this.failure}</p>` : nothing}
      ${this.welcome ? html`<setup-welcome .desk=${this.desk}></setup-welcome>` : this.renderList()}
      ${this.owns && this.hasEvents && this.desk.session.mode === 'test' ? html`<div class="card line ends"><p class="hint">${text('isTrial')}</p>
        <a class="button" id="to-real" href="#/real">${text('toReal')}</a></div>` : nothing}
      <office-deleted .desk=${this.desk} @back=${this.load}></office-deleted>
    </div>`;
  }

  renderList() {
    const { lists } = this;
    if (lists && this.hasEvents) {
      return html`<div class="card list">${renderTable(text('event'), html`${this.renderPeriod('upcoming', lists.upcoming)}
        ${lists.past.items.length > 0 ? html`<tr class="over"><th colspan="4">${text('over')}</th></tr>` : nothing}${this.renderPeriod('past', lists.past)}`)}</div>`;
    }
    return this.failure ? nothing : html`<div class="card"><div class="empty"><p>${text(lists ? 'noEvents' : 'moment')}</p>
      ${lists && this.owns ? html`<a class="button go" href="#/new">${text('firstEvent')}</a>` : nothing}</div></div>`;
  }

  /**
   * @param {Period} period
   * @param {RunList} list
   */
  renderPeriod(period, { items, more }) {
    return html`${repeat(items, ({ event }) => event, (run) => this.renderRun(run))}
      ${more ? html`<tr><td colspan="4">${this.renderMore(`more-${period}`, more, () => this.loadMore(period))}</td></tr>` : nothing}`;
  }

  /** @param {Run} run */
  renderRun(run) {
    const { key, event, picture, dates } = run;
    const name = run.name || event;
    const several = dates.length > 1;
    const open = several && this.expanded.includes(key);
    return html`<tr><td><div class="event"><a href=${eventPlace(event)}>
          ${picture ? html`<img class="poster" src="/v1/pictures/${picture}" alt="" loading="lazy">` : html`<span class="poster" aria-hidden="true" data-initial=${[...name][0]}></span>`}
          <span>${name} <small>${(several ? dateRangeOf(dates) : dateOf(dates[0])) || text('noDate')}</small></span></a>
        ${several ? html`<button class="plain small" aria-expanded=${open} @click=${() => this.toggle(key)}>${text('run.dates', { count: dates.length })}</button>` : nothing}</div></td>
      ${renderSales(runState(dates), several ? run : dates[0])}</tr>
      ${open ? dates.map((date) => html`<tr class="date"><td><a href=${eventPlace(date.key)}>
        ${date.name === run.name ? html`<span class="unseen">${name}</span>` : `${date.name} ·`} ${dateOf(date) || text('noDate')}</a></td>${renderSales(dateState(date), date)}</tr>`) : nothing}`;
  }
}

customElements.define('office-events', OfficeEvents);
