// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** The link that shows a draft to somebody who is not logged in. */
export class OverviewPreview extends OfficePart {
  static properties = { event: {}, url: { state: true } };

  static styles = [office, css`input { font-size: 13.5px; text-overflow: ellipsis; }`];

  constructor() {
    super();
    this.event = '';
    this.url = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(eventPath(this.event, 'preview-link')), (/** @type {{url: string}} */ { url }) => (this.url = url));
  }

  render() {
    return this.url ? html`<section class="card stack tight"><h2>${text('share.preview')}</h2>
      <p class="hint">${text('share.previewHint')}</p>
      <input id="preview-link" readonly aria-label=${text('share.preview')} .value=${this.url}>
      <div class="line"><button class="go small" id="copy-preview-link" @click=${() => this.copyField('#preview-link')}>${text('share.copy')}</button></div></section>` : nothing;
  }
}

customElements.define('overview-preview', OverviewPreview);
