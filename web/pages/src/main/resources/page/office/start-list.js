// @ts-check
import { css, html, nothing } from 'lit';
import './house-picture.js';
import './office-faults.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { MOST_PICTURED } from './start-choice.js';
import { placesIn } from './start-places.js';
import { text } from './start-words.js';

/** @typedef {{columns: string[], lines: {number: number, cells: string[]}[]}} ListSample */
/** @typedef {{code: string, option: string, proposal: string, about: number[], choices: {value: string, example: string}[], list: ListSample}} Question */
/** @typedef {{drawing: any, notes: string[], list: ListSample}} Preview */

const COLUMNS = 'columns';
/** A house may have its section's name in several columns, everything else in one. */
const OFTEN = 'section';

/**
 * What is unclear in a seat list, with its first lines and the house that comes of each answer. It fires `list-clear`
 * with `{answers}`, the query parameters with which the node reads the list.
 */
export class StartList extends OfficePart {
  static properties = { file: { attribute: false }, question: { attribute: false }, reading: { type: Boolean }, questions: { state: true }, answers: { state: true }, preview: { state: true }, faults: { state: true } };

  static styles = [office, css`
    h2[tabindex]:focus-visible { outline: none; }
    .table { overflow-x: auto; border-radius: 12px; box-shadow: inset 0 0 0 1px var(--line); }
    table { border-collapse: collapse; min-width: 100%; font-size: 14px; }
    :is(th, td) { padding: 8px 14px; text-align: left; white-space: nowrap; font-weight: 460; max-width: 260px; overflow: hidden; text-overflow: ellipsis; }
    thead th { background: var(--raised); font-weight: 620; vertical-align: bottom; }
    thead th:has(select) { padding: 8px; }
    tbody tr { border-top: 1px solid var(--line); }
    tbody th { color: var(--muted); font-variant-numeric: tabular-nums; }
    thead select { width: auto; min-width: 116px; max-width: 240px; }
    .fields select { max-width: 420px; }
    .asked { background: color-mix(in srgb, var(--accent) 9%, transparent); }
    .out { display: grid; grid-template-columns: minmax(0, 1.4fr) minmax(220px, 1fr); gap: 22px; align-items: center; }
    .out house-picture { height: 250px; padding: 0 24px; }
    .total { font-size: 24px; font-weight: 700; letter-spacing: -.02em; }
    @media (max-width: 640px) { .out { grid-template-columns: minmax(0, 1fr); } .out house-picture { height: 180px; } }
  `];

  constructor() {
    super();
    /** @type {File | null} */
    this.file = null;
    /** @type {Question | null} what the node has asked first */
    this.question = null;
    /** Whether the house is on its way to the node. */
    this.reading = false;
    /** @type {Question[]} */
    this.questions = [];
    /** @type {Record<string, string>} */
    this.answers = {};
    /** @type {Map<number, string>} what somebody has said of columns, the last first */
    this.named = new Map();
    /** @type {Preview | null} */
    this.preview = null;
    /** @type {object[]} */
    this.faults = [];
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('question') && this.question) {
      this.questions = [];
      this.answers = {};
      this.ask(this.question);
    }
  }

  firstUpdated() {
    /** @type {HTMLElement} */ (this.renderRoot.querySelector('h2')).focus();
  }

  /** @param {Question} question */
  ask(question) {
    this.questions = [...this.questions, question];
    this.named = new Map();
    this.answer(question.option, question.proposal);
  }

  /**
   * Takes an answer, and shows what comes of it. Another sheet or spelling has columns of its own.
   * @param {string} option
   * @param {string} value
   */
  answer(option, value) {
    const until = this.questions.findIndex((question) => question.option === option) + 1;
    this.questions = this.questions.slice(0, until);
    this.answers = { ...Object.fromEntries(this.questions.map((question) => [question.option, this.answers[question.option]])), [option]: value };
    this.latest(() => this.look(), (/** @type {{preview?: Preview, error?: any}} */ { preview, error }) => {
      this.preview = preview ?? null;
      this.faults = error && !error.question ? error.faults : [];
      if (error?.question) {
        this.ask(error.question);
      }
    });
  }

  async look() {
    return this.desk.upload(`/v1/drawings/preview?${new URLSearchParams(this.answers)}`, this.file)
      .then((/** @type {Preview} */ preview) => ({ preview }), (/** @type {any} */ error) => {
        if (!error.question && !error.faults?.length) {
          throw error;
        }
        return { error };
      });
  }

  /**
   * Says what a column has. Another one that had this has it again as soon as this one is changed: arrow keys go
   * through all choices.
   * @param {number} column
   * @param {string} word
   */
  name(column, word) {
    this.named = new Map([[column, word], ...[...this.named].filter(([other]) => other !== column)]);
    const words = this.questions.find(({ option }) => option === COLUMNS)?.proposal.split(',') ?? [];
    const taken = new Set();
    for (const at of new Set([...this.named.keys(), ...words.keys()])) {
      const wanted = this.named.get(at) ?? words[at];
      words[at] = taken.has(wanted) && wanted !== OFTEN ? '' : wanted;
      taken.add(wanted);
    }
    this.answer(COLUMNS, words.join(','));
  }

  render() {
    const question = this.questions.at(-1);
    return !question ? nothing : html`<section class="card stack" id="unclear">
      <h2 tabindex="-1">${text('unclear', { file: this.file?.name ?? '' })}</h2>
      ${this.questions.map((each) => html`<div class="fields">${this.renderQuestion(each)}</div>`)}
      ${this.renderLines(this.preview?.list ?? question.list)}
      ${this.faults.length > 0 ? html`<p class="notice warn" role="alert">${text('otherAnswer')}</p><office-faults .faults=${this.faults}></office-faults>` : this.renderHouse()}
      <div class="line"><button class="go" id="use-list" ?disabled=${!this.preview || this.reading} @click=${() => this.tell('list-clear', { answers: this.answers })}>${text('useHouse')}</button>
        <button class="plain" id="leave-list" @click=${() => this.tell('list-left', {})}>${text('otherHouse')}</button></div></section>`;
  }

  /** @param {Question} question */
  renderQuestion({ code, option, choices }) {
    const asked = text(`ask.${code}`);
    const all = code === 'VENUE' ? text('allVenues') : text('allSheets');
    return option === COLUMNS ? html`<p id="asked">${asked}</p>` : html`<label>${asked}
      <select id=${option} @change=${(/** @type {any} */ event) => this.answer(option, event.target.value)}>
        ${choices.map(({ value, example }) => html`<option value=${value} ?selected=${value === this.answers[option]}>${example || (value === '*' ? all : value)}</option>`)}</select></label>`;
  }

  /** @param {ListSample} list */
  renderLines({ columns, lines }) {
    const question = this.questions.find(({ option }) => option === COLUMNS);
    const words = question ? this.answers[COLUMNS].split(',') : columns;
    const width = Math.max(words.length, ...lines.map(({ cells }) => cells.length));
    const all = Array.from({ length: width }, (_, column) => column);
    const meaning = (/** @type {string} */ word) => (word ? text(`column.${word}`) : '');
    const isAsked = (/** @type {number} */ column) => question?.about.includes(column + 1) ?? false;
    return html`<div class="table" tabindex="0" role="region" aria-label=${text('listBegins')}><table>
      <thead><tr><td></td>${all.map((column) => html`<th scope="col">${isAsked(column) && question ? this.renderColumn(column, words[column] ?? '', question) : meaning(words[column])}</th>`)}</tr></thead>
      <tbody>${lines.map(({ number, cells }) => html`<tr><th scope="row">${number}</th>
        ${all.map((column) => html`<td class=${isAsked(column) ? 'asked' : ''}>${cells[column] ?? ''}</td>`)}</tr>`)}</tbody></table></div>`;
  }

  /**
   * @param {number} column
   * @param {string} word
   * @param {Question} question
   */
  renderColumn(column, word, { choices }) {
    const values = choices.some(({ value }) => value === word) ? choices : [...choices, { value: word }];
    return html`<select id="column-${column + 1}" aria-label=${text('columnHas', { column: column + 1 })} @change=${(/** @type {any} */ event) => this.name(column, event.target.value)}>
      ${values.map(({ value }) => html`<option value=${value} .selected=${value === word}>${value ? text(`column.${value}`) : text('notNeeded')}</option>`)}</select>`;
  }

  renderHouse() {
    if (!this.preview) {
      return html`<p class="hint" role="status">${text('moment')}</p>`;
    }
    const { drawing, notes } = this.preview;
    const things = drawing.floors.flatMap((/** @type {any} */ floor) => floor.things);
    const rows = things.reduce((/** @type {number} */ sum, /** @type {any} */ thing) => sum + (thing.rows?.length ?? 0), 0);
    const sections = new Set(things.filter((/** @type {any} */ { type }) => type !== 'shape' && type !== 'text').map((/** @type {any} */ { section, name }) => section ?? name).filter(Boolean)).size;
    const places = [...placesIn(drawing).values()].reduce((sum, count) => sum + count, 0);
    return html`<div class="out">
      ${places <= MOST_PICTURED ? html`<house-picture .drawing=${drawing} label=${text('listHouse')}></house-picture>` : html`<span></span>`}
      <div role="status"><p class="total">${text('places', { count: places })}</p>
        <p>${sections > 0 ? `${text('sections', { count: sections })}, ` : nothing}${text('rows', { count: rows })}</p>
        ${notes.map((note) => html`<p class="hint">${note}</p>`)}</div></div>`;
  }
}

customElements.define('start-list', StartList);
