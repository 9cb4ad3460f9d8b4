// @ts-check
import { css, html } from 'lit';
import { text } from './draw-words.js';
import { emptyHouse } from './house-model.js';
import { TablePart, table, textField } from './table-part.js';

/** Asks whose drawing is to stay, when somebody else has saved the house meanwhile. */
export class HouseChoice extends TablePart {
  static properties = { ...TablePart.properties, keeper: { attribute: false }, refusal: { state: true } };

  static styles = [...table, css`
    .part { background: var(--raised); box-shadow: inset 3px 0 0 var(--warn); }
    button { white-space: normal; }
  `];

  constructor() {
    super();
    /** @type {import('./house-keeper.js').HouseKeeper | null} */
    this.keeper = null;
    this.refusal = '';
  }

  async takeTheirs() {
    const house = await this.attempt(async () => this.keeper?.takeTheirs());
    if (house !== undefined) {
      const detail = house ?? emptyHouse(this.keeper?.chart ?? '', { floor: text('firstFloor'), category: text('firstCategory') });
      this.dispatchEvent(new CustomEvent('taken', { detail }));
    }
  }

  /** @param {string} name */
  async saveAs(name) {
    const chart = keyOf(name);
    if (chart && this.state) {
      const { house } = this.state;
      await this.attempt(async () => {
        await this.keeper?.saveAs(chart, { ...house, name });
        location.hash = `#/house/${encodeURIComponent(chart)}`;
      });
    }
  }

  /** @template T @param {() => Promise<T>} action */
  async attempt(action) {
    this.refusal = '';
    try {
      return await action();
    } catch (error) {
      const { status, message } = /** @type {any} */ (error);
      this.refusal = status === 412 ? text('nameTaken') : message;
      return undefined;
    }
  }

  render() {
    return html`<section class="part" role="alert"><h2>${text('overtaken')}</h2><p class="hint">${text('overtakenHint')}</p>
      <button class="plain" id="take-theirs" @click=${this.takeTheirs}>${text('takeTheirs')}</button>
      <form @submit=${(/** @type {SubmitEvent} */ event) => {
        event.preventDefault();
        this.saveAs(/** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#other-name')).value.trim());
      }}><div class="pair">${textField(text('otherName'), text('copyOf', { name: this.state?.house.name ?? '' }), () => undefined, { id: 'other-name', wide: true })}
        <button class="go whole" id="keep-mine">${text('keepMine')}</button></div></form>
      ${this.refusal ? html`<p class="hint">${this.refusal}</p>` : ''}</section>`;
  }
}

/**
 * A chart's key for a name.
 * @param {string} name
 */
export const keyOf = (name) => name.toLowerCase().normalize('NFD').replace(/[\u0300-\u036f]/g, '').replace(/[^a-z0-9_]+/g, '-')
  .replace(/^[-_]+|[-_]+$/g, '').slice(0, 64);

customElements.define('house-choice', HouseChoice);
