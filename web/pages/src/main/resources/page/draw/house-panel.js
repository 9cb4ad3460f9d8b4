// @ts-check
import { css, html, nothing } from 'lit';
import { text } from './draw-words.js';
import { NoHouse, houseOf, placesOf } from './house-model.js';
import { TablePart, table, textField } from './table-part.js';

/** The house as a whole: its floors, and the drawing as a file. */
export class HousePanel extends TablePart {
  static properties = { ...TablePart.properties, refusal: { state: true } };

  static styles = [...table, css`
    input[type='file'] { position: absolute; width: 1px; height: 1px; opacity: 0; }
    label.button { display: inline-flex; flex: 1; min-height: 36px; font-size: 13.5px; color: var(--text); border-radius: 9px; padding: 0 12px; }
    input[type='file']:focus-visible + label.button { outline: 2px solid var(--accent); outline-offset: 2px; }
  `];

  constructor() {
    super();
    this.refusal = '';
  }

  /** Saves the drawing as a file. */
  takeAway() {
    if (this.state) {
      const { house } = this.state;
      const link = document.createElement('a');
      link.href = URL.createObjectURL(new Blob([JSON.stringify(house, null, 1)], { type: 'application/json' }));
      link.download = `${house.name || 'house'}.json`;
      link.click();
      setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
    }
  }

  /** @param {Event} event */
  async bringBack({ target }) {
    const field = /** @type {HTMLInputElement} */ (target);
    const [file] = field.files ?? [];
    field.value = '';
    this.refusal = '';
    try {
      this.dispatchEvent(new CustomEvent('brought', { detail: houseOf(JSON.parse(await file.text())) }));
    } catch (error) {
      const { message } = /** @type {Error} */ (error);
      this.refusal = error instanceof NoHouse ? text(`noHouse.${message}`, { name: file.name }) : text('noJson', { name: file.name });
    }
  }

  markBest() {
    this.state?.take('best');
    this.dispatchEvent(new Event('taken', { bubbles: true, composed: true }));
  }

  addFloor() {
    const { state } = this;
    if (state) {
      const { floors } = state.house;
      state.edit({ ...state.house, floors: [...floors, { name: text('floor', { count: floors.length + 1 }), things: [] }] });
      state.goTo(floors.length);
    }
  }

  /** @param {string} name */
  rename(name) {
    const { state } = this;
    if (state && name) {
      state.edit({ ...state.house, floors: state.house.floors.map((floor, at) => (at === state.floor ? { ...floor, name } : floor)) });
    }
  }

  removeFloor() {
    const { state } = this;
    if (state) {
      const floors = state.house.floors.filter((_, at) => at !== state.floor);
      state.edit({ ...state.house, floors });
      state.goTo(0);
    }
  }

  render() {
    const { state } = this;
    if (!state) {
      return nothing;
    }
    const { floors } = state.house;
    return html`<section class="part" aria-label=${text('house')}>
      <h2>${text('house')} <span class="hint">· ${text('places', { count: placesOf(state.house) })}</span></h2>
      ${floors.length > 1 ? html`<label>${text('shownFloor')}<select id="floor" @change=${(/** @type {any} */ { target }) => state.goTo(Number(target.value))}>
        ${floors.map(({ name }, at) => html`<option value=${at} .selected=${at === state.floor}>${name}</option>`)}</select></label>` : nothing}
      <div class="pair">${textField(text('floorName'), floors[state.floor].name, (name) => this.rename(name), { id: 'floor-name' })}
        <button id="add-floor" @click=${this.addFloor}>${text('addFloor')}</button>
        ${floors.length > 1 && state.things.length === 0 ? html`<button class="whole" id="remove-floor" @click=${this.removeFloor}>${text('removeFloor')}</button>` : nothing}</div>
      <div class="row"><button id="mark-best" aria-pressed=${String(state.tool === 'best')} @click=${this.markBest}>${text('markBest')}</button>
        ${floors[state.floor].focus ? html`<button id="unmark-best" @click=${() => state.markBest()}>${text('unmarkBest')}</button>` : nothing}</div>
      <div class="row"><button id="take-away" @click=${this.takeAway}>${text('takeAway')}</button>
        <input type="file" id="bring-back" accept=".json,application/json" @change=${this.bringBack}><label class="button" for="bring-back">${text('bringBack')}</label></div>
      ${this.refusal ? html`<p class="notice warn" role="alert">${this.refusal}</p>` : nothing}</section>`;
  }
}

customElements.define('house-panel', HousePanel);
