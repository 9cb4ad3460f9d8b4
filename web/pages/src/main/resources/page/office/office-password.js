// @ts-check
import { css, html, nothing } from 'lit';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { renderNewPassword, renderRecoveryCodes, staffStyle, submitted } from './staff-parts.js';
import { textsOf } from './texts.js';

const text = textsOf('staff');

/**
 * Sets a password from an invitation or reset link, or else offers a reset by email or recovery code.
 * It fires `password-set` with `{mail, password}`.
 */
export class OfficePassword extends OfficePart {
  static properties = { token: {}, failure: { state: true }, requested: { state: true }, codes: { state: true } };

  static styles = [office, staffStyle, css`
    :host { display: grid; gap: 16px; max-width: 430px; margin: 6vh auto 0; }
    .go { width: 100%; min-height: 46px; }
  `];

  constructor() {
    super();
    this.token = '';
    this.failure = '';
    this.requested = false;
    /** @type {string[] | null} */
    this.codes = null;
    this.login = { mail: '', password: '' };
  }

  /** @param {Error} error */
  refused(error) {
    this.failure = error.message;
  }

  /** @param {SubmitEvent} submit */
  set(submit) {
    const { newPassword: password, ...proof } = submitted(submit);
    this.failure = '';
    return this.attempt(async () => {
      const { account, recoveryCodes = null } = await this.desk.post('/admin/password', { password, ...(this.token ? { token: this.token } : proof) });
      this.login = { mail: account.mail, password };
      this.codes = recoveryCodes;
      if (!recoveryCodes) {
        this.done();
      }
    });
  }

  done() {
    this.tell('password-set', this.login);
  }

  /** @param {SubmitEvent} submit */
  request(submit) {
    const person = submitted(submit);
    this.failure = '';
    return this.attempt(async () => {
      await this.desk.post('/admin/password-resets', person);
      this.requested = true;
    });
  }

  render() {
    if (this.codes) {
      return html`<section class="card stack">${renderRecoveryCodes(this.codes)}<button class="go" id="codes-saved" @click=${this.done}>${text('codesSaved')}</button></section>`;
    }
    return html`${this.failure ? html`<p class="notice warn" id="failure" role="alert">${this.failure}</p>` : nothing}
      ${this.token ? html`<form class="card stack" @submit=${this.set}><h1>${text('choosePassword')}</h1>${renderNewPassword()}
        <button class="go" id="set-password" ?disabled=${this.busy}>${text('setPassword')}</button></form>` : this.renderReset()}
      <a href="#/">${text('backToLogin')}</a>`;
  }

  renderReset() {
    const mail = html`<label>${text('mail')} <input name="mail" type="email" required maxlength="254" autocomplete="username"></label>`;
    return html`<form class="card stack" id="by-mail" @submit=${this.request}><h1>${text('resetPassword')}</h1>${mail}
        <div role="status">${this.requested ? html`<p class="notice good" id="requested">${text('resetRequested')}</p>` : nothing}</div>
        <button class="go" id="request-reset" ?disabled=${this.busy}>${text('sendResetLink')}</button></form>
      <form class="card stack" id="by-code" @submit=${this.set}><h2>${text('useRecoveryCode')}</h2>${mail}
        <label>${text('recoveryCode')} <input name="recoveryCode" required maxlength="64" autocomplete="off" spellcheck="false"></label>${renderNewPassword()}
        <button class="plain" id="set-password" ?disabled=${this.busy}>${text('setPassword')}</button></form>`;
  }
}

customElements.define('office-password', OfficePassword);
