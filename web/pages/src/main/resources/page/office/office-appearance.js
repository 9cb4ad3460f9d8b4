// @ts-check
import { css, html, nothing } from 'lit';
import { IMAGE_FORMATS } from './appearance-images.js';
import './appearance-preview.js';
import { language } from './language.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { storePicture } from './picture-scale.js';
import { text } from './setup-words.js';
import { markUnsaved } from './unsaved-work.js';

/** @import { Appearance, Preview } from './appearance-preview.js' */

const PATH = '/v1/appearance';
const PROFILE = '/v1/profile';
/** Dragging in a colour picker fires many events a second. */
const PREVIEW_DELAY_MILLIS = 120;
const EXAMPLE_COLOR = '#2b4fc7';

/** A typed colour as `#rrggbb`; empty for none, and null if it is invalid. @param {string} typed */
function parseColor(typed) {
  const digits = typed.trim().toLowerCase().replace(/^#/, '').replace(/^(.)(.)(.)$/, '$1$1$2$2$3$3');
  return digits && (/^[0-9a-f]{6}$/.test(digits) ? `#${digits}` : null);
}

/** The venue's colour, logo and header image, with a live preview. */
export class OfficeAppearance extends OfficePart {
  static properties = { venue: { state: true }, draft: { state: true }, typedColor: { state: true }, preview: { state: true } };

  static styles = [office, css`
    .layout { display: grid; grid-template-columns: 320px minmax(0, 1fr); gap: 16px; align-items: start; }
    form.stack { gap: 22px; }
    h2 { font-size: 15px; }
    #color-picker { width: 52px; padding: 4px; cursor: pointer; }
    #color { flex: 1; width: 90px; }
    img { justify-self: start; max-width: 100%; border-radius: 8px; background: #fff; box-shadow: 0 0 0 1px var(--line); }
    img.logo { max-height: 64px; padding: 4px; }
    img.headerImage { width: 100%; aspect-ratio: 4; object-fit: cover; }
    @media (max-width: 1000px) { .layout { grid-template-columns: minmax(0, 1fr); } }
  `];

  constructor() {
    super();
    /** The venue's name; null until it is loaded. @type {string | null} */
    this.venue = null;
    /** @type {Appearance} */
    this.draft = { color: '', logo: '', headerImage: '' };
    this.typedColor = '';
    /** @type {Preview | null} */
    this.preview = null;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.previewTimer = undefined;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => Promise.all([this.desk.get(PROFILE), this.desk.get(PATH)]), (/** @type {Record<string, string>[]} */ [profile, appearance]) => {
      this.venue = profile.name ?? '';
      this.draft = { color: appearance.color?.toLowerCase() ?? '', headerImage: appearance.headerImage ?? '', logo: profile.logo ?? '' };
      this.typedColor = this.draft.color;
      this.loadPreview();
    });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.previewTimer);
  }

  loadPreview() {
    const { draft } = this;
    this.latest(() => this.desk.post(`${PATH}/previews`, { ...draft, language }), (/** @type {Preview} */ derived) => (this.preview = { ...draft, ...derived }));
  }

  /** @param {string} id */
  field(id) {
    return /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#${id}`));
  }

  /** @param {Partial<Appearance>} change */
  edit(change) {
    this.draft = { ...this.draft, ...change };
    markUnsaved(this.field('appearance'));
    clearTimeout(this.previewTimer);
    this.previewTimer = setTimeout(() => this.loadPreview(), PREVIEW_DELAY_MILLIS);
  }

  /** @param {string} typed */
  setColor(typed) {
    const color = parseColor(typed);
    this.typedColor = typed;
    this.field('color').setCustomValidity(color === null ? text('appearance.colorInvalid') : '');
    if (color !== null) {
      this.edit({ color });
    }
  }

  /** @param {keyof typeof IMAGE_FORMATS} image */
  async upload(image) {
    const input = this.field(image);
    const picture = await storePicture(this, input.files?.[0], IMAGE_FORMATS[image]);
    // Lets the same file be chosen again.
    input.value = '';
    if (picture) {
      this.edit({ [image]: picture });
    }
  }

  /** @param {Event} submit */
  save(submit) {
    submit.preventDefault();
    const { logo, ...appearance } = this.draft;
    return this.attempt(async () => {
      await this.desk.put(PATH, appearance);
      await this.desk.put(PROFILE, { ...await this.desk.get(PROFILE), logo });
      this.say(text('saved'));
    });
  }

  render() {
    return html`<div class="stack"><div><h1>${text('appearance.title')}</h1><p class="hint">${text('appearance.hint')}</p></div>
      ${this.venue === null ? nothing : html`<div class="layout">
        <form class="card stack work" id="appearance" @submit=${this.save}>${this.renderColor()}
          ${this.renderImage('logo', text('logo'))}${this.renderImage('headerImage', text('appearance.headerImage'))}
          <button class="go" id="save-appearance" ?disabled=${this.busy}>${text('save')}</button></form>
        <section class="card stack tight"><h2>${text('appearance.preview')}</h2>
          <appearance-preview .venue=${this.venue} .preview=${this.preview}></appearance-preview></section></div>`}</div>`;
  }

  renderColor() {
    const { preview } = this;
    const onInput = (/** @type {{target: HTMLInputElement}} */ { target }) => this.setColor(target.value);
    const hint = !preview?.light ? 'default' : preview.light.accent !== preview.color ? 'darker' : 'lighter';
    return html`<div class="stack tight"><h2 id="color-title">${text('appearance.color')}</h2>
      <div class="line"><input type="color" id="color-picker" aria-label=${text('appearance.pickColor')} .value=${this.draft.color || EXAMPLE_COLOR} @input=${onInput}>
        <input id="color" aria-labelledby="color-title" aria-describedby="color-hint" placeholder=${EXAMPLE_COLOR} autocomplete="off" autocapitalize="off" spellcheck="false"
          .value=${this.typedColor} @input=${onInput}>
        <button type="button" class="plain" id="reset-color" ?disabled=${!this.typedColor} @click=${() => this.setColor('')}>${text('appearance.reset')}</button></div>
      <p class="hint" id="color-hint">${text(`appearance.colorHint.${hint}`)}</p></div>`;
  }

  /**
   * @param {keyof typeof IMAGE_FORMATS} image
   * @param {string} title
   */
  renderImage(image, title) {
    const picture = this.draft[image];
    return html`<div class="stack tight" role="group" aria-label=${title}><div><h2>${title}</h2><p class="hint">${text(`appearance.imageHint.${image}`)}</p></div>
      ${picture ? html`<img class=${image} src="/v1/pictures/${picture}" alt=${title}>` : nothing}
      <input id=${image} type="file" accept="image/*" hidden @change=${() => this.upload(image)}>
      <div class="line">
        <button type="button" class="plain small" ?disabled=${this.busy} @click=${() => this.field(image).click()}>${text(picture ? 'appearance.replace' : 'appearance.upload')}</button>
        ${picture ? html`<button type="button" class="plain small" id="remove-${image}" @click=${() => this.edit({ [image]: '' })}>${text('appearance.remove')}</button>` : nothing}</div></div>`;
  }
}

customElements.define('office-appearance', OfficeAppearance);
