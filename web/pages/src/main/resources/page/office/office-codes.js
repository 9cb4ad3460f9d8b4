// @ts-check
import { css, html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import './office-new-code.js';
import { eventPath } from './office-desk.js';
import { codeDifference } from './office-list-file.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { money, number, when } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');
const listText = textsOf('lists');

const EVERY_MILLIS = 10_000;

/**
 * @typedef {{opens?: string[], percent?: number, amount?: number, ticketTypes?: string[], mostOrders?: number, mostTickets?: number, from?: string, until?: string}} Terms
 * @typedef {{code: string, terms: Terms, ended: boolean, orders: number, saved: number, url: string}} Code
 * @typedef {{list: string, name: string, codes: number, own: boolean, terms: Terms, ended: boolean, used: number, orders: number, saved: number}} CodeList
 * @typedef {{items: Code[], lists: CodeList[], currency: string, currencyDigits: number}} Codes
 */

/** An event's codes for members, press and friends: what they do, how often they were used, and what they saved. */
export class OfficeCodes extends OfficePart {
  static properties = {
    event: {},
    zone: {},
    prices: { attribute: false },
    codes: { state: true },
    failure: { state: true },
    replaced: { state: true },
    brought: { state: true },
  };

  static styles = [office, css`
    td small { display: block; color: var(--muted); font-size: 12.5px; }
    .gone { color: var(--muted); }
    .acts { display: flex; flex-wrap: wrap; gap: 6px; justify-content: end; }
  `];

  constructor() {
    super();
    this.event = '';
    this.zone = '';
    /** @type {any} */
    this.prices = null;
    /** @type {Codes | null} */
    this.codes = null;
    /** Why who is logged in sees no codes; empty when they may. */
    this.failure = '';
    /** The list whose codes somebody is bringing anew. @type {CodeList | null} */
    this.replaced = null;
    /** @type {{codes: number, added: number, changed: number, removed: number} | null} */
    this.brought = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  async load() {
    if (this.failure) {
      return;
    }
    const ask = () => this.desk.get(eventPath(this.event, 'codes')).catch((/** @type {any} */ error) => {
      if (error.status !== 403) {
        throw error;
      }
      this.failure = error.message;
      return null;
    });
    await this.latest(ask, (/** @type {Codes | null} */ codes) => (this.codes = codes));
  }

  /** @param {string[]} path @param {string} said */
  end(path, said) {
    return this.attempt(async () => {
      this.codes = await this.desk.delete(eventPath(this.event, ...path));
      this.say(said);
    });
  }

  /** @param {string[]} path @param {unknown} body @param {string} said */
  renew(path, body, said) {
    return this.attempt(async () => {
      this.codes = await this.desk.put(eventPath(this.event, ...path), body);
      this.say(said);
    });
  }

  replace() {
    return this.attempt(async () => {
      const { codes } = await /** @type {any} */ (this.renderRoot.querySelector('office-list-file')).send();
      Object.assign(this, { replaced: null, brought: null });
      this.say(listText('codesTaken', { count: codes }));
      await this.load();
    });
  }

  /** @param {string} url */
  async copy(url) {
    // Pages that came unencrypted have no clipboard: there the link is shown.
    const copied = await navigator.clipboard?.writeText(url).then(() => true, () => false);
    this.say(copied ? text('codes.copied') : url, 'good');
  }

  /** @param {Terms} terms */
  says(terms) {
    const { currency = '', currencyDigits = 0 } = this.codes ?? {};
    const names = (/** @type {string[]} */ keys) => keys.map((key) => this.prices?.ticketTypes
      .find((/** @type {{key: string}} */ type) => type.key === key)?.name ?? key).join(', ');
    const { opens = [], percent, amount, ticketTypes = [], mostTickets, from, until } = terms;
    return [
      opens.length > 0 && text('codes.opens', { types: names(opens) }),
      percent && text('codes.percentOff', { percent: number(percent) }),
      amount && text('codes.amountOff', { price: money(amount, currency, currencyDigits) }),
      ticketTypes.length > 0 && text('codes.onlyFor', { types: names(ticketTypes) }),
      mostTickets && text('codes.atMost', { count: mostTickets }),
      from && text('codes.from', { time: when(from, this.zone) }),
      until && text('codes.until', { time: when(until, this.zone) }),
    ].filter(Boolean).join(' · ');
  }

  render() {
    const { codes, failure } = this;
    if (failure) {
      return html`<p class="notice warn">${failure}</p>`;
    }
    if (!codes) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    const price = (/** @type {number} */ saved) => money(saved, codes.currency, codes.currencyDigits);
    return html`<div class="stack"><section class="card stack"><h2>${text('codes.title')}</h2><p class="hint">${text('codes.hint')}</p>
        ${codes.items.length + codes.lists.length === 0 ? html`<p>${text('codes.none')}</p>` : html`
        <div class="scroll" tabindex="0" role="region" aria-label=${text('codes.title')}><table id="codes">
          <thead><tr><th>${text('codes.code')}</th><th>${text('codes.does')}</th><th class="number">${text('codes.uses')}</th><th class="number">${text('codes.saved')}</th><th></th></tr></thead>
          <tbody>${codes.items.map((code) => this.renderCode(code, price))} ${codes.lists.map((list) => this.renderList(list, price))}</tbody></table></div>`}</section>
      ${this.replaced ? keyed(this.replaced.list, this.renderReplacement(this.replaced)) : nothing}
      <office-new-code .desk=${this.desk} .event=${this.event} .zone=${this.zone} .prices=${this.prices}
        @made=${(/** @type {CustomEvent<Codes>} */ { detail }) => (this.codes = detail)}></office-new-code></div>`;
  }

  /** @param {CodeList} about */
  renderReplacement({ list, name }) {
    return html`<section class="card stack"><h2>${listText('replaceOf', { name })}</h2><p class="hint">${listText('replaceHint')}</p>
      <office-list-file .desk=${this.desk} method="PUT" .path=${eventPath(this.event, 'code-lists', list, 'import')}
        @list-checked=${(/** @type {CustomEvent} */ { detail }) => (this.brought = detail)}></office-list-file>
      ${this.brought ? html`<p><b>${text('codes.count', { count: this.brought.codes })}.</b> ${codeDifference(this.brought)}</p>` : nothing}
      <div class="line"><button class="go" id="replace" ?disabled=${this.busy || !this.brought} @click=${this.replace}>${listText('takeCodes')}</button>
        <button class="plain" @click=${() => (this.replaced = null)}>${listText('keep')}</button></div></section>`;
  }

  /** @param {Code} code @param {(saved: number) => string} price */
  renderCode({ code, terms, ended, orders, saved, url }, price) {
    return html`<tr class=${ended ? 'gone' : ''}><td><code>${code}</code>${ended ? html`<small>${text('codes.ended')}</small>` : nothing}</td>
      <td>${this.says(terms)}</td>
      <td class="number">${terms.mostOrders ? text('codes.of', { used: number(orders), most: number(terms.mostOrders) }) : number(orders)}</td>
      <td class="number">${price(saved)}</td>
      <td><div class="acts">${ended
        ? html`<button class="plain small" ?disabled=${this.busy} @click=${() => this.renew(['codes', code], terms, text('codes.validAgain', { code }))}>${text('codes.renew')}</button>`
        : html`<button class="plain small" aria-label=${text('codes.copyOf', { code })} @click=${() => this.copy(url)}>${text('codes.copy')}</button>
          <button class="plain small" aria-label=${text('codes.endOf', { code })} ?disabled=${this.busy}
            @click=${() => this.end(['codes', code], text('codes.hasEnded', { code }))}>${text('codes.end')}</button>`}</div></td></tr>`;
  }

  /** @param {CodeList} about @param {(saved: number) => string} price */
  renderList(about, price) {
    const { list, name, codes, own, terms, ended, used, saved } = about;
    const file = (/** @type {string} */ ending) => `${eventPath(this.event, 'code-lists', list)}/codes.${ending}`;
    return html`<tr class=${ended ? 'gone' : ''}><td>${name}<small>${text('codes.count', { count: codes })}${ended ? ` · ${text('codes.ended')}` : ''}</small></td>
      <td>${this.says(terms)}</td>
      <td class="number">${text('codes.of', { used: number(used), most: number(codes) })}</td>
      <td class="number">${price(saved)}</td>
      <td><div class="acts"><a class="button small" href=${file('xlsx')} download="${this.event}-${list}.xlsx" aria-label="${name}, XLSX">XLSX</a>
        <a class="button small" href=${file('csv')} download="${this.event}-${list}.csv" aria-label="${name}, CSV">CSV</a>
        ${own ? html`<button class="plain small" aria-label=${listText('replaceOf', { name })}
          @click=${() => Object.assign(this, { replaced: about, brought: null })}>${listText('replace')}</button>` : nothing}
        ${ended
          ? html`<button class="plain small" ?disabled=${this.busy}
              @click=${() => this.renew(['code-lists', list], { name, codes: own ? 0 : codes, terms }, text('codes.validAgain', { code: name }))}>${text('codes.renew')}</button>`
          : html`<button class="plain small" aria-label=${text('codes.endOf', { code: name })} ?disabled=${this.busy}
              @click=${() => this.end(['code-lists', list], text('codes.hasEnded', { code: name }))}>${text('codes.end')}</button>`}</div></td></tr>`;
  }
}

customElements.define('office-codes', OfficeCodes);
