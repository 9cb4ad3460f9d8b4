import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import './office-taxes.js';
import { majorText, minorUnits, money, retyped } from './office-words.js';
import { renderTiers, tierBody, typedTier } from './price-tiers.js';
import { feeRateOf, grossOf, isOnTop, netOf, rateOf } from './tax-math.js';
import { textsOf } from './texts.js';
import { hasUnsavedWork, markUnsaved, saveUnsavedWork } from './unsaved-work.js';

const text = textsOf('office');

const CHART_MILLIS = 3000;
const FIRST_CURRENCY = 'EUR';

/** What tickets cost: a table of categories and ticket types, the fees and the taxes. */
export class OfficePrices extends OfficePart {
  static properties = {
    event: {},
    zone: {},
    prices: { attribute: false },
    categories: { state: true },
    currencies: { state: true },
    form: { state: true },
    edited: { state: true },
    overtaken: { state: true },
    fault: { state: true },
    taxes: { state: true },
  };

  static styles = [office, css`
    td input, th input { min-width: 92px; height: 38px; }
    td.number input { text-align: right; }
    th[scope='row'] { color: var(--text); font-size: 14px; }
    th .line { flex-wrap: nowrap; gap: 6px; }
    th .check { margin-top: 8px; }
    th .check input { min-width: 0; height: 18px; }
    i.dot { display: inline-block; width: 11px; height: 11px; margin-right: 9px; border-radius: 50%; }
    summary { padding: 8px 0; font-weight: 620; cursor: pointer; }
    td select { min-width: 130px; height: 38px; }
    .currency { text-transform: uppercase; }
    .save { position: sticky; bottom: 0; padding: 10px 0; background: var(--page); }
    .paid { display: block; margin-top: 4px; white-space: nowrap; color: var(--muted); }
  `];

  constructor() {
    super();
    this.prices = null;
    /** What can be sold; null until the drawing is known: prices saved without it would be none. */
    this.categories = null;
    /** The digits behind the point by currency, as the node counts them; null until they are known. */
    this.currencies = null;
    this.form = null;
    this.edited = false;
    this.overtaken = false;
    this.fault = '';
    /** What of the prices is tax: null where nobody has told that, undefined until it is known. */
    this.taxes = undefined;
    /** Ticket sorts that were ever added here: their prices are kept by it. */
    this.added = 0;
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(CHART_MILLIS, () => this.learn());
  }

  async learn() {
    if (!this.currencies) {
      const { items } = await this.desk.get('/v1/currencies');
      this.currencies = new Map(items.map(({ currency, currencyDigits }) => [currency, currencyDigits]));
    }
    if (this.taxes === undefined) {
      this.taxes = (await this.desk.get(eventPath(this.event, 'taxes'))).taxes ?? null;
    }
    if (!this.categories) {
      const chart = await this.desk.get(eventPath(this.event, 'chart'));
      const used = new Set(chart.category);
      this.categories = chart.categories.filter((_, at) => used.has(at));
    }
  }

  /** Takes over what is known, as long as nobody is writing. */
  willUpdate(changed) {
    // Tiers sell while the organiser types: that is nobody's edit.
    const repriced = changed.has('prices') && settingsOf(changed.get('prices')) !== settingsOf(this.prices);
    if ((repriced || changed.has('currencies') || changed.has('taxes')) && this.prices && this.currencies && this.taxes !== undefined) {
      this.overtaken = this.edited;
      if (!this.edited) {
        this.form = this.formOf(this.prices);
      }
    }
  }

  takeTheirs() {
    this.edited = false;
    this.overtaken = false;
    this.form = this.formOf(this.prices);
  }

  /** Prices as they are typed. */
  formOf(prices) {
    const free = !prices.currency;
    const currency = prices.currency || FIRST_CURRENCY;
    const digits = this.digitsOf(currency);
    const types = prices.ticketTypes.length > 0 ? prices.ticketTypes : [{ key: 'adult', name: text('firstTicket') }];
    return {
      free,
      currency,
      types: types.map((type) => ({ ...type, id: type.key, kept: !free, tier: typedTier(type.tier, this.zone) })),
      feePerTicket: majorText(this.typedOf(prices.feePerTicket), digits),
      feePerOrder: majorText(this.typedOf(prices.feePerOrder), digits),
      amounts: new Map(prices.prices.map(({ category, ticketType, amount }) =>
        [`${category}\n${ticketType}`, majorText(this.typedOf(amount, ticketType), digits)])),
    };
  }

  /** The rate of a ticket type, or of the fees. */
  rate(ticketType) {
    return (ticketType === undefined ? feeRateOf(this.taxes) : rateOf(this.taxes, ticketType)).percent;
  }

  /** What is typed for an amount that buyers pay: without the tax where that comes on top. */
  typedOf(paid, ticketType) {
    return isOnTop(this.taxes) ? netOf(paid, this.rate(ticketType)) : paid;
  }

  /** What buyers pay for an amount that is typed. */
  paidOf(typed, ticketType) {
    return isOnTop(this.taxes) && !Number.isNaN(typed) ? grossOf(typed, this.rate(ticketType)) : typed;
  }

  /** The same in words, where it is not what is typed. */
  renderPaid(typed, ticketType) {
    const { currency } = this.form;
    const digits = this.digitsOf(currency);
    const paid = isOnTop(this.taxes) && typed?.trim() ? this.paidOf(minorUnits(typed, digits), ticketType) : Number.NaN;
    return Number.isNaN(paid) || currency.length !== 3 ? nothing : html`<small class="paid">${text('buyerPays', { price: money(paid, currency, digits) })}</small>`;
  }

  /** Digits behind the point; 2 for what is no currency: the node says so when it is saved. */
  digitsOf(currency) {
    return this.currencies.get(currency) ?? 2;
  }

  edit(change) {
    this.edited = true;
    this.form = { ...this.form, ...change };
    markUnsaved(this.renderRoot.querySelector('form'));
  }

  editCurrency(typed) {
    const { currency: before, feePerTicket, feePerOrder, amounts } = this.form;
    const currency = typed.trim().toUpperCase();
    const again = (amount) => retyped(amount, this.digitsOf(before), this.digitsOf(currency));
    this.edit({
      currency,
      feePerTicket: again(feePerTicket),
      feePerOrder: again(feePerOrder),
      amounts: new Map([...amounts].map(([ticket, amount]) => [ticket, again(amount)])),
    });
  }

  editType(at, change) {
    const types = this.form.types.map((type, index) => (index === at ? { ...type, ...change } : type));
    this.edit({ types });
  }

  editAmount(category, type, typed) {
    const amounts = new Map(this.form.amounts).set(`${category}\n${type}`, typed);
    this.edit({ amounts });
  }

  /** The form as the node takes it; throws a sentence when something in it is no amount. */
  body() {
    const { free, currency, types, feePerTicket, feePerOrder, amounts } = this.form;
    if (free) {
      return { currency: '', feePerTicket: 0, feePerOrder: 0, ticketTypes: [], prices: [] };
    }
    const digits = this.digitsOf(currency);
    const amount = (typed, ticket, ticketType) => {
      const value = this.paidOf(minorUnits(typed || '0', digits), ticketType);
      if (Number.isNaN(value)) {
        throw new Error(digits > 0 ? text('noAmount', { ticket, typed, digits }) : text('noWholeAmount', { ticket, typed, currency }));
      }
      return value;
    };
    const prices = [];
    for (const { key, label } of this.categories) {
      for (const type of types) {
        const typed = amounts.get(`${key}\n${type.id}`) ?? '';
        if (typed.trim()) {
          prices.push({ category: key, ticketType: type.key, amount: amount(typed, `${label || key}, ${type.name}`, type.key) });
        }
      }
    }
    return {
      currency,
      feePerTicket: amount(feePerTicket, text('ticketFee')),
      feePerOrder: amount(feePerOrder, text('orderFee')),
      ticketTypes: types.map(({ key, name, needsCode, tier }, at) => ({ key, name, needsCode, tier: tierBody(tier, types.slice(0, at), this.zone) })),
      prices,
    };
  }

  /** One button saves the prices, the taxes and the slotted payment methods. */
  saveAll() {
    return hasUnsavedWork() ? saveUnsavedWork() : this.renderRoot.querySelector('form').requestSubmit();
  }

  async save(event) {
    event.preventDefault();
    this.fault = '';
    let body;
    try {
      body = this.body();
    } catch (error) {
      this.fault = error.message;
      return;
    }
    await this.attempt(async () => {
      const prices = await this.desk.put(eventPath(this.event, 'prices'), body);
      this.edited = false;
      this.overtaken = false;
      this.form = this.formOf(prices);
      this.tell('changed', { prices });
      this.say(text('pricesSaved'));
    });
  }

  render() {
    if (!this.form || !this.categories) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    const { free } = this.form;
    return html`<div class="stack"><form class="card stack work" @submit=${this.save}>
      <h2>${text('tab.prices')}</h2>
      ${isOnTop(this.taxes) && !free ? html`<p class="hint" id="net">${text('netPrices')}</p>` : nothing}
      <label class="check"><input id="free" type="checkbox" .checked=${free} @change=${(event) => this.edit({ free: event.target.checked })}> ${text('allFree')}</label>
      ${free ? nothing : html`${this.renderFees()} ${this.renderTable()}
        ${renderTiers(this.form.types, this.prices.availability, (at, tier) => this.editType(at, { tier }))}`}
      ${this.overtaken ? html`<div class="notice warn" id="overtaken" role="alert"><p>${text('pricesOvertaken')}</p>
        <div><button type="button" class="plain small" @click=${this.takeTheirs}>${text('showTheirs')}</button></div></div>` : nothing}
      ${this.fault ? html`<p class="notice warn" role="alert">${this.fault}</p>` : nothing}
      <button hidden></button></form>
      ${this.prices.ticketTypes.length === 0 ? nothing : html`<office-taxes .desk=${this.desk} .event=${this.event} .types=${this.prices.ticketTypes} .taxes=${this.taxes}
        @taxes=${({ detail }) => (this.taxes = detail)}></office-taxes>`}
      <slot></slot>
      <div class="save"><button class="go" id="save" ?disabled=${this.busy} @click=${this.saveAll}>${text('savePrices')}</button></div></div>`;
  }

  renderFees() {
    const { currency, feePerTicket, feePerOrder } = this.form;
    return html`<div class="fields">
      <label>${text('currency')} <small>${text('currencyHint')}</small><input id="currency" class="currency" required pattern="[A-Za-z]{3}" maxlength="3" autocomplete="off"
        .value=${currency} @change=${(event) => this.editCurrency(event.target.value)}></label>
      <label>${text('ticketFee')} <small>${text('ticketFeeHint')}</small><input id="fee-ticket" inputmode="decimal" autocomplete="off" .value=${feePerTicket}
        @input=${(event) => this.edit({ feePerTicket: event.target.value })}>${this.renderPaid(feePerTicket)}</label>
      <label>${text('orderFee')} <small>${text('orderFeeHint')}</small><input id="fee-order" inputmode="decimal" autocomplete="off" .value=${feePerOrder}
        @input=${(event) => this.edit({ feePerOrder: event.target.value })}>${this.renderPaid(feePerOrder)}</label></div>`;
  }

  renderTable() {
    const { types, amounts } = this.form;
    return html`<p class="hint">${text('pricesHint')}</p>
      <div class="scroll"><table><thead><tr><th scope="col">${text('category')}</th>
        ${types.map((type, at) => html`<th scope="col"><div class="line"><input aria-label=${text('sortName', { count: at + 1 })} required maxlength="128" .value=${type.name}
          @input=${(event) => this.editType(at, { name: event.target.value, key: type.kept ? type.key : keyOf(event.target.value) || `type-${at + 1}` })}>
          ${types.length > 1 ? html`<button type="button" class="plain small" aria-label=${text('removeSort', { name: type.name })}
            @click=${() => this.edit({ types: types.filter((_, index) => index !== at) })}>×</button>` : nothing}</div>
          <label class="check"><input type="checkbox" name="needs-code" .checked=${type.needsCode === true} @change=${(event) => this.editType(at, { needsCode: event.target.checked })}>
            ${text('onlyWithCode')}</label></th>`)}
        <th><button type="button" class="plain small" id="add-type" @click=${() => this.edit({ types: [...types, { id: `new ${++this.added}`, key: `type-${types.length + 1}`, name: '', kept: false, tier: typedTier(undefined, this.zone) }] })}>
          + ${text('addSort')}</button></th></tr></thead>
        <tbody>${this.categories.map(({ key, label, color }) => html`<tr>
          <th scope="row"><i class="dot" .style=${`background:${color || 'var(--muted)'}`} aria-hidden="true"></i>${label || key}</th>
          ${types.map((type) => html`<td class="number"><input inputmode="decimal" autocomplete="off" aria-label="${label || key}, ${type.name}"
            .value=${amounts.get(`${key}\n${type.id}`) ?? ''} @input=${(event) => this.editAmount(key, type.id, event.target.value)}>${this.renderPaid(amounts.get(`${key}\n${type.id}`), type.key)}</td>`)}<td></td></tr>`)}
        </tbody></table></div>`;
  }
}

function settingsOf(prices) {
  return JSON.stringify({ ...prices, availability: null, tiersChangeInMillis: null });
}

function keyOf(name) {
  return name.toLowerCase().normalize('NFD').replace(/[\u0300-\u036f]/g, '').replace(/[^a-z0-9_]+/g, '-').replace(/^-+|-+$/g, '').slice(0, 64);
}

customElements.define('office-prices', OfficePrices);
