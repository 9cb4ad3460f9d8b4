// @ts-check
import { css, html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { loadCurrencies, renderCurrencySelect } from './currency-select.js';
import './office-capacity.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import './office-taxes.js';
import { PriceForm } from './price-form.js';
import { saveForDates } from './run-scope.js';
import { isOnTop } from './tax-math.js';
import { textsOf } from './texts.js';
import { renderAmount, renderTicketType, ticketTypeStyle } from './ticket-type-card.js';
import { hasUnsavedWork, markUnsaved, saveUnsavedWork } from './unsaved-work.js';

/** @import { Category, TypeFields } from './price-form.js' */
/** @import { PriceDocument } from './price-list.js' */

const text = textsOf('office');

const RETRY_MILLIS = 3000;
const DEFAULT_CURRENCY = 'EUR';
const MAX_TYPES = 32;

/** The page *Tickets and prices*: capacity, ticket types, fees, taxes, and the slotted payment methods. */
export class OfficePrices extends OfficePart {
  static properties = {
    event: {}, zone: {}, unfolded: {}, prices: { attribute: false },
    chart: { state: true }, taxes: { state: true }, form: { state: true }, overtaken: { state: true }, error: { state: true },
  };

  static styles = [office, ticketTypeStyle, css`
    .heading { margin-top: 6px; }
    .card > .fields { max-width: none; align-items: start; }
    summary.card { padding-block: 16px; font-size: 17px; font-weight: 660; cursor: pointer; }
    .columns { margin-top: 10px; }
    .save { position: sticky; bottom: 0; margin: 0 -2px; padding: 10px 2px; background: var(--page); }
    #save { justify-self: start; min-width: 120px; }
    input, select, summary, form button { scroll-margin-bottom: 80px; }
  `];

  constructor() {
    super();
    this.event = '';
    this.zone = 'UTC';
    /** Whether the address leads to the taxes and payment methods. */
    this.unfolded = false;
    /** @type {PriceDocument | null} */
    this.prices = null;
    /** @type {{categories: Category[], used: Set<number>} | null} */
    this.chart = null;
    /** @type {Map<string, number>} */
    this.currencies = new Map();
    /** @type {import('./tax-math.js').Taxes | null} */
    this.taxes = null;
    /** @type {PriceForm | null} */
    this.form = null;
    this.edited = false;
    /** Whether somebody else has saved prices since editing began. */
    this.overtaken = false;
    this.error = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(RETRY_MILLIS, async () => this.chart ?? this.load());
  }

  async load() {
    const [currencies, { taxes }, { categories, category }] = await Promise.all([
      loadCurrencies(this.desk), this.desk.get(eventPath(this.event, 'taxes')), this.desk.get(eventPath(this.event, 'chart'))]);
    this.currencies = currencies;
    this.taxes = taxes ?? null;
    this.chart = { categories, used: new Set(category) };
  }

  /** The categories that have places or a price: saving must not drop a stored price unseen. */
  get categories() {
    const priced = new Set(this.prices?.prices.map(({ category }) => category));
    const known = this.chart?.categories.filter(({ key }, at) => priced.delete(key) || this.chart?.used.has(at)) ?? [];
    return [...known, ...[...priced].map((key) => ({ key, label: key }))];
  }

  get formElement() {
    return /** @type {HTMLFormElement} */ (this.renderRoot.querySelector('form'));
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    const repriced = changed.has('prices') && settingsOf(changed.get('prices')) !== settingsOf(this.prices);
    if (this.form && this.edited) {
      this.overtaken ||= repriced;
      this.form.context.taxes = this.taxes;
    } else if (repriced || ['chart', 'taxes', 'zone'].some((name) => changed.has(name))) {
      this.reset(this.prices);
    }
  }

  /** @param {Map<string, any>} changed */
  updated(changed) {
    if (this.unfolded && changed.has('form') && !changed.get('form')) {
      this.renderRoot.querySelector('#payment-settings')?.scrollIntoView();
    }
  }

  /** @param {PriceDocument | null} prices */
  reset(prices) {
    const { zone, currencies, taxes } = this;
    this.edited = false;
    this.overtaken = false;
    this.form = prices && this.chart && new PriceForm(prices, { zone, currencies, taxes, live: this.desk.session?.mode === 'live' }, DEFAULT_CURRENCY);
  }

  markEdited() {
    this.edited = true;
    this.error = '';
    markUnsaved(this.formElement);
    this.requestUpdate();
  }

  async addType() {
    this.form?.addType();
    this.markEdited();
    await this.updateComplete;
    /** @type {HTMLElement} */ ([...this.renderRoot.querySelectorAll('[name=type-name]')].at(-1)).focus();
  }

  /** @param {TypeFields} type */
  async removeType(type) {
    this.form?.removeType(type);
    this.markEdited();
    await this.updateComplete;
    /** @type {HTMLElement} */ (this.renderRoot.querySelector('#add-type')).focus({ preventScroll: true });
  }

  /** Edited forms stay visible, because a browser cannot report an invalid field that is hidden. */
  keepOpen() {
    const details = /** @type {HTMLDetailsElement} */ (this.renderRoot.querySelector('#payment-settings'));
    details.ontoggle = () => (details.open ||= hasUnsavedWork());
  }

  /** One button saves every changed form of the page. */
  saveAll() {
    return hasUnsavedWork() ? saveUnsavedWork() : this.formElement.requestSubmit();
  }

  /** @param {SubmitEvent} event */
  async save(event) {
    event.preventDefault();
    let body;
    try {
      body = this.form?.toBody(this.categories);
    } catch (/** @type {any} */ error) {
      this.error = error.message;
      return;
    }
    await this.attempt(() => saveForDates(this, 'prices', async () => {
      const prices = await this.desk.put(eventPath(this.event, 'prices'), body);
      this.reset(prices);
      this.tell('changed', { prices });
      this.say(text('pricesSaved'));
    }));
  }

  render() {
    const { form, prices, desk, event } = this;
    if (!form || !prices) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    return html`<div class="stack"><office-capacity .desk=${desk} .event=${event}></office-capacity>
      <form class="stack tight work" @input=${this.markEdited} @submit=${this.save}>
        <div class="line ends heading"><h2>${text('types.title')}</h2>
          <label class="check"><input id="free" type="checkbox" .checked=${form.free} @input=${(/** @type {any} */ { target }) => (form.free = target.checked)}> ${text('allFree')}</label></div>
        ${form.free ? html`<p class="card hint">${text('types.freeHint')}</p>` : html`${this.renderTypes(form)}${this.renderFees(form)}`}
        <button hidden></button></form>
      <details id="payment-settings" ?open=${this.unfolded}><summary class="card">${text('types.payment')}</summary>
        <div class="columns" @input=${this.keepOpen}>${prices.ticketTypes.length === 0 ? nothing : html`<office-taxes .desk=${desk} .event=${event} .types=${prices.ticketTypes} .taxes=${this.taxes}
        @taxes=${(/** @type {CustomEvent} */ { detail }) => (this.taxes = detail)}></office-taxes>`}<slot></slot></div></details>
      <div class="save stack tight">
        ${this.overtaken ? html`<div class="notice warn" id="overtaken" role="alert"><p>${text('pricesOvertaken')}</p>
          <div><button class="plain small" @click=${() => this.reset(prices)}>${text('showTheirs')}</button></div></div>` : nothing}
        ${this.error ? html`<p class="notice warn" role="alert">${this.error}</p>` : nothing}
        <button class="go" id="save" ?disabled=${this.busy} @click=${this.saveAll}>${text('savePrices')}</button></div></div>`;
  }

  /** @param {PriceForm} form */
  renderTypes(form) {
    const { categories } = this;
    const availability = new Map(this.prices?.availability?.map((type) => [type.ticketType, type]));
    return html`${categories.length > 1 ? html`<p class="hint">${text('pricesHint')}</p>` : nothing}
      ${isOnTop(this.taxes) ? html`<p class="hint" id="net">${text('netPrices')}</p>` : nothing}
      ${repeat(form.types, (type) => type.key || type,
        (type) => renderTicketType(form, type, { categories, availability: availability.get(type.key), remove: () => this.removeType(type) }))}
      <div class="line ends"><div class="line"><button type="button" class="plain" id="add-type" ?disabled=${form.types.length >= MAX_TYPES} @click=${this.addType}>+ ${text('types.add')}</button>
        ${this.desk.session?.role === 'owner' ? html`<a href=${eventPlace(this.event, 'codes')}>${text('tab.codes')}</a>` : nothing}</div>
        ${Number.isFinite(form.totalQuantity) ? html`<p class="hint">${text('types.total', { count: form.totalQuantity })}</p>` : nothing}</div>`;
  }

  /** @param {PriceForm} form */
  renderFees(form) {
    const fee = (/** @type {string} */ id, /** @type {'feePerTicket' | 'feePerOrder'} */ name) => renderAmount(form, html`<input id=${id} inputmode="decimal" autocomplete="off"
      .value=${form[name].text} @input=${(/** @type {any} */ { target }) => (form[name] = { text: target.value })}>`, form[name]);
    return html`<section class="card stack tight heading"><h2>${text('types.fees')}</h2><div class="fields">
      <label>${text('currency')} ${renderCurrencySelect(this.currencies, form.currency, (currency) => form.setCurrency(currency))}</label>
      <label>${text('ticketFee')} ${fee('fee-ticket', 'feePerTicket')}</label>
      <label>${text('orderFee')} ${fee('fee-order', 'feePerOrder')}</label></div></section>`;
  }
}

/**
 * The part of the prices that people edit. Availability changes with every sale.
 * @param {PriceDocument | null | undefined} prices
 */
function settingsOf(prices) {
  return prices && JSON.stringify([prices.currency, prices.feePerTicket, prices.feePerOrder, prices.ticketTypes, prices.prices]);
}

customElements.define('office-prices', OfficePrices);
