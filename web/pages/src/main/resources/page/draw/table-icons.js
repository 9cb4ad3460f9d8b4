// @ts-check
import { svg, html } from 'lit';

/** The signs on the table's buttons, drawn on a square of 20. */

/** @type {Record<string, string>} */
const LINES = {
  choose: 'M5 3l10 6.5-4.6 1L8 15z',
  block: 'M4 5h.01M8 5h.01M12 5h.01M16 5h.01M4 10h.01M8 10h.01M12 10h.01M16 10h.01M4 15h.01M8 15h.01M12 15h.01M16 15h.01',
  round: 'M14 10a4 4 0 11-8 0 4 4 0 018 0zM10 2.5h.01M10 17.5h.01M2.5 10h.01M17.5 10h.01',
  long: 'M3 7.5h14v5H3zM5 4h.01M10 4h.01M15 4h.01M5 16h.01M10 16h.01M15 16h.01',
  booth: 'M4 16V5h12v11M4 12h12',
  area: 'M4 6l9-2.5 4 7-6 6L3.5 13z',
  stage: 'M3 5h14v7c-4 2.5-10 2.5-14 0z',
  wall: 'M3 16V4h14',
  text: 'M5 5h10M10 5v11',
  undo: 'M7 5L3.5 8.5 7 12M4 8.5h8a4 4 0 010 8H9',
  redo: 'M13 5l3.5 3.5L13 12M16 8.5H8a4 4 0 000 8h3',
  left: 'M3.5 3v14M6.5 6h10M6.5 12h6',
  middle: 'M10 3v14M5 6.5h10M7 13h6',
  right: 'M16.5 3v14M3.5 6h10M7.5 12h6',
  top: 'M3 3.5h14M6 6.5v10M12 6.5v6',
  centre: 'M3 10h14M6.5 5v10M13 7v6',
  bottom: 'M3 16.5h14M6 3.5v10M12 7.5v6',
  across: 'M3 4v12M17 4v12M8.5 7h3v6h-3z',
  down: 'M4 3h12M4 17h12M7 8.5h6v3H7z',
};

/** @param {string} name */
export const icon = (name) => html`<svg viewBox="0 0 20 20" aria-hidden="true">${svg`<path d=${LINES[name]}></path>`}</svg>`;
