// @ts-check
import { css, html, nothing } from 'lit';
import { number, timeAt } from './formats.js';
import { language } from './language.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { renderSettlement, sheetStyle } from './settlement-sheet.js';
import { textsOf } from './texts.js';

const text = textsOf('books');
const MONTHS = 25;

/** @param {string} month as `2027-03` */
function daysOf(month) {
  const [year, number] = month.split('-').map(Number);
  return { from: `${month}-01`, until: new Date(Date.UTC(year, number, 0)).toISOString().slice(0, 10) };
}

/** This month, and those before it. */
function lastMonths() {
  const now = new Date();
  return Array.from({ length: MONTHS }, (_, back) => new Date(Date.UTC(now.getFullYear(), now.getMonth() - back)).toISOString().slice(0, 7));
}

/** The settlement of an evening, or of a month or other days: to read, to print, and as a workbook. */
export class OfficeBooks extends OfficePart {
  static properties = { event: {}, evening: {}, month: { state: true }, from: { state: true }, until: { state: true }, settlement: { state: true }, house: { state: true } };

  static styles = [office, sheetStyle, css`
    .printed { display: none; }
    .choice { align-items: end; }
    .choice .line { align-items: end; }
    @media print { .choice, .unprinted { display: none; } .printed { display: block; } h1 { font-size: 14pt; } }
  `];

  constructor() {
    super();
    /** Empty for all evenings. */
    this.event = '';
    this.evening = '';
    /** Empty for other days. */
    this.month = lastMonths()[0];
    const { from, until } = daysOf(this.month);
    this.from = from;
    this.until = until;
    /** @type {import('./settlement-sheet.js').Settlement | null} */
    this.settlement = null;
    this.house = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.desk.get('/v1/profile').then((/** @type {{name?: string}} */ { name = '' }) => (this.house = name), () => null);
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if ((changed.has('from') || changed.has('until')) && this.from && this.until >= this.from) {
      this.settlement = null;
      this.latest(() => this.desk.get(this.path('')), (/** @type {any} */ settlement) => (this.settlement = settlement));
    }
  }

  /** @param {string} ending */
  path(ending) {
    const query = new URLSearchParams({ ...(!this.event && { from: this.from, until: this.until }), ...(ending && { lang: language }) });
    return `${this.event ? eventPath(this.event, 'settlement') : '/v1/settlement'}${ending}?${query}`;
  }

  /** @param {string} month */
  choose(month) {
    Object.assign(this, { month }, month && daysOf(month));
  }

  render() {
    const { settlement, event, month } = this;
    const day = (/** @type {string} */ one) => (one ? timeAt(one, 'UTC', { dateStyle: 'long' }) : '');
    const receipts = event ? eventPath(event, 'receipts.xlsx') : month && `/v1/receipts.xlsx?month=${month}`;
    return html`<div class="stack">
      <div class="printed"><h1>${text('title')}: ${event ? this.evening : `${day(this.from)} – ${day(this.until)}`}</h1><p>${this.house}</p></div>
      ${event ? nothing : html`<h1 class="unprinted">${text('title')}</h1>`}
      <section class="card line ends choice">${event ? html`<div><h2>${text('title')}</h2><p class="hint">${text('ofEvening')}</p></div>` : this.renderDays()}
        <div class="line"><button class="go" id="print" ?disabled=${!settlement} @click=${() => window.print()}>${text('print')}</button>
          <a class="button" id="settlement-sheet" href=${this.path('.xlsx')} download>${text('workbook')}</a>
          ${receipts ? html`<a class="button" id="month-receipts" href=${receipts} download>${text('receipts')}</a>` : nothing}
          ${!event && this.desk.session?.role === 'owner' ? html`<a class="button" id="sql-snapshot" href="/v1/sales.sqlite" download>${text('snapshot')}</a>` : nothing}</div></section>
      ${settlement === null ? html`<p class="hint">${text('counting')}</p>`
        : settlement.sheets.length + settlement.tills.length === 0 ? html`<div class="card empty">${text('nothing')}</div>` : renderSettlement(settlement, !event)}
      ${settlement?.bookedWithoutOrder ? html`<p class="notice" id="without-order"><span>${text('withoutOrder')}: <b>${number(settlement.bookedWithoutOrder)}</b></span></p>` : nothing}
      ${event ? nothing : html`<p class="hint unprinted">${text('ofDays')}</p>`}</div>`;
  }

  renderDays() {
    const day = (/** @type {'from' | 'until'} */ name, /** @type {string} */ words) => html`<label>${words}
      <input id=${name} type="date" required .value=${this[name]} @change=${(/** @type {any} */ { target }) => (this[name] = target.value)}></label>`;
    return html`<div class="line">
      <label>${text('period')} <select id="month" @change=${(/** @type {any} */ { target }) => this.choose(target.value)}>
        ${lastMonths().map((month) => html`<option value=${month} ?selected=${month === this.month}>${timeAt(`${month}-01`, 'UTC', { month: 'long', year: 'numeric' })}</option>`)}
        <option value="">${text('otherDays')}</option></select></label>
      ${this.month ? nothing : html`${day('from', text('from'))} ${day('until', text('until'))}`}</div>`;
  }
}

customElements.define('office-books', OfficeBooks);
