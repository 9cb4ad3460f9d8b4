// @ts-check
import { css, html, nothing } from 'lit';
import './import-columns.js';
import './office-faults.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('lists');

/** @import { ListSample } from './import-columns.js' */
/** @typedef {{code: string, option: string, about: number[], choices: {value: string, example: string}[], list: ListSample}} Question */
/** @typedef {{system?: string, list: ListSample, choices: string[], leftOutRows: number, leftOut: {line: number, label: string, reason: string}[]}} Preview */

const COLUMNS = 'columns';
/** Questions whose choices are keywords rather than values from the list. */
const KEYWORDS = ['unpaid', 'similar'];

/**
 * Uploads a list of guests or codes. The node checks it at once; its columns, questions, errors and skipped rows are shown. Fires
 * `list-checked` with the node's response, or with null while there is no list that can be imported.
 */
export class OfficeListFile extends OfficePart {
  static properties = { path: {}, method: {}, file: { state: true }, questions: { state: true }, faults: { state: true }, notes: { state: true }, checking: { state: true },
    preview: { state: true }, words: { state: true }, doubt: { state: true } };

  static styles = [office, css`
    :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; }
    label.button { display: inline-flex; font-size: 14px; color: var(--text); }
    #list:focus-visible + label { outline: 2px solid var(--accent); outline-offset: 2px; }
    b, .hint, li { overflow-wrap: anywhere; }
    summary { cursor: pointer; font-weight: 620; }
    ul { margin: 8px 0 0; padding-left: 20px; font-size: 14px; }
  `];

  constructor() {
    super();
    this.path = '';
    this.method = 'POST';
    /** @type {File | null} */
    this.file = null;
    /** @type {Question[]} those that are not about columns */
    this.questions = [];
    /** @type {Record<string, string>} */
    this.answers = {};
    /** @type {Record<string, string>} further query parameters, which the page around it sets */
    this.options = {};
    /** @type {Preview | null} */
    this.preview = null;
    /** @type {string[]} the meaning of each column */
    this.words = [];
    /** @type {Question | null} an open question about columns */
    this.doubt = null;
    /** @type {object[]} */
    this.faults = [];
    /** @type {string[]} */
    this.notes = [];
    this.checking = false;
  }

  /** Sends the list with the answers that were given. @param {Record<string, string>} query */
  send(query = {}) {
    return this.desk.upload(`${this.path}?${new URLSearchParams({ ask: 'true', ...this.answers, ...this.options, ...query })}`, this.file, this.method);
  }

  /** @param {File | null} file */
  take(file) {
    Object.assign(this, { file, questions: [], answers: {}, options: {}, preview: null, doubt: null });
    return this.check();
  }

  /** Later questions depend on earlier answers, and another sheet has other columns. @param {string} option @param {string} value */
  answer(option, value) {
    const columns = option !== 'sheet' && this.answers[COLUMNS];
    this.questions = this.questions.slice(0, this.questions.findIndex((question) => question.option === option) + 1);
    this.answers = { ...Object.fromEntries(this.questions.map((each) => [each.option, each.option === option ? value : this.answers[each.option]])), ...(columns && { columns }) };
    return this.check();
  }

  /** Only the choice of a sheet does not depend on the columns. */
  confirmColumns() {
    this.questions = this.questions.filter(({ option }) => option === 'sheet');
    this.answers = { ...(this.answers.sheet && { sheet: this.answers.sheet }), columns: this.words.join(',') || ',' };
    this.doubt = null;
    return this.check();
  }

  /** @param {{column: number, word: string}} changed */
  changeColumn({ column, word }) {
    this.words = Array.from({ length: Math.max(column + 1, this.words.length) }, (_, at) => (at === column ? word : this.words[at] ?? ''));
    if (!this.doubt) {
      this.confirmColumns();
    }
  }

  /** @param {Record<string, string>} options */
  setOptions(options) {
    this.options = { ...this.options, ...options };
    return this.check();
  }

  async check() {
    Object.assign(this, { faults: [], notes: [], checking: this.file !== null });
    this.tell('list-checked', null);
    const ask = async () => this.file && this.send({ check: 'true' }).then((/** @type {any} */ checked) => ({ checked }), (/** @type {any} */ error) => ({ error }));
    await this.latest(ask, (/** @type {{checked?: any, error?: any} | null} */ result) => {
      this.checking = false;
      if (result?.error) {
        this.show(result.error);
      } else if (result) {
        const { notes, preview } = result.checked;
        Object.assign(this, { notes, preview, words: preview.list.columns, doubt: null });
        this.tell('list-checked', result.checked);
      }
    });
  }

  /** Shows why the list was rejected. @param {{question?: Question, faults?: object[]}} error */
  show(error) {
    const { question, faults = [] } = error;
    if (question?.option === COLUMNS) {
      this.preview = { list: question.list, choices: question.choices.map(({ value }) => value), leftOutRows: 0, leftOut: [] };
      this.words = question.list.columns;
      this.doubt = question.code === 'COLUMNS' ? null : question;
      this.faults = this.doubt ? [] : faults;
    } else if (question) {
      this.questions = [...this.questions.filter(({ option }) => option !== question.option), question];
    } else if (faults.length > 0) {
      this.faults = faults;
    } else {
      this.refused(error);
    }
  }

  render() {
    const { file, faults, preview } = this;
    return html`<div class="line"><input type="file" id="list" class="unseen" accept=".xlsx,.ods,.csv,.tsv,.txt"
          @change=${(/** @type {any} */ { target }) => { this.take(target.files[0] ?? null); target.value = ''; }}>
        <label class="button" for="list">${text(file ? 'other' : 'choose')}</label>${file ? html`<b>${file.name}</b>` : nothing}</div>
      ${preview ? this.renderColumns(preview) : nothing}
      ${this.questions.map((question) => this.renderQuestion(question))}
      ${this.checking ? html`<p class="hint" role="status">${text('checking')}</p>` : nothing}
      ${faults.length > 0 ? html`<p class="notice warn" role="alert">${text('faulty')}</p><office-faults .faults=${faults}></office-faults>` : nothing}
      ${preview && preview.leftOutRows > 0 ? html`<details id="left-out"><summary>${text('leftOut', { count: preview.leftOutRows })}</summary>
        <ul>${preview.leftOut.map(({ line, label, reason }) => html`<li>${text('line', { line })}${label ? `, ${label}` : ''}: <span lang="en">${reason}</span></li>`)}</ul></details>` : nothing}
      ${this.notes.map((note) => html`<p class="hint" lang="en">${note}</p>`)}`;
  }

  /** @param {Preview} preview */
  renderColumns({ system, list, choices }) {
    const { doubt } = this;
    return html`${doubt ? html`<p class="notice warn" role="alert">${text(`ask.${doubt.code}`)}</p>`
      : html`<p class="hint">${system ? `${text('system', { system })} ` : ''}${text('columnsHint')}</p>`}
      <import-columns .list=${list} .words=${this.words} .about=${doubt?.about ?? []} .choicesOf=${() => [...choices, '']}
        .labelOf=${(/** @type {string} */ word) => text(`column.${word}`)} @column-changed=${(/** @type {CustomEvent} */ { detail }) => this.changeColumn(detail)}></import-columns>
      ${doubt ? html`<div><button type="button" id="confirm-columns" @click=${this.confirmColumns}>${text('confirmColumns')}</button></div>` : nothing}`;
  }

  /** @param {Question} question */
  renderQuestion({ code, option, choices }) {
    const isKeyword = KEYWORDS.includes(option);
    return html`<div class="fields"><label>${text(`ask.${code}`)} ${isKeyword ? html`<small lang="en">${choices[0].example}</small>` : nothing}
      <select id=${option} @change=${(/** @type {any} */ { target }) => this.answer(option, target.value)}>
        <option value="" disabled .selected=${!this.answers[option]}></option>
        ${choices.map(({ value }) => html`<option value=${value} .selected=${value === this.answers[option]}>${isKeyword ? text(`choice.${value}`) : value}</option>`)}</select></label></div>`;
  }
}

customElements.define('office-list-file', OfficeListFile);

/**
 * What an import changes in a list of codes.
 * @param {{added: number, changed: number, removed: number}} checked
 */
export function codeDifference({ added, changed, removed }) {
  return text('codeDifference', { added, changed, removed });
}
