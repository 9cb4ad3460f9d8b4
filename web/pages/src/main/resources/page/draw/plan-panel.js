// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { rowNames } from './block-names.js';
import { MAX_CURVE, MOST_ROWS, MOST_SEATS, MOST_WHEELCHAIRS, rowsOf, wholePlan } from './block-plan.js';
import { aisleSeats, aisleWidth, aislesAfter, aislesForSeats, aislesOf, commonAisles, fromLeft } from './plan-aisles.js';
import { missingText, readMissing, readRenamed, renamedText } from './plan-exceptions.js';
import { text } from './plan-words.js';

/** @import { BlockPlan } from './block-plan.js' */

const MOST_SHOWN = 60;
/** @type {Record<BlockPlan['seatNumbers'], BlockPlan['seatNumbers']>} */
const MIRRORED_NUMBERS = { left: 'right', right: 'left', middle: 'middle', 'odd-even': 'even-odd', 'even-odd': 'odd-even' };

/**
 * Asks how a block of seats is made: what everybody needs first, the rest folded. It fires
 * `plan-changed` with `{plan}`, which is whole, and keeps what it does not ask for.
 */
export class PlanPanel extends LitElement {
  static properties = { plan: { attribute: false }, ownAisles: { state: true }, unknown: { state: true } };

  static styles = css`
    * { box-sizing: border-box; }
    :host { display: grid; gap: 14px; min-width: 0; font: 400 14px var(--font); color: var(--text); }
    .fields { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(130px, 100%), 1fr)); gap: 12px; align-items: end; }
    .fields.wide { grid-template-columns: repeat(auto-fit, minmax(min(210px, 100%), 1fr)); }
    label { display: grid; gap: 6px; font-size: 13px; font-weight: 560; color: var(--muted); min-width: 0; }
    label small { font-weight: 400; color: var(--faint); }
    label.check { display: flex; gap: 9px; align-items: center; color: var(--text); font-weight: 500; font-size: 14px; }
    input, select { width: 100%; min-width: 0; height: 42px; padding: 0 12px; border-radius: 10px; color: var(--text); background: var(--raised);
      border: 1px solid color-mix(in srgb, var(--muted) 55%, transparent); font: inherit; font-size: 15px; font-variant-numeric: tabular-nums; }
    input[type='checkbox'] { width: 18px; height: 18px; flex: none; accent-color: var(--accent); }
    input[type='range'] { padding: 0; accent-color: var(--accent); }
    :is(input, select, summary):focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
    details { border-top: 1px solid var(--line); padding-top: 12px; }
    summary { cursor: pointer; font-weight: 600; border-radius: 6px; }
    details > div { display: grid; gap: 14px; padding-top: 14px; }
    .example { margin: 0; padding: 10px 12px; border-radius: 10px; background: color-mix(in srgb, var(--raised) 70%, transparent); color: var(--muted);
      font-size: 13px; font-variant-numeric: tabular-nums; overflow-wrap: anywhere; }
    .unknown { margin: 0; color: var(--warn); }
    .example b { color: var(--text); font-weight: 620; }
  `;

  constructor() {
    super();
    /** @type {Partial<BlockPlan>} */
    this.plan = {};
    /** Whether the aisles are written by hand. */
    this.ownAisles = false;
    /** @type {string[]} what somebody wrote that is no seat or row here */
    this.unknown = [];
    /** The plan that was last shown, to tell it from another block's. */
    this.shown = '';
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    const plan = JSON.stringify(wholePlan(this.plan));
    if (changed.has('plan') && plan !== this.shown) {
      this.shown = plan;
      this.ownAisles = false;
      this.unknown = [];
    }
  }

  /** @param {Partial<BlockPlan>} change */
  change(change) {
    this.plan = wholePlan({ ...this.plan, ...change });
    this.shown = JSON.stringify(this.plan);
    this.dispatchEvent(new CustomEvent('plan-changed', { detail: { plan: this.plan }, bubbles: true, composed: true }));
  }

  /**
   * Aisles stay where they were meant to be when the row gets longer.
   * @param {BlockPlan} plan
   * @param {number} seats
   */
  changeSeats(plan, seats) {
    this.change({ seats, aisles: this.ownAisles ? plan.aisles : aislesForSeats(plan, seats) });
  }

  /**
   * @param {BlockPlan} plan
   * @param {string} choice
   */
  chooseAisles(plan, choice) {
    this.ownAisles = choice === 'own';
    if (choice !== 'own') {
      this.change({ aisles: aislesOf(choice, plan.seats, aisleWidth(plan)) });
    }
  }

  render() {
    const plan = wholePlan(this.plan);
    const aisles = this.ownAisles ? 'own' : commonAisles(plan) ?? 'own';
    return html`<div class="fields">
        ${this.renderNumber('rows', text('rows'), plan.rows, 1, MOST_ROWS, (rows) => this.change({ rows }))}
        ${this.renderNumber('seats', text('seatsInRow'), plan.seats, 1, MOST_SEATS, (seats) => this.changeSeats(plan, seats))}
        ${this.renderChoice('aisles', text('aisles'), aisles, { none: text('aisleNone'), middle: text('aisleMiddle'), two: text('aisleTwo'), own: text('aisleOwn') },
          (choice) => this.chooseAisles(plan, choice))}</div>
      ${aisles === 'own' ? html`<label>${text('aislesAfter')} <small>${text('aislesAfterHint')}</small>
        <input id="aisles-after" inputmode="numeric" autocomplete="off" .value=${aisleSeats(plan)}
          @change=${(/** @type {any} */ event) => this.change({ aisles: fromLeft(plan, aislesAfter(event.target.value, plan.seats, aisleWidth(plan))) })}></label>` : nothing}
      <details><summary>${text('names')}</summary><div>${this.renderNames(plan)}</div></details>
      <details><summary>${text('shape')}</summary><div>${this.renderShape(plan)}</div></details>
      <details><summary>${text('wheelchairs')}</summary><div>${this.renderWheelchairs(plan)}</div></details>
      <details><summary>${text('exceptions')}</summary><div>${this.renderExceptions(plan)}</div></details>`;
  }

  /** @param {BlockPlan} plan */
  renderWheelchairs(plan) {
    const rows = Object.fromEntries(rowNames(plan).map((name, at) => [at + 1, plan.exceptions.find(({ row, seat }) => row === at + 1 && seat === undefined)?.name ?? name]));
    return html`<div class="fields wide">
      ${this.renderNumber('wheelchairs', text('wheelchairCount'), plan.wheelchairs, 0, MOST_WHEELCHAIRS, (wheelchairs) => this.change({ wheelchairs }))}
      ${this.renderChoice('wheelchair-row', text('wheelchairRow'), String(plan.wheelchairRow), rows, (row) => this.change({ wheelchairRow: Number(row) }))}</div>
      <p class="example">${text('wheelchairHint')}</p>`;
  }

  /** @param {BlockPlan} plan */
  renderExceptions(plan) {
    const take = (/** @type {import('./plan-exceptions.js').Read} */ { unknown, ...change }) => {
      this.change(change);
      this.unknown = unknown;
    };
    return html`<label>${text('missing')} <small>${text('missingHint')}</small><input id="missing" autocomplete="off" .value=${missingText(plan)}
        @change=${(/** @type {any} */ event) => take(readMissing(plan, event.target.value))}></label>
      <label>${text('renamed')} <small>${text('renamedHint')}</small><input id="renamed" autocomplete="off" .value=${renamedText(plan)}
        @change=${(/** @type {any} */ event) => take(readRenamed(plan, event.target.value))}></label>
      ${this.unknown.length > 0 ? html`<p class="unknown" role="alert">${text('unknown', { names: this.unknown.join(', ') })}</p>` : nothing}`;
  }

  /** @param {BlockPlan} plan */
  renderNames(plan) {
    const { rowNames, rowsFrom, firstRow, doubled, seatNumbers, firstSeat, restarts, aisles } = plan;
    const [row] = rowsOf({ ...plan, skipped: [] });
    const asSeen = (/** @type {BlockPlan['seatNumbers']} */ order) => (plan.mirrored ? MIRRORED_NUMBERS[order] : order);
    const shown = (plan.mirrored ? row.seats.toReversed() : row.seats).slice(0, MOST_SHOWN).map(({ name }) => name).join(' ');
    return html`<p class="example" aria-live="polite"><b>${text('frontRow', { name: row.name })}</b> ${shown}${row.seats.length > MOST_SHOWN ? ' …' : ''}</p>
      <div class="fields wide">
        ${this.renderChoice('row-names', text('rowNames'), rowNames, { letters: text('letters'), 'clear-letters': text('clearLetters'), numbers: text('numbers') },
          (choice) => this.change({ rowNames: choice, firstRow: '' }))}
        ${this.renderChoice('rows-from', text('rowsFrom'), rowsFrom, { front: text('fromFront'), back: text('fromBack') }, (choice) => this.change({ rowsFrom: choice }))}
        <label>${text('firstRow')} <input id="first-row" maxlength="4" autocomplete="off" placeholder=${rowNames === 'numbers' ? '1' : 'A'} .value=${firstRow}
          @change=${(/** @type {any} */ event) => this.change({ firstRow: event.target.value })}></label>
        ${this.renderChoice('seat-numbers', text('seatNumbers'), asSeen(seatNumbers), { left: text('fromLeft'), right: text('fromRight'), middle: text('fromMiddle'),
          'odd-even': text('oddEven'), 'even-odd': text('evenOdd') }, (choice) => this.change({ seatNumbers: asSeen(choice) }))}
        ${this.renderNumber('first-seat', text('firstSeat'), firstSeat, 0, 100_000, (first) => this.change({ firstSeat: first }))}</div>
      ${rowNames === 'numbers' ? nothing : this.renderCheck('doubled', text('doubled'), doubled, (checked) => this.change({ doubled: checked }))}
      ${aisles.length > 0 && ['left', 'right'].includes(seatNumbers)
        ? this.renderCheck('restarts', text('restarts'), restarts, (checked) => this.change({ restarts: checked })) : nothing}`;
  }

  /** @param {BlockPlan} plan */
  renderShape(plan) {
    const { seats, lastSeats, curve, stagger, seatGap, rowGap, aisles } = plan;
    return html`<label>${text('curve')} <input id="curve" type="range" min="0" max=${MAX_CURVE} step="2" .value=${String(curve)}
        @input=${(/** @type {any} */ event) => this.change({ curve: event.target.valueAsNumber })}></label>
      <div class="fields wide">
        ${this.renderNumber('last-seats', text('lastSeats'), lastSeats ?? seats, 1, MOST_SEATS, (last) => this.change({ lastSeats: last === seats ? null : last }))}
        ${this.renderNumber('seat-gap', text('seatGap'), seatGap, 20, 1000, (gap) => this.change({ seatGap: gap }))}
        ${this.renderNumber('row-gap', text('rowGap'), rowGap, 20, 2000, (gap) => this.change({ rowGap: gap }))}
        ${aisles.length > 0 ? this.renderNumber('aisle-width', text('aisleWidth'), aisleWidth(plan), 50, 2000,
          (width) => this.change({ aisles: aisles.map((aisle) => ({ ...aisle, width })) })) : nothing}</div>
      ${this.renderCheck('stagger', text('stagger'), stagger, (checked) => this.change({ stagger: checked }))}`;
  }

  /**
   * @param {string} id
   * @param {string} name
   * @param {number} value
   * @param {number} least
   * @param {number} most
   * @param {(value: number) => void} take
   */
  renderNumber(id, name, value, least, most, take) {
    const typed = (/** @type {any} */ event) => {
      if (event.target.validity.valid && event.target.value) {
        take(event.target.valueAsNumber);
      }
    };
    // What is out of bounds becomes what it was when the field is left.
    return html`<label>${name} <input id=${id} type="number" min=${least} max=${most} .value=${String(value)} @input=${typed}
      @change=${(/** @type {any} */ event) => (event.target.value = String(wholePlan(this.plan)[fieldOf(id)] ?? event.target.value))}></label>`;
  }

  /**
   * @param {string} id
   * @param {string} name
   * @param {string} value
   * @param {Record<string, string>} choices
   * @param {(value: any) => void} take
   */
  renderChoice(id, name, value, choices, take) {
    return html`<label>${name} <select id=${id} @change=${(/** @type {any} */ event) => take(event.target.value)}>
      ${Object.entries(choices).map(([key, says]) => html`<option value=${key} .selected=${key === value}>${says}</option>`)}</select></label>`;
  }

  /**
   * @param {string} id
   * @param {string} name
   * @param {boolean} value
   * @param {(value: boolean) => void} take
   */
  renderCheck(id, name, value, take) {
    return html`<label class="check"><input id=${id} type="checkbox" .checked=${value}
      @change=${(/** @type {any} */ event) => take(event.target.checked)}> ${name}</label>`;
  }
}

/**
 * `seat-gap` as the plan calls it.
 * @param {string} id
 * @returns {keyof BlockPlan}
 */
const fieldOf = (id) => /** @type {keyof BlockPlan} */ (id.replace(/-(\w)/g, (dashed) => dashed[1].toUpperCase()));

customElements.define('plan-panel', PlanPanel);
