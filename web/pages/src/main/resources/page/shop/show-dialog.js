// @ts-check
import { css, html, nothing } from 'lit';
import { renderDetails } from './show-details.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');

export const dialogStyle = css`
  dialog { box-sizing: border-box; width: min(560px, calc(100vw - 32px)); max-height: calc(100dvh - 48px); overflow: auto; padding: 24px; border: 0;
    border-radius: 18px; background: var(--panel); color: var(--text); font-size: 15px; line-height: 1.5; box-shadow: var(--shadow); overflow-wrap: anywhere; }
  dialog::backdrop { background: #000a; }
  dialog img { display: block; max-width: 100%; max-height: 60dvh; margin: 0 auto 16px; border-radius: 12px; }
  dialog h2 { margin: 0 0 6px; font-size: 17px; }
  dialog ul { margin: 0 0 12px; padding-left: 22px; }
  dialog .house { display: flex; gap: 10px; align-items: center; font-weight: 620; }
  dialog .house img { width: auto; max-width: 140px; height: 36px; margin: 0; border-radius: 4px; background: #fff; object-fit: contain; }
  dialog .dates { margin: 0 0 16px; white-space: normal; }
  dialog p { margin: 0 0 12px; white-space: pre-line; }
  dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 6px 16px; margin: 0 0 16px; }
  dt { color: var(--muted); }
  dd { margin: 0; }
  dialog button { min-height: 42px; padding: 0 18px; border-radius: 11px; background: var(--accent); color: var(--accent-text); font-weight: 620; text-decoration: none; }
`;

/**
 * The dialog with an event's description and all its dates.
 * @param {import('./show-about.js').ShowAbout} about
 */
export function renderDialog(about) {
  const { show, around: { house, logo, otherDates = [] } } = about;
  return html`<dialog aria-label=${text('aboutShow')}>
    ${house || logo ? html`<p class="house">${logo ? html`<img src="/v1/pictures/${logo}" alt="">` : nothing}${house}</p>` : nothing}
    ${about.renderDates(otherDates)}
    ${show.picture ? html`<img src="/v1/pictures/${show.picture}" alt="">` : nothing}
    ${renderDetails(show, about.event)}
    <form method="dialog"><button>${text('showClose')}</button></form></dialog>`;
}

/** The poster beside the seat map's heading. It opens the dialog, which shows it in full. @param {import('./seat-page.js').SeatPage} page */
export function renderThumbnail({ about, renderRoot }) {
  const open = () => /** @type {import('./show-about.js').ShowAbout} */ (renderRoot.querySelector('show-about')).open();
  return html`<button aria-label=${text('aboutShow')} @click=${open}><img src="/v1/pictures/${about?.show.picture}" alt=""></button>`;
}
