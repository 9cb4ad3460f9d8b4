// @ts-check
import { css, html } from 'lit';
import { text } from './draw-words.js';
import { figureOf } from './house-figure.js';
import { COLORS, newId, placesIn } from './house-model.js';
import { TablePart, table } from './table-part.js';

/** @typedef {import('./house-model.js').Category} Category */
/** @typedef {import('./house-model.js').House} House */

/** The categories of places, which prices are set for. A click on one gives it to what is chosen. */
export class CategoryPanel extends TablePart {
  static styles = [...table, css`
    ul { display: grid; gap: 6px; margin: 0; padding: 0; list-style: none; }
    li { display: grid; grid-template-columns: 34px minmax(0, 1fr) auto; gap: 8px; align-items: center; }
    input[type='color'] { width: 34px; height: 34px; padding: 3px; border-radius: 9px; cursor: pointer; }
    li button { font-size: 12.5px; min-width: 74px; }
    li small { grid-column: 2 / -1; color: var(--muted); font-size: 12px; margin-top: -3px; }
  `];

  /** @param {(categories: Category[]) => Category[]} change */
  edit(change) {
    const { state } = this;
    state?.edit({ ...state.house, categories: change(state.house.categories) });
  }

  /** @param {string} key @param {Partial<Category>} fields */
  set(key, fields) {
    this.edit((categories) => categories.map((one) => (one.key === key ? { ...one, ...fields } : one)));
  }

  add() {
    this.edit((categories) => [...categories, {
      key: newId(new Set(categories.map(({ key }) => key))),
      name: text('newCategory', { count: categories.length + 1 }),
      color: COLORS.find((color) => categories.every((one) => one.color !== color)) ?? COLORS[categories.length % COLORS.length],
    }]);
  }

  render() {
    const { state } = this;
    if (!state) {
      return html``;
    }
    const counts = countsOf(state.house);
    const paints = state.chosen.size > 0;
    return html`<section class="part" aria-label=${text('categories')}><div class="line ends"><h2>${text('categories')}</h2>
        <button class="plain small" id="add-category" @click=${this.add}>${text('add')}</button></div>
      <ul>${state.house.categories.map(({ key, name, color }) => html`<li>
        <input type="color" aria-label=${text('colorOf', { name })} .value=${color ?? '#8e96aa'}
          @change=${(/** @type {Event} */ event) => this.set(key, { color: /** @type {HTMLInputElement} */ (event.target).value })}>
        <input class="category-name" aria-label=${text('categoryName')} .value=${name} maxlength="100" autocomplete="off"
          @change=${(/** @type {Event} */ event) => this.set(key, { name: /** @type {HTMLInputElement} */ (event.target).value.trim() || name })}>
        ${paints ? html`<button class="paint" aria-label=${text('paintWith', { name })} @click=${() => state.paint(key)}>${text('paint')}</button>`
          : counts.get(key) ? html`<span class="hint number">${text('places', { count: counts.get(key) ?? 0 })}</span>`
            : html`<button class="plain" aria-label=${text('removeCategory', { name })} ?disabled=${state.house.categories.length < 2}
              @click=${() => this.edit((all) => all.filter((one) => one.key !== key))}>${text('remove')}</button>`}</li>`)}</ul>
      <p class="hint">${text(paints ? 'paintHint' : 'categoryHint')}</p></section>`;
  }
}

/** @type {WeakMap<object, {category: string | undefined, counts: Map<string, number>}>} */
const counted = new WeakMap();

/** How many places each category has. @param {House} house @returns {Map<string, number>} */
function countsOf({ floors }) {
  const sum = new Map();
  for (const thing of floors.flatMap(({ things }) => things)) {
    const source = thing.rows ?? thing;
    let own = counted.get(source)?.category === thing.category ? counted.get(source)?.counts : undefined;
    if (!own) {
      own = new Map();
      if (thing.type === 'block' || thing.type === 'table') {
        for (const seat of figureOf(thing).seats) {
          const key = seat.category ?? thing.category ?? '';
          own.set(key, (own.get(key) ?? 0) + 1);
        }
      } else {
        own.set(thing.category ?? '', placesIn(thing));
      }
      counted.set(source, { category: thing.category, counts: own });
    }
    own.forEach((count, key) => sum.set(key, (sum.get(key) ?? 0) + count));
  }
  return sum;
}

customElements.define('category-panel', CategoryPanel);
