// @ts-check
import { css, html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { saveForDates } from './run-scope.js';
import { randomKey } from './shop-desk.js';
import { textsOf } from './texts.js';

/** @typedef {import('./way-choice.js').Question} Question */

const text = textsOf('audience');

const SWITCHES = ['ticketList', 'closesAfterEvent', 'limitByMail', 'requiresTerms', 'asksMarketingConsent'];
const TYPES = ['text', 'choice', 'checkbox'];
const MOST_QUESTIONS = 20;

/** How an event's page sells, and what its checkout asks. */
export class OfficeCheckout extends OfficePart {
  static properties = { event: {}, settings: { state: true }, questions: { state: true } };

  static styles = [office, css`
    fieldset { display: grid; gap: 12px; margin: 0; padding: 14px 0 0; border: 0; border-top: 1px solid var(--line); min-width: 0; }
    textarea { height: 84px; padding: 10px 12px; resize: vertical; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {Record<string, unknown> | null} */
    this.settings = null;
    /** @type {Question[]} */
    this.questions = [];
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(eventPath(this.event, 'checkout')), (/** @type {any} */ settings) => Object.assign(this, { settings, questions: settings.questions ?? [] }));
  }

  /** @param {SubmitEvent} submit */
  save(submit) {
    submit.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    const questions = this.questions.map(({ key, type }) => ({
      key,
      type,
      label: String(form.get(`label ${key}`)).trim(),
      required: form.has(`required ${key}`),
      options: type === 'choice' ? String(form.get(`options ${key}`)).split('\n').map((option) => option.trim()).filter(Boolean) : undefined,
    }));
    return this.attempt(() => saveForDates(this, 'checkout', async () => {
      await this.desk.put(eventPath(this.event, 'checkout'), { ...Object.fromEntries(SWITCHES.map((name) => [name, form.has(name)])), questions });
      this.say(text('checkoutSaved'));
    }));
  }

  /** Keys are never reused, because stored answers refer to them. */
  addQuestion() {
    this.questions = [...this.questions, { key: randomKey().slice(0, 8), label: '', type: 'text' }];
  }

  render() {
    const { settings, questions } = this;
    return settings === null ? nothing : html`<form class="card stack work" @submit=${this.save}><h2>${text('checkout')}</h2>
      ${SWITCHES.map((name) => html`<label class="check"><input type="checkbox" id=${name} name=${name} ?checked=${settings[name] === true}> ${text(`switch.${name}`)}</label>`)}
      <div><h2>${text('questions')}</h2><p class="hint">${text('questionsHint')}</p></div>
      ${repeat(questions, ({ key }) => key, (question, at) => this.renderQuestion(question, at))}
      <div class="line"><button class="go" id="save" ?disabled=${this.busy}>${text('save')}</button>
        ${questions.length < MOST_QUESTIONS ? html`<button type="button" class="plain" id="add-question" @click=${this.addQuestion}>+ ${text('addQuestion')}</button>` : nothing}</div></form>`;
  }

  /**
   * @param {Question} question
   * @param {number} at
   */
  renderQuestion(question, at) {
    const { key, label, type, options = [], required } = question;
    const retype = (/** @type {{target: HTMLSelectElement}} */ { target }) => (this.questions = this.questions.with(at, { ...question, type: target.value }));
    return html`<fieldset aria-label=${text('questionNumber', { count: at + 1 })}><div class="fields">
        <label>${text('question')} <input name="label ${key}" required maxlength="200" autocomplete="off" value=${label}></label>
        <label>${text('answerType')} <select @change=${retype}>${TYPES.map((each) => html`<option value=${each} ?selected=${each === type}>${text(`type.${each}`)}</option>`)}</select></label></div>
      ${type === 'choice' ? html`<label>${text('options')} <textarea name="options ${key}" required .value=${options.join('\n')}></textarea></label>` : nothing}
      <div class="line ends"><label class="check"><input type="checkbox" name="required ${key}" ?checked=${required}> ${text('required')}</label>
        <button type="button" class="plain small" @click=${() => (this.questions = this.questions.filter((other) => other !== question))}>${text('removeQuestion')}</button></div></fieldset>`;
  }
}

customElements.define('office-checkout', OfficeCheckout);
