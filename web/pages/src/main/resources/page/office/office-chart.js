// @ts-check
import { css, html, nothing } from 'lit';
import { isOutdated, outdatedDates, switchChart } from './chart-switch.js';
import { eveningName } from './office-names.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

/** @typedef {import('./chart-switch.js').ChartedEvent} ChartedEvent */

const text = textsOf('about');

/** An event's seating chart: opens the editor, and switches the event and its other dates to a newer version. */
export class OfficeChart extends OfficePart {
  static properties = {
    event: {}, known: { attribute: false }, newest: { state: true }, behind: { state: true }, reason: { state: true }, outdated: { state: true },
  };

  static styles = [office, css`
    header { display: flex; flex-wrap: wrap; gap: 10px 16px; align-items: center; justify-content: space-between; }
    .notice { gap: 10px; justify-items: start; overflow-wrap: anywhere; }
    .notice button { white-space: normal; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {ChartedEvent} */
    this.known = { key: '', name: '', chart: '', chartVersion: 0 };
    this.newest = { name: '', version: 0 };
    this.behind = false;
    /** Why this event could not be switched. */
    this.reason = '';
    /** @type {(ChartedEvent & {reason?: string})[]} */
    this.outdated = [];
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (changed.has('known') && changed.get('known')?.chartVersion !== this.known.chartVersion) {
      this.latest(() => this.readVersions(), (/** @type {object} */ versions) => Object.assign(this, versions));
    }
  }

  async readVersions() {
    const { desk, known } = this;
    const newest = await desk.get(`/v1/charts/${encodeURIComponent(known.chart)}`);
    const behind = await isOutdated(desk, known, newest.version);
    return { newest, behind, outdated: behind ? [] : await outdatedDates(desk, known, newest.version) };
  }

  async switchEvent() {
    const { known, reason } = await switchChart(this.desk, this.event, this.newest.version);
    this.reason = reason;
    if (known) {
      this.behind = false;
      this.tell('changed', { known });
      this.say(text('renewed'));
    }
  }

  /** A date that cannot be switched does not hold back the others. */
  async switchDates() {
    const failed = [];
    for (const date of this.outdated) {
      const { known, reason } = await switchChart(this.desk, date.key, this.newest.version);
      if (!known) {
        failed.push({ ...date, reason });
      }
    }
    this.outdated = failed;
    if (failed.length === 0) {
      this.say(text('chartOnAllDates'));
    }
  }

  render() {
    const { chart } = this.known;
    return html`<section class="card stack">
      <header><div><h2>${text('drawing')}</h2><p class="hint">${this.newest.name || chart}</p></div>
        <a class="button plain" id="edit-chart" href="#/house/${encodeURIComponent(chart)}/${encodeURIComponent(this.event)}">${text('changeDrawing')}</a></header>
      ${this.behind ? html`<div class="notice"><p>${text('newerDrawing')}</p>
        ${this.reason ? html`<p role="alert"><b>${this.reason}</b></p>` : nothing}
        <button class="go" id="renew-chart" ?disabled=${this.busy} @click=${() => this.attempt(() => this.switchEvent())}>${text('chartLatest')}</button></div>` : nothing}
      ${this.outdated.length > 0 ? this.renderOutdated() : nothing}</section>`;
  }

  renderOutdated() {
    const count = this.outdated.length;
    return html`<div class="notice warn" id="outdated-dates" role="status"><b>${text('chartOlderDates', { count })}</b>
      ${this.outdated.filter(({ reason }) => reason).map((date) => html`<p><b>${eveningName(date)}</b><br>${date.reason}</p>`)}
      <button class="go" id="renew-dates" ?disabled=${this.busy} @click=${() => this.attempt(() => this.switchDates())}>${text('chartForAllDates')}</button></div>`;
  }
}

customElements.define('office-chart', OfficeChart);
