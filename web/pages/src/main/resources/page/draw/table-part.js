// @ts-check
import { LitElement, css, html } from 'lit';
import { office } from './office-style.js';

/** @typedef {import('./drawing-state.js').DrawingState} DrawingState */

/** A part of the drawing table beside the floor: it shows what is chosen as soon as that changes. */
export class TablePart extends LitElement {
  /** @type {import('lit').PropertyDeclarations} */
  static properties = { state: { attribute: false } };

  constructor() {
    super();
    /** @type {DrawingState | null} */
    this.state = null;
    this.changed = () => this.requestUpdate();
  }

  /** @param {Map<string, unknown>} changes */
  willUpdate(changes) {
    if (changes.has('state')) {
      /** @type {DrawingState | null | undefined} */ (changes.get('state'))?.removeEventListener('change', this.changed);
      this.state?.addEventListener('change', this.changed);
    }
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.state?.removeEventListener('change', this.changed);
  }

  connectedCallback() {
    super.connectedCallback();
    this.state?.addEventListener('change', this.changed);
  }
}

/**
 * A field for a text. What is typed counts when the field is left, or with Enter.
 * @param {string} name
 * @param {string | undefined} value
 * @param {(value: string) => unknown} take
 * @param {{id?: string, hint?: string, wide?: boolean}} [more]
 */
export const textField = (name, value, take, { id = '', hint = '', wide = false } = {}) => html`<label class=${wide ? 'whole' : ''}>${name}
  <input id=${id} .value=${value ?? ''} placeholder=${hint} maxlength="200" autocomplete="off" spellcheck="false"
    @change=${(/** @type {Event} */ event) => take(/** @type {HTMLInputElement} */ (event.target).value.trim())}></label>`;

/**
 * A field for a number; what is none is taken back.
 * @param {string} name
 * @param {number} value
 * @param {(value: number) => unknown} take
 * @param {{id?: string, least?: number, most?: number, step?: number}} [more]
 */
export const numberField = (name, value, take, { id = '', least = 0, most = 1_000_000, step = 1 } = {}) => html`<label>${name}
  <input id=${id} type="number" .value=${String(value)} min=${least} max=${most} step=${step} @change=${(/** @type {Event} */ event) => {
    const field = /** @type {HTMLInputElement} */ (event.target);
    const typed = field.valueAsNumber;
    if (Number.isFinite(typed) && typed >= least && typed <= most) {
      take(typed);
    } else {
      field.value = String(value);
    }
  }}></label>`;

/**
 * @param {string} name
 * @param {boolean | undefined} value
 * @param {(value: boolean) => unknown} take
 * @param {string} [id]
 */
export const checkField = (name, value, take, id = '') => html`<label class="check"><input id=${id} type="checkbox" .checked=${value === true}
  @change=${(/** @type {Event} */ event) => take(/** @type {HTMLInputElement} */ (event.target).checked)}> ${name}</label>`;

/** What all parts of the table look like: as the box office, but closer together. */
export const table = [office, css`
  .part { display: grid; gap: 12px; padding: 16px 18px; border-bottom: 1px solid var(--line); }
  h2 { font-size: 14.5px; }
  label, .label { font-size: 12px; gap: 4px; }
  label.check { font-size: 13.5px; min-height: 28px; }
  input:not([type='checkbox'], [type='range'], [type='color']), select { height: 36px; padding: 0 10px; font-size: 14px; font-weight: 480; border-radius: 8px; }
  .pair { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 10px; align-items: end; }
  .pair .whole { grid-column: 1 / -1; }
  button { min-height: 36px; padding: 0 12px; border-radius: 9px; font-size: 13.5px; }
  .row { display: flex; flex-wrap: wrap; gap: 6px; }
  .row button { flex: 1; }
  .icon { min-width: 36px; padding: 0 8px; }
  .icon svg { width: 18px; height: 18px; fill: none; stroke: currentColor; stroke-width: 1.7; stroke-linecap: round; stroke-linejoin: round; }
  .hint { font-size: 12.5px; }
  @media (pointer: coarse) {
    button, input:not([type='checkbox'], [type='range']), select { min-height: 42px; }
  }
`];
