// @ts-check
import { css, html, nothing } from 'lit';
import { loadCurrencies, renderCurrencySelect } from './currency-select.js';
import { applyDefaults, findTemplate, withTemplate } from './event-defaults.js';
import { lacksOf } from './event-path.js';
import { eventPath } from './office-desk.js';
import { eveningName } from './office-names.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { ownZone, toInstant } from './office-time.js';
import { minorUnits } from './office-words.js';
import { freePrices } from './price-form.js';
import './sale-warning.js';
import { PRICE, currencyOf, likelyCountry, namedCurrency } from './start-currency.js';
import { keyOf } from './start-keys.js';
import { placesIn } from './start-places.js';
import { text } from './start-words.js';
import { isOnTop } from './tax-math.js';

/** @typedef {{key: string, name: string, color?: string}} Category */
/** @typedef {{chart: string, version: number, name: string, seats: number, prices?: {category: string, amount: string, written: string}[],
 *   drawing: {categories: Category[], floors: {things: any[]}[]} | null}} House */

const KEY = '[a-z0-9][a-z0-9_\\-]{0,63}(\\.[a-z0-9][a-z0-9_\\-]{0,63})?';
const TICKET = { key: 'adult', name: 'Adult' };
const MOST_NAMESAKES = 30;

/** What is on in a house, and what it costs: the last step before the sale. */
export class StartSale extends OfficePart {
  static properties = { house: { attribute: false }, currency: { state: true }, currencies: { state: true }, free: { state: true }, fault: { state: true }, template: { state: true } };

  static styles = [office, css`
    .prices { display: grid; gap: 2px; }
    .price { display: grid; grid-template-columns: minmax(0, 1fr) 150px; gap: 14px; align-items: center; padding: 7px 0; color: var(--text); font-size: 15px; }
    .price + .price { border-top: 1px solid var(--line); }
    .price small { display: block; }
    .price i { display: inline-block; width: 11px; height: 11px; margin-right: 9px; border-radius: 50%; }
    .amount { position: relative; }
    .amount input { text-align: right; padding-right: 54px; }
    .amount span { position: absolute; right: 12px; top: 50%; transform: translateY(-50%); color: var(--muted); font-size: 13px; pointer-events: none; }
    #currency { width: 220px; }
    .currency { display: flex; gap: 10px; align-items: center; }
    summary { cursor: pointer; font-weight: 600; font-size: 14px; border-radius: 6px; }
    details .fields { padding-top: 14px; }
    .when input, .when select { max-width: 280px; }
    .name input { height: 50px; font-size: 18px; }
    @media (max-width: 480px) { .price { grid-template-columns: minmax(0, 1fr) 128px; } }
  `];

  constructor() {
    super();
    /** @type {House | null} */
    this.house = null;
    this.currency = currencyOf(likelyCountry(navigator.languages));
    /** @type {Map<string, number>} */
    this.currencies = new Map();
    this.free = false;
    this.fault = '';
    /** @type {string | null} what somebody has written as the key */
    this.ownKey = null;
    /** @type {{name?: string, country?: string}} */
    this.profile = {};
    /** @type {import('./event-defaults.js').Template | null} */
    this.template = null;
    /** The limit on tickets per buyer that is proposed. */
    this.limit = 0;
  }

  async connectedCallback() {
    super.connectedCallback();
    const { currency } = this;
    loadCurrencies(this.desk).then((all) => (this.currencies = all), () => null);
    this.templateFound = findTemplate(this.desk).then((found) => (this.template = found), () => null);
    this.profile = await this.desk.get('/v1/profile').catch(() => ({}));
    if (this.profile.country && this.currency === currency) {
      this.currency = currencyOf(this.profile.country);
    }
  }

  /** What is told of the show at first. */
  get show() {
    const { name, country } = this.profile;
    const startsAt = toInstant(this.field('starts').value, ownZone()) ?? undefined;
    const place = name && this.template?.place?.name === name ? this.template.place : { name, country: country || undefined };
    return { startsAt, timeZone: ownZone(), listed: true, ...(name && { place }) };
  }

  /** Whether buyers get a list of ticket types instead of a map. */
  get listsTickets() {
    const things = this.house?.drawing?.floors.flatMap((floor) => floor.things).filter(({ category }) => category) ?? [];
    return things.length === 1 && things[0].type === 'area' && things[0].capacity === this.house?.seats;
  }

  /** Whether prices can be entered here. */
  get takesPrices() {
    return Boolean(this.house?.drawing);
  }

  /** Whether it is to go on sale with what it lacks. */
  async isWanted() {
    const real = this.desk.session.mode === 'live';
    const [seller, { mail, cards, address }] = await Promise.all([this.desk.get('/v1/seller'), this.desk.get('/v1/connections')]);
    const lacks = lacksOf({
      dated: Boolean(this.show.startsAt), priced: true, real, seller, payable: !real || cards.setBy !== 'nobody' || Boolean(this.template?.ways),
      mails: mail.setBy !== 'nobody' && Boolean(address.address),
    });
    const warning = /** @type {import('./sale-warning.js').SaleWarning} */ (this.renderRoot.querySelector('sale-warning'));
    return warning.allows(lacks, eveningName({ name: this.field('name').value.trim(), ...this.show }));
  }

  /**
   * The prices of a list may say their currency, also where they are its categories.
   * @param {Map<string, unknown>} changed
   */
  willUpdate(changed) {
    const names = this.house?.drawing?.categories.map(({ name }) => name) ?? [];
    const written = this.house?.prices?.[0].written ?? (names.every((name) => PRICE.test(name)) ? names[0] : '');
    if (changed.has('house') && written) {
      this.currency = namedCurrency(written) || this.currency;
    }
  }

  /** @param {string} id */
  field(id) {
    return /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#${id}`));
  }

  /** Proposes a key for a name, until somebody has written one. */
  named() {
    if (this.ownKey === null) {
      this.field('key').value = keyOf(this.field('name').value) || 'event';
    }
  }

  /**
   * The prices as the node takes them; null where nothing is to pay. Throws a sentence when one is no amount.
   * @param {Map<string, number>} currencies their digits behind the point
   */
  prices(currencies) {
    const digits = currencies.get(this.currency);
    if (this.free) {
      return null;
    }
    if (digits === undefined) {
      throw new Error(text('noCurrency', { currency: this.currency }));
    }
    return { currency: this.currency, feePerTicket: 0, feePerOrder: 0, ...this.typedPrices(digits) };
  }

  /**
   * @param {number} digits
   * @returns {{ticketTypes: object[], prices: {amount: number}[]}}
   */
  typedPrices(digits) {
    const typed = [...this.renderRoot.querySelectorAll('.amount input')].map((field) => /** @type {HTMLInputElement} */ (field))
      .filter(({ value }) => value.trim());
    const prices = typed.map(({ value, dataset }) => ({ category: dataset.category, ticketType: TICKET.key, amount: this.amount(value, digits) }));
    return { ticketTypes: [{ ...TICKET, name: text('ticket') }], prices };
  }

  /**
   * @param {string} typed
   * @param {number} digits
   */
  amount(typed, digits) {
    const amount = minorUnits(typed, digits);
    if (Number.isNaN(amount)) {
      throw new Error(text('noAmount', { typed, currency: this.currency }));
    }
    return amount;
  }

  /** @param {SubmitEvent} event */
  async submit(event) {
    event.preventDefault();
    const opens = event.submitter?.id === 'sell';
    this.fault = '';
    await this.attempt(async () => {
      await this.templateFound;
      let prices;
      try {
        prices = this.prices(this.currencies.size > 0 ? this.currencies : await loadCurrencies(this.desk));
      } catch (/** @type {any} */ error) {
        if (error.status !== undefined) {
          throw error;
        }
        this.fault = error.message;
        return;
      }
      if (opens && prices?.prices.length === 0) {
        this.fault = text('noPrice');
        return;
      }
      if (!opens || await this.isWanted()) {
        await this.make(opens, prices);
      }
    });
  }

  /**
   * Makes the event. It is a draft until its prices are known, so nobody buys without them.
   * @param {boolean} opens
   * @param {import('./event-defaults.js').Prices | null} prices
   */
  async make(opens, prices) {
    const event = await this.created(this.house);
    const path = (/** @type {string[]} */ ...rest) => eventPath(event.key, ...rest);
    const priced = prices !== null && prices.prices.length > 0;
    const { show } = this;
    let tab = priced || this.free ? 'sale' : 'prices';
    try {
      await applyDefaults(this.desk, event.key, this.template, this.listsTickets);
      await this.describe(event.key, show);
      if (priced) {
        await this.desk.put(path('prices'), withTemplate(prices, this.template));
      } else if (prices === null) {
        const { categories } = await this.desk.get(path('chart'));
        await this.desk.put(path('prices'), freePrices(this.currency, { ...TICKET, name: text('ticket') }, categories));
      }
      if (opens) {
        await this.desk.put(path('sale', 'state'), { state: 'on-sale' });
        tab = 'live';
      }
    } finally {
      // What is said belongs to the place at whose address it is said: here, where this leads.
      location.hash = eventPlace(event.key, tab);
    }
    this.say(text(opens ? 'onSale' : 'draft', { name: eveningName({ name: event.name, ...show }) }));
  }

  /**
   * @param {string} event
   * @param {{startsAt?: string}} show
   */
  async describe(event, show) {
    if (show.startsAt) {
      await this.desk.put(eventPath(event, 'show'), show);
    }
  }

  /**
   * A key that nobody chose is changed where another event has it.
   * @param {House | null} chart
   */
  async created(chart) {
    const key = this.field('key').value.trim();
    const body = {
      name: this.field('name').value.trim(),
      chart: chart?.chart,
      chartVersion: chart?.version,
      draft: true,
      region: this.field('region')?.value,
      settings: { purchaseLimit: Number(this.field('limit').value || 0), maxHoldMillis: Number(this.field('hold').value) * 60_000 },
    };
    for (let count = 1; ; count++) {
      try {
        return await this.desk.post('/v1/events', { ...body, key: count === 1 ? key : `${key.slice(0, 60)}-${count}` });
      } catch (/** @type {any} */ error) {
        if (error.code !== 'EVENT_EXISTS' || this.ownKey !== null || count === MOST_NAMESAKES) {
          throw error;
        }
      }
    }
  }

  renderRegions() {
    /** @type {string[]} */
    const regions = this.desk.session.regions ?? [];
    return regions.length < 2 ? nothing : html`<label class="when">${text('region')} <small>${text('regionHint')}</small>
      <select id="region" required><option></option>${regions.map((region) => html`<option>${region}</option>`)}</select></label>`;
  }

  render() {
    const net = isOnTop(this.template?.taxes ?? null);
    return html`<form class="card stack" @submit=${this.submit}>
      <label class="name">${text('eventName')} <input id="name" required maxlength="256" autocomplete="off" placeholder=${text('eventNameExample')} @input=${this.named}></label>
      <label class="when">${text('when')} <small>${text('whenHint')}</small><input id="starts" type="datetime-local"></label>
      ${this.renderRegions()}
      ${this.renderOffer()}
      ${this.template ? html`<p class="hint" id="template">${text(net ? 'copiedNet' : 'copied', { name: this.template.name })}</p>` : nothing}
      <label class="check"><input id="free" type="checkbox" .checked=${this.free} @change=${(/** @type {any} */ event) => (this.free = event.target.checked)}> ${text('free')}</label>
      <details id="more" @invalid=${{ handleEvent: () => (/** @type {HTMLDetailsElement} */ (this.renderRoot.querySelector('#more')).open = true), capture: true }}>
        <summary>${text('more')}</summary><div class="fields">
        <label>${text('key')} <input id="key" required pattern=${KEY} maxlength="129" autocomplete="off" spellcheck="false" title=${text('keyHint')}
          @input=${(/** @type {any} */ event) => (this.ownKey = event.target.value || null)} placeholder=${keyOf(text('eventNameExample'))}></label>
        <label>${text('limit')} <small>${text('limitHint')}</small><input id="limit" type="number" min="0" max="1000000" value=${this.limit} required></label>
        <label>${text('hold')} <input id="hold" type="number" min="1" max="43200" value="15" required></label></div></details>
      ${this.fault ? html`<p class="notice warn" role="alert">${this.fault}</p>` : nothing}
      <div class="line">${this.takesPrices || this.free ? html`<button class="go" id="sell" ?disabled=${this.busy}>${text('sell')}</button>` : nothing}
        <button class="plain" id="create" ?disabled=${this.busy}>${text('prepare')}</button></div>
      <p class="hint">${text('prepareHint')}</p></form><sale-warning></sale-warning>`;
  }

  renderOffer() {
    const drawing = this.house?.drawing;
    return drawing ? this.renderPrices(drawing) : html`<p class="notice">${text('pricesNext')}</p>`;
  }

  renderPricesHeading() {
    return html`<div class="line ends"><h2>${text('prices')}</h2>${this.free ? nothing : html`<label class="currency">${text('currency')}
      ${renderCurrencySelect(this.currencies, this.currency, (currency) => (this.currency = currency))}</label>`}</div>`;
  }

  /** @param {NonNullable<House['drawing']>} drawing */
  renderPrices(drawing) {
    const places = placesIn(drawing);
    const sold = drawing.categories.filter(({ key }) => places.has(key));
    const named = sold.map(({ name }) => name.match(PRICE)?.[1]);
    const listed = new Map(this.house?.prices?.map(({ category, amount }) => [category, amount.replace(/\.\d$/, '$&0')]));
    const amounts = named.every(Boolean) ? named : sold.map(({ key }) => listed.get(key));
    return html`${this.renderPricesHeading()}
      ${this.free ? nothing : html`<div class="prices">${sold.map((category, at) => this.renderPrice(category, places.get(category.key) ?? 0, amounts[at]))}</div>`}`;
  }

  /**
   * @param {Category} category
   * @param {number} places
   * @param {string | undefined} amount
   */
  renderPrice({ key, name, color }, places, amount) {
    return html`<label class="price"><span><i .style=${`background:${color || 'var(--muted)'}`} aria-hidden="true"></i>${name}
        <small>${text('places', { count: places })}</small></span>
      <span class="amount"><input inputmode="decimal" autocomplete="off" data-category=${key} aria-label=${text('priceOf', { name })} value=${amount ?? ''}><span>${this.currency}</span></span></label>`;
  }
}

customElements.define('start-sale', StartSale);
