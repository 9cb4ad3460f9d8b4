// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('about');

/** The drawing that an event is sold from, and the step to a newer one while it sells. */
export class OfficeChart extends OfficePart {
  static properties = { event: {}, known: { attribute: false }, newest: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    /** @type {{chart: string, chartVersion: number}} */
    this.known = { chart: '', chartVersion: 0 };
    this.newest = 0;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(`/v1/charts/${encodeURIComponent(this.known.chart)}`), (/** @type {{version: number}} */ { version }) => {
      this.newest = version;
    });
  }

  renew() {
    return this.attempt(async () => {
      const known = await this.desk.patch(eventPath(this.event), { chartVersion: this.newest });
      this.newest = Math.max(this.newest, known.chartVersion);
      this.tell('changed', { known });
      this.say(text('renewed'));
    });
  }

  render() {
    const { chart, chartVersion } = this.known;
    const newer = this.newest > chartVersion;
    return html`<section class="card stack"><h2>${text('drawing')}</h2>
      <p>${text('version', { chart, version: String(chartVersion) })} <a href="#/house/${encodeURIComponent(chart)}">${text('changeDrawing')}</a></p>
      ${newer ? html`<p class="hint">${text('newerDrawing')}</p>
        <div><button class="go" id="renew-chart" ?disabled=${this.busy} @click=${this.renew}>${text('takeNewest', { version: String(this.newest) })}</button></div>` : nothing}</section>`;
  }
}

customElements.define('office-chart', OfficeChart);
