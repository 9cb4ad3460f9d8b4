// @ts-check
import { css, html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { saveForDates } from './run-scope.js';
import { feeRateOf, rateOf } from './tax-math.js';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./tax-math.js').Taxes} Taxes
 * @typedef {import('./tax-math.js').Rate} Rate
 */

const text = textsOf('money');

/** The place of the fees among the ticket types, whose keys are never empty. */
const FEES = '';

/** Which tax is in an event's prices: a rate for each ticket type, and one for the booking fees. */
export class OfficeTaxes extends OfficePart {
  static properties = {
    event: {},
    types: { attribute: false },
    taxes: { attribute: false },
    onTop: { state: true },
    free: { state: true },
  };

  static styles = [office, css`
    fieldset { margin: 0; padding: 0; border: 0; }
    td input { min-width: 90px; }
    td:nth-child(2) { width: 130px; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {{key: string, name: string}[]} */
    this.types = [];
    /** @type {Taxes | null} as they are kept; null when nobody has told any */
    this.taxes = null;
    this.onTop = false;
    /** The types of which nothing is due, as far as that was typed. */
    this.free = new Set();
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('taxes')) {
      const { taxes } = this;
      this.onTop = taxes?.included === false;
      this.free = new Set(this.rows().filter(({ rate }) => Number(rate?.percent) === 0 && rate).map(({ key }) => key));
    }
  }

  /** @returns {{key: string, name: string, rate?: Rate}[]} */
  rows() {
    const { taxes, types } = this;
    return [
      ...types.map(({ key, name }) => ({ key, name, rate: taxes ? rateOf(taxes, key) : undefined })),
      { key: FEES, name: text('taxes.fees'), rate: taxes ? feeRateOf(taxes) : undefined },
    ];
  }

  /**
   * @param {string} key
   * @param {string} typed
   */
  type(key, typed) {
    const free = new Set(this.free);
    free[/^0+([.,]0*)?$/.test(typed.trim()) ? 'add' : 'delete'](key);
    this.free = free;
  }

  /** @param {SubmitEvent} submit */
  save(submit) {
    submit.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    const said = (/** @type {string} */ name) => String(form.get(name) ?? '').trim();
    /** @type {(key: string) => Rate} */
    const rate = (key) => ({ percent: said(`percent ${key}`).replace(',', '.'), ...(said(`reason ${key}`) && { reason: said(`reason ${key}`) }) });
    const [first, ...others] = this.types;
    const body = {
      included: !this.onTop,
      ...(said('name') && { name: said('name') }),
      tickets: rate(first.key),
      fees: rate(FEES),
      ticketTypes: others.map(({ key }) => ({ ticketType: key, ...rate(key) })),
    };
    return this.attempt(() => saveForDates(this, 'taxes', async () => {
      const kept = await this.desk.put(eventPath(this.event, 'taxes'), body);
      this.tell('taxes', kept.taxes);
      this.say(text(this.onTop ? 'taxes.keptOnTop' : 'taxes.kept'));
    }));
  }

  render() {
    const { onTop, taxes } = this;
    return html`<form class="card stack work" @submit=${this.save}><div><h2>${text('taxes.title')}</h2><p class="hint">${text('taxes.hint')}</p></div>
      <fieldset class="stack tight"><legend class="unseen">${text('taxes.title')}</legend>
        <label class="check"><input type="radio" name="on-top" id="tax-included" .checked=${!onTop} @change=${() => (this.onTop = false)}> ${text('taxes.included')}</label>
        <label class="check"><input type="radio" name="on-top" id="tax-on-top" .checked=${onTop} @change=${() => (this.onTop = true)}> ${text('taxes.onTop')}</label></fieldset>
      <div class="scroll"><table><thead><tr><th>${text('taxes.of')}</th><th>${text('taxes.percent')}</th>${this.free.size > 0 ? html`<th>${text('taxes.reason')}</th>` : html`<td></td>`}</tr></thead>
        <tbody>${repeat(this.rows(), ({ key }) => key, ({ key, name, rate }) => html`<tr><th scope="row">${name}</th>
          <td><input name="percent ${key}" required pattern="[0-9]{1,2}([.,][0-9]{1,3})?" inputmode="decimal" autocomplete="off"
            aria-label="${name}, ${text('taxes.percent')}" .value=${rate?.percent ?? ''} @input=${(/** @type {any} */ event) => this.type(key, event.target.value)}></td>
          <td>${this.free.has(key) ? html`<input name="reason ${key}" required maxlength="200" aria-label="${name}, ${text('taxes.reason')}"
            placeholder=${text('taxes.reasonHint')} .value=${rate?.reason ?? ''}>` : nothing}</td></tr>`)}</tbody></table></div>
      <div class="fields"><label>${text('taxes.name')} <small>${text('taxes.nameHint')}</small><input name="name" maxlength="40" autocomplete="off" .value=${taxes?.name ?? ''}></label></div>
      <button hidden></button></form>`;
  }
}

customElements.define('office-taxes', OfficeTaxes);
