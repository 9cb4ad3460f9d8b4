// @ts-check
import { css, html, nothing } from 'lit';

/** The node writes these into every buyer's document. */
const { venue, logo, headerImage } = document.documentElement.dataset;

export const venueStyle = css`
  .header-image { display: block; width: 100%; aspect-ratio: 4; object-fit: cover; border-radius: 14px; }
  .venue { display: flex; gap: 10px; align-items: center; font-size: 14px; font-weight: 600; overflow-wrap: anywhere; }
  .venue img { box-sizing: border-box; max-width: 110px; height: 30px; padding: 3px; border-radius: 6px; background: #fff; object-fit: contain; }
  @media print { .header-image { display: none; } }
`;

/** Tickets open without a network; pictures may not. @param {{target: HTMLElement}} event */
export function hideBroken({ target }) {
  target.style.display = 'none';
}

export function renderHeaderImage() {
  return headerImage ? html`<img class="header-image" loading="lazy" src=${headerImage} alt="" @error=${hideBroken}>` : nothing;
}

/** The venue's logo and name. @param {unknown} [link] follows them */
export function renderVenue(link) {
  return venue || logo || link ? html`<div class="venue">${logo ? html`<img src=${logo} alt="" @error=${hideBroken}>` : nothing}${venue} ${link}</div>` : nothing;
}
