// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { office } from './office-style.js';
import { storePicture } from './picture-scale.js';
import { text } from './start-words.js';
import { textsOf } from './texts.js';
import { markUnsaved } from './unsaved-work.js';

const aboutText = textsOf('about');

/** Uploads a poster and previews it. Fires `poster` with the picture's name, which is empty after removal. */
export class PosterField extends LitElement {
  static properties = { owner: { attribute: false }, field: {}, picture: {}, uploading: { state: true } };

  static styles = [office, css`
    :host { display: grid; gap: 6px; align-content: start; max-width: 340px; }
    .frame { position: relative; display: grid; place-items: center; align-content: center; gap: 8px; min-height: 132px; padding: 10px; border-radius: 12px;
      border: 1px dashed color-mix(in srgb, var(--muted) 55%, transparent); background: var(--raised); color: var(--text); font-size: 14px; text-align: center; }
    .frame:hover { border-color: var(--accent); }
    .frame:has(:focus-visible) { outline: 2px solid var(--accent); outline-offset: 2px; }
    img { max-width: 100%; max-height: 200px; border-radius: 8px; }
    input { position: absolute; inset: 0; height: 100%; opacity: 0; cursor: pointer; }
  `];

  constructor() {
    super();
    /** @type {import('./office-part.js').OfficePart | null} is busy during an upload, so that its form is not saved without the poster */
    this.owner = null;
    /** The id of the file input. */
    this.field = 'poster';
    this.picture = '';
    this.uploading = false;
  }

  /** @param {{target: HTMLInputElement}} event */
  async upload({ target }) {
    this.uploading = true;
    const picture = this.owner && await storePicture(this.owner, target.files?.[0]);
    this.uploading = false;
    // Otherwise, choosing the same file again fires no event.
    target.value = '';
    if (picture) {
      this.change(picture);
    }
  }

  clear() {
    this.change('');
    this.renderRoot.querySelector('input')?.focus();
  }

  /** @param {string} picture */
  change(picture) {
    const form = this.closest('form.work');
    if (form) {
      markUnsaved(form);
    }
    this.dispatchEvent(new CustomEvent('poster', { detail: picture }));
  }

  render() {
    const { picture } = this;
    const action = picture ? text('replacePoster') : text('choosePoster');
    return html`<label>${text('poster')} <span class="frame">${picture ? html`<img src="/v1/pictures/${picture}" alt="">` : nothing}
        <span aria-live="polite">${this.uploading ? text('reading') : action}</span>
        <input id=${this.field} type="file" accept="image/*" @change=${this.upload}></span></label>
      ${picture ? html`<button type="button" class="plain small" @click=${this.clear}>${aboutText('removePicture')}</button>` : nothing}`;
  }
}

customElements.define('poster-field', PosterField);
