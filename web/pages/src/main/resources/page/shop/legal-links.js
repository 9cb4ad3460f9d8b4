// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('common');

/** @type {('terms' | 'privacy' | 'imprint')[]} */
const PAGES = ['terms', 'privacy', 'imprint'];

/** The seller's contact and legal pages. It is given the `seller`, or looks it up by its `event`. */
export class LegalLinks extends LitElement {
  static properties = { event: {}, seller: { attribute: false } };

  static styles = css`
    :host { display: block; color: var(--muted); font-size: 13px; overflow-wrap: anywhere; }
    p { display: flex; flex-wrap: wrap; gap: 0 16px; align-items: center; margin: 0; }
    a { display: inline-grid; place-items: center; min-width: 44px; min-height: 44px; color: inherit; }
    a:focus-visible { outline: 2px solid var(--accent); }
    @media print { :host { display: none; } }
  `;

  constructor() {
    super();
    this.event = '';
    /** @type {import('./way-choice.js').Seller | undefined} */
    this.seller = undefined;
  }

  async firstUpdated() {
    if (this.event) {
      const about = await fetch(`/v1/events/${encodeURIComponent(this.event)}/show`).then((response) => response.json()).catch(() => null);
      this.seller = about?.seller;
    }
  }

  render() {
    const { seller = {} } = this;
    const pages = PAGES.filter((page) => seller[page]);
    return pages.length > 0 || seller.contact ? html`<p>${pages.map((page) => html`<a href=${seller[page]} target="_blank" rel="noopener">${text(`legal.${page}`)}</a>`)}
      ${seller.contact ? html`<span>${text('contact', { contact: seller.contact })}</span>` : nothing}</p>` : nothing;
  }
}

customElements.define('legal-links', LegalLinks);
