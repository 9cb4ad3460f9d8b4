// @ts-check
import { css, html, nothing } from 'lit';
import './plan-panel.js';
import { isAsPlanned, rowsOf } from './block-plan.js';
import { text } from './draw-words.js';
import { hasCorners } from './house-corners.js';
import { align, changeThings, distribute, rounded, wholeTurn } from './house-edits.js';
import { calledOf } from './house-faults.js';
import { placesIn } from './house-model.js';
import { icon } from './table-icons.js';
import { planOfTable, plannedTable } from './table-things.js';
import { TablePart, checkField, numberField, table, textField } from './table-part.js';

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-edits.js').Side} Side */

/** @type {Side[]} */
const SIDES = ['left', 'middle', 'right', 'top', 'centre', 'bottom'];
const METRE = 100;

/** What is chosen, with all that can be said of it. */
export class ThingPanel extends TablePart {
  static properties = { ...TablePart.properties, planned: { state: true } };

  static styles = [...table, css`
    h2 { overflow-wrap: anywhere; }
    .sides { display: grid; grid-template-columns: repeat(6, minmax(0, 1fr)); gap: 5px; }
    .sides button { min-width: 0; padding: 0; }
    details summary { cursor: pointer; font-size: 13.5px; font-weight: 620; min-height: 30px; display: list-item; }
  `];

  constructor() {
    super();
    /** The block whose rows are made anew although its seats were changed by hand. */
    this.planned = '';
  }

  /** @param {Partial<Thing>} fields what is empty is taken away */
  set(fields) {
    this.state?.change((thing) => {
      const entries = Object.entries({ ...thing, ...fields }).filter(([, value]) => value !== undefined && value !== false && value !== '');
      return /** @type {Thing} */ (Object.fromEntries(entries));
    });
  }

  render() {
    const things = this.state?.chosenThings ?? [];
    return things.length === 0 ? nothing : html`<section class="part" aria-label=${text('chosen')}>
      ${things.length === 1 ? this.renderOne(things[0]) : this.renderMany(things)}</section>`;
  }

  renderActions() {
    return html`<div class="row"><button id="duplicate" @click=${() => this.state?.duplicate()}>${text('duplicate')}</button>
      <button id="mirror" @click=${() => this.state?.mirror()}>${text('mirror')}</button>
      <button id="remove" @click=${() => this.state?.remove()}>${text('remove')}</button></div>`;
  }

  /** @param {Thing[]} things */
  renderMany(things) {
    const { state } = this;
    const places = things.reduce((sum, thing) => sum + placesIn(thing), 0);
    const change = (/** @type {(house: any) => any} */ edit) => () => state && state.edit(edit(state.house));
    return html`<h2>${text('things', { count: things.length })} <span class="hint">· ${text('places', { count: places })}</span></h2>
      ${this.renderActions()}
      <div class="sides" role="group" aria-label=${text('align')}>${SIDES.map((side) => html`<button class="icon" id="align-${side}" title=${text(`align.${side}`)}
        aria-label=${text(`align.${side}`)} @click=${change((house) => align(house, state?.floor ?? 0, state?.chosen ?? new Set(), side))}>${icon(side)}</button>`)}</div>
      <div class="row">${/** @type {const} */ (['across', 'down']).map((way) => html`<button class="icon" id="distribute-${way}" ?disabled=${things.length < 3}
        @click=${change((house) => distribute(house, state?.floor ?? 0, state?.chosen ?? new Set(), way))}>${icon(way)} ${text(`distribute.${way}`)}</button>`)}</div>
      <div class="pair">${numberField(text('turnBy'), 0, (degrees) => state?.turn(degrees), { id: 'turn', least: -360, most: 360 })}
        <button id="group" @click=${() => state?.group()}>${text(state?.isGrouped ? 'ungroup' : 'group')}</button></div>`;
  }

  /** @param {Thing} thing */
  renderOne(thing) {
    const { type, turn = 0, section, name } = thing;
    const sold = type !== 'shape' && type !== 'text';
    return html`<h2>${calledOf(thing) || text(`type.${type}`)} ${sold ? html`<span class="hint">· ${text('places', { count: placesIn(thing) })}</span>` : nothing}</h2>
      ${this.renderActions()}
      <div class="pair">
        ${type === 'block' || type === 'text' || type === 'shape' ? nothing : textField(text('name'), name, (value) => this.set({ name: value }), { id: 'name' })}
        ${sold ? textField(text('section'), section, (value) => this.set({ section: value }), { id: 'section', wide: type === 'block' }) : nothing}
        ${this.renderKind(thing)}
        ${numberField(text('turn'), turn, (degrees) => this.state?.turn(wholeTurn(degrees) - turn), { id: 'turn', least: -360, most: 360 })}
        ${type === 'block' ? textField(text('entrance'), thing.entrance, (value) => this.set({ entrance: value }), { id: 'entrance' }) : nothing}
      </div>
      ${hasCorners(thing) ? html`<button id="open" @click=${() => this.state?.open(thing.id)}>${text('openCorners')}</button>` : nothing}
      ${type === 'block' || type === 'table' ? html`<button id="open" @click=${() => this.state?.open(thing.id)}>${text('open')}</button>` : nothing}
      ${type === 'block' ? this.renderPlan(thing) : nothing}`;
  }

  /** @param {Thing} thing */
  renderKind(thing) {
    const { type, width = METRE, height = METRE, whole } = thing;
    const size = (/** @type {'width' | 'height'} */ side, /** @type {number} */ length, /** @type {(length: number) => void} */ take) =>
      numberField(text(`size.${side}`), rounded(length) / METRE, (metres) => take(rounded(metres * METRE)), { id: side, least: 0.1, most: 500, step: 0.1 });
    switch (type) {
      case 'table':
        return this.renderTable(thing);
      case 'booth':
        return html`${size('width', width, (length) => this.set({ width: length }))} ${size('height', height, (length) => this.set({ height: length }))}
          <div class="whole">${checkField(text('wheelchair'), thing.wheelchair, (value) => this.set({ wheelchair: value }), 'wheelchair')}</div>`;
      case 'area':
        return html`${numberField(text('capacity'), thing.capacity ?? 0, (capacity) => this.set({ capacity }), { id: 'capacity', least: 1 })}
          <div class="whole">${checkField(text('whole'), whole, (value) => this.set({ whole: value }), 'whole')}</div>`;
      case 'block':
        return nothing;
      default:
        return html`${textField(text('text'), thing.text, (value) => this.set({ text: value }), { id: 'text', wide: true })}
          ${type === 'text' ? numberField(text('size'), thing.size ?? 60, (letters) => this.set({ size: letters }), { id: 'size', least: 5, most: 5000 }) : nothing}`;
    }
  }

  /** @param {Thing} thing */
  renderTable(thing) {
    const plan = planOfTable(thing);
    const set = (/** @type {Partial<import('./table-plan.js').TablePlan>} */ fields) => this.set(plannedTable({ ...plan, ...fields }));
    return html`${numberField(text('chairs'), thing.seats?.length ?? 0, (chairs) => set({ chairs }), { id: 'chairs', least: 1, most: 100 })}
      ${numberField(text('size.width'), rounded(thing.width ?? 0) / METRE, (metres) => set({ width: rounded(metres * METRE) }), { id: 'width', least: 0.3, most: 100, step: 0.1 })}
      <div class="whole">${checkField(text('openFront'), plan.openFront, (openFront) => set({ openFront }), 'open-front')}
        ${plan.shape === 'long' ? checkField(text('ends'), plan.ends, (ends) => set({ ends }), 'ends') : nothing}
        ${checkField(text('whole'), thing.whole, (whole) => this.set({ whole }), 'whole')}</div>`;
  }

  /** How the block's rows are made. Where seats were changed by hand since, that is told first. @param {Thing} thing */
  renderPlan(thing) {
    const { id, plan, rows = [] } = thing;
    if (!plan) {
      return nothing;
    }
    const byHand = this.planned !== id && !isAsPlanned(plan, rows);
    return byHand ? html`<div class="notice"><p>${text('byHand')}</p>
        <div><button class="plain small" id="plan-anew" @click=${() => (this.planned = id)}>${text('planAnew')}</button></div></div>`
      : html`<p class="hint">${text('handlesHint')}</p>
        <plan-panel .plan=${plan} @plan-changed=${(/** @type {CustomEvent} */ { detail }) => this.replan(id, detail.plan)}></plan-panel>`;
  }

  /** @param {string} id @param {any} plan */
  replan(id, plan) {
    const { state } = this;
    if (state) {
      state.edit(changeThings(state.house, state.floor, new Set([id]), (thing) => ({ ...thing, plan, rows: /** @type {any} */ (rowsOf(plan)) })), `plan ${id}`);
    }
  }
}

customElements.define('thing-panel', ThingPanel);
