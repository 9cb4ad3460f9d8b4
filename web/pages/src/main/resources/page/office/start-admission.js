// @ts-check
import { css, html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { FIRST_HOUSE, NAMES, drawingOf } from './house-plan.js';
import { eventPath } from './office-desk.js';
import { ownZone, toInstant } from './office-time.js';
import './poster-field.js';
import { freeKey, keyOf } from './start-keys.js';
import { placesIn } from './start-places.js';
import { StartSale } from './start-sale.js';
import { text } from './start-words.js';

const CATEGORY = 'standing';
const CHART_PREFIX = 'general-admission-';
const TICKETS_PER_BUYER = 10;
const MOST_TIERS = 10;

/**
 * Whether this form made a chart, and it still is a single standing area.
 * @param {import('./start-sale.js').House & {objects: number}} chart
 */
export function isAdmissionChart({ chart, objects, drawing }) {
  return chart.startsWith(CHART_PREFIX) && objects === 1 && drawing !== null && placesIn(drawing).has(CATEGORY);
}

/** A general admission event: a capacity and tiers instead of a seating chart. */
export class StartAdmission extends StartSale {
  static properties = { ...StartSale.properties, rows: { state: true }, picture: { state: true } };

  static styles = [...StartSale.styles, css`
    .tier { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 1fr) minmax(0, 1fr) minmax(0, 2fr) 44px; gap: 10px; align-items: end; margin: 0; padding: 0; border: 0; }
    .tier button { padding: 0; }
    textarea { height: 84px; padding: 10px 12px; resize: vertical; }
    .about { display: grid; grid-template-columns: minmax(0, 1fr) 200px; gap: 16px 20px; }
    @media (max-width: 640px) {
      .about { grid-template-columns: minmax(0, 1fr); }
      .tier { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) 44px; padding-bottom: 14px; border-bottom: 1px solid var(--line); }
      .tier > :first-child { grid-column: 1 / -1; }
      .tier > :nth-of-type(4) { grid-column: 1 / 3; }
    }
  `];

  constructor() {
    super();
    this.limit = TICKETS_PER_BUYER;
    /** Identifies each tier's fields. */
    this.rows = [1];
    /** The stored poster. */
    this.picture = '';
  }

  get listsTickets() {
    return true;
  }

  get takesPrices() {
    return true;
  }

  /**
   * A tier follows the one before it, if that one can end.
   * @param {number} digits
   */
  typedPrices(digits) {
    /** @type {{key: string, name: string, tier: import('./price-list.js').Tier}[]} */
    const ticketTypes = [];
    const prices = this.rows.map((row) => {
      const typed = (/** @type {string} */ name) => this.field(`${name}-${row}`).value.trim();
      const before = ticketTypes.at(-1);
      const key = freeKey(keyOf(typed('tier')) || 'tier', ticketTypes.map((type) => type.key));
      const after = before?.tier.quantity || before?.tier.until ? before.key : undefined;
      ticketTypes.push({ key, name: typed('tier'), tier: { quantity: Number(typed('quantity')) || undefined, until: toInstant(typed('until'), ownZone()) ?? undefined, after } });
      return { category: CATEGORY, ticketType: key, amount: this.amount(typed('price'), digits) };
    });
    return { ticketTypes, prices };
  }

  /** Events of one capacity share a chart. */
  async created() {
    const standing = this.field('capacity').valueAsNumber;
    if (this.house?.seats === standing) {
      return super.created(this.house);
    }
    const names = /** @type {Record<typeof NAMES[number], string>} */ (Object.fromEntries(NAMES.map((name) => [name, text(`name-${name}`)])));
    const plan = { ...FIRST_HOUSE, name: text('admissionChart', { count: standing }), room: /** @type {const} */ ('standing'), standing, balconyRows: 0, boxes: 0 };
    return super.created(await this.desk.post(`/v1/charts/${CHART_PREFIX}${standing}`, drawingOf(plan, { ...names, standing: text('admission') })));
  }

  /**
   * @param {string} event
   * @param {object} show
   */
  async describe(event, show) {
    const details = { ...show, text: this.field('description').value.trim() || undefined, ageLimit: this.field('age').valueAsNumber || undefined };
    await this.desk.put(eventPath(event, 'show'), { ...details, picture: this.picture || undefined });
  }

  async addTier() {
    const row = Math.max(...this.rows) + 1;
    this.rows = [...this.rows, row];
    await this.updateComplete;
    this.field(`tier-${row}`).focus();
  }

  renderOffer() {
    return html`<div class="about"><div class="stack"><div class="fields">
          <label>${text('capacity')} <input id="capacity" type="number" required min="1" max="100000" value=${this.house?.seats ?? ''}></label>
          <label>${text('minimumAge')} <input id="age" type="number" min="0" max="99"></label></div>
        <label>${text('description')} <textarea id="description" maxlength="4000"></textarea></label></div>
        <poster-field .owner=${this} .picture=${this.picture} @poster=${(/** @type {CustomEvent} */ { detail }) => (this.picture = detail)}></poster-field></div>
      ${this.renderPricesHeading()}
      ${this.free ? nothing : html`${repeat(this.rows, (row) => row, (row, at) => this.renderTier(row, at))}
        <div class="line">${this.rows.length < MOST_TIERS ? html`<button type="button" class="plain small" id="add-tier" @click=${this.addTier}>+ ${text('addTier')}</button>` : nothing}
          <p class="hint grow">${text('tiersHint')}</p></div>`}`;
  }

  /**
   * @param {number} row
   * @param {number} at
   */
  renderTier(row, at) {
    return html`<fieldset class="tier" aria-label=${text('tierNumber', { count: at + 1 })}>
      <label>${text('tierName')} <input id="tier-${row}" required maxlength="128" autocomplete="off" value=${row === 1 ? text('ticket') : ''}></label>
      <label>${text('tierPrice')} <input id="price-${row}" required inputmode="decimal" autocomplete="off"></label>
      <label>${text('tierQuantity')} <input id="quantity-${row}" type="number" min="1" max="100000" placeholder=${text('noLimit')}></label>
      <label>${text('tierEnds')} <input id="until-${row}" type="datetime-local"></label>
      ${this.rows.length > 1 ? html`<button type="button" class="plain" aria-label=${text('removeTier', { count: at + 1 })}
        @click=${() => (this.rows = this.rows.filter((other) => other !== row))}>×</button>` : nothing}</fieldset>`;
  }
}

customElements.define('start-admission', StartAdmission);
