// @ts-check
import { css, html, nothing } from 'lit';
import { answerOf, COLUMNS, withMeanings, withTick } from './import-answers.js';
import './import-columns.js';
import './import-values.js';
import './office-faults.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('lists');

/** @import { ListSample } from './import-answers.js' */
/** @typedef {{code: string, option: string, about: number[], choices: {value: string, example: string}[], list: ListSample}} Question */
/** @typedef {{system?: string, list: ListSample, choices: string[], leftOutRows: number, leftOut: {line: number, label: string, reason: string}[]}} Preview */

/** Questions that are answered column by column. The ticks of a status column say more than the parameter `unpaid` can. */
const ABOUT_COLUMNS = [COLUMNS, 'unpaid'];
/** The question whose choices are keywords rather than values from the list. */
const SIMILAR = 'similar';

/**
 * Uploads a list of guests or codes. The node checks it at once; its columns, questions, errors and skipped rows are shown. Fires
 * `list-checked` with the node's response, or with null while there is no list that can be imported.
 */
export class OfficeListFile extends OfficePart {
  static properties = { path: {}, method: {}, file: { state: true }, questions: { state: true }, faults: { state: true }, notes: { state: true }, checking: { state: true },
    preview: { state: true }, list: { state: true }, doubt: { state: true }, hasAsked: { state: true }, checked: { state: true } };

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
    /** @type {ListSample | null} the columns and their values, as they are answered so far */
    this.list = null;
    /** @type {Question | null} a question about columns whose answers are not confirmed yet */
    this.doubt = null;
    /** Whether there has been such a question about this file. */
    this.hasAsked = false;
    /** @type {{people?: number, codes?: number} | null} what the answers so far would import */
    this.checked = null;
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
    Object.assign(this, { file, questions: [], answers: {}, options: {}, preview: null, list: null, doubt: null, hasAsked: false });
    return this.check();
  }

  /** Later questions depend on earlier answers, and another sheet has other columns. @param {string} option @param {string} value */
  answer(option, value) {
    const columns = option !== 'sheet' && this.answers[COLUMNS];
    this.doubt = columns ? this.doubt : null;
    this.questions = this.questions.slice(0, this.questions.findIndex((question) => question.option === option) + 1);
    this.answers = { ...Object.fromEntries(this.questions.map((each) => [each.option, each.option === option ? value : this.answers[each.option]])), ...(columns && { columns }) };
    return this.check();
  }

  /** Checks the list with these columns, to show their effect. @param {ListSample} list */
  tryColumns(list) {
    this.list = list;
    this.answers = { ...this.answers, [COLUMNS]: answerOf(list) };
    return this.check();
  }

  /** Only the sheet and the encoding do not depend on the columns. @param {ListSample} list @param {{column: number, word: string}} changed */
  changeColumn(list, { column, word }) {
    this.questions = this.questions.filter(({ option }) => option === 'sheet' || option === 'encoding');
    const { sheet, encoding } = this.answers;
    this.answers = { ...(sheet && { sheet }), ...(encoding && { encoding }) };
    return this.tryColumns(withMeanings(list, Object.assign([...list.columns], { [column]: word })));
  }

  confirmColumns() {
    this.doubt = null;
    this.tell('list-checked', this.checked);
  }

  /** @param {Record<string, string>} options */
  setOptions(options) {
    this.options = { ...this.options, ...options };
    return this.check();
  }

  async check() {
    Object.assign(this, { faults: [], notes: [], checked: null, checking: this.file !== null });
    this.tell('list-checked', null);
    const ask = async () => this.file && this.send({ check: 'true' }).then((/** @type {any} */ checked) => ({ checked }), (/** @type {any} */ error) => ({ error }));
    await this.latest(ask, (/** @type {{checked?: any, error?: any} | null} */ result) => {
      this.checking = false;
      if (result?.error) {
        this.show(result.error);
      } else if (result) {
        const { notes, preview } = result.checked;
        Object.assign(this, { notes, preview, list: preview.list, checked: result.checked });
        this.tell('list-checked', this.doubt ? null : result.checked);
      }
    });
  }

  /** Shows why the list was rejected. @param {{question?: Question, faults?: object[]}} error */
  show(error) {
    const { question, faults = [] } = error;
    if (question && question.list.values) {
      this.list = question.list;
      this.preview = { system: this.preview?.system, list: question.list, choices: this.choicesFor(question), leftOutRows: 0, leftOut: [] };
    }
    if (question?.code === 'COLUMNS') {
      this.faults = faults;
    } else if (question && ABOUT_COLUMNS.includes(question.option)) {
      Object.assign(this, { doubt: question, hasAsked: true });
      if (answerOf(question.list) !== this.answers[COLUMNS]) {
        this.tryColumns(question.list);
      }
    } else if (question) {
      this.questions = [...this.questions.filter(({ option }) => option !== question.option), question];
    } else if (faults.length > 0) {
      this.faults = faults;
    } else {
      this.refused(error);
    }
  }

  /** Only questions about columns list their meanings. @param {Question} question */
  choicesFor({ option, choices }) {
    return option === COLUMNS ? choices.map(({ value }) => value) : this.preview?.choices ?? [];
  }

  render() {
    const { file, faults, preview, list } = this;
    return html`<div class="line"><input type="file" id="list" class="unseen" accept=".xlsx,.ods,.csv,.tsv,.txt"
          @change=${(/** @type {any} */ { target }) => { this.take(target.files[0] ?? null); target.value = ''; }}>
        <label class="button" for="list">${text(file ? 'other' : 'choose')}</label>${file ? html`<b>${file.name}</b>` : nothing}</div>
      ${preview && list ? this.renderColumns(preview, list) : nothing}
      ${this.questions.map((question) => this.renderQuestion(question))}
      ${this.doubt ? this.renderConfirmation() : nothing}
      ${this.checking ? html`<p class="hint" role="status">${text('checking')}</p>` : nothing}
      ${faults.length > 0 ? html`<p class="notice warn" role="alert">${text('faulty')}</p><office-faults .faults=${faults}></office-faults>` : nothing}
      ${preview && preview.leftOutRows > 0 ? html`<details id="left-out"><summary>${text('leftOut', { count: preview.leftOutRows })}</summary>
        <ul>${preview.leftOut.map(({ line, label, reason }) => html`<li>${text('line', { line })}${label ? `, ${label}` : ''}: <span lang="en">${reason}</span></li>`)}</ul></details>` : nothing}
      ${this.notes.map((note) => html`<p class="hint" lang="en">${note}</p>`)}`;
  }

  /** @param {Preview} preview @param {ListSample} list */
  renderColumns({ system, choices }, list) {
    const { doubt } = this;
    const choicesOf = () => (choices.length > 0 ? [...choices, ''] : []);
    const labelOf = (/** @type {string} */ word) => text(`column.${word}`);
    const change = (/** @type {CustomEvent} */ { detail }) => this.changeColumn(list, detail);
    return html`${doubt ? html`<p class="notice warn" role="alert">${doubt.code === 'NO_HEADERS' && doubt.about.length === 0 ? text('needsColumn') : text(`ask.${doubt.code}`)}</p>`
      : html`<p class="hint">${system ? `${text('system', { system })} ` : ''}${text('columnsHint')}</p>`}
      <import-columns .list=${list} .words=${list.columns} .about=${doubt?.about ?? []} .choicesOf=${choicesOf} .labelOf=${labelOf} @column-changed=${change}></import-columns>
      <import-values .list=${list} ?asked=${this.hasAsked} .choicesOf=${choicesOf} .labelOf=${labelOf} @column-changed=${change}
        @value-changed=${(/** @type {CustomEvent} */ { detail }) => this.tryColumns(withTick(list, detail))}></import-values>`;
  }

  renderConfirmation() {
    const { people, codes } = this.checked ?? {};
    const effect = people !== undefined ? text('wouldBook', { count: people }) : codes !== undefined ? text('wouldImport', { count: codes }) : '';
    return html`<div class="line"><button type="button" id="confirm-columns" ?disabled=${!this.checked} @click=${this.confirmColumns}>${text('confirmColumns')}</button>
      <b id="effect" aria-live="polite">${effect}</b></div>`;
  }

  /** @param {Question} question */
  renderQuestion({ code, option, choices }) {
    const isKeyword = option === SIMILAR;
    return html`<div class="fields"><label>${text(`ask.${code}`)} ${isKeyword ? html`<small lang="en">${choices[0].example}</small>` : nothing}
      <select id=${option} @change=${(/** @type {any} */ { target }) => this.answer(option, target.value)}>
        <option value="" disabled .selected=${!this.answers[option]}></option>
        ${choices.map(({ value, example }) => html`<option value=${value} .selected=${value === this.answers[option]}>${isKeyword ? text(`choice.${value}`) : code === 'ENCODING' ? example : value}</option>`)}</select></label></div>`;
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
