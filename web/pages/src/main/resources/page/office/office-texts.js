// @ts-check
import { css, html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { LANGUAGES, language } from './language.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{text?: string, one?: string, other?: string}} Wording
 * @typedef {{name: string, original: Wording, own?: Wording}} PageText
 */

const text = textsOf('words');
const MOST_SHOWN = 30;
/** @type {('text' | 'one' | 'other')[]} */
const FORMS = ['text', 'one', 'other'];

/** What buyers read on the pages, for the organiser to say otherwise. */
export class OfficeTexts extends OfficePart {
  static properties = { language: { state: true }, items: { state: true }, search: { state: true }, ownOnly: { state: true } };

  static styles = [office, css`
    ul { list-style: none; margin: 0; padding: 0; }
    li { display: grid; gap: 10px; padding: 14px 0; border-bottom: 1px solid var(--line); }
    li:last-child { border-bottom: 0; }
    textarea { height: auto; field-sizing: content; min-height: 42px; padding: 10px 12px; resize: vertical; line-height: 1.4; }
  `];

  constructor() {
    super();
    this.language = language;
    /** @type {PageText[] | null} */
    this.items = null;
    this.search = '';
    this.ownOnly = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.load();
  }

  load() {
    return this.latest(() => this.desk.get(`/v1/texts/${this.language}`), (/** @type {{items: PageText[]}} */ { items }) => (this.items = items));
  }

  get found() {
    const wanted = this.search.trim().toLocaleLowerCase(this.language);
    return (this.items ?? []).filter(({ name, original, own }) => (own || !this.ownOnly)
      && [name, ...Object.values(original), ...Object.values(own ?? {})].some((said) => said.toLocaleLowerCase(this.language).includes(wanted)));
  }

  /**
   * Keeps what was typed; an empty field, or our own words, go back to the original.
   * @param {PageText} item
   * @param {Wording} typed
   */
  async word(item, typed) {
    const { name, original } = item;
    const path = `/v1/texts/${this.language}/${name}`;
    const own = Object.fromEntries(FORMS.filter((form) => original[form]).map((form) => [form, typed[form]?.trim() || original[form]]));
    const same = FORMS.every((form) => own[form] === original[form]);
    await this.attempt(async () => {
      await (same ? this.desk.delete(path) : this.desk.put(path, own));
      this.items = (this.items ?? []).map((one) => (one.name === name ? { name, original, own: same ? undefined : own } : one));
      this.say(text(same ? 'back' : 'kept'));
    });
  }

  /** @param {PageText} item */
  renderItem(item) {
    const { name, original, own } = item;
    const said = { ...original, ...own };
    return html`<li>${FORMS.filter((form) => original[form]).map((form) => html`<label title=${name}><span class="unseen">${name}</span>${formOf(form)}
        <textarea rows="1" maxlength="2000" lang=${this.language} .value=${said[form] ?? ''}
          @change=${(/** @type {{target: HTMLTextAreaElement}} */ { target }) => this.word(item, { ...said, [form]: target.value })}></textarea>
        ${own ? html`<small lang=${this.language}>${original[form]}</small>` : nothing}</label>`)}
      ${own ? html`<div><button class="small plain" @click=${() => this.word(item, {})}>${text('original')}</button></div>` : nothing}</li>`;
  }

  render() {
    const { found, items } = this;
    return html`<div class="stack"><div><h1 tabindex="-1">${text('title')}</h1><p class="hint">${text('hint')}</p></div>
      <section class="card stack" aria-label=${text('title')}>
        <div class="fields">
          <label>${text('language')}<select id="language" @change=${(/** @type {{target: HTMLSelectElement}} */ { target }) => {
            this.language = target.value;
            this.load();
          }}>${Object.entries(LANGUAGES).map(([name, own]) => html`<option value=${name} lang=${name} ?selected=${name === this.language}>${own}</option>`)}</select></label>
          <label>${text('search')}<input id="search" type="search" .value=${this.search}
            @input=${(/** @type {{target: HTMLInputElement}} */ { target }) => (this.search = target.value)}></label>
          <label class="check"><input id="own" type="checkbox" .checked=${this.ownOnly} @change=${() => (this.ownOnly = !this.ownOnly)}>${text('ownOnly')}</label>
        </div>
        ${items && found.length === 0 ? html`<p class="hint" role="status">${text('none')}</p>` : nothing}
        <ul>${repeat(found.slice(0, MOST_SHOWN), ({ name }) => `${this.language}/${name}`, (item) => this.renderItem(item))}</ul>
        ${found.length > MOST_SHOWN ? html`<p class="hint">${text('more', { count: found.length - MOST_SHOWN })}</p>` : nothing}
      </section></div>`;
  }
}

/**
 * Which number a text is for.
 * @param {'text' | 'one' | 'other'} form
 */
function formOf(form) {
  return form === 'text' ? '' : form === 'one' ? text('one') : text('other');
}

customElements.define('office-texts', OfficeTexts);
