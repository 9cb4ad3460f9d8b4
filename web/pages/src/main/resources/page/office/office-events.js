import { css, html, nothing } from 'lit';
import './office-deleted.js';
import { eventPath } from './office-desk.js';
import { dateOf } from './office-names.js';
import { OfficePart, pill } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { money, number, saleWords, stateOf } from './office-words.js';
import './setup-welcome.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

const EVERY_MILLIS = 4000;
const MOST_FIGURES = 30;
const UPCOMING_PAGE = 50;
const PAST_PAGE = 10;

/** A shorter list needs no search. */
const LEAST_SEARCHED = 10;

/** The upcoming and past events, page by page, each with its state and its figures. */
export class OfficeEvents extends OfficePart {
  static properties = { upcoming: { state: true }, past: { state: true }, figures: { state: true }, failure: { state: true }, welcome: { state: true } };

  static styles = [office, css`
    .part { width: 130px; height: 6px; border-radius: 3px; background: var(--raised); overflow: hidden; margin-top: 5px; }
    .part i { display: block; height: 100%; background: var(--accent); }
    form.line { flex-wrap: nowrap; }
    form .grow { min-width: 0; }
    tr.over th { padding-top: 22px; font-size: 14px; color: var(--text); }
    td a span { display: block; color: var(--text); font-weight: 500; }
    td small { display: block; color: var(--muted); font-size: 12.5px; }
    @media (max-width: 640px) {
      .wide, .part, thead { display: none; }
      tbody tr { display: grid; grid-template-columns: auto 1fr auto; gap: 6px 12px; align-items: center; padding: 10px 0; border-bottom: 1px solid var(--line); }
      tbody tr:last-child { border-bottom: 0; }
      tbody :is(td, th) { padding: 0; border: 0; }
      tbody tr > :first-child { grid-column: 1 / -1; }
    }
  `];

  constructor() {
    super();
    /** @type {{items: any[], more: boolean} | null} */
    this.upcoming = null;
    this.past = { items: [], more: false };
    this.pages = { upcoming: 1, past: 1 };
    this.search = '';
    this.figures = new Map();
    this.failure = '';
    /** Whether this is a first start. */
    this.welcome = false;
  }

  get owns() {
    return this.desk.session?.role === 'owner';
  }

  get events() {
    return [...this.upcoming?.items ?? [], ...this.past.items];
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  async load() {
    await this.loadLists();
    const figures = new Map();
    for (const { key } of this.events.slice(0, MOST_FIGURES)) {
      const found = await this.desk.get(`${eventPath(key)}/figures`).catch(() => null);
      if (found) {
        figures.set(key, found);
      }
    }
    this.figures = figures;
  }

  async loadLists() {
    const { search, pages } = this;
    const list = (period, limit) => this.desk.names.listReachable(period, { limit, search }, pages[period]);
    try {
      const [upcoming, past] = await Promise.all([list('upcoming', UPCOMING_PAGE), list('past', PAST_PAGE)]);
      const cells = [...new Set([...upcoming.unreachable, ...past.unreachable])].join(', ');
      const none = !search && !cells && upcoming.items.length + past.items.length === 0;
      this.welcome = none && this.owns && !(await this.desk.get('/v1/profile')).name;
      if (search === this.search && pages === this.pages) {
        Object.assign(this, { upcoming, past, failure: cells && text('eventsMissing', { cells }) });
      }
    } catch (error) {
      this.failure = error.message;
      throw error;
    }
  }

  find(submit) {
    submit.preventDefault();
    this.search = this.renderRoot.querySelector('#event-search').value.trim();
    this.pages = { upcoming: 1, past: 1 };
    return this.latest(() => this.load(), () => undefined);
  }

  loadMore(period) {
    this.pages = { ...this.pages, [period]: this.pages[period] + 1 };
    return this.loadLists();
  }

  render() {
    return html`<div class="stack">
      <div class="line ends"><h1>${text('events')}</h1>${this.owns ? html`<a class="button ${this.welcome ? '' : 'go'}" href="#/new" id="new">${text('newEvent')}</a>` : nothing}</div>
      ${this.failure ? html`<p class="notice warn">${this.failure}</p>` : nothing}
      ${this.search || this.events.length >= LEAST_SEARCHED ? html`<form class="card line" role="search" @submit=${this.find}>
        <label class="grow">${text('searchEvents')} <input id="event-search" type="search" maxlength="200" autocomplete="off" @search=${this.find}></label>
        <button class="go low" id="find-events">${text('findEvents')}</button></form>` : nothing}
      ${this.welcome ? html`<setup-welcome .desk=${this.desk}></setup-welcome>`
        : this.failure && this.events.length === 0 ? nothing : html`<div class="card stack">${this.upcoming === null ? html`<p class="hint">${text('moment')}</p>` : this.renderEvents()}</div>`}
      ${this.owns && this.events.length > 0 && this.desk.session.mode === 'test' ? html`<div class="card line ends"><p class="hint">${text('isTrial')}</p>
        <a class="button" id="to-real" href="#/real">${text('toReal')}</a></div>` : nothing}
      <office-deleted .desk=${this.desk} @back=${this.load}></office-deleted>
    </div>`;
  }

  renderEvents() {
    if (this.events.length === 0 && this.search) {
      return html`<p class="empty" role="status">${text('noEventsFound')}</p>`;
    }
    if (this.events.length === 0) {
      return html`<div class="empty"><p>${text('noEvents')}</p>
        ${this.owns ? html`<a class="button go" href="#/new">${text('firstEvent')}</a>` : nothing}</div>`;
    }
    return html`<div class="scroll" tabindex="0" role="region" aria-label=${text('events')}><table>
      <thead><tr><th>${text('event')}</th><th>${text('state')}</th><th>${text('sold')}</th><th class="number wide">${text('held')}</th><th class="number wide">${text('free')}</th>
        <th class="number wide">${text('blocked')}</th><th class="number">${text('paid')}</th></tr></thead>
      <tbody>${this.renderPeriod('upcoming')}
        ${this.past.items.length > 0 ? html`<tr class="over"><th colspan="7">${text('over')}</th></tr>` : nothing}${this.renderPeriod('past')}</tbody></table></div>
      ${this.events.length > MOST_FIGURES ? html`<p class="hint">${text('mostFigures', { count: MOST_FIGURES })}</p>` : nothing}`;
  }

  renderPeriod(period) {
    const { items, more } = this[period];
    return html`${items.map((event) => this.renderEvent(event))}
      ${more ? html`<tr><td colspan="7">${this.renderMore(`more-${period}`, more, () => this.loadMore(period))}</td></tr>` : nothing}`;
  }

  renderEvent(event) {
    const { key, name, seats, saleState = 'on-sale', saleStopped, fenced, calledOff } = event;
    const figures = this.figures.get(key);
    const state = fenced ? { ...saleWords('stopped'), sign: '!' } : saleWords(calledOff ? 'called-off' : stateOf({ state: saleState, stopped: saleStopped }));
    return html`<tr>
      <td><a href=${eventPlace(key)}>${name || key}<span>${dateOf(event) || text('noDate')}</span></a></td>
      <td>${pill(state)}</td>
      <td>${figures ? html`${number(figures.booked)} <span class="hint">${text('ofPlaces', { count: seats })}</span>
        <div class="part" aria-hidden="true"><i .style=${`width:${(100 * figures.booked) / Math.max(1, figures.seats)}%`}></i></div>` : '…'}</td>
      <td class="number wide">${figures ? number(figures.held) : '…'}</td>
      <td class="number wide">${figures ? number(figures.free) : '…'}</td>
      <td class="number wide">${figures ? number(figures.blocked + figures.notForSale) : '…'}</td>
      <td class="number">${figures ? takings(figures) : '…'}</td></tr>`;
  }
}

/** What was paid, without orders whose money is still to come. */
function takings({ money: own, otherMoney = [] }) {
  return [own, ...otherMoney].filter(({ currency }) => currency)
    .map(({ currency, currencyDigits, captured }) => money(captured, currency, currencyDigits))
    .join(' + ') || text('costsNothing');
}

customElements.define('office-events', OfficeEvents);
