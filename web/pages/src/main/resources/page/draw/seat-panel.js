// @ts-check
import { html, nothing } from 'lit';
import { text } from './draw-words.js';
import { figureOf } from './house-figure.js';
import { addSeat, changeSeats, commonOf, numberSeats, renameRow, rowOf, wholeRows } from './house-seats.js';
import { TablePart, checkField, table, textField } from './table-part.js';

/** The single seats of a block or table. */
export class SeatPanel extends TablePart {
  static styles = table;

  render() {
    const { state } = this;
    const thing = state?.openedThing;
    if (!state || !thing) {
      return nothing;
    }
    const chosen = [...state.seats].sort((one, other) => one - other);
    return html`<section class="part" aria-label=${text('seatsOf', { thing: thing.section || thing.name || '' })}>
      <div class="line ends"><h2>${text('seats', { count: chosen.length || figureOf(thing).seats.length })}</h2>
        <button class="plain small" id="close" @click=${() => state.close()}>${text('close')}</button></div>
      ${chosen.length === 0 ? html`<p class="hint">${text('chooseSeats')}</p>` : this.renderSeats(thing, chosen)}
      <div class="row"><button id="add-seat" @click=${() => this.add()}>${text('addSeat')}</button>
        <button id="remove-seats" ?disabled=${chosen.length === 0} @click=${() => state.remove()}>${text('remove')}</button></div></section>`;
  }

  /** @param {import('./house-model.js').Thing} thing @param {number[]} chosen */
  renderSeats(thing, chosen) {
    const state = /** @type {import('./drawing-state.js').DrawingState} */ (this.state);
    const all = figureOf(thing).seats;
    const common = commonOf(chosen.map((at) => all[at]));
    const set = (/** @type {Partial<import('./house-model.js').Seat>} */ fields) => state.change((one) => changeSeats(one, state.seats, fields));
    const rows = new Set(chosen.map((at) => rowOf(thing, at)));
    const [row] = rows;
    return html`<div class="pair">
        ${chosen.length === 1 ? textField(text('seatName'), common.name, (name) => set({ name }), { id: 'seat-name' })
          : textField(text('numberFrom'), '', (first) => first && state.change((one) => numberSeats(one, state.seats, first)), { id: 'number-from', hint: all[chosen[0]].name })}
        ${thing.rows && rows.size === 1 ? textField(text('rowName'), thing.rows[row].name, (name) => state.change((one) => renameRow(one, chosen[0], name)), { id: 'row-name' }) : nothing}
        ${thing.rows ? html`<button class="whole" id="whole-rows" @click=${() => state.chooseSeats(wholeRows(thing, state.seats))}>${text('wholeRows')}</button>` : nothing}
      </div>
      <div>${checkField(text('wheelchair'), common.wheelchair, (wheelchair) => set({ wheelchair }), 'wheelchair')}
        ${checkField(text('companion'), common.companion, (companion) => set({ companion }), 'companion')}
        ${checkField(text('restrictedView'), common.restrictedView, (restrictedView) => set({ restrictedView }), 'restricted-view')}</div>`;
  }

  /** Adds a seat to the row of the last chosen one. */
  add() {
    const { state } = this;
    const thing = state?.openedThing;
    if (state && thing) {
      const beside = state.seats.size > 0 ? Math.max(...state.seats) : figureOf(thing).seats.length - 1;
      const added = addSeat(thing, beside);
      state.change(() => added.thing);
      state.chooseSeats([added.at]);
    }
  }
}

customElements.define('seat-panel', SeatPanel);
