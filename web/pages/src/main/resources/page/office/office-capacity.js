// @ts-check
import { css, html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

/** @typedef {{label: string, name: string, capacity: number, inUse: number}} Area */

const text = textsOf('office');

const REFRESH_MILLIS = 5000;

/** The capacities of an event's standing areas. Hidden if it has none. */
export class OfficeCapacity extends OfficePart {
  static properties = { event: {}, areas: { state: true }, edits: { state: true }, inRun: { state: true } };

  static styles = [office, css`
    :host([hidden]) { display: none; }
    form { display: flex; flex-wrap: wrap; gap: 12px 14px; align-items: center; }
    .title { flex: 1 1 240px; display: grid; gap: 4px; }
    .line { gap: 12px 14px; }
    label { flex: 1 1 130px; width: 170px; overflow-wrap: anywhere; }
    .notice { flex-basis: 100%; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {Area[]} */
    this.areas = [];
    /** @type {Map<string, string>} the typed capacities, by label */
    this.edits = new Map();
    /** @type {string[]} the areas that were too small at the last attempt to save */
    this.rejected = [];
    this.inRun = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(REFRESH_MILLIS, () => this.load());
  }

  async load() {
    const before = this.areas;
    const { areas } = await this.desk.get(eventPath(this.event, 'capacities'));
    // A save in the meantime has the newer figures.
    if (this.areas === before) {
      this.areas = areas;
    }
    if (before.length === 0 && areas.length > 0) {
      this.inRun = (await this.desk.get(eventPath(this.event, 'run'))).dates.length > 1;
    }
  }

  willUpdate() {
    this.hidden = this.areas.length === 0;
  }

  /**
   * @param {string} label
   * @param {string} capacity
   */
  edit(label, capacity) {
    this.edits = new Map(this.edits).set(label, capacity);
    this.rejected = this.rejected.filter((other) => other !== label);
  }

  /** @param {SubmitEvent} event */
  save(event) {
    event.preventDefault();
    const { edits } = this;
    const areas = this.areas.filter(({ label }) => edits.has(label)).map(({ label }) => ({ label, capacity: Number(edits.get(label)) }));
    return this.attempt(async () => {
      this.rejected = [];
      if (areas.length > 0) {
        this.areas = (await this.desk.put(eventPath(this.event, 'capacities'), { areas }).catch((/** @type {any} */ error) => this.explain(error))).areas;
      }
      this.edits = new Map([...this.edits].filter(([label, capacity]) => edits.get(label) !== capacity));
      this.say(text('capacity.saved'));
    });
  }

  /**
   * The API's message is about chart versions, which the organiser has not touched.
   * @param {{code: string, objects: string[], message: string}} error
   */
  async explain(error) {
    if (error.code === 'PLACES_IN_USE') {
      await this.load();
      this.rejected = error.objects;
      this.requestUpdate();
      // The page's Save button may be far below the field.
      await this.updateComplete;
      /** @type {HTMLElement | null} */ (this.renderRoot.querySelector('[aria-invalid=true]'))?.focus();
      error.message = text('capacity.notSaved');
    }
    throw error;
  }

  render() {
    const { areas } = this;
    const editable = this.desk.session?.role === 'owner';
    return areas.length === 0 ? nothing : html`<form class="card work" @submit=${this.save}>
      <div class="title"><h2>${text('capacity.title')}</h2><p class="hint">${this.inRun ? text('capacity.thisDate') : text('capacity.thisEvent')}</p></div>
      <div class="line">${repeat(areas, ({ label }) => label, (area) => this.renderArea(area, editable))}
        ${editable ? html`<button class=${this.edits.size > 0 ? 'go' : 'plain'} id="save-capacity" ?disabled=${this.busy}>${text('capacity.save')}</button>` : nothing}</div>
      ${areas.filter(({ label }) => this.rejected.includes(label))
        .map(({ name, inUse }) => html`<p class="notice warn" role="alert">${text('capacity.tooLow', { name, count: inUse })}</p>`)}</form>`;
  }

  /**
   * @param {Area} area
   * @param {boolean} editable
   */
  renderArea({ label, name, capacity, inUse }, editable) {
    return html`<label>${name} <input name="capacity" type="number" required min="1" max="1000000" ?readonly=${!editable} aria-invalid=${this.rejected.includes(label)}
        .value=${this.edits.get(label) ?? String(capacity)} @input=${(/** @type {{target: HTMLInputElement}} */ { target }) => this.edit(label, target.value)}>
      <small>${text('capacity.inUse', { count: inUse })}</small></label>`;
  }
}

customElements.define('office-capacity', OfficeCapacity);
