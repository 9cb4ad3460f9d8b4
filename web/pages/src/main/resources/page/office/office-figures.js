import { css, html, nothing } from 'lit';
import './office-days.js';
import './office-plot.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office, tiles } from './office-style.js';
import { decimal } from './formats.js';
import { money, number } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('office');
/** How many minutes of the past the plots can show. */
const SPANS = [1, 5, 10];

/** An event in live figures: places, money, and how the last minutes went. */
export class OfficeFigures extends OfficePart {
  static properties = { event: {}, zone: {}, figures: { attribute: false }, span: { state: true } };

  static styles = [office, tiles, css`
    .bar { display: flex; height: 12px; border-radius: 6px; overflow: hidden; background: var(--raised); }
    .bar i { transition: width .4s; }
    .bar .booked { background: var(--accent); }
    .bar .held { background: repeating-linear-gradient(115deg, var(--accent) 0 2px, transparent 2px 5px); }
    .bar .off { background: repeating-linear-gradient(90deg, var(--muted) 0 1px, transparent 1px 4px); }
    .plots { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr)); gap: 14px; }
    .spans { display: flex; gap: 4px; padding: 4px; border-radius: 12px; background: var(--raised); }
    .spans button { min-height: 32px; padding: 0 12px; background: none; color: var(--muted); font-size: 13px; border-radius: 9px; }
    .spans button[aria-pressed='true'] { background: var(--panel); color: var(--text); box-shadow: 0 0 0 1px var(--line); }
  `];

  constructor() {
    super();
    this.figures = null;
    this.span = 300;
  }

  render() {
    const { figures } = this;
    if (!figures) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    const { seats, held, booked, blocked, notForSale, other, free, soldTwice } = figures;
    const moneys = [figures.money, ...(figures.otherMoney ?? [])].filter(({ currency }) => currency);
    const part = (count) => (100 * count) / Math.max(1, seats);
    const share = (count) => `${decimal(part(count), 1)} %`;
    const tile = (name, count, note = share(count), warn = false) => html`<div class="card tile ${warn ? 'warn' : ''}"><p class="kicker">${name}</p><b>${number(count)}</b><small>${note}</small></div>`;
    return html`<div class="stack">
      <section class="tiles" aria-label=${text('allPlaces')}>
        ${tile(text('sold'), booked)} ${tile(text('held'), held)} ${tile(text('free'), free)}
        ${tile(text('blocked'), blocked + notForSale + other, other > 0 || notForSale > 0 ? text('notForSale', { notForSale, other }) : undefined)}
        ${tile(text('allPlaces'), seats, text('watching', { count: figures.watchers }))}
        ${tile(text('soldTwice'), soldTwice, soldTwice > 0 ? `! ${text('stopTheSale')}` : text('countedHere'), soldTwice > 0)}
      </section>
      <div class="bar" role="img" aria-label=${text('shares', { sold: share(booked), held: share(held), free: share(free) })}>
        <i class="booked" .style=${`width:${part(booked)}%`}></i><i class="held" .style=${`width:${part(held)}%`}></i><i
          class="off" .style=${`width:${part(blocked + notForSale + other)}%`}></i></div>
      ${this.renderMinute(figures.series)}
      ${moneys.map((one) => this.renderMoney(one))}
      ${moneys.length > 0 ? html`<p class="hint">${text('moneyHint')}</p>` : nothing}
      <office-days .desk=${this.desk} .event=${this.event} .zone=${this.zone}></office-days>
      ${this.renderPlots(figures.series)}
      <section class="card line ends"><div><h2>${text('spreadsheets')}</h2><p class="hint">${text('spreadsheetsHint')}</p></div>
        <div class="line"><a class="button small go" id="to-books" href=${eventPlace(this.event, 'books')}>${text('tab.books')}</a>
          <a class="button small" id="orders-sheet" href="${eventPath(this.event, 'orders.xlsx')}" download="${this.event}-orders.xlsx">${text('tab.orders')}</a>
          <a class="button small" id="receipts-sheet" href="${eventPath(this.event, 'receipts.xlsx')}" download="${this.event}-receipts.xlsx">${text('receipts')}</a>
          <a class="button small" id="report-sheet" href="${eventPath(this.event, 'report.xlsx')}" download="${this.event}-report.xlsx">${text('report')}</a></div></section>
    </div>`;
  }

  renderMoney({ currency, currencyDigits, open, authorised, captured, refundDue, refunded, kept = 0, owed = 0 }) {
    const tile = (name, amount, note, warn = false) => html`<div class="card tile ${warn ? 'warn' : ''}"><p class="kicker">${name}</p>
      <b>${money(amount, currency, currencyDigits)}</b><small>${note}</small></div>`;
    return html`<section class="tiles money" aria-label=${text('moneyIn', { currency })}>
      ${tile(text('paid'), captured, text('paidMeans'))} ${tile(text('confirmed'), authorised, text('confirmedMeans'))} ${tile(text('open'), open, text('openMeans'))}
      ${tile(text('refundDue'), refundDue, refundDue > 0 ? `! ${text('toReturn')}` : text('nothingToReturn'), refundDue > 0)} ${tile(text('refunded'), refunded, text('refundedMeans'))}
      ${kept > 0 ? tile(text('kept'), kept, text('keptMeans')) : nothing} ${owed > 0 ? tile(text('owed'), owed, text('owedMeans')) : nothing}
    </section>`;
  }

  /** What became of seats in the last minute: many are held and none sold, and something is wrong. */
  renderMinute({ sold, held, expired, askedToWait, everyMillis }) {
    const sum = (counts) => counts.slice(-60_000 / everyMillis).reduce((all, count) => all + count, 0);
    const tile = (name, counts, note) => html`<div class="card tile"><p class="kicker">${name}</p><b>${number(sum(counts))}</b><small>${note}</small></div>`;
    return html`<section class="tiles minute" aria-label=${text('inLastMinute')}>
      ${tile(text('newlyHeld'), held, text('seatsLastMinute'))} ${tile(text('newlySold'), sold, text('seatsLastMinute'))}
      ${tile(text('endedUnpaid'), expired, text('heldLastMinute'))} ${tile(text('askedToWait'), askedToWait, text('requestsLastMinute'))}</section>`;
  }

  renderPlots({ until, sold, held, expired, attempts, refusals, askedToWait, everyMillis }) {
    const end = Date.parse(until) / 1000;
    const from = Math.max(0, sold.length - this.span);
    const times = sold.slice(from).map((_, at) => end - ((sold.length - from - at) * everyMillis) / 1000);
    const line = (name, values, color, more = {}) => ({ name, values: values.slice(from), color, ...more });
    return html`<section class="stack tight">
      <div class="line ends"><h2>${text('lastMinutes')}</h2>
        <div class="spans" role="group" aria-label=${text('howLong')}>${SPANS.map((minutes) => html`
          <button aria-pressed=${this.span === 60 * minutes} @click=${() => (this.span = 60 * minutes)}>${text('minutes', { count: minutes })}</button>`)}</div></div>
      <div class="plots">
        <div class="card stack tight"><h2 class="kicker">${text('seatsPlot')}</h2>
          <office-plot label=${text('seatsPlotMeans')} .zone=${this.zone} .times=${times}
            .lines=${[line(text('line.sold'), sold, '--accent', { fill: true }), line(text('line.held'), held, '--text'), line(text('line.expired'), expired, '--warn', { dash: [5, 4] })]}></office-plot></div>
        <div class="card stack tight"><h2 class="kicker">${text('requestsPlot')}</h2>
          <office-plot label=${text('requestsPlotMeans')} .zone=${this.zone} .times=${times}
            .lines=${[line(text('line.answered'), attempts, '--text'), line(text('line.refused'), refusals, '--warn', { dash: [5, 4] }), line(text('line.askedToWait'), askedToWait, '--muted', { dash: [1.5, 3] })]}></office-plot></div>
      </div></section>`;
  }
}

customElements.define('office-figures', OfficeFigures);
