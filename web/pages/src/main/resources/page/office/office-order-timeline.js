// @ts-check
import { css, html, nothing } from 'lit';
import { groupBy } from './group-by.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { when } from './office-words.js';
import { timelineOf } from './order-timeline.js';
import { linesName } from './seat-words.js';
import { staffNames } from './staff-names.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

/** A page of a long audit log may have nothing about the order. */
const PAGES_AT_ONCE = 20;

/** @typedef {import('./order-timeline.js').AuditRecord} AuditRecord */
/** @typedef {{event: string, records: AuditRecord[], next: number | null}} EventLog the newest first; `next` is 0 at the start, and null at the end */

/** Everything that has happened to an order, newest first. */
export class OfficeOrderTimeline extends OfficePart {
  static properties = {
    order: { attribute: false },
    buyer: { attribute: false },
    tickets: { attribute: false },
    movements: { attribute: false },
    zone: {},
    logs: { state: true },
  };

  static styles = [office, css`
    h3 { margin: 0; font-size: 16px; }
    ol { margin: 0; padding: 0; list-style: none; }
    li { position: relative; padding: 0 0 16px 24px; font-size: 14.5px; overflow-wrap: anywhere; }
    li:last-child { padding-bottom: 0; }
    li::before { content: ''; position: absolute; top: 6px; left: 0; width: 9px; height: 9px; border-radius: 50%; background: var(--faint); }
    li.good::before { background: var(--good); }
    li.warn::before { background: var(--warn); }
    li:not(:last-child)::after { content: ''; position: absolute; top: 20px; bottom: 0; left: 4px; border-left: 1px solid var(--line); }
    li .line { gap: 0 16px; }
    b { font-weight: 600; }
    @media (max-width: 640px) { li .line { display: grid; } }
  `];

  constructor() {
    super();
    /** @type {import('./order-state.js').Order} */
    this.order = /** @type {any} */ (null);
    /** @type {import('./order-state.js').Buyer | null} */
    this.buyer = null;
    /** @type {import('./order-state.js').Ticket[]} */
    this.tickets = [];
    /** @type {import('./order-movements.js').Movement[]} */
    this.movements = [];
    this.zone = '';
    /** @type {EventLog[] | null} */
    this.logs = null;
    /** @type {Map<string, string>} */
    this.staff = new Map();
  }

  get lines() {
    return [...this.order.lines, ...this.order.corrected?.returned ?? []];
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('order')) {
      const events = new Set([this.order, ...this.lines].map(({ event }) => event).filter(Boolean));
      this.load([...events].map((event) => ({ event, records: [], next: 0 })));
    }
  }

  /** @param {EventLog[]} known */
  load(known) {
    return this.latest(async () => {
      const logs = await Promise.all(known.map((log) => this.readEarlier(log)));
      return { logs, staff: await staffNames(this.desk, logs.flatMap(({ records }) => records)) };
    }, (/** @type {object} */ found) => Object.assign(this, found));
  }

  /** @param {EventLog} known */
  async readEarlier(known) {
    const log = { ...known, records: [...known.records] };
    for (let pages = 0; pages < PAGES_AT_ONCE && log.next !== null; pages++) {
      const query = new URLSearchParams({ order: this.order.order, direction: 'newest', limit: '1000', ...(log.next ? { after: String(log.next) } : {}) });
      // One of the order's events may have been deleted permanently.
      /** @type {{items: AuditRecord[], next?: number | null}} */
      const { items, next = null } = await this.desk.get(`${eventPath(log.event, 'audit')}?${query}`)
        .catch((/** @type {any} */ error) => (error.status === 404 ? { items: [] } : Promise.reject(error)));
      log.records.push(...items.map((item) => ({ ...item, event: log.event })));
      // A payment attempt leaves later records of the open order.
      log.next = items.some(({ what, at }) => what === 'order-open' && Date.parse(at) <= Date.parse(this.order.openedAt)) ? null : next;
    }
    return log;
  }

  render() {
    const { order, logs } = this;
    const sheet = `${eventPath(order.event, 'audit.xlsx')}?${new URLSearchParams({ order: order.order, direction: 'newest' })}`;
    const entries = logs && timelineOf(order, logs.flatMap(({ records }) => records.toReversed()), this.tickets, this.buyer?.mails ?? [], this.movements);
    return html`<section class="card stack"><div class="line ends"><h3>${text('timeline.title')}</h3>
        <a class="button small" id="history-sheet" href=${sheet} download>${text('spreadsheet')}</a></div>
      ${entries ? html`<ol id="history">${entries.map((entry) => this.renderEntry(entry))}</ol>` : html`<p class="hint">${text('moment')}</p>`}
      ${logs ? this.renderMore('earlier', logs.some(({ next }) => next !== null), () => this.load(logs)) : nothing}</section>`;
  }

  /** @param {import('./order-timeline.js').Entry} entry */
  renderEntry({ at, title, note, tone = '', key, places = [] }) {
    const moves = [...groupBy(places, ({ what, event }) => `${what} ${event}`).values()].map((alike) => this.describeMove(alike));
    return html`<li class=${tone}><div class="line ends"><b>${title}</b>
        <span class="hint">${key ? `${text('timeline.by', { name: this.staff.get(key) ?? key })} · ` : ''}<time datetime=${at}>${when(at, this.zone)}</time></span></div>
      ${[...moves, note].filter(Boolean).map((words) => html`<p class="hint">${words}</p>`)}</li>`;
  }

  /** @param {AuditRecord[]} records of one event, all booked or all released */
  describeMove(records) {
    const [{ what, event }] = records;
    const lines = new Map(this.lines.filter((line) => line.event === event).map((line) => [line.label, line]));
    const names = linesName(records.flatMap(({ label = '', quantity = 1 }) => {
      const line = lines.get(label);
      return line ? [{ ...line, quantity }] : [];
    }));
    return `${text(`happened.${what}`)}: ${names}${this.logs?.length === 1 ? '' : ` (${this.desk.names.evening(event)})`}`;
  }
}

customElements.define('office-order-timeline', OfficeOrderTimeline);
