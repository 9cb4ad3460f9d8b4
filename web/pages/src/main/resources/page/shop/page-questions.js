// @ts-check
import { html, nothing } from 'lit';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./shop.js').Shop} Shop
 * @typedef {import('./way-choice.js').Question} Question
 */

const text = textsOf('shop');

/**
 * The organiser's checkout questions, and the marketing consent.
 * @param {Shop} shop
 * @param {boolean} busy
 * @param {string} organiser
 */
export function renderQuestions({ till: { ways: { checkout } }, person }, busy, organiser) {
  const answerTo = (/** @type {Question} */ { key }) => person?.answers?.[key] ?? person?.checkout?.answers.find((each) => each.key === key)?.answer ?? '';
  return html`${checkout.questions?.map((question) => renderQuestion(question, answerTo(question), busy))}
    ${checkout.asksMarketingConsent ? html`<label class="tick"><input type="checkbox" id="marketing" name="marketing" ?checked=${person?.marketingConsent ?? Boolean(person?.marketingConsentAt)} ?disabled=${busy}>
      ${organiser ? text('marketingConsentOf', { organiser }) : text('marketingConsent')}</label>` : nothing}`;
}

/**
 * @param {Question} question
 * @param {string} answer
 * @param {boolean} busy
 */
function renderQuestion({ key, label, type, options = [], required = false }, answer, busy) {
  const name = `answer-${key}`;
  if (type === 'checkbox') {
    return html`<label class="tick"><input type="checkbox" id=${name} name=${name} value="yes" ?checked=${answer !== ''} ?required=${required} ?disabled=${busy}> ${label}</label>`;
  }
  return html`<label for=${name}>${required ? label : text('optional', { label })}</label>${type === 'choice'
    ? html`<select id=${name} name=${name} ?required=${required} ?disabled=${busy}><option value=""></option>
      ${options.map((option) => html`<option value=${option} ?selected=${option === answer}>${option}</option>`)}</select>`
    : html`<input id=${name} name=${name} maxlength="500" autocomplete="off" pattern=".*\\S.*" .value=${answer} ?required=${required} ?disabled=${busy}>`}`;
}

/**
 * What the buyer has accepted and answered, as the API takes it.
 * @param {import('./way-choice.js').WayChoice} ways
 * @param {HTMLFormControlsCollection} fields
 */
export function answersIn({ checkout: { questions = [], asksMarketingConsent }, seller }, fields) {
  const valueOf = (/** @type {string} */ name) => {
    const field = /** @type {HTMLInputElement | null} */ (fields.namedItem(name));
    return !field || (field.type === 'checkbox' && !field.checked) ? '' : field.value;
  };
  return {
    ...(seller.terms ? { acceptsTerms: true } : {}),
    ...(asksMarketingConsent ? { marketingConsent: valueOf('marketing') !== '' } : {}),
    ...(questions.length > 0 ? { answers: Object.fromEntries(questions.map(({ key }) => [key, valueOf(`answer-${key}`)])) } : {}),
  };
}
