// @ts-check
import { html, nothing } from 'lit';
import { listed } from './formats.js';
import { pill } from './office-part.js';
import { textsOf } from './texts.js';

const text = textsOf('cluster');

/** @typedef {{name: string, primary: boolean, own: boolean, reachable: boolean, regions: string[], nodes: number}} Cell */

/** @param {Cell[] | undefined} cells */
export function renderCells(cells) {
  return cells ? html`<section class="card stack" id="cells"><h2>${text('cells.title')}</h2>${cells.map(renderCell)}
    <p class="hint">${text('cells.shown', { cell: cells.find(({ own }) => own)?.name ?? '' })}</p></section>` : nothing;
}

/** @param {Cell} cell */
function renderCell({ name, primary, reachable, regions, nodes }) {
  const state = reachable ? { word: text('cells.reachable'), sign: '✓', tone: 'good' } : { word: text('cells.unreachable'), sign: '✕', tone: 'warn' };
  const facts = [listed(regions), text('cells.nodes', { nodes }), ...(primary ? [text('cells.primary')] : [])];
  return html`<div class="line"><strong>${name}</strong>${pill(state)}<span class="hint">${facts.join(' · ')}</span></div>`;
}
