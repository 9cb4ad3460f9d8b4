import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { orderWords, when } from './office-words.js';
import { staffNames } from './staff-names.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

const PAGE = 50;
/** Pages that are read by themselves until something is found: a long trail's may hold nothing of it. */
const PAGES_AT_ONCE = 20;
const OF_ORDER = 'order-';
const WHAT = ['held', 'booked', 'released', 'expired', 'status_changed', 'updated'];
const STATUSES = ['free', 'held', 'booked'];
const OF_EVENT = 'event-';
const FACTS = ['created', 'updated', 'deleted', 'fenced', 'moved_here', 'priced', 'sale_changed', 'sale_opened', 'room_changed', 'draw_closed', 'chart_changed', 'brought_back', 'forgotten',
  'waiting_list_changed', 'waiting_list_entry'];

function words({ what, quantity }) {
  if (what.startsWith(OF_ORDER)) {
    return text('turned', { state: orderWords(what.slice(OF_ORDER.length).replaceAll('_', '-')).word });
  }
  const fact = what.startsWith(OF_EVENT) ? what.slice(OF_EVENT.length) : '';
  if (FACTS.includes(fact)) {
    return text(`fact.${fact}`);
  }
  const happened = WHAT.includes(what) ? text(`happened.${what}`) : what;
  return quantity > 1 ? text('several', { happened, quantity }) : happened;
}

/** An exchange or a partial refund is recorded as the state that the order had already. */
function isChange({ what, order }, earlier) {
  return what.startsWith(OF_ORDER) && earlier.find((item) => item.order === order && item.what.startsWith(OF_ORDER))?.what === what;
}

/** A status in words; one of the organiser's own, such as `press`, as it is. */
function statusOf(status = '') {
  return STATUSES.includes(status) ? text(`status.${status}`) : status;
}

/** Everything that ever happened to an event, a seat, or an order and its seats, the newest first, out of the audit trail. */
export class OfficeHistory extends OfficePart {
  static properties = {
    event: {},
    object: {},
    order: {},
    zone: {},
    /** Another value tells that something has happened. */
    after: { attribute: false },
    items: { state: true },
    next: { state: true },
  };

  static styles = [office, css`
    td code { white-space: nowrap; }
    @media (max-width: 640px) { .wide { display: none; } th, td { padding: 9px 6px; } }
  `];

  constructor() {
    super();
    this.object = '';
    this.order = '';
    this.after = 0;
    this.items = null;
    this.next = null;
    /** The names of staff, by what the audit log records. Only owners may list them. */
    this.staff = new Map();
  }

  async learnStaff() {
    if (this.staff.size === 0) {
      this.staff = await staffNames(this.desk, this.items);
      this.requestUpdate();
    }
  }

  willUpdate(changed) {
    if (['event', 'object', 'order', 'after'].some((name) => changed.has(name))) {
      this.load(null, []).catch((error) => this.refused(error));
    }
  }

  /** What it is about, as the node is asked. */
  get about() {
    return this.object ? { object: this.object } : this.order ? { order: this.order } : {};
  }

  /** Reads on behind a version, null for the newest, until a page holds something. */
  async load(behind, known) {
    const { about } = this;
    const asked = JSON.stringify([this.event, about, this.after]);
    this.asked = asked;
    let page = { items: [], next: behind };
    for (let pages = 0; pages < PAGES_AT_ONCE && page.items.length === 0 && (pages === 0 || page.next); pages++) {
      const query = new URLSearchParams({ ...about, direction: 'newest', limit: PAGE, ...(page.next ? { after: page.next } : {}) });
      [page] = await Promise.all([this.desk.get(`${eventPath(this.event, 'audit')}?${query}`), this.desk.names.learnSeats(this.event)]);
      if (this.asked !== asked) {
        return;
      }
    }
    this.items = [...known, ...page.items];
    this.next = page.next;
    await this.learnStaff();
  }

  earlier() {
    return this.attempt(() => this.load(this.next, this.items));
  }

  place(path, name, shown = html`<code>${name}</code>`) {
    return html`<a href="#/event/${encodeURIComponent(this.event)}/${path}/${encodeURIComponent(name)}">${shown}</a>`;
  }

  render() {
    const sheet = `${eventPath(this.event, 'audit.xlsx')}?${new URLSearchParams({ ...this.about, direction: 'newest' })}`;
    return html`<section class="card stack"><div class="line ends"><h2>${text('history')}</h2>
        ${this.items?.length > 0 ? html`<a class="button small" id="history-sheet" href=${sheet} download="${this.event}-history.xlsx">${text('spreadsheet')}</a>` : nothing}</div>
      ${this.items === null ? html`<p class="hint">${text('moment')}</p>` : nothing}
      ${this.items?.length === 0 && !this.next ? html`<p class="empty">${text('noHistory')}</p>` : nothing}
      ${this.items?.length > 0 ? this.renderItems() : nothing}
      ${this.next ? html`<div><button class="plain" id="earlier" ?disabled=${this.busy} @click=${this.earlier}>${text('earlier')}</button></div>` : nothing}
    </section>`;
  }

  renderItems() {
    const [seats, orders] = [!this.object, !this.order];
    return html`<div class="scroll" tabindex="0" role="region" aria-label=${text('history')}><table id="history">
      <thead><tr><th>${text('when')}</th>${seats ? html`<th>${text('seat')}</th>` : nothing}<th>${text('what')}</th><th class="wide">${text('before')}</th><th>${text('after')}</th>${orders ? html`<th class="wide">${text('by')}</th>` : nothing}<th>${text('key')}</th></tr></thead>
      <tbody>${this.items.map((item, at) => html`<tr><td>${when(item.at, this.zone)}</td>
        ${seats ? html`<td>${item.label ? this.place('seat', item.label, this.desk.names.seat(item.label)) : ''}</td>` : nothing}
        <td>${item.order && item.detail ? text(`ticket.${item.detail}`) : isChange(item, this.items.slice(at + 1)) ? text('orderChanged') : words(item)}</td><td class="wide">${statusOf(item.previousStatus)}</td><td>${statusOf(item.status)}${item.blocked ? ` · ${text('blocked')}` : ''}</td>
        ${orders ? html`<td class="wide">${item.order ? this.place('orders', item.order) : item.token ? html`<code>${item.token}</code>` : ''}</td>` : nothing}
        <td>${this.staff.get(item.key) ?? item.key ?? ''}</td></tr>`)}</tbody></table></div>`;
  }
}

customElements.define('office-history', OfficeHistory);
