// @ts-check
import { css, html, nothing } from 'lit';
import './language-choice.js';
import './legal-links.js';
import { textsOf } from './texts.js';

const text = textsOf('common');

/** It loads late, and must move nothing: it lies in the margin below the map, or below a phone's screen. */
export const footerStyle = css`
  .small-print { display: flex; flex-wrap: wrap; gap: 0 16px; align-items: center; font-size: 13px; }
  .find { margin: 0; }
  .find a { display: grid; align-items: center; min-height: 44px; color: var(--muted); }
  :host([admission]) .small-print { grid-column: 1 / -1; margin-top: 16px; }
  @media screen and (min-width: 861px) {
    :host(:not([admission])) .small-print { position: absolute; left: 12px; bottom: 0; flex-wrap: nowrap; max-width: calc(100% - 396px); padding: 0 12px; overflow-x: auto;
      scrollbar-width: thin; }
    :host(:not([admission])) .small-print > * { flex: none; }
  }
  @media screen and (max-width: 860px) {
    :host(:not([admission])) .small-print { position: absolute; inset: 100% 0 auto; padding: 0 16px; background: var(--panel); }
  }
`;

/** The small print, after the main button. A checkout names the seller's pages itself. @param {import('./seat-page.js').SeatPage} page */
export function renderFooter({ about, mails, shop: { state, lasts, till } }) {
  const looking = state === 'looking';
  // Another language reloads the page: that must not disturb a purchase, nor lose one where the browser keeps nothing.
  const mayReload = looking && (lasts || till.paid.length === 0);
  return till.open ? nothing : html`<footer class="small-print">
    ${mayReload ? html`<language-choice></language-choice>` : nothing}
    ${mails && looking ? html`<p class="find"><a href="/orders">${text('findOrder')}</a></p>` : nothing}
    <legal-links .seller=${about?.seller}></legal-links></footer>`;
}
