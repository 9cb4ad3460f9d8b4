// @ts-check
import { css, html, nothing } from 'lit';
import { number } from './formats.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office, tiles } from './office-style.js';
import { orderTable, tableStyle } from './order-table.js';
import './overview-attention.js';
import './overview-checklist.js';
import { formatTotal, readSales, renderMeter, renderSources, renderTrend, renderTypes, salesOn, salesStyle, todayIn, totalsOf } from './overview-sales.js';
import './overview-preview.js';
import './overview-share.js';
import { money } from './price-list.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

const POLL_MILLIS = 10_000;
const RECENT_ORDERS = 5;

/**
 * @typedef {import('./overview-sales.js').Figures} Figures
 * @typedef {import('./overview-sales.js').Sales} Sales
 */

/** How an event is selling, and what to do next. */
export class OfficeOverview extends OfficePart {
  static properties = {
    event: {}, zone: {}, priced: {}, draft: {}, ended: {}, show: { attribute: false }, figures: { attribute: false },
    sales: { state: true }, waiting: { state: true }, failure: { state: true },
  };

  static styles = [office, tiles, tableStyle, salesStyle, css`
    .split { display: grid; grid-template-columns: minmax(0, 1fr) 330px; gap: 16px; align-items: start; }
    .tiles { gap: 16px; }
    .tile { color: inherit; text-decoration: none; }
    .tile:hover { box-shadow: 0 0 0 1px var(--line-strong); }
    .tile b { font-size: 27px; overflow-wrap: anywhere; }
    .ends > a { font-size: 14px; font-weight: 600; text-decoration: none; }
    .orders .wide { display: none; }
    .orders tr > :first-child { padding-left: 0; }
    .orders .number { padding-right: 0; }
    @media (max-width: 900px) { .split { grid-template-columns: minmax(0, 1fr); } .tiles { gap: 10px; } .tile { padding: 14px; } .tile b { font-size: 20px; } }
  `];

  constructor() {
    super();
    this.event = '';
    this.zone = 'UTC';
    this.priced = false;
    this.draft = false;
    /** Whether it is cancelled or closed. */
    this.ended = false;
    /** @type {{startsAt?: string, picture?: string} | null} */
    this.show = null;
    /** @type {Figures | null} */
    this.figures = null;
    /** @type {Sales | null} */
    this.sales = null;
    /** @type {{items: import('./order-table.js').Listed[], buyers: Map<string, string>}} */
    this.recent = { items: [], buyers: new Map() };
    /** The entries on the waiting list. */
    this.waiting = 0;
    this.failure = '';
    this.loadedFor = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(POLL_MILLIS, () => this.load().catch((error) => {
      this.failure = error.message;
      throw error;
    }));
    this.repeat(6 * POLL_MILLIS, async () => (this.waiting = (await this.desk.get(eventPath(this.event, 'waiting-list', 'demand'))).waiting));
  }

  /** Reads the orders again only after the totals have changed. */
  async load() {
    const { desk, event, zone, figures } = this;
    const totals = JSON.stringify([zone, figures?.sold, figures && totalsOf(figures)]);
    if (totals !== this.loadedFor) {
      const [sales, recent] = await Promise.all([readSales(desk, event, zone), desk.pages(`${eventPath(event, 'orders')}?direction=newest&limit=${RECENT_ORDERS}`, 1)]);
      await desk.names.learnOf(recent.items);
      Object.assign(this, { sales, recent, loadedFor: totals });
    }
    this.failure = '';
  }

  render() {
    const { desk, event, figures, sales, show } = this;
    const failure = this.failure ? html`<p class="notice warn" role="alert">${this.failure}</p>` : null;
    if (!figures || !sales) {
      return failure ?? html`<p class="hint">${text('moment')}</p>`;
    }
    const started = figures.sold > 0 || this.recent.items.length > 0;
    return html`<div class="stack">${failure}
      <overview-attention .desk=${desk} .event=${event} .figures=${figures}></overview-attention>
      ${started ? this.renderTiles(figures, sales) : nothing}
      <div class="split">
        <div class="stack">${started ? this.renderSales(sales) : html`
          <section class="card" id="no-sales"><h2>${text('overview.noSales')}</h2><p class="hint">${text('overview.noSalesHint')}</p></section>${this.renderChecklist(figures, sales)}`}</div>
        <div class="stack">${this.draft && desk.session?.role !== 'reader' ? html`<overview-preview .desk=${desk} .event=${event}></overview-preview>` : nothing}
          <overview-share .desk=${desk} .event=${event} .poster=${show?.picture ?? ''}></overview-share>
          ${started ? this.renderChecklist(figures, sales) : nothing}</div></div></div>`;
  }

  /**
   * @param {Figures} figures
   * @param {Sales} sales
   */
  renderChecklist({ sold }, { items }) {
    const { desk, priced } = this;
    // Complimentary tickets are no sale. Seats without an order were sold by the venue's own shop.
    const complimentary = items.reduce((sum, { tickets, amount }) => sum + (priced && amount === 0 ? tickets : 0), 0);
    const selling = desk.session?.mode === 'live' && sold > complimentary;
    return selling || this.ended || desk.session?.role !== 'owner' ? nothing
      : html`<overview-checklist .desk=${desk} .event=${this.event} .dated=${Boolean(this.show?.startsAt)} .priced=${priced} .draft=${this.draft}></overview-checklist>`;
  }

  /**
   * @param {Figures} figures
   * @param {Sales} sales
   */
  renderTiles(figures, sales) {
    const [totals] = totalsOf(figures);
    const zero = totals && money(0, totals.currency, totals.currencyDigits);
    const awaited = formatTotal(figures, 'authorised');
    /** @type {(id: string, page: string, name: string, value: string, note?: unknown) => unknown} */
    const tile = (id, page, name, value, note) => html`<a class="card tile" id=${id} href=${eventPlace(this.event, page)}><p class="kicker">${name}</p><b>${value}</b><small>${note}</small></a>`;
    const dayTile = (/** @type {string} */ id, /** @type {string} */ name, /** @type {number} */ daysBefore) => {
      const { tickets, amount } = salesOn(sales, todayIn(this.zone), daysBefore);
      const count = text('overview.tickets', { count: tickets });
      return totals ? tile(id, 'reports', name, amount || zero, count) : tile(id, 'reports', name, count);
    };
    return html`<div class="tiles">
      ${totals ? tile('revenue', 'reports', text('overview.revenue'), formatTotal(figures, 'revenue') || zero, awaited ? text('overview.awaited', { money: awaited }) : text('overview.afterRefunds')) : nothing}
      ${tile('tickets-sold', 'map', text('overview.sold'), number(figures.sold), html`${text('overview.ofCapacity', { count: figures.seats })}${renderMeter(figures.sold, figures.seats)}`)}
      ${dayTile('today', text('overview.today'), 0)}${dayTile('yesterday', text('overview.yesterday'), 1)}
      ${this.waiting > 0 ? tile('waiting', 'resale', text('overview.waiting'), number(this.waiting)) : nothing}</div>`;
  }

  /** @param {Sales} sales */
  renderSales(sales) {
    const { event, zone, recent } = this;
    /** @type {(title: string, page: string, link: string, content: unknown) => unknown} */
    const card = (title, page, link, content) => html`<section class="card stack tight">
      <div class="line ends"><h2>${title}</h2><a href=${eventPlace(event, page)}>${link}</a></div>${content}</section>`;
    return html`${sales.items.length > 0 ? card(text('days.title'), 'reports', text('overview.allDays'), renderTrend(sales, todayIn(zone))) : nothing}
      ${sales.ticketTypes?.length ? card(text('overview.types'), 'prices', text('tab.prices'), renderTypes(sales.ticketTypes)) : nothing}
      ${sales.sources?.length ? card(text('overview.sources'), 'reports', text('tab.reports'), renderSources(sales.sources)) : nothing}
      ${card(text('overview.recent'), 'orders', text('overview.allOrders'), recent.items.length === 0 ? html`<p class="hint">${text('overview.noOrders')}</p>`
        : html`<div class="scroll">${orderTable(recent.items, { zone, event, names: recent.buyers, evenings: this.desk.names })}</div>`)}`;
  }
}

customElements.define('office-overview', OfficeOverview);
