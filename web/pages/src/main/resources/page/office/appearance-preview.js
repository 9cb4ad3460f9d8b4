// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import './mail-preview.js';
import { readTheme } from './map-theme.js';
import { text } from './setup-words.js';

/**
 * @typedef {{color: string, logo: string, headerImage: string}} Appearance
 * @typedef {{accent: string, accentText: string}} ThemeColors
 * @typedef {Appearance & {light?: ThemeColors, dark?: ThemeColors, html: string, qrCode: string}} Preview
 */

/** Samples of the shop, an email and a ticket, in the colours that the server has derived. */
export class AppearancePreview extends LitElement {
  static properties = { venue: {}, preview: { attribute: false } };

  static styles = css`
    * { box-sizing: border-box; }
    :host { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(290px, 100%), 1fr)); gap: 18px; align-items: start; overflow-wrap: anywhere; }
    .column { display: grid; grid-template-columns: minmax(0, 1fr); gap: 18px; }
    figure, p { margin: 0; }
    figcaption { margin-bottom: 6px; color: var(--muted); font-size: 13px; font-weight: 560; }
    figcaption + * { border-radius: 12px; box-shadow: 0 0 0 1px var(--line-strong); }
    .venue { display: flex; gap: 8px; align-items: center; font-size: 13px; font-weight: 620; }
    .venue img { max-width: 45%; max-height: 30px; padding: 2px; border-radius: 5px; background: #fff; }
    .shop { display: grid; grid-template-columns: minmax(0, 1fr); gap: 10px; padding: 12px; background: var(--s-map-ground); color: var(--s-text); }
    .shop > img { width: 100%; aspect-ratio: 4; border-radius: 8px; object-fit: cover; }
    .event { display: flex; flex-wrap: wrap; gap: 0 10px; align-items: baseline; justify-content: space-between; font-size: 18px; }
    u { color: var(--s-accent); font-size: 13px; text-underline-offset: 3px; }
    .buy { padding: 9px; border-radius: 10px; background: var(--s-accent); color: var(--s-accent-text); font-weight: 640; text-align: center; }
    .ticket { display: grid; grid-template-columns: 4px minmax(0, 1fr) 84px; gap: 10px; padding: 14px 12px; background: #fff; color: #000; }
    .ticket div { display: grid; grid-template-columns: minmax(0, 1fr); gap: 4px; }
    .ticket svg { align-self: center; }
  `;

  constructor() {
    super();
    this.venue = '';
    /** @type {Preview | null} */
    this.preview = null;
  }

  updated() {
    for (const theme of /** @type {const} */ (['light', 'dark'])) {
      const shop = this.shadowRoot?.getElementById(`shop-${theme}`);
      const colors = this.preview?.[theme];
      if (shop) {
        readTheme(shop);
      }
      if (shop && colors) {
        shop.style.setProperty('--s-accent', colors.accent);
        shop.style.setProperty('--s-accent-text', colors.accentText);
      }
    }
    this.shadowRoot?.getElementById('stripe')?.style.setProperty('background', this.preview?.color ?? '');
  }

  render() {
    const { preview } = this;
    if (!preview) {
      return nothing;
    }
    const venue = preview.logo || this.venue ? html`<p class="venue">${renderPicture(preview.logo)}${this.venue}</p>` : nothing;
    const event = html`<b>${text('appearance.sampleEvent')}</b>`;
    return html`<div class="column">
      ${['light', 'dark'].map((theme) => html`<figure><figcaption>${text(`appearance.shop.${theme}`)}</figcaption>
        <div class="shop" id="shop-${theme}" theme=${theme}>${renderPicture(preview.headerImage)}${venue}
          <p class="event">${event}<u>${text('appearance.sampleLink')}</u></p><p class="buy">${text('appearance.sampleButton')}</p></div></figure>`)}
      <figure><figcaption>${text('appearance.ticket')}</figcaption>
        <div class="ticket"><span id="stripe"></span><div>${venue}${event}<small>${text('appearance.sampleSeat')}</small></div>
          <svg viewBox="0 0 37 37" aria-hidden="true"><path d=${preview.qrCode}></path></svg></div></figure></div>
      <figure><figcaption>${text('appearance.email')}</figcaption><mail-preview .html=${preview.html}></mail-preview></figure>`;
  }
}

/** @param {string} name empty for none */
function renderPicture(name) {
  return name ? html`<img src="/v1/pictures/${name}" alt="">` : nothing;
}

customElements.define('appearance-preview', AppearancePreview);
