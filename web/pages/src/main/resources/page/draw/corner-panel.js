// @ts-check
import { html, nothing } from 'lit';
import { text } from './draw-words.js';
import { addCorner, canRemove, partsOf } from './house-corners.js';
import { calledOf } from './house-faults.js';
import { TablePart, table } from './table-part.js';

/** The corners of an area or shape. It fires `taken` when it goes on on the floor. */
export class CornerPanel extends TablePart {
  static styles = table;

  render() {
    const { state } = this;
    const thing = state?.openedThing;
    if (!state || !thing) {
      return nothing;
    }
    return html`<section class="part" aria-label=${text('cornersOf', { thing: calledOf(thing) })}>
      <div class="line ends"><h2>${text('corners', { count: state.seats.size || partsOf(thing).length })}</h2>
        <button class="plain small" id="close" @click=${() => state.close()}>${text('close')}</button></div>
      <p class="hint">${text('cornerHint')}</p>
      <div class="row"><button id="add-corner" @click=${this.add}>${text('addCorner')}</button>
        <button id="remove-corners" ?disabled=${!canRemove(thing, state.seats)} @click=${() => state.remove()}>${text('remove')}</button></div></section>`;
  }

  /** Adds a corner behind the last chosen one, and chooses it. */
  add() {
    const { state } = this;
    const thing = state?.openedThing;
    if (state && thing) {
      const before = state.seats.size > 0 ? Math.max(...state.seats) : partsOf(thing).length - 1;
      state.change((one) => addCorner(one, before));
      state.chooseSeats([before + 1]);
      this.dispatchEvent(new Event('taken'));
    }
  }
}

customElements.define('corner-panel', CornerPanel);
