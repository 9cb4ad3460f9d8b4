// @ts-check
import { css, html, nothing } from 'lit';
import { language } from './language.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { renderSet, text } from './setup-words.js';

const PATH = '/v1/connections/mail';

/** The usual port of each way to keep a connection private. @type {Record<string, number>} */
const PORTS = { starttls: 587, tls: 465, none: 25 };

/** @typedef {{setBy: string, account?: {host: string, port: number, security: string, user?: string, from: string, fromName?: string, replyTo?: string}}} Mail */

/** The mail server, and a test mail. Tells `connected` with what the node says after a change. */
export class SetupMail extends OfficePart {
  static properties = { mail: { attribute: false }, tried: { state: true } };

  static styles = [office, css`
    fieldset { margin: 0; padding: 0; border: 0; min-width: 0; }
    .notice small { color: var(--muted); overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    /** @type {Mail} */
    this.mail = { setBy: 'nobody' };
    /** @type {{result: string, detail: string} | null} */
    this.tried = null;
  }

  /** @param {string} id */
  field(id) {
    return /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#${id}`));
  }

  /** @param {Event} submit */
  save(submit) {
    submit.preventDefault();
    const typed = (/** @type {string} */ id) => this.field(id).value.trim();
    const account = {
      host: typed('host'), port: Number(typed('port')), security: typed('security'), user: typed('user'), from: typed('from'), fromName: typed('from-name'),
      replyTo: typed('reply-to'), password: this.field('password').value || undefined,
    };
    return this.attempt(async () => {
      this.tried = null;
      this.tell('connected', await this.desk.put(PATH, account));
      this.field('password').value = '';
      this.say(text('saved'));
    });
  }

  /** @param {Event} submit */
  test(submit) {
    submit.preventDefault();
    return this.attempt(async () => {
      this.tried = null;
      this.tried = await this.desk.post(`${PATH}/tests`, { to: this.field('test-to').value.trim(), language });
    });
  }

  render() {
    const { setBy, account } = this.mail;
    const line = (/** @type {string} */ id, /** @type {string | undefined} */ value, type = 'text', required = false) => html`<label>${text(`mail.${id}`)}
      <input id=${id} type=${type} ?required=${required} maxlength="254" autocomplete="off" spellcheck="false" .value=${value ?? ''}></label>`;
    return html`<div class="card stack"><form class="stack work" @submit=${this.save}>
        <div class="line ends"><h2>${text('mailTitle')}</h2>${renderSet(setBy)}</div><p class="hint">${text('mailHint')}</p>
        <fieldset class="stack" ?disabled=${setBy === 'configuration'}>
          <div class="fields">${line('from', account?.from, 'email', true)} ${line('from-name', account?.fromName)} ${line('reply-to', account?.replyTo, 'email')}</div>
          <div class="fields">${line('host', account?.host, 'text', true)}
            <label>${text('mail.security')} <select id="security" @change=${(/** @type {any} */ { target }) => (this.field('port').value = String(PORTS[target.value]))}>
              ${Object.keys(PORTS).map((way) => html`<option value=${way} ?selected=${way === account?.security}>${text(`security.${way}`)}</option>`)}</select></label>
            <label>${text('mail.port')} <input id="port" type="number" required min="1" max="65535" .value=${String(account?.port ?? PORTS.starttls)}></label></div>
          <div class="fields">${line('user', account?.user)}
            <label>${text('mail.password')} <input id="password" type="password" maxlength="1000" autocomplete="new-password" placeholder=${account?.user && setBy !== 'nobody' ? text('passwordKept') : ''}></label></div>
          ${setBy === 'configuration' ? nothing : html`<div><button class="go" id="save-mail" ?disabled=${this.busy}>${text('save')}</button></div>`}</fieldset></form>
      ${account && setBy !== 'nobody' ? this.renderTest(account.replyTo || account.from) : nothing}</div>`;
  }

  /** @param {string} to */
  renderTest(to) {
    const { tried } = this;
    return html`<form class="line" @submit=${this.test}><label class="grow">${text('testTo')} <input id="test-to" type="email" required maxlength="254" .value=${to}></label>
        <button class="plain low" id="try-mail" ?disabled=${this.busy}>${text('tryMail')}</button></form>
      ${tried ? html`<p class="notice ${tried.result === 'works' ? 'good' : 'warn'}" id="mail-tried" role="status">${text(`mailed.${tried.result}`)}
        <small lang="en">${tried.detail}</small></p>` : nothing}`;
  }
}

customElements.define('setup-mail', SetupMail);
