// @ts-check
import { css, html, nothing } from 'lit';
import './house-picture.js';
import { FIRST_HOUSE, NAMES, drawingOf } from './house-plan.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { freeKey } from './start-keys.js';
import { SAMPLES, pictured, placesOf, readSample } from './start-samples.js';
import { text } from './start-words.js';

/** @typedef {{chart: string, version: number, name: string, objects: number, seats: number, notes?: string[]}} Chart */
/** @typedef {{key: string, name: string, places: number, drawing: any, whole: any}} Sample */

/** Larger houses, and those behind the first ones, have no picture: each one is a whole drawing. */
const MOST_PICTURES = 12;
export const MOST_PICTURED = 30_000;
/** The files that a house can begin with. */
export const BROUGHT = '.json,.xlsx,.ods,.csv,.tsv,.txt,.svg,.png,.jpg,.jpeg,.webp,.pdf,application/json';
const NO_NAMES = /** @type {Record<typeof NAMES[number], string>} */ (Object.fromEntries(NAMES.map((name) => [name, ''])));
const THEATRE = drawingOf({ ...FIRST_HOUSE, balconyRows: 3, boxes: 3 }, NO_NAMES);

/**
 * Where an event can take place: in a house that is here, or in one that is described, brought, drawn or
 * taken from the samples. It fires `file-chosen` with `{file}` and `sample-chosen` with `{key, drawing}`.
 */
export class StartChoice extends OfficePart {
  static properties = { charts: { attribute: false }, reading: { type: Boolean }, pictures: { state: true }, samples: { state: true }, over: { state: true }, pasting: { state: true } };

  static styles = [office, css`
    :host { display: grid; gap: 34px; }
    section { display: grid; gap: 14px; }
    .cards { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(250px, 100%), 1fr)); gap: 16px; }
    .choice { position: relative; display: grid; grid-template-rows: 150px auto 1fr auto; gap: 8px; padding: 22px; border-radius: 20px; background: var(--panel);
      box-shadow: 0 0 0 1px var(--line); color: var(--text); text-decoration: none; transition: box-shadow .15s, transform .15s; }
    .choice:is(:hover, :focus-within, :focus-visible, .over) { box-shadow: 0 0 0 2px var(--accent), var(--shadow); transform: translateY(-2px); }
    .choice b { font-size: 18px; font-weight: 680; letter-spacing: -.015em; margin-top: 10px; }
    .choice p { color: var(--muted); font-size: 14px; line-height: 1.5; }
    .choice > svg, .choice > house-picture { width: 100%; height: 150px; }
    .choice .more { margin-top: 6px; display: flex; flex-wrap: wrap; gap: 8px; position: relative; }
    .sheet path { fill: none; stroke: var(--line-strong); stroke-width: 1.5; }
    .sheet .head { fill: var(--accent); opacity: .85; }
    .sheet .text { stroke: var(--muted); stroke-width: 4; stroke-linecap: round; opacity: .55; }
    .pen path { fill: none; stroke: var(--accent); stroke-width: 3; stroke-linejoin: round; stroke-linecap: round; }
    .pen .ground { stroke: var(--line-strong); stroke-width: 1.5; stroke-dasharray: 4 5; }
    .file { position: absolute; inset: 0; width: 100%; height: 100%; opacity: 0; cursor: pointer; border-radius: 20px; }
    .more { pointer-events: none; }
    .more :is(button, label) { pointer-events: auto; }
    .houses { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(210px, 100%), 1fr)); gap: 14px; }
    .house { position: relative; display: grid; gap: 3px; padding: 14px; border-radius: 16px; background: var(--panel); box-shadow: 0 0 0 1px var(--line);
      align-content: end; font-size: 14.5px; transition: box-shadow .15s; }
    .house:is(:hover, :focus-within) { box-shadow: 0 0 0 2px var(--accent); }
    .house house-picture, .house .none { height: 104px; margin-bottom: 10px; }
    .house .none { border-radius: 10px; background: var(--raised); }
    .house :is(a.whole, button.whole) { all: unset; cursor: pointer; font-weight: 640; overflow-wrap: anywhere; }
    .house .whole::after { content: ''; position: absolute; inset: 0; border-radius: 16px; }
    .house .change { position: relative; z-index: 1; justify-self: start; font-size: 13px; padding: 4px 0; }
    h2 { font-size: 15px; color: var(--muted); font-weight: 620; }
    @media (max-width: 640px) { .choice { grid-template-rows: 96px auto 1fr auto; padding: 18px; } .choice > svg, .choice > house-picture { height: 96px; }
      .houses { grid-template-columns: repeat(2, minmax(0, 1fr)); } }
  `];

  constructor() {
    super();
    /** @type {Chart[]} */
    this.charts = [];
    /** Whether a file is on its way. */
    this.reading = false;
    /** @type {Map<string, any>} */
    this.pictures = new Map();
    /** @type {Sample[]} */
    this.samples = [];
    this.over = false;
    this.pasting = false;
    /** @type {Set<string>} */
    this.pictured = new Set();
  }

  async connectedCallback() {
    super.connectedCallback();
    const samples = await Promise.all(SAMPLES.map(async (key) => ({ key, whole: await readSample(key) })));
    this.samples = samples.map(({ key, whole }) => ({ key, whole, name: whole.name, places: placesOf(whole), drawing: pictured(whole) }));
  }

  updated() {
    this.charts.filter(({ objects }) => objects <= MOST_PICTURED).slice(0, MOST_PICTURES).forEach((chart) => this.picture(chart));
  }

  /** @param {Chart} chart */
  async picture({ chart }) {
    if (!this.pictured.has(chart)) {
      this.pictured.add(chart);
      const drawing = await this.desk.get(`/v1/charts/${encodeURIComponent(chart)}/drawing`).catch(() => null);
      this.pictures = new Map(this.pictures).set(chart, drawing);
    }
  }

  /** @param {File | undefined} file */
  take(file) {
    if (file) {
      this.tell('file-chosen', { file });
    }
  }

  /**
   * Cells that were copied from a spreadsheet.
   * @param {ClipboardEvent} event
   */
  pasted(event) {
    event.preventDefault();
    this.take(new File([event.clipboardData?.getData('text/plain') ?? ''], 'house.txt', { type: 'text/plain' }));
  }

  /** @param {DragEvent} event */
  dropped(event) {
    event.preventDefault();
    this.over = false;
    this.take(event.dataTransfer?.files[0]);
  }

  render() {
    const known = this.charts.length > 0;
    return html`
      ${known ? html`<section><h2>${text('yourHouses')}</h2><div class="houses">${this.charts.map((chart) => this.renderHouse(chart))}</div></section>` : nothing}
      <section>${known ? html`<h2>${text('newHouse')}</h2>` : nothing}<div class="cards">
        <a class="choice" id="describe" href="#/new/describe"><house-picture small .drawing=${THEATRE}></house-picture>
          <b>${text('describe')}</b><p>${text('describeHint')}</p></a>
        <a class="choice" id="admission" href="#/new/admission">${ticket}
          <b>${text('admission')}</b><p>${text('admissionHint')}</p></a>
        ${this.renderFile()}
        <a class="choice" id="draw" href="#/house/${freeKey('house', this.charts.map(({ chart }) => chart))}">${pen}
          <b>${text('draw')}</b><p>${text('drawHint')}</p></a></div></section>
      <section><h2>${text('samples')}</h2><div class="houses">${this.samples.map((sample) => this.renderSample(sample))}</div></section>`;
  }

  renderFile() {
    return html`<div class="choice ${this.over ? 'over' : ''}" @drop=${this.dropped} @dragleave=${() => (this.over = false)}
      @dragover=${(/** @type {DragEvent} */ event) => { event.preventDefault(); this.over = true; }}>${sheet}
      <b>${text('bring')}</b><p>${text('bringHint')}</p>
      <input class="file" type="file" id="drawing" accept=${BROUGHT} aria-label=${text('bring')} ?disabled=${this.reading}
        @change=${(/** @type {any} */ event) => { this.take(event.target.files[0]); event.target.value = ''; }}>
      <div class="more">${this.pasting ? html`<label>${text('pasteHere')} <textarea id="pasted" rows="3" spellcheck="false" placeholder=${text('listExample')}
          @paste=${this.pasted}></textarea></label>` : html`<span class="button small go" aria-hidden="true">${this.reading ? text('reading') : text('chooseFile')}</span>
        <button type="button" class="plain small" id="paste" @click=${() => (this.pasting = true)}>${text('paste')}</button>`}</div></div>`;
  }

  /** @param {Chart} house */
  renderHouse({ chart, name, seats }) {
    const drawing = this.pictures.get(chart);
    const key = encodeURIComponent(chart);
    return html`<div class="house">${drawing ? html`<house-picture small .drawing=${drawing}></house-picture>` : html`<div class="none"></div>`}
      <a class="whole" href="#/new/house/${key}">${name || chart}</a><span class="hint">${text('places', { count: seats })}</span>
      <a class="change" href="#/house/${key}">${text('changeDrawing')}</a></div>`;
  }

  /** @param {Sample} sample */
  renderSample({ key, name, places, drawing, whole }) {
    return html`<div class="house"><house-picture small .drawing=${drawing}></house-picture>
      <button class="whole" id="sample-${key}" ?disabled=${this.reading} @click=${() => this.tell('sample-chosen', { key, drawing: whole })}>${name}</button>
      <span class="hint">${text('places', { count: places })}</span></div>`;
  }
}

const sheet = html`<svg class="sheet" viewBox="0 0 200 110" aria-hidden="true"><rect class="head" x="30" y="8" width="140" height="18" rx="4"/>
  <path d="M30 12v82a6 6 0 0 0 6 6h128a6 6 0 0 0 6-6V12M30 44h140M30 63h140M30 82h140M78 26v74M124 26v74"/>
  <path class="text" d="M42 35h22M42 54h22M42 73h22M42 91h22M90 35h8M90 54h8M90 73h8M90 91h8M136 35h12M136 54h12M136 73h16M136 91h16"/></svg>`;

const ticket = html`<svg class="pen" viewBox="0 0 200 110" aria-hidden="true"><path class="ground" d="M132 22v66"/>
  <path d="M30 20h140v25a10 10 0 0 0 0 20v25H30V65a10 10 0 0 0 0-20zM56 46h54M56 64h34"/></svg>`;

const pen = html`<svg class="pen" viewBox="0 0 200 110" aria-hidden="true"><path class="ground" d="M26 10h148v90H26z"/>
  <path d="M50 34h62v42H50zM50 48h62M50 62h62M132 70l26-38 10 7-26 38-12 5z"/></svg>`;

customElements.define('start-choice', StartChoice);
