// @ts-check
import { css, html, nothing } from 'lit';
import './office-faults.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('lists');

/** @typedef {{code: string, option: string, choices: {value: string}[]}} Question */

/**
 * A spreadsheet that somebody brings. The node checks it at once, and what it asks or finds wrong is shown. Fires `list-checked`
 * with the node's answer, or with null when there is no list that could be taken.
 */
export class OfficeListFile extends OfficePart {
  static properties = { path: {}, method: {}, file: { state: true }, questions: { state: true }, faults: { state: true }, notes: { state: true }, checking: { state: true } };

  static styles = [office, css`
    :host { display: grid; gap: 12px; }
    label.button { display: inline-flex; font-size: 14px; color: var(--text); }
    #list:focus-visible + label { outline: 2px solid var(--accent); outline-offset: 2px; }
    b, .hint { overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    this.path = '';
    this.method = 'POST';
    /** @type {File | null} */
    this.file = null;
    /** @type {Question[]} */
    this.questions = [];
    /** @type {Record<string, string>} */
    this.answers = {};
    /** @type {object[]} */
    this.faults = [];
    /** @type {string[]} */
    this.notes = [];
    this.checking = false;
  }

  /** Sends the list with the answers that were given. @param {Record<string, string>} query */
  send(query = {}) {
    return this.desk.upload(`${this.path}?${new URLSearchParams({ ...this.answers, ...query })}`, this.file, this.method);
  }

  /** @param {File | null} file */
  take(file) {
    Object.assign(this, { file, questions: [], answers: {} });
    return this.check();
  }

  /** Later questions are about what an answer chooses. @param {string} option @param {string} value */
  answer(option, value) {
    this.questions = this.questions.slice(0, this.questions.findIndex((question) => question.option === option) + 1);
    this.answers = Object.fromEntries(this.questions.map((each) => [each.option, each.option === option ? value : this.answers[each.option]]));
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
        this.notes = result.checked.notes;
        this.tell('list-checked', result.checked);
      }
    });
  }

  /** Shows why the list was refused. @param {any} error */
  show(error) {
    if (error.question) {
      this.questions = [...this.questions.filter(({ option }) => option !== error.question.option), error.question];
    } else if (error.faults?.length > 0) {
      this.faults = error.faults;
    } else {
      this.refused(error);
    }
  }

  render() {
    const { file, faults } = this;
    return html`<div class="line"><input type="file" id="list" class="unseen" accept=".xlsx,.ods,.csv,.tsv,.txt"
          @change=${(/** @type {any} */ { target }) => { this.take(target.files[0] ?? null); target.value = ''; }}>
        <label class="button" for="list">${text(file ? 'other' : 'choose')}</label>${file ? html`<b>${file.name}</b>` : nothing}</div>
      ${this.questions.map(({ code, option, choices }) => html`<div class="fields"><label>${text(`ask.${code}`)}
        <select id=${option} @change=${(/** @type {any} */ { target }) => this.answer(option, target.value)}>
          <option value="" disabled .selected=${!this.answers[option]}></option>
          ${choices.map(({ value }) => html`<option value=${value} .selected=${value === this.answers[option]}>${value}</option>`)}</select></label></div>`)}
      ${this.checking ? html`<p class="hint" role="status">${text('checking')}</p>` : nothing}
      ${faults.length > 0 ? html`<p class="notice warn" role="alert">${text('faulty')}</p><office-faults .faults=${faults}></office-faults>` : nothing}
      ${this.notes.map((note) => html`<p class="hint" lang="en">${note}</p>`)}`;
  }
}

customElements.define('office-list-file', OfficeListFile);
