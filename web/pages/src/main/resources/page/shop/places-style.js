// @ts-check
import { css } from 'lit';

/** The style of places in large letters, for the pages that have them; colours are the document's. */
export const placesStyle = css`
  .places { display: grid; gap: 14px; margin: 0; padding: 0; list-style: none; }
  .places li { display: flex; flex-wrap: wrap; gap: 6px 26px; }
  .places div { min-width: 0; }
  .places small { display: block; color: var(--muted); font-size: 13px; }
  .places b { display: block; font-size: 32px; line-height: 1.15; font-weight: 700; letter-spacing: -.02em; overflow-wrap: anywhere;
    color: var(--text); font-variant-numeric: tabular-nums; }
`;
