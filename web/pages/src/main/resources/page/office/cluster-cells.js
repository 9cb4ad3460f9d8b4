// @ts-check
import { css, html, nothing } from 'lit';
import { build, nodeWords } from './cluster-words.js';
import { listed } from './formats.js';
import { pill } from './office-part.js';
import { textsOf } from './texts.js';

const text = textsOf('cluster');

/** @typedef {{name: string, region: string, alive: boolean, ready: boolean, draining: boolean, leads: string[], version: string | undefined, behaviour: number | undefined}} CellNode */
/** @typedef {{nodes: CellNode[], checks: {severity: string, summary: string}[]}} CellStatus */
/** @typedef {{name: string, primary: boolean, own: boolean, reachable: boolean, regions: string[], nodes: number, status?: CellStatus}} Cell */

export const cellStyles = css`
  .cells { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr)); gap: 14px; overflow-wrap: anywhere; }
  .cells h3 { margin: 0; font-size: 19px; }
  .cells h4 { margin: 0; font-size: 13px; color: var(--muted); }
  .cells .unknown { box-shadow: 0 0 0 1px var(--warn); }
  .cells .region { padding: 12px 14px; border: 1px dashed var(--line-strong); border-radius: 12px; }
  .cells ul { list-style: none; margin: 0; padding: 0; }
`;

/**
 * The problems of all cells. A missing report is one.
 * @param {Cell[]} cells
 * @returns {{severity: string}[]}
 */
export function cellProblems(cells) {
  return cells.flatMap(({ status }) => status?.checks ?? [{ severity: 'warning' }]);
}

/** @param {Cell[] | undefined} cells */
export function renderCells(cells) {
  return cells ? html`<section class="stack tight" id="cells"><h2>${text('cells.title')}</h2><div class="cells">${cells.map(renderCell)}</div>
    <p class="hint">${text('cells.shown', { cell: cells.find(({ own }) => own)?.name ?? '' })}</p></section>` : nothing;
}

/** @param {Cell} cell */
function renderCell(cell) {
  const { name, primary, own, reachable, regions, nodes, status } = cell;
  const facts = [listed(regions), text('cells.nodes', { nodes }), ...(primary ? [text('cells.primary')] : []), ...(own ? [text('nodes.answers')] : [])];
  return html`<article class="card stack tight ${status ? '' : 'unknown'}" id="cell-${name}">
    <div class="line ends"><h3>${name}</h3>${pill(stateOf(cell))}</div><p class="hint">${facts.join(' · ')}</p>
    ${status ? renderStatus(status) : html`<p class="notice warn">${text(reachable ? 'cells.noReport' : 'cells.cutOff')}</p>`}</article>`;
}

/** @param {Cell} cell */
function stateOf(cell) {
  if (!cell.reachable) {
    return { word: text('cells.unreachable'), sign: '✕', tone: 'warn' };
  }
  return cellProblems([cell]).length === 0 ? { word: text('cells.reachable'), sign: '✓', tone: 'good' } : { word: text('lookAtIt'), sign: '!', tone: 'warn' };
}

/** @param {CellStatus} status */
function renderStatus({ nodes, checks }) {
  const regions = [...new Set(nodes.map(({ region }) => region))].sort();
  return html`${regions.map((region) => html`<div class="region stack tight">${region ? html`<h4>${region}</h4>` : nothing}
      <ul class="stack tight">${nodes.filter((node) => node.region === region).map(renderNode)}</ul></div>`)}
    ${checks.map(({ summary }) => html`<p class="notice warn">${summary}</p>`)}`;
}

/** @param {CellNode} node */
function renderNode(node) {
  return html`<li><div class="line ends"><strong>${node.name}</strong>${pill(nodeWords(node))}</div>
    ${node.leads.length > 0 ? html`<p><span aria-hidden="true">★</span> ${text('nodes.leads')} ${node.leads.join(', ')}</p>` : nothing}
    <p class="hint">${build(node)}</p></li>`;
}
