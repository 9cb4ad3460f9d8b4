// @ts-check
import { css, html } from 'lit';

const RECEIPT = 'M5 3h10v14l-2.5-1.5L10 17l-2.5-1.5L5 17zM8 7h4M8 10.5h4';
const TICKET = 'M2.5 5h15v3a2 2 0 0 0 0 4v3h-15v-3a2 2 0 0 0 0-4zM12 5v1.5M12 9.2v1.6M12 13.5V15';

/** Outlines on a grid of 20, by the name of a navigation entry or a control. @type {Record<string, string>} */
const PATHS = {
  back: 'M16 10H4M9 5l-5 5 5 5',
  events: 'M3 5h14v12H3zM3 9h14M7 3v3M13 3v3',
  expand: 'M6.5 8.5 10 12l3.5-3.5',
  finance: 'M2.5 5h15v10h-15zM8 10a2 2 0 1 0 4 0 2 2 0 0 0-4 0',
  find: RECEIPT,
  live: 'M3 3h6v8H3zM12 3h5v4h-5zM12 10h5v7h-5zM3 14h6v3H3z',
  map: 'M6 11V3h8v8M3.5 8v6h13V8M6 11h8M6 14v3M14 14v3',
  marketing: 'M3 8v4h4l7 4V4L7 8zM5.5 12l1 4.5M17 8.5v3',
  menu: 'M3 5h14M3 10h14M3 15h14',
  onSite: 'M3 7V3h4M13 3h4v4M17 13v4h-4M7 17H3v-4M5.5 10h9',
  orders: RECEIPT,
  prices: TICKET,
  reports: 'M3 3v14h14M7.5 13.5v-3M11.5 13.5v-8M15.5 13.5v-5',
  search: 'M3.5 9a5.5 5.5 0 1 0 11 0 5.5 5.5 0 0 0-11 0M13 13l4 4',
  settings: 'M3 6h14M3 14h14M7 3.5v5M13 11.5v5',
  shift: TICKET,
  show: 'M3 4h14v12H3zM3 13.5l4-4 5 6.5M10.5 13.5 13 11l4 4M13.5 7.5h.1',
};

export const iconStyle = css`
  .icon { flex: none; width: 19px; height: 19px; fill: none; stroke: currentColor; stroke-width: 1.5; stroke-linecap: round; stroke-linejoin: round; }
`;

/** @param {string} name */
export function icon(name) {
  return html`<svg class="icon" viewBox="0 0 20 20" aria-hidden="true"><path d=${PATHS[name]}/></svg>`;
}
