import { css, html, nothing } from 'lit';
import './office-audience.js';
import './office-books.js';
import './office-calloff.js';
import './office-capacity.js';
import './office-chart.js';
import './office-checkout.js';
import './office-resale.js';
import './office-codes.js';
import './office-dates.js';
import './office-deleted.js';
import './office-deletion.js';
import './office-door.js';
import './office-embed.js';
import './office-figures.js';
import './office-map.js';
import './office-orders.js';
import './office-overview.js';
import './office-prices.js';
import './office-reports.js';
import './office-room.js';
import './office-rules.js';
import './office-sale.js';
import './office-seat.js';
import './office-show.js';
import './office-till.js';
import './office-ways.js';
import { actionMenu, menuStyle } from './action-menu.js';
import { firstTab, lacksOf, pathStyle, renderLacks, renderOnward } from './event-path.js';
import { eventPath } from './office-desk.js';
import { dateOf, eveningName } from './office-names.js';
import { isEventPage } from './office-navigation.js';
import { OfficePart, pill } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { zoneOf } from './office-time.js';
import { lasting, saleWords, stateOf } from './office-words.js';
import { canPause } from './sale-brake.js';
import { linked } from './text-link.js';
import { textsOf } from './texts.js';
import { saveUnsavedWork } from './unsaved-work.js';
import './unpriced-places.js';

const text = textsOf('office');

/** The pages that name places without a price. */
const UNPRICED_TABS = ['live', 'map', 'prices', 'sale'];

const EVERY_MILLIS = 2000;

/** One event: what it is called, where its sale stands, its menu, and its pages. */
export class OfficeEvent extends OfficePart {
  static properties = {
    event: {},
    tab: {},
    about: {},
    known: { state: true },
    sale: { state: true },
    show: { state: true },
    prices: { state: true },
    figures: { state: true },
    ways: { state: true },
    mails: { state: true },
    failure: { state: true },
    past: { state: true },
    kept: { state: true },
    closed: { state: true },
  };

  static styles = [office, menuStyle, pathStyle, css`
    .head { display: flex; flex-wrap: wrap; gap: 10px; align-items: center; justify-content: end; margin-bottom: 18px; }
    .title { flex: 1 1 0; min-width: 170px; }
    h1 { overflow-wrap: anywhere; }
    h1 span, h1 i { color: var(--muted); font-size: 18px; font-style: normal; font-weight: 450; letter-spacing: -.01em; }
    .links { display: flex; flex-wrap: wrap; gap: 4px 14px; align-items: center; margin-top: 6px; color: var(--muted); font-size: 13.5px; }
    .links a { padding: 3px 0; font-weight: 560; text-decoration: none; }
    .kicker { margin-bottom: 2px; }
    .notice { margin-bottom: 16px; }
    #standstill { font-size: 16px; box-shadow: 0 0 0 1px var(--warn), inset 4px 0 0 var(--warn); }
    @media (max-width: 640px) { .head { gap: 6px 10px; margin-bottom: 12px; } h1 { font-size: 19px; } h1 span { display: block; font-size: 14.5px; } h1 i, .zone { display: none; }
      .title { display: contents; } h1 { flex: 1 1 0; min-width: 150px; } .kicker { flex-basis: 100%; margin-bottom: -4px; } .links { order: 1; flex-basis: 100%; margin: 0; } }
    @media print { .head, .notice { display: none; } }
  `];

  constructor() {
    super();
    /** Empty for the one that comes first. */
    this.tab = '';
    this.about = '';
    this.changes = 0;
    this.known = null;
    this.sale = null;
    /** What is told of the show. */
    this.show = null;
    this.prices = null;
    this.figures = null;
    /** Who sells, and how buyers can pay. */
    this.ways = null;
    /** Whether buyers get mail. */
    this.mails = true;
    this.failure = '';
    /** Whether it was deleted, and its orders are all that is left. */
    this.past = false;
    /** What is known of it while it can still be brought back, and money be returned. */
    this.kept = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  get role() {
    return this.desk.session?.role;
  }

  get draft() {
    return (this.sale?.state ?? this.known.saleState) === 'draft';
  }

  /** The evening by its name and date. */
  get evening() {
    return eveningName({ name: this.known.name, ...this.show });
  }

  get lacks() {
    const { known, show, prices, ways, mails } = this;
    return !ways ? [] : lacksOf({
      dated: Boolean(show?.startsAt), priced: prices?.prices.length > 0, real: known.mode === 'live', seller: ways.seller, payable: ways.offered.length > 0, mails,
    });
  }

  /** An address without a page is completed, so that the navigation can mark it. */
  updated() {
    if (this.known && this.isConnected && !isEventPage(this.tab)) {
      this.tell('redirect', eventPlace(this.event, this.page));
    }
  }

  get page() {
    return this.role === 'door' ? 'door' : isEventPage(this.tab) ? this.tab : firstTab(this.role, this.draft, this.lacks);
  }

  /** The button that leads on saves what was typed. */
  async goOn(next) {
    if (await saveUnsavedWork()) {
      location.hash = eventPlace(this.event, next);
      scrollTo(0, 0);
    }
  }

  path(...rest) {
    return eventPath(this.event, ...rest);
  }

  /** Looks at the event again. What was asked before something changed here may be older than the change. */
  async load() {
    const { changes } = this;
    try {
      const known = await this.desk.get(this.path());
      this.desk.names.take(known);
      const setUp = known.saleState === 'draft' || known.saleState === 'scheduled';
      const [sale, prices, figures, told, ways, rule] = await Promise.all([
        this.desk.get(this.path('sale')).catch(unlessGone),
        this.desk.get(this.path('prices')).catch(unlessGone),
        this.role === 'door' ? null : this.desk.get(this.path('figures')),
        this.desk.get(this.path('show')).catch(unlessGone),
        setUp ? this.desk.get(this.path('payment-ways')) : null,
        setUp && this.role === 'owner' ? this.desk.get('/v1/mails/reminder') : null,
      ]);
      this.past = false;
      if (this.changes === changes) {
        Object.assign(this, { known, sale, figures, ways, mails: rule?.sends ?? true, ticketList: told?.ticketList, closed: told?.bookingClosed === true, show: sameOr(this.show, told?.show), prices: sameOr(this.prices, prices), failure: '' });
      }
    } catch (error) {
      this.past = error.code === 'EVENT_UNKNOWN'
        && await this.desk.get(`${this.path('orders')}?limit=1`).then(() => true, () => false);
      this.kept = this.past ? (await this.desk.get('/v1/deleted-events').catch(() => ({ items: [] }))).items.find(({ key }) => key === this.event) : null;
      this.failure = error.message;
      throw error;
    }
  }

  /** Something was changed here: what came of it is known at once. */
  take(news) {
    this.changes += 1;
    Object.assign(this, news);
  }

  render() {
    if (this.past) {
      return this.renderPast();
    }
    if (!this.known) {
      return this.failure ? html`<p class="notice warn" role="alert">${this.failure}</p>` : html`<p class="hint">${text('moment')}</p>`;
    }
    const tab = this.page;
    const unpriced = this.known.mode === 'live' && this.prices?.prices.length === 0;
    const lacks = this.draft && tab !== 'sale' ? this.lacks.filter(({ step }) => step === tab) : [];
    return html`<div @changed=${({ detail }) => this.take(detail)}>
      ${this.renderHead()}
      ${lacks.length > 0 ? html`<div class="notice warn" id="lacks">${renderLacks(lacks, this.event, tab)}</div>` : nothing}
      ${this.failure ? html`<p class="notice warn" role="alert">${this.failure}</p>` : nothing}
      ${this.known.fenced ? html`<p class="notice warn"><b>${text('fenced')}</b>
        ${text('fencedMeans')}</p>` : nothing}
      ${this.closed && this.sale?.state === 'on-sale' ? html`<p class="notice warn" id="booking-closed">${unpriced ? text('lack.price') : text('bookingClosed')}</p>` : nothing}
      ${this.role === 'owner' && UNPRICED_TABS.includes(tab) ? html`<unpriced-places .desk=${this.desk} .event=${this.event} .chartVersion=${this.known.chartVersion} .prices=${this.prices}></unpriced-places>` : nothing}
      ${this.renderStandstill()}
      ${this.renderTab(tab)}
      ${this.draft ? renderOnward(tab, (next) => this.goOn(next)) : nothing}</div>`;
  }

  renderPast() {
    return html`<div class="head"><div class="title"><h1>${this.kept ? eveningName(this.kept) : this.desk.names.evening(this.event)}</h1><p class="hint">${text('past')}</p></div>
        <div><a class="button small" href="${this.path('report.xlsx')}" download="${this.event}-report.xlsx">${text('report')}</a></div></div>
      <office-deleted .desk=${this.desk} .only=${this.event} @back=${this.load}></office-deleted>
      <office-orders deleted ?past=${!this.kept} .desk=${this.desk} .event=${this.event} .about=${this.tab === 'orders' ? this.about : ''}></office-orders>`;
  }

  /** What is heard is that it stands still; how long it has is read, and changes all the time. */
  renderStandstill() {
    const { standstillMillis, onSale, held } = this.figures ?? {};
    if (!standstillMillis || (this.sale && this.sale.state !== 'on-sale')) {
      return nothing;
    }
    const time = lasting(standstillMillis);
    return html`<div class="notice warn" id="standstill"><b role="alert">! ${text('standstill')}</b>
      <p>${onSale > 0
        ? text('standstillFree', { time, count: onSale })
        : text('standstillHeld', { time, count: held })}
        ${linked(text('standstillHelp'), '/admin/cluster')}</p></div>`;
  }

  renderHead() {
    const { known, sale, show, event } = this;
    const state = known.calledOff ? 'called-off' : sale ? stateOf(sale, this.figures) : known.saleState ?? 'on-sale';
    const owns = this.role === 'owner';
    return html`<div class="head"><div class="title"><p class="kicker">${text(`tab.${this.page}`)}</p><h1>${known.name} <span><i aria-hidden="true">· </i>${dateOf(show ?? {}) || text('noDate')}</span></h1>
        <p class="links">${pill(saleWords(state))} ${sale?.opensInMillis ? html`<span>${text('opensIn', { time: lasting(sale.opensInMillis) })}</span>` : nothing}
          <a href="/e/${encodeURIComponent(event)}" id="buyers-page" target="_blank" rel="noopener">${text('buyersPage')} <span aria-hidden="true">↗</span></a>
          <span class="zone">${text('timesIn', { zone: zoneOf(sale, show) })}</span></p></div>
      ${owns && sale && !known.calledOff ? html`<sale-brake .desk=${this.desk} .event=${event} .evening=${this.evening} .sale=${sale}></sale-brake>` : nothing}
      ${owns ? this.renderMenu() : nothing}</div>`;
  }

  renderMenu() {
    const { known, sale, event } = this;
    return actionMenu('event-actions', text('actions'), html`
      <a href=${eventPlace(event, 'dates')} id="to-dates">${text('copy')}</a><hr>
      ${sale && canPause(sale) && !known.calledOff ? html`<button id="pause" @click=${() => this.renderRoot.querySelector('sale-brake').pause()}>${text('pause')}</button>` : nothing}
      ${this.draft && !known.calledOff ? nothing : html`<a class="danger" href=${eventPlace(event, 'end')} id="to-end">${known.calledOff ? text('cancellation') : text('callOffAsk')}</a>`}
      <a class="danger" href=${eventPlace(event, 'end')}>${text('deleteAsk')}</a>`);
  }

  renderTab(tab) {
    const { desk, known, sale, prices, figures, event, about, evening } = this;
    const zone = zoneOf(sale, this.show);
    const capacity = html`<office-capacity .desk=${desk} .event=${event}></office-capacity>`;
    switch (tab) {
      case 'map':
        return html`<div class="stack">${this.ticketList ? capacity : nothing}
          <office-chart .desk=${desk} .event=${event} .known=${known}></office-chart>
          <office-map .desk=${desk} .event=${event} .evening=${evening} .prices=${prices}></office-map>${this.ticketList ? nothing : capacity}</div>`;
      case 'till':
        return html`<office-till .desk=${desk} .event=${event} .evening=${evening} .about=${about} .zone=${zone} .prices=${prices}></office-till>`;
      case 'orders':
        return html`<office-orders .desk=${desk} .event=${event} .zone=${zone} .about=${about}></office-orders>`;
      case 'seat':
        return html`<office-seat .desk=${desk} .event=${event} .zone=${zone} .about=${about}></office-seat>`;
      case 'sale':
        return html`<office-sale .desk=${desk} .event=${event} .evening=${evening} .show=${this.show} .sale=${sale} .lacks=${this.lacks}></office-sale>`;
      case 'room':
        return html`<office-room .desk=${desk} .event=${event} .sale=${sale} .zone=${zone}></office-room>`;
      case 'prices':
        return html`<office-prices .desk=${desk} .event=${event} .zone=${zone} .prices=${prices} .unfolded=${this.about === 'payment'}>
          <office-ways .desk=${desk} .event=${event} .currency=${prices?.currency ?? ''}></office-ways></office-prices>`;
      case 'codes':
        return html`<office-codes .desk=${desk} .event=${event} .zone=${zone} .prices=${prices}></office-codes>`;
      case 'show':
        return html`<office-show .desk=${desk} .event=${event} .name=${known.name} .zone=${zone}></office-show>`;
      case 'door':
        return html`<office-door .desk=${desk} .event=${event} .evening=${evening} .zone=${zone}></office-door>`;
      case 'rules':
        return html`<office-rules .desk=${desk} .event=${event} .known=${known}></office-rules>`;
      case 'checkout':
        return html`<office-checkout .desk=${desk} .event=${event}></office-checkout>`;
      case 'resale':
        return html`<office-resale .desk=${desk} .event=${event}></office-resale>`;
      case 'audience':
        return html`<office-audience .desk=${desk} .event=${event} .zone=${zone}></office-audience>`;
      case 'embed':
        return html`<office-embed .desk=${desk} .event=${event} ?listed=${this.show?.listed}></office-embed>`;
      case 'dates':
        return html`<office-dates .desk=${desk} .event=${event} .zone=${this.show?.timeZone || zone} .startsAt=${this.show?.startsAt}></office-dates>`;
      case 'books':
        return html`<office-books .desk=${desk} .event=${event} .evening=${evening}></office-books>`;
      case 'end':
        return html`<div class="stack"><office-calloff .desk=${desk} .event=${event} .evening=${evening} .zone=${zone} .figures=${figures}></office-calloff>
          <office-deletion .desk=${desk} .event=${event} .evening=${evening} .figures=${figures}></office-deletion></div>`;
      case 'monitor':
        return html`<office-figures .zone=${zone} .figures=${figures}></office-figures>`;
      case 'reports':
        return html`<office-reports .desk=${desk} .event=${event} .zone=${zone} .figures=${figures}></office-reports>`;
      default:
        return html`<office-overview .desk=${desk} .event=${event} .zone=${zone} .figures=${figures} .show=${this.show} .priced=${prices?.prices.length > 0}
          .draft=${this.draft} .ended=${known.calledOff || sale?.state === 'closed'}></office-overview>`;
    }
  }
}

/** What is known, as long as what was heard says the same: parts need not take it up again. */
function sameOr(known, heard) {
  return JSON.stringify(known) === JSON.stringify(heard) ? known : heard;
}

/** Nothing, where the node has no such resource; everything else is a failure. */
function unlessGone(error) {
  if (error.code === 'PATH_UNKNOWN') {
    return null;
  }
  throw error;
}

customElements.define('office-event', OfficeEvent);
