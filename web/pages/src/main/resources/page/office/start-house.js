// @ts-check
import { css, html, nothing } from 'lit';
import './house-picture.js';
import './plan-panel.js';
import { FIRST_HOUSE, NAMES, blockOf, drawingOf } from './house-plan.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { placesIn } from './start-places.js';
import { text } from './start-words.js';
import { language } from './language.js';

/** @import { HousePlan } from './house-plan.js' */

const ROOMS = /** @type {const} */ (['theatre', 'hall', 'tables', 'standing']);
const names = () => /** @type {Record<typeof NAMES[number], string>} */ (Object.fromEntries(NAMES.map((name) => [name, text(`name-${name}`)])));
/** Small houses that show what each kind of room is. */
const ROOM_PICTURES = new Map(ROOMS.map((room) => [room, drawingOf({ ...FIRST_HOUSE, room, levels: 1, block: { rows: 5, seats: 10, ...(room === 'theatre' ? { curve: 70 } : {}) },
  tables: 6, chairs: 6, standing: room === 'standing' ? 150 : 0 }, /** @type {any} */ ({}))]));

/** Describes a house in a few choices, with its picture beside them. It fires `house-drawn` with `{drawing}`. */
export class StartHouse extends OfficePart {
  static properties = { plan: { state: true }, reading: { type: Boolean } };

  static styles = [office, css`
    .both { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1.15fr); gap: 20px; align-items: start; }
    .shown { position: sticky; top: 76px; display: grid; gap: 16px; }
    .shown house-picture { height: min(56vh, 560px); }
    .total { font-size: 26px; font-weight: 700; letter-spacing: -.025em; font-variant-numeric: tabular-nums; }
    ul { display: flex; flex-wrap: wrap; gap: 6px 18px; margin: 0; padding: 0; list-style: none; font-size: 13.5px; color: var(--muted); }
    li i { display: inline-block; width: 11px; height: 11px; margin-right: 7px; border-radius: 50%; }
    fieldset { border: 0; margin: 0; padding: 0; min-width: 0; display: grid; gap: 10px; }
    legend { padding: 0 0 8px; font-size: 13px; font-weight: 560; color: var(--muted); }
    .rooms { display: grid; grid-template-columns: repeat(4, minmax(0, 1fr)); gap: 10px; }
    .rooms label { position: relative; display: grid; grid-template-rows: 62px auto; gap: 8px; justify-items: center; padding: 12px 6px 10px; border-radius: 14px; cursor: pointer;
      color: var(--text); text-align: center; font-size: 13px; line-height: 1.25; box-shadow: inset 0 0 0 1px color-mix(in srgb, var(--muted) 40%, transparent); }
    .rooms label:has(:checked) { box-shadow: inset 0 0 0 2px var(--accent); background: var(--raised); }
    .rooms label:has(:focus-visible) { outline: 2px solid var(--accent); outline-offset: 2px; }
    .rooms input { position: absolute; opacity: 0; }
    .rooms house-picture { width: 100%; height: 62px; }
    @media (max-width: 900px) {
      .both { grid-template-columns: minmax(0, 1fr); }
      .rooms { grid-template-columns: repeat(2, minmax(0, 1fr)); }
      .shown { top: auto; bottom: 8px; z-index: 2; grid-template-columns: 76px minmax(0, 1fr); gap: 14px; align-items: center; padding: 8px 14px; box-shadow: 0 0 0 1px var(--line), var(--shadow); }
      .shown house-picture { height: 66px; }
      .shown ul { display: none; }
      .total { font-size: 17px; }
    }
  `];

  constructor() {
    super();
    /** @type {HousePlan} */
    this.plan = { ...FIRST_HOUSE };
    /** Whether the house is on its way to the node. */
    this.reading = false;
  }

  /** @param {Partial<HousePlan>} change */
  change(change) {
    this.plan = { ...this.plan, ...change };
  }

  /**
   * Another kind of room begins with its own curve.
   * @param {HousePlan['room']} room
   */
  changeRoom(room) {
    this.change({ room, block: { ...this.plan.block, curve: undefined }, standing: room === 'standing' ? this.plan.standing || 300 : 0 });
  }

  /** @param {Event} event */
  done(event) {
    event.preventDefault();
    this.tell('house-drawn', { drawing: drawingOf(this.plan, names()) });
  }

  render() {
    const { plan } = this;
    const inRows = plan.room === 'theatre' || plan.room === 'hall';
    return html`<form class="both" @submit=${this.done}>
      <div class="card stack">
        <label>${text('houseName')} <input id="house-name" required maxlength="200" autocomplete="off" placeholder=${text('houseNameExample')} .value=${plan.name}
          @input=${(/** @type {any} */ event) => this.change({ name: event.target.value })}></label>
        <fieldset><legend>${text('room')}</legend><div class="rooms">${ROOMS.map((room) => html`<label>
          <house-picture small .drawing=${ROOM_PICTURES.get(room)}></house-picture>
          <input type="radio" name="room" value=${room} .checked=${room === plan.room} @change=${() => this.changeRoom(room)}>${text(`room-${room}`)}</label>`)}</div></fieldset>
        ${inRows ? html`<plan-panel .plan=${blockOf(plan)} @plan-changed=${(/** @type {CustomEvent} */ event) => this.change({ block: event.detail.plan })}></plan-panel>` : nothing}
        <div class="fields">${this.renderCounts(plan, inRows)}
          ${plan.room === 'standing' ? nothing : html`<label>${text('levels')} <select id="levels" @change=${(/** @type {any} */ event) => this.change({ levels: Number(event.target.value) })}>
            ${[1, 2, 3].map((levels) => html`<option value=${levels} .selected=${levels === plan.levels}>${text(`levels-${levels}`)}</option>`)}</select></label>`}</div>
      </div>
      ${this.renderShown()}</form>`;
  }

  /**
   * @param {HousePlan} plan
   * @param {boolean} inRows
   */
  renderCounts({ room, standing, balconyRows, boxes, tables, chairs }, inRows) {
    return [
      room === 'tables' ? [this.renderCount('tables', tables, 1, 500), this.renderCount('chairs', chairs, 1, 40)] : nothing,
      this.renderCount('standing', standing, room === 'standing' ? 1 : 0, 100_000, room === 'standing' ? 'people' : 'standingInFront'),
      room === 'tables' ? nothing : this.renderCount('balconyRows', balconyRows, 0, 60),
      inRows ? this.renderCount('boxes', boxes, 0, 20) : nothing,
    ];
  }

  /**
   * @param {'standing' | 'balconyRows' | 'boxes' | 'tables' | 'chairs'} field
   * @param {number} value
   * @param {number} least
   * @param {number} most
   * @param {string} name
   */
  renderCount(field, value, least, most, name = field) {
    return html`<label>${text(`count.${name}`)} <input id=${field} type="number" required min=${least} max=${most} .value=${String(value)}
      @input=${(/** @type {any} */ event) => event.target.value && event.target.validity.valid && this.change({ [field]: event.target.valueAsNumber })}></label>`;
  }

  renderShown() {
    const drawing = drawingOf(this.plan, names());
    const places = placesIn(drawing);
    const total = [...places.values()].reduce((sum, count) => sum + count, 0);
    return html`<div class="card shown"><house-picture .drawing=${drawing} label=${text('picture')}></house-picture>
      <div class="line ends"><b class="total" role="status">${text('places', { count: total })}</b>
        <button class="go" id="use-house" ?disabled=${this.reading}>${text('useHouse')}</button></div>
      <ul>${drawing.categories.map(({ key, name, color }) => html`<li><i .style=${`background:${color}`} aria-hidden="true"></i>${name}: ${places.get(key)?.toLocaleString(language)}</li>`)}</ul></div>`;
  }
}

customElements.define('start-house', StartHouse);
