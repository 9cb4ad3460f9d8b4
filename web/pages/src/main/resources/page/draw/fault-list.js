// @ts-check
import { css, html, nothing } from 'lit';
import { text } from './draw-words.js';
import { TablePart, table } from './table-part.js';

const MOST_SHOWN = 100;

/** What is wrong with the house; each fault leads to its place. */
export class FaultList extends TablePart {
  static styles = [...table, css`
    ol { display: grid; gap: 6px; margin: 0; padding: 0; list-style: none; }
    li button { width: 100%; justify-content: start; text-align: left; white-space: normal; padding: 8px 12px; font-weight: 500; line-height: 1.35;
      box-shadow: inset 3px 0 0 var(--warn); }
    li p { padding: 8px 12px; border-radius: 9px; background: var(--raised); font-size: 13.5px; box-shadow: inset 3px 0 0 var(--warn); }
    .well { color: var(--good); font-size: 13.5px; }
  `];

  /** @param {import('./house-faults.js').Fault} fault */
  lead(fault) {
    this.dispatchEvent(new CustomEvent('lead', { detail: fault, bubbles: true, composed: true }));
  }

  render() {
    const faults = this.state?.faults ?? [];
    return html`<section class="part" aria-label=${text('faults')}><h2>${text('faults')} ${faults.length > 0 ? html`<span class="hint">· ${faults.length}</span>` : nothing}</h2>
      ${faults.length === 0 ? html`<p class="well">✓ ${text('noFaults')}</p>` : nothing}
      <ol>${faults.slice(0, MOST_SHOWN).map((fault) => html`<li>${fault.id ? html`<button @click=${() => this.lead(fault)}>${messageOf(fault)}</button>`
        : html`<p>${messageOf(fault)}</p>`}</li>`)}</ol>
      ${faults.length > MOST_SHOWN ? html`<p class="hint">${text('moreFaults', { count: faults.length - MOST_SHOWN })}</p>` : nothing}</section>`;
  }
}

/** A block needs no name. @param {import('./house-faults.js').Fault} fault */
const messageOf = ({ code, values }) => text(`fault.${code}`, { ...values, thing: values.thing || text('unnamed') });

customElements.define('fault-list', FaultList);
