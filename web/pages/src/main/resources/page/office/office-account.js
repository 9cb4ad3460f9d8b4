// @ts-check
import { css, html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { renderNewPassword, renderQrCode, renderRecoveryCodes, staffStyle, submitted } from './staff-parts.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{name: string, mail: string, role: string, totp: boolean, totpLost: boolean, recoveryCodes: number}} Account
 * @typedef {{secret: string, picture: string, size: number}} TotpSecret
 */

const text = textsOf('staff');

/** The account of the person who is logged in: password, second factor and recovery codes. */
export class OfficeAccount extends OfficePart {
  static properties = { account: { state: true }, secret: { state: true }, codes: { state: true } };

  static styles = [office, staffStyle, css`:host { max-width: 640px; margin: 0 auto; }`];

  constructor() {
    super();
    /** @type {Account | null} */
    this.account = null;
    /** @type {TotpSecret | null} */
    this.secret = null;
    /** @type {string[] | null} */
    this.codes = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get('/admin/account'), (/** @type {Account} */ account) => (this.account = account));
  }

  /** @param {SubmitEvent} submit */
  change(submit) {
    const { value: action } = /** @type {HTMLButtonElement} */ (submit.submitter);
    const body = { ...submitted(submit), action };
    return this.attempt(async () => {
      const { account, totpSecret = null, recoveryCodes = null } = await this.desk.post('/admin/account', body);
      Object.assign(this, { account, secret: totpSecret, codes: recoveryCodes });
      if (action === 'change-password') {
        this.desk.end(text('passwordChanged'));
      }
    });
  }

  render() {
    const { account, secret, codes } = this;
    return account === null ? nothing : html`<div class="stack"><div><h1>${account.name}</h1><p class="hint">${account.mail} · ${text(`roles.${account.role}`)}</p></div>
      <div role="status">${codes ? html`<section class="card stack">${renderRecoveryCodes(codes)}</section>` : nothing}</div>
      ${keyed(codes ?? account.totp, html`<form class="card stack" id="second-factor" @submit=${this.change}><h2>${text('totp')}</h2>
        <p id="totp-state" class=${account.totpLost ? 'notice warn' : nothing}>${text(account.totpLost ? 'totpLostAccount' : account.totp ? 'totpOn' : 'totpOff')}
          ${text('codesLeft', { count: account.recoveryCodes })}</p>
        ${renderPassword()}${secret ? renderEnrolment(secret) : nothing}
        <div class="line">${this.renderActions(account)}</div></form>`)}
      <form class="card stack" id="password-form" @submit=${this.change}><h2>${text('changePassword')}</h2>${renderPassword()}${renderNewPassword()}
        <div><button class="go" value="change-password" ?disabled=${this.busy}>${text('changePassword')}</button></div></form></div>`;
  }

  /** @param {Account} account */
  renderActions({ totp }) {
    const actions = this.secret ? ['enable-totp'] : totp ? ['new-recovery-codes', 'disable-totp'] : ['begin-totp', 'new-recovery-codes'];
    return actions.map((action, at) => html`<button class=${at === 0 && !totp ? 'go' : 'plain'} id=${action} value=${action} ?disabled=${this.busy}>${text(`action.${action}`)}</button>`);
  }
}

function renderPassword() {
  return html`<label>${text('currentPassword')} <input name="password" type="password" required maxlength="200" autocomplete="current-password"></label>`;
}

/** @param {TotpSecret} secret */
function renderEnrolment(secret) {
  return html`<p>${text('scan')}</p>${renderQrCode(secret, text('totp'))}<code id="totp-secret">${secret.secret}</code>
    <label>${text('appCode')} <input id="code" name="code" required inputmode="numeric" maxlength="10" autocomplete="one-time-code"></label>`;
}

customElements.define('office-account', OfficeAccount);
