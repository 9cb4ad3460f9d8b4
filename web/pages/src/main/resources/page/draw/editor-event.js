// @ts-check
import { css, html, nothing } from 'lit';
import { isOutdated, switchChart } from './chart-switch.js';
import { eventPath } from './office-desk.js';
import { eveningName } from './office-names.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('about');

/** The event from which the chart editor was opened: links back to it, and switches it to the edited chart. */
export class EditorEvent extends OfficePart {
  static properties = { chart: {}, event: {}, name: { state: true }, hint: { state: true }, reason: { state: true } };

  static styles = [office, css`
    :host { display: flex; flex-wrap: wrap; gap: 4px 16px; align-items: baseline; }
    a { padding: 3px 10px; overflow: hidden; color: var(--muted); font-size: 13px; text-decoration: none; text-overflow: ellipsis; white-space: nowrap; }
    a:hover { color: var(--text); }
    .notice { flex-basis: 100%; overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    this.chart = '';
    this.event = '';
    this.name = '';
    this.hint = '';
    /** Why the event could not be switched. */
    this.reason = '';
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('event')) {
      this.latest(() => this.readEvent(), (/** @type {object} */ read) => Object.assign(this, read));
    }
  }

  async readEvent() {
    const { desk } = this;
    const [known, { version }] = await Promise.all([desk.get(eventPath(this.event)), desk.get(`/v1/charts/${encodeURIComponent(this.chart)}`)]);
    return { name: eveningName(known), hint: await isOutdated(desk, known, version) ? text('chartAhead') : '' };
  }

  /** Stays in the editor if the event rejects the version, so that the chart can be corrected. @param {number} version */
  async switchTo(version) {
    const { desk, event } = this;
    // The event would take the number for a version of its own chart.
    const isOwnChart = (await desk.get(eventPath(event))).chart === this.chart;
    this.reason = isOwnChart ? (await switchChart(desk, event, version)).reason : text('chartOfOtherEvent');
    if (!this.reason) {
      location.hash = eventPlace(event, 'map');
      this.say(text('renewed'));
    }
  }

  clearRejection() {
    this.reason = '';
  }

  render() {
    return html`<a id="back-to-event" href=${eventPlace(this.event, 'map')}><span aria-hidden="true">←</span> ${text('chartBack', { event: this.name || this.event })}</a>
      ${this.reason ? html`<p class="notice warn" role="alert"><b>${text('chartNotSwitched')}</b>${this.reason}</p>` : nothing}
      ${this.hint && !this.reason ? html`<p class="hint">${this.hint}</p>` : nothing}`;
  }
}

customElements.define('editor-event', EditorEvent);
