// @ts-check
import { css, html, nothing } from 'lit';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { text } from './setup-words.js';
import { linked } from './text-link.js';

const PATH = '/v1/payment-methods';
const DASHBOARD = 'https://dashboard.stripe.com/settings/payment_methods';
/** The node needs a moment to check new keys and to register a new domain. */
const RELOAD_MILLIS = 3000;
/** The usual texts for these errors are about refunds. */
const PROVIDER_ERRORS = ['PROVIDER_SILENT', 'PROVIDER_REFUSES', 'NO_PAYMENT_PROVIDER'];

/**
 * @typedef {{
 *   method: string, name: string, currencies: string[], refundDays?: number, enabled: boolean, offered: boolean, available?: boolean, detail?: string,
 * }} Method
 * @typedef {{host: string, status: string, detail: string}} WalletDomain
 * @typedef {{supported: boolean, methods: Method[], error?: string, walletDomain?: WalletDomain}} MethodSettings
 */

/** The owner's choice of payment methods beside cards, and the status of the wallets. */
export class SetupMethods extends OfficePart {
  static properties = { connection: {}, settings: { state: true } };

  static styles = [office, css`
    ul { display: grid; gap: 12px; margin: 0; padding: 0; list-style: none; }
    li .hint { margin: 2px 0 0 27px; }
    li input { margin: 0; }
    .notice small { color: var(--muted); overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    /** Changes with the keys and the address. Each load calls Stripe, so this card does not poll. */
    this.connection = '';
    /** @type {MethodSettings | null} */
    this.settings = null;
  }

  /** @param {import('lit').PropertyValues} changed */
  updated(changed) {
    if (changed.has('connection')) {
      this.load();
      if (changed.get('connection')) {
        setTimeout(() => this.isConnected && this.load(), RELOAD_MILLIS);
      }
    }
  }

  load() {
    return this.latest(() => this.desk.get(PATH), (/** @type {MethodSettings} */ settings) => (this.settings = settings));
  }

  /** @param {Event} submit */
  save(submit) {
    submit.preventDefault();
    const methods = new FormData(/** @type {HTMLFormElement} */ (submit.target)).getAll('method');
    return this.attempt(async () => {
      const saved = await this.desk.put(PATH, { methods });
      // Supersedes a load that is still under way.
      await this.latest(() => saved, () => (this.settings = saved));
      this.say(text('saved'));
    });
  }

  /** @param {{code?: string}} error */
  refused(error) {
    if (PROVIDER_ERRORS.includes(error.code ?? '')) {
      this.say(text('methods.unchecked'), 'warn');
      this.load();
    } else {
      super.refused(error);
    }
  }

  render() {
    const { settings } = this;
    return html`<form class="card stack work" id="methods" @submit=${this.save}><h2>${text('methods.title')}</h2>
      ${settings?.supported ? this.renderChoice(settings) : html`<p class="hint">${settings ? text('methods.needStripe') : text('methods.loading')}</p>`}</form>`;
  }

  /** @param {MethodSettings} settings */
  renderChoice({ methods, error, walletDomain }) {
    return html`<p class="hint">${linked(text('methods.hint'), DASHBOARD)}</p>
      <ul>${methods.map((method) => this.renderMethod(method))}</ul>
      ${this.renderWallets(walletDomain)}
      ${error ? html`<p class="notice warn" id="methods-error" role="status">${text('methods.unchecked')} <small lang="en">${error}</small></p>` : nothing}
      <div class="line"><button class="go" id="save-methods" ?disabled=${this.busy}>${text('save')}</button>
        <button type="button" id="check-methods" ?disabled=${this.busy} @click=${() => this.attempt(() => this.load())}>${text('methods.check')}</button></div>`;
  }

  /** @param {Method} method */
  renderMethod({ method, name, currencies, refundDays, enabled, offered, available, detail }) {
    const facts = [currencies.join(', ') || text('methods.allCurrencies'), refundDays && text('methods.refunds', { days: String(refundDays) })];
    const status = available === false ? text('methods.unavailable') : enabled && !offered ? text('methods.suspended') : '';
    return html`<li><div class="line ends"><label class="check"><input type="checkbox" name="method" id="method-${method}" value=${method}
        aria-describedby="about-${method}" .checked=${enabled} ?disabled=${!enabled && available === false}> ${name}</label>
      ${status ? pill({ word: status, sign: enabled ? '!' : '○', tone: enabled ? 'warn' : 'quiet' }) : nothing}</div>
      <p class="hint" id="about-${method}">${facts.filter(Boolean).join(' · ')}${detail ? html`<br><span lang="en">${detail}</span>` : nothing}</p></li>`;
  }

  /** @param {WalletDomain | undefined} domain */
  renderWallets(domain) {
    if (!domain) {
      return html`<p class="notice" id="wallets">${text('methods.needAddress')}</p>`;
    }
    const { host, status, detail } = domain;
    return html`<p class="notice ${status === 'active' ? 'good' : 'warn'}" id="wallets" role="status">${text(`wallets.${status}`, { host })}
      ${detail ? html`<small lang="en">${detail}</small>` : nothing}</p>`;
  }
}

customElements.define('setup-methods', SetupMethods);
