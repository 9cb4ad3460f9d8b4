// @ts-check
import { css, html } from 'lit';
import { text } from './draw-words.js';
import { icon } from './table-icons.js';
import { TablePart, table } from './table-part.js';

/** @type {import('./drawing-state.js').Tool[]} */
const TOOLS = ['choose', 'block', 'round', 'long', 'booth', 'area', 'stage', 'wall', 'text'];

/** The tools: what the next click on the floor does. */
export class TableTools extends TablePart {
  static styles = [...table, css`
    :host { display: flex; gap: 3px; }
    button { display: grid; justify-items: center; align-content: center; gap: 3px; min-height: 54px; padding: 4px 6px; background: none; color: var(--muted);
      font-size: 11px; font-weight: 560; white-space: normal; line-height: 1.15; }
    button:hover { color: var(--text); background: var(--raised); }
    button[aria-pressed='true'] { background: var(--accent); color: var(--accent-text); }
    svg { width: 22px; height: 22px; fill: none; stroke: currentColor; stroke-width: 1.6; stroke-linecap: round; stroke-linejoin: round; }
    button[data-tool='block'] svg { stroke-width: 2.8; }
  `];

  render() {
    const { state } = this;
    return TOOLS.map((tool) => html`<button data-tool=${tool} id="tool-${tool}" aria-pressed=${String(state?.tool === tool)}
      @click=${() => this.take(tool)}>${icon(tool)}<span>${text(`tool.${tool}`)}</span></button>`);
  }

  /** @param {import('./drawing-state.js').Tool} tool */
  take(tool) {
    this.state?.take(tool);
    // So that Enter puts the thing down, and Escape puts the tool away.
    this.dispatchEvent(new Event('taken', { bubbles: true, composed: true }));
  }
}

customElements.define('table-tools', TableTools);
