import { css, html } from 'lit';
import './office-plot.js';
import { OfficePart } from './office-part.js';
import { office, tiles } from './office-style.js';
import { decimal } from './formats.js';
import { number } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('office');
/** How many minutes of the past the plots can show. */
const SPANS = [1, 5, 10];

/** The on-sale monitor: places, and this server's last minutes. */
export class OfficeFigures extends OfficePart {
  static properties = { zone: {}, figures: { attribute: false }, span: { state: true } };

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
      ${this.renderPlots(figures.series)}
    </div>`;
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
