import { css, html, nothing } from 'lit';
import './office-deleted.js';
import { eventPath } from './office-desk.js';
import { dateOf, isOver } from './office-names.js';
import { OfficePart, pill } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { money, number, saleWords, stateOf } from './office-words.js';
import './setup-welcome.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

const EVERY_MILLIS = 4000;
const MOST_FIGURES = 30;

/** All events, each with its state and its figures. */
export class OfficeEvents extends OfficePart {
  static properties = { events: { state: true }, figures: { state: true }, failure: { state: true }, welcome: { state: true } };

  static styles = [office, css`
    .part { width: 130px; height: 6px; border-radius: 3px; background: var(--raised); overflow: hidden; margin-top: 5px; }
    .part i { display: block; height: 100%; background: var(--accent); }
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
    this.events = null;
    this.figures = new Map();
    this.failure = '';
    /** Whether this is a first start. */
    this.welcome = false;
  }

  get owns() {
    return this.desk.session?.role === 'owner';
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  async load() {
    try {
      const events = await this.desk.names.read();
      this.welcome = events.length === 0 && this.owns && !(await this.desk.get('/v1/profile')).name;
      this.events = events;
      this.failure = '';
    } catch (error) {
      this.failure = error.message;
      throw error;
    }
    const figures = new Map();
    for (const { key } of this.events.slice(0, MOST_FIGURES)) {
      const found = await this.desk.get(`${eventPath(key)}/figures`).catch(() => null);
      if (found) {
        figures.set(key, found);
      }
    }
    this.figures = figures;
  }

  render() {
    return html`<div class="stack">
      <div class="line ends"><h1>${text('events')}</h1>${this.owns ? html`<a class="button ${this.welcome ? '' : 'go'}" href="#/new" id="new">${text('newEvent')}</a>` : nothing}</div>
      ${this.failure ? html`<p class="notice warn">${this.failure}</p>` : nothing}
      ${this.welcome ? html`<setup-welcome .desk=${this.desk}></setup-welcome>`
        : html`<div class="card">${this.events === null ? html`<p class="hint">${text('moment')}</p>` : this.renderEvents()}</div>`}
      ${this.owns && this.events?.length > 0 && this.desk.session.mode === 'test' ? html`<div class="card line ends"><p class="hint">${text('isTrial')}</p>
        <a class="button" id="to-real" href="#/real">${text('toReal')}</a></div>` : nothing}
      <office-deleted .desk=${this.desk} @back=${this.load}></office-deleted>
    </div>`;
  }

  renderEvents() {
    if (this.events.length === 0) {
      return html`<div class="empty"><p>${text('noEvents')}</p>
        ${this.owns ? html`<a class="button go" href="#/new">${text('firstEvent')}</a>` : nothing}</div>`;
    }
    return html`<div class="scroll" tabindex="0" role="region" aria-label=${text('events')}><table>
      <thead><tr><th>${text('event')}</th><th>${text('state')}</th><th>${text('sold')}</th><th class="number wide">${text('held')}</th><th class="number wide">${text('free')}</th>
        <th class="number wide">${text('blocked')}</th><th class="number">${text('paid')}</th></tr></thead>
      <tbody>${this.events.map((event, at) => html`
        ${isOver(event) && !(at > 0 && isOver(this.events[at - 1])) ? html`<tr class="over"><th colspan="7">${text('over')}</th></tr>` : nothing}${this.renderEvent(event)}`)}</tbody></table></div>
      ${this.events.length > MOST_FIGURES ? html`<p class="hint">${text('mostFigures', { count: MOST_FIGURES })}</p>` : nothing}`;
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
