import { css, html, nothing } from 'lit';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('office');
const staffText = textsOf('staff');

/** Takes a staff account's password or a secret key, once for twelve hours. */
export class OfficeLogin extends OfficePart {
  /** `why` says why somebody who was logged in has to do it again; `login` is a password that was just set. */
  static properties = { why: {}, login: { attribute: false }, failure: { state: true }, needsCode: { state: true } };

  static styles = [office, css`
    form { max-width: 430px; margin: 5vh auto 0; padding: 30px; }
    h1 { font-size: 26px; letter-spacing: -.02em; }
    #key { font-family: ui-monospace, monospace; }
    .key { padding-top: 16px; border-top: 1px solid var(--line); }
    .go { width: 100%; min-height: 46px; }
    summary { padding: 6px 0; cursor: pointer; }
  `];

  constructor() {
    super();
    this.why = '';
    this.login = null;
    this.failure = '';
    this.needsCode = false;
  }

  field(id) {
    return this.renderRoot.querySelector(`#${id}`);
  }

  /** Where the focus was is gone with the session. */
  firstUpdated() {
    if (this.login) {
      this.field('mail').value = this.login.mail;
      this.field('password').value = this.login.password;
      this.logIn();
    } else if (this.why) {
      this.field(this.desk.hadAccount ? 'mail' : 'key').focus();
    }
  }

  refused(error) {
    this.needsCode ||= error.code === 'SECOND_FACTOR_NEEDED';
    this.failure = error.code === 'SECOND_FACTOR_NEEDED' ? '' : error.message;
  }

  async logIn(event) {
    event?.preventDefault();
    const secretKey = this.field('key').value.trim();
    const [mail, password] = ['mail', 'password'].map((id) => this.field(id).value);
    const complete = Boolean(secretKey || (mail && password));
    this.failure = complete ? '' : staffText('loginIncomplete');
    const session = complete && await this.attempt(() => this.desk.logIn(secretKey ? { secretKey } : { mail, password, code: this.field('code')?.value }));
    if (session) {
      this.tell('logged-in', session);
    } else {
      await this.updateComplete;
      const wrong = this.field(secretKey ? 'key' : this.needsCode ? 'code' : mail ? 'password' : 'mail');
      wrong.focus();
      wrong.select();
    }
  }

  render() {
    const { why, failure } = this;
    const described = failure ? 'failure' : why ? 'why' : nothing;
    return html`<form class="card stack" @submit=${this.logIn}>
      <h1>${text('title')}</h1>
      ${why ? html`<p class="notice warn" id="why" role="alert">${why}</p>` : nothing}
      <label>${staffText('mail')} <input id="mail" type="email" maxlength="254" autocomplete="username"></label>
      <label>${staffText('password')} <input id="password" type="password" maxlength="200" autocomplete="current-password" aria-describedby=${described}></label>
      ${this.needsCode ? html`<label>${staffText('loginCode')} <input id="code" maxlength="64" autocomplete="one-time-code" spellcheck="false"></label>` : nothing}
      <a class="hint" id="forgot" href="#/password">${staffText('forgot')}</a>
      <label class="key">${staffText('orKey')} <small>${text('loginHint')}</small>
        <input id="key" type="password" autocomplete="off" spellcheck="false" placeholder="sk_…" aria-describedby=${described}
          aria-invalid=${failure && this.field('key').value ? 'true' : 'false'}></label>
      ${failure ? html`<p class="notice warn" id="failure" role="alert">${failure}</p>` : nothing}
      <button class="go" ?disabled=${this.busy}>${this.busy ? text('moment') : text('logIn')}</button>
      <p class="hint">${text('loginMeans')}</p>
      <details class="hint"><summary>${staffText('lostKey')}</summary><p>${staffText('lostKeyHelp')} <code>seatkeeper admin keys --add NAME</code></p></details>
    </form>`;
  }
}

customElements.define('office-login', OfficeLogin);
