// @ts-check
import { css, html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { timeAt } from './formats.js';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import './setup-failed-mails.js';
import './setup-mail.js';
import './setup-methods.js';
import { mailsWait, renderSet, text } from './setup-words.js';
import { linked } from './text-link.js';

const PATH = '/v1/connections';
const EVERY_MILLIS = 2000;
const TERMS = 'https://letsencrypt.org/repository/';
const DEFAULT_RATE_LIMIT = 25;

/**
 * @typedef {{setBy: string, address: string, certificate: string, validUntil?: string, fault?: string, detail?: string}} Address
 * @typedef {{mail: import('./setup-mail.js').Mail, cards: {setBy: string, publishable?: string, script?: string, rateLimit?: number}, address: Address, real: boolean}} Connections
 */

/** What a real sale needs of the world: an address, card keys, and a mail server. */
export class SetupConnections extends OfficePart {
  static properties = { state: { state: true } };

  static styles = [office, css`
    code { user-select: all; }
    .notice small { color: var(--muted); overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    /** @type {Connections | null} */
    this.state = null;
    this.changes = 0;
    /** Secrets that were saved leave their fields. */
    this.cardsSaved = 0;
    this.addEventListener('connected', (event) => this.take(/** @type {CustomEvent} */ (event).detail));
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, async () => {
      const { changes } = this;
      const state = await this.desk.get(PATH);
      this.state = changes === this.changes ? state : this.state;
    });
  }

  /** @param {Connections} state */
  take(state) {
    this.changes += 1;
    this.state = state;
  }

  /**
   * @param {Event} submit
   * @param {string} what
   * @param {(form: FormData) => object} body
   */
  save(submit, what, body) {
    submit.preventDefault();
    const form = /** @type {HTMLFormElement} */ (submit.target);
    return this.attempt(async () => {
      this.take(await this.desk.put(`${PATH}/${what}`, body(new FormData(form))));
      this.cardsSaved += what === 'cards' ? 1 : 0;
      this.say(text('saved'));
    });
  }

  render() {
    const { state } = this;
    if (!state) {
      return nothing;
    }
    const live = this.desk.session.mode === 'live';
    return html`<div class="stack"><h1>${text('connections')}</h1>
      ${state.real && !live ? html`<p class="notice">${text('realElsewhere')}</p>` : nothing}
      ${mailsWait(state) ? html`<p class="notice warn" id="mails-wait" role="status">${text('mailsWait')}</p>` : nothing}
      <div class="columns"><div class="stack">${this.renderAddress(state.address)} ${this.renderCards(state, live)}
        <setup-methods .desk=${this.desk} .connection=${[state.cards.publishable, this.cardsSaved, state.address.address].join()}></setup-methods></div>
        <setup-mail .desk=${this.desk} .mail=${state.mail}></setup-mail></div>
      ${state.mail.account ? html`<setup-failed-mails .desk=${this.desk}></setup-failed-mails>` : nothing}
      <div class="card line ends"><span class="hint">${text('thenSell')}</span><a class="button go" id="to-events" href="#/">${text('toEvents')} <span aria-hidden="true">→</span></a></div></div>`;
  }

  /** @param {Address} address */
  renderAddress({ setBy, address, certificate, validUntil, fault, detail }) {
    const possible = certificate !== 'forbidden';
    const fixed = setBy === 'configuration';
    const sign = fault ? { word: text('noCertificate'), sign: '!', tone: 'warn' } : certificate === 'asked' ? { word: text('asking'), sign: '◷', tone: 'quiet' } : null;
    return html`<form class="card stack work" id="address" @submit=${(/** @type {Event} */ submit) => this.save(submit, 'address', (form) => ({
      address: form.get('address'), certificate: fixed ? certificate !== 'unwanted' : form.has('certificate'),
    }))}>
      <div class="line ends"><h2>${text('address')}</h2>${sign ? pill(sign) : renderSet(setBy)}</div>
      <label>${text('addressField')} <input name="address" id="site" required maxlength="254" inputmode="url" autocomplete="off" spellcheck="false" ?readonly=${fixed}
        placeholder="tickets.example.org" .value=${['asked', 'valid'].includes(certificate) ? new URL(address).hostname : address}></label>
      ${possible && !fixed ? html`<label class="check"><input type="checkbox" name="certificate" id="certificate" ?checked=${certificate !== 'unwanted' || !address}> ${text('certificate')}</label>
        <p class="hint">${linked(text('certificateHint'), TERMS)}</p>` : nothing}
      ${validUntil ? html`<p class="notice good" id="secure"><span>${linked(text('secure', { address: new URL(address).host, time: timeAt(validUntil, ownZone(), { dateStyle: 'long' }) }), `${address}/admin`)}</span></p>` : nothing}
      ${fault ? html`<p class="notice warn" id="no-certificate" role="status">${text(`fault.${fault}`)} <small lang="en">${detail}</small></p>` : nothing}
      ${fixed && !fault ? nothing : html`<div><button class="go" id="save-address" ?disabled=${this.busy}>${fault ? text('tryAgain') : text('save')}</button></div>`}</form>`;
  }

  /**
   * @param {Connections} state
   * @param {boolean} live
   */
  renderCards({ cards: { setBy, publishable, rateLimit }, address }, live) {
    const kind = live ? 'live' : 'test';
    const secret = (/** @type {string} */ name, /** @type {string} */ begins) => keyed(this.cardsSaved, html`<input name=${name} id=${name} type="password" ?required=${name === 'secret'}
      maxlength="254" autocomplete="off" placeholder="${begins}…">`);
    return html`<form class="card stack work" id="cards" @submit=${(/** @type {Event} */ submit) => this.save(submit, 'cards', (form) => ({
      ...Object.fromEntries(form), webhook: form.get('webhook') || undefined, rateLimit: Number(form.get('rateLimit')) || DEFAULT_RATE_LIMIT,
    }))}>
      <div class="line ends"><h2>${text('cards')}</h2>${renderSet(setBy)}</div>
      ${setBy === 'configuration' ? nothing : html`<p class="hint">${live ? text('cardsHint') : text('cardsInTrial')} ${setBy === 'owner' ? text('cardsKept') : ''}</p>
        <div class="fields"><label>${text('publishable')} <input name="publishable" id="publishable" required maxlength="254" autocomplete="off" spellcheck="false"
            placeholder="pk_${kind}_…" .value=${publishable ?? ''}></label>
          <label>${text('secret')} ${secret('secret', `sk_${kind}_`)}</label></div>
        <label>${text('webhook')} <small>${text('webhookHint')} <code>${address.address || location.origin}/v1/payments/webhook</code></small>${secret('webhook', 'whsec_')}</label>
        <label>${text('rateLimit')} <small>${text('rateLimitHint')}</small><input name="rateLimit" id="rate-limit" type="number" min="1" max="10000" placeholder=${DEFAULT_RATE_LIMIT}
          .value=${String(rateLimit ?? '')}></label>`}
      <div class="line">${setBy === 'configuration' ? nothing : html`<button class="go" id="save-cards" ?disabled=${this.busy}>${text('save')}</button>`}
        ${publishable ? html`<a class="button" id="try-cards" href="/admin/cards?${kind}">${text('tryCards')}</a>` : nothing}</div></form>`;
  }
}

customElements.define('setup-connections', SetupConnections);
