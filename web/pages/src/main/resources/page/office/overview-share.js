// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { QUIET_ZONE, renderQrCode } from './staff-parts.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** Enough for a poster. */
const PIXELS_PER_MODULE = 32;

/** @typedef {{url: string, picture: string, size: number}} EventLink */

/** The event page's link and QR code. */
export class OverviewShare extends OfficePart {
  static properties = { event: {}, poster: {}, link: { state: true } };

  static styles = [office, css`
    .pictures { display: flex; gap: 12px; }
    .qr { flex: none; width: 116px; height: 116px; border-radius: 8px; background: #fff; box-shadow: 0 0 0 1px var(--line); }
    img { min-width: 0; height: 116px; border-radius: 8px; object-fit: contain; }
    input { font-size: 13.5px; text-overflow: ellipsis; }
  `];

  constructor() {
    super();
    this.event = '';
    this.poster = '';
    /** @type {EventLink | null} */
    this.link = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(eventPath(this.event, 'link')), (/** @type {EventLink} */ link) => (this.link = link));
  }

  /** @param {EventLink} link */
  download({ picture, size }) {
    const side = (size + 2 * QUIET_ZONE) * PIXELS_PER_MODULE;
    const canvas = Object.assign(document.createElement('canvas'), { width: side, height: side });
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    context.fillStyle = '#fff';
    context.fillRect(0, 0, side, side);
    context.scale(PIXELS_PER_MODULE, PIXELS_PER_MODULE);
    context.translate(QUIET_ZONE, QUIET_ZONE);
    context.fillStyle = '#000';
    context.fill(new Path2D(picture));
    Object.assign(document.createElement('a'), { href: canvas.toDataURL(), download: `${this.event}-qr.png` }).click();
  }

  render() {
    const { link, poster } = this;
    return link ? html`<section class="card stack tight"><h2>${text('share.title')}</h2>
      <div class="pictures">${renderQrCode(link, text('share.qrCode'))}${poster ? html`<img src="/v1/pictures/${poster}" alt="">` : nothing}</div>
      <input id="event-link" readonly aria-label=${text('share.link')} .value=${link.url}>
      <div class="line"><button class="go small" id="copy-link" @click=${() => this.copyField('#event-link')}>${text('share.copy')}</button>
        <button class="plain small" id="download-qr" @click=${() => this.download(link)}>${text('share.download')}</button></div>
      <a id="to-embed" href=${eventPlace(this.event, 'embed')}>${text('share.embed')}</a></section>` : nothing;
  }
}

customElements.define('overview-share', OverviewShare);
