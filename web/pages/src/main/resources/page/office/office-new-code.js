// @ts-check
import { css, html, nothing } from 'lit';
import './office-list-file.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { toInstant } from './office-time.js';
import { minorUnits } from './office-words.js';
import { randomKey } from './shop-desk.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');
const listText = textsOf('lists');

/** @typedef {{key: string, name: string, needsCode?: boolean}} TicketType */

/** Where an organiser makes a code for many or a list of codes for one order each, or brings codes that people have. */
export class OfficeNewCode extends OfficePart {
  static properties = {
    event: {},
    zone: {},
    prices: { attribute: false },
    kind: { state: true },
    brought: { state: true },
    off: { state: true },
    fault: { state: true },
  };

  static styles = [office, css`
    fieldset { display: flex; flex-wrap: wrap; gap: 10px 20px; margin: 0; padding: 0; border: 0; min-width: 0; }
    legend { padding: 0 0 8px; font-size: 13px; font-weight: 560; color: var(--muted); }
    .typed { text-transform: uppercase; }
  `];

  constructor() {
    super();
    this.event = '';
    this.zone = '';
    /** @type {any} */
    this.prices = null;
    /** @type {'one' | 'many' | 'own'} */
    this.kind = 'one';
    /** What the node has found in a spreadsheet. @type {{codes: number} | null} */
    this.brought = null;
    this.off = '';
    this.fault = '';
    /** The list that is being made: who asks twice gets the same codes. */
    this.list = randomKey();
  }

  get many() {
    return this.kind !== 'one';
  }

  /** @param {string} name */
  typed(name) {
    const field = /** @type {HTMLInputElement | null} */ (this.renderRoot.querySelector(`#${name}`));
    return field?.value.trim() || undefined;
  }

  /** @param {string} name */
  numbered(name) {
    const typed = this.typed(name);
    return typed === undefined ? undefined : Number(typed);
  }

  /** @param {string} name */
  checked(name) {
    const keys = [.../** @type {NodeListOf<HTMLInputElement>} */ (this.renderRoot.querySelectorAll(`[name=${name}]:checked`))]
      .map(({ value }) => value);
    return keys.length > 0 ? keys : undefined;
  }

  terms() {
    return {
      opens: this.checked('opens'),
      percent: this.off === 'percent' ? this.numbered('percent') : undefined,
      amount: this.off === 'amount' ? minorUnits(this.typed('amount') ?? '', this.prices.currencyDigits) : undefined,
      ticketTypes: this.off ? this.checked('cheaper') : undefined,
      mostOrders: this.numbered('most-orders'),
      mostTickets: this.numbered('most-tickets'),
      from: toInstant(this.typed('code-from') ?? '', this.zone) ?? undefined,
      until: toInstant(this.typed('code-until') ?? '', this.zone) ?? undefined,
    };
  }

  /** @param {Event} event */
  async make(event) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const terms = this.terms();
    this.fault = Number.isNaN(terms.amount) ? text('codes.noAmount')
      : !terms.opens && !this.off ? text('codes.doesNothing')
      : this.kind === 'own' && !this.brought ? listText('noFile') : '';
    if (this.fault) {
      return;
    }
    await this.attempt(async () => {
      const code = this.typed('code')?.toUpperCase() ?? '';
      const count = this.numbered('count') ?? 0;
      let made = this.many
        ? await this.desk.put(eventPath(this.event, 'code-lists', this.list), { name: this.typed('name'), codes: count, terms })
        : await this.desk.put(eventPath(this.event, 'codes', code), terms);
      /** @type {import('./office-list-file.js').OfficeListFile | null} */
      const file = this.renderRoot.querySelector('office-list-file');
      const own = await file?.send();
      if (own) {
        made = await this.desk.get(eventPath(this.event, 'codes'));
        await file?.take(null);
      }
      this.list = randomKey();
      this.tell('made', made);
      this.say(own ? listText('codesTaken', { count: own.codes }) : this.many ? text('codes.listMade', { count }) : text('codes.made', { code }));
      form.reset();
      this.off = '';
    });
  }

  render() {
    /** @type {TicketType[]} */
    const types = this.prices?.ticketTypes ?? [];
    const hidden = types.filter(({ needsCode }) => needsCode);
    return html`<form class="card stack work" @submit=${this.make}><h2>${text('codes.new')}</h2>
      <fieldset><legend class="unseen">${text('codes.kind')}</legend>
        ${this.renderKind('one', text('codes.one'))}${this.renderKind('many', text('codes.many'))}${this.renderKind('own', listText('ownCodes'))}</fieldset>
      <div class="fields">${this.many ? html`
        <label>${text('codes.name')} <small>${text('codes.nameHint')}</small><input id="name" required maxlength="128" autocomplete="off"></label>
        ${this.kind === 'own' ? nothing : html`<label>${text('codes.howMany')} <input id="count" type="number" required min="1" max="10000" value="100"></label>`}` : html`
        <label>${text('codes.code')} <small>${text('codes.codeHint')}</small><input id="code" class="typed" required minlength="4" maxlength="64" autocomplete="off" spellcheck="false"></label>`}</div>
      ${this.kind === 'own' ? html`<p class="hint">${listText('codesHint')}</p>
        <office-list-file .desk=${this.desk} method="PUT" .path=${eventPath(this.event, 'code-lists', this.list, 'import')}
          @list-checked=${(/** @type {CustomEvent} */ { detail }) => Object.assign(this, { brought: detail, fault: '' })}></office-list-file>
        ${this.brought ? html`<p id="found"><b>${text('codes.count', { count: this.brought.codes })}</b></p>` : nothing}` : nothing}
      ${hidden.length > 0 ? renderTypes('opens', text('codes.opensTypes'), hidden) : html`<p class="hint">${text('codes.noneHidden')}</p>`}
      ${this.prices?.currency ? this.renderOff(types) : nothing}
      <div class="fields">
        <label>${text(this.many ? 'codes.ordersEach' : 'codes.mostOrders')} <small>${text(this.many ? 'codes.emptyOne' : 'codes.emptyAny')}</small><input id="most-orders" type="number" min="1" max="1000000"></label>
        <label>${text('codes.mostTickets')} <small>${text('codes.emptyAny')}</small><input id="most-tickets" type="number" min="1" max="1000"></label>
        <label>${text('codes.begins')} <input id="code-from" type="datetime-local"></label>
        <label>${text('codes.ends')} <input id="code-until" type="datetime-local"></label></div>
      ${this.fault ? html`<p class="notice warn" role="alert">${this.fault}</p>` : nothing}
      <div><button class="go" id="make" ?disabled=${this.busy}>${this.kind === 'own' ? listText('takeCodes') : text(this.many ? 'codes.makeMany' : 'codes.make')}</button></div></form>`;
  }

  /** @param {'one' | 'many' | 'own'} kind @param {string} label */
  renderKind(kind, label) {
    return html`<label class="check"><input type="radio" name="kind" id=${kind} ?checked=${this.kind === kind}
      @change=${() => Object.assign(this, { kind, brought: null })}> ${label}</label>`;
  }

  /** @param {TicketType[]} types */
  renderOff(types) {
    return html`<div class="fields">
        <label>${text('codes.takesOff')} <select id="off" @change=${(/** @type {any} */ { target }) => (this.off = target.value)}>
          <option value="" .selected=${this.off === ''}>${text('codes.nothingOff')}</option>
          <option value="percent" .selected=${this.off === 'percent'}>${text('codes.percent')}</option>
          <option value="amount" .selected=${this.off === 'amount'}>${text('codes.amount')}</option></select></label>
        ${this.off === 'percent' ? html`<label>${text('codes.percent')} <input id="percent" type="number" required min="1" max="100"></label>` : nothing}
        ${this.off === 'amount' ? html`<label>${text('codes.amount')} <small>${this.prices.currency}</small><input id="amount" required inputmode="decimal" autocomplete="off"></label>` : nothing}</div>
      ${this.off && types.length > 1 ? renderTypes('cheaper', text('codes.cheaperTypes'), types) : nothing}`;
  }
}

/** @param {string} name @param {string} legend @param {TicketType[]} types */
function renderTypes(name, legend, types) {
  return html`<fieldset><legend>${legend}</legend>${types.map((type) => html`
    <label class="check"><input type="checkbox" name=${name} value=${type.key}> ${type.name}</label>`)}</fieldset>`;
}

customElements.define('office-new-code', OfficeNewCode);
