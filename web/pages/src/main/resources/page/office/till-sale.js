// @ts-check
import { css, html } from 'lit';
import './counter-checkout.js';
import './seatkeeper-map.js';
import { OfficeChoice } from './office-choice.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { chosenName } from './seat-words.js';
import { textsOf } from './texts.js';
import { TillDesk } from './till-desk.js';

const text = textsOf('money');

const MOST_BEST = 20;

/** Places are chosen on the map, or the best that are left; then they are paid. */
export class TillSale extends OfficePart {
  static properties = {
    event: {},
    evening: {},
    till: { attribute: false },
    prices: { attribute: false },
    chart: { state: true },
  };

  static styles = [office, css`
    .both { display: grid; grid-template-columns: minmax(0, 1fr) 360px; gap: 16px; align-items: start; }
    .house { position: relative; height: calc(100dvh - 310px); min-height: 400px; border-radius: 16px; overflow: hidden; box-shadow: 0 0 0 1px var(--line); }
    seatkeeper-map { position: absolute; inset: 0; }
    .seats { overflow-wrap: anywhere; }
    .pair { display: grid; grid-template-columns: 84px minmax(0, 1fr); gap: 10px; }
    .card :is(button, select, input:not([type='checkbox'])) { min-height: 48px; }
    @media (max-width: 940px) { .both { grid-template-columns: minmax(0, 1fr); } .house { height: 44dvh; min-height: 280px; } }
  `];

  constructor() {
    super();
    this.event = '';
    this.evening = '';
    /** @type {any} */
    this.till = null;
    /** @type {any} */
    this.prices = null;
    /** @type {any} */
    this.chart = null;
    /** The selection is fixed while its order is paid. */
    this.paying = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.choice = new OfficeChoice(this.event);
    this.choice.addEventListener('change', () => this.requestUpdate());
    this.sale = new TillDesk(this.desk, this.event);
  }

  /** Links to tickets name the paper. */
  repaint() {
    /** @type {OfficePart | null} */ (this.renderRoot.querySelector('counter-checkout'))?.requestUpdate();
  }

  /** @param {string} id */
  typed(id) {
    return /** @type {HTMLInputElement | null} */ (this.renderRoot.querySelector(`#${id}`))?.value.trim() ?? '';
  }

  /** @param {CustomEvent} event */
  drawn({ detail }) {
    this.chart = detail.chart;
    this.desk.names.takeSeats(this.event, detail.chart);
  }

  get map() {
    return /** @type {any} */ (this.renderRoot.querySelector('seatkeeper-map'));
  }

  restyle() {
    this.map?.applyTheme();
  }

  /** @param {CustomEvent} event */
  picked(event) {
    event.preventDefault();
    if (!this.paying && this.choice) {
      this.choice.toggleAll([this.chart.indexOf(event.detail.label)]);
    }
  }

  /** @param {Event} event */
  best(event) {
    event.preventDefault();
    return this.attempt(async () => {
      const places = await this.sale?.best(Number(this.typed('count')), this.typed('category'));
      this.choice?.selected.clear();
      places?.forEach(({ label, quantity }) => this.choice?.selected.set(this.chart.indexOf(label), quantity));
      this.choice?.tell();
      this.map.focusOn([...this.choice?.selected.keys() ?? []]);
    });
  }

  render() {
    return html`<div class="both"><div class="house">
        <seatkeeper-map event=${this.event} selectable .shop=${this.choice} @pick=${this.picked}
          @chart=${this.drawn}
          @failed=${(/** @type {CustomEvent} */ { detail }) => this.say(detail.message, 'warn')}></seatkeeper-map></div>
      <div class="card">${this.chart ? html`<counter-checkout .desk=${this.desk} .event=${this.event} .evening=${this.evening} .till=${this.till} .prices=${this.prices}
        .choice=${this.choice} .sale=${this.sale} @paying=${(/** @type {CustomEvent<boolean>} */ { detail }) => (this.paying = detail)}>${this.renderChoice()}</counter-checkout>`
        : html`<p class="hint">${text('moment')}</p>`}</div></div>`;
  }

  renderChoice() {
    const { chart } = this;
    const choice = /** @type {OfficeChoice} */ (this.choice);
    return html`<form class="stack tight" @submit=${this.best}><div class="pair">
          <label>${text('till.count')} <input id="count" type="number" required min="1" max=${MOST_BEST} value="2"></label>
          <label>${text('till.category')} <select id="category"><option value="">${text('till.any')}</option>${chart.categories.map((/** @type {any} */ { key, label }) => html`<option value=${key}>${label}</option>`)}</select></label></div>
        <button class="plain" id="best" ?disabled=${this.busy}>${text('till.best')}</button></form>
      ${choice.size === 0 ? html`<p class="hint">${text('till.choose')}</p>` : html`
        <div class="line ends"><b class="seats">${chosenName(chart, choice.selected)}</b><button class="plain small" id="clear" @click=${() => choice.clear()}>${text('till.none')}</button></div>`}`;
  }
}

customElements.define('till-sale', TillSale);
