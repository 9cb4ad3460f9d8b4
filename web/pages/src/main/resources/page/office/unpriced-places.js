// @ts-check
import { css, html, nothing } from 'lit';
import { listed } from './formats.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** Names the categories whose places nobody can buy, because they have no price while others have one. */
export class UnpricedPlaces extends OfficePart {
  static properties = { event: {}, chartVersion: { attribute: false }, prices: { attribute: false }, categories: { state: true } };

  static styles = [office, css`
    :host { display: contents; }
    .notice { margin-bottom: 16px; }
  `];

  constructor() {
    super();
    this.event = '';
    this.chartVersion = 0;
    /** @type {import('./price-list.js').PriceDocument | null} */
    this.prices = null;
    /** @type {import('./price-form.js').Category[]} those that have places */
    this.categories = [];
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('event') || changed.has('chartVersion')) {
      // The page around it reports a node that does not respond.
      this.latest(() => this.desk.get(eventPath(this.event, 'chart')).catch(() => ({ categories: [], category: [] })), (/** @type {any} */ chart) => {
        const used = new Set(chart.category);
        this.categories = chart.categories.filter((/** @type {unknown} */ _, /** @type {number} */ at) => used.has(at));
      });
    }
  }

  render() {
    const priced = new Set(this.prices?.prices.map(({ category }) => category));
    const names = this.categories.filter(({ key }) => !priced.has(key)).map(({ key, label }) => label || key);
    return priced.size === 0 || names.length === 0 ? nothing : html`<p class="notice warn" id="unpriced"><span>${text('unpricedPlaces', { categories: listed(names) })}
      <a href=${eventPlace(this.event, 'prices')}>${text('mend.price')}</a></span></p>`;
  }
}

customElements.define('unpriced-places', UnpricedPlaces);
