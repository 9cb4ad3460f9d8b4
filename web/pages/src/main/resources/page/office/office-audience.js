// @ts-check
import { css, html, nothing } from 'lit';
import { language } from './language.js';
import './mail-preview.js';
import { WishOnce, eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { when } from './office-words.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{id: string, subject: string, createdAt: string, state: string, recipients: number, sent: number, failed: number}} Message
 * @typedef {{recipients: number, subject: string, html: string}} Preview
 */

const text = textsOf('audience');

const EVERY_MILLIS = 3000;

/** An event's audience: messages to all buyers, and exports. */
export class OfficeAudience extends OfficePart {
  static properties = { event: {}, zone: {}, messages: { state: true }, preview: { state: true } };

  static styles = [office, css`
    textarea { height: 170px; padding: 10px 12px; line-height: 1.45; resize: vertical; }
    mail-preview { max-height: 58dvh; }
    dialog { width: 560px; max-width: calc(100vw - 24px); }
    ul { display: grid; gap: 14px; margin: 0; padding: 0; list-style: none; }
    li { display: grid; gap: 4px; overflow-wrap: anywhere; }
    progress { width: 100%; max-width: 420px; accent-color: var(--accent); }
  `];

  constructor() {
    super();
    this.event = '';
    this.zone = '';
    /** @type {Message[]} */
    this.messages = [];
    /** @type {Preview | null} */
    this.preview = null;
    this.sending = new WishOnce();
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  async load() {
    this.messages = (await this.desk.get(eventPath(this.event, 'messages'))).items;
  }

  /** @param {string} id */
  field(id) {
    return /** @type {HTMLInputElement & HTMLDialogElement & HTMLFormElement} */ (this.renderRoot.querySelector(`#${id}`));
  }

  get draft() {
    return { subject: this.field('subject').value, text: this.field('text').value };
  }

  /** @param {SubmitEvent} submit */
  look(submit) {
    submit.preventDefault();
    return this.attempt(async () => {
      this.preview = await this.desk.post(eventPath(this.event, 'messages', 'previews'), { ...this.draft, language });
      await this.updateComplete;
      this.field('previewing').showModal();
    });
  }

  sendTest() {
    const field = this.field('test-to');
    return field.value && this.field('message').reportValidity() ? this.attempt(async () => {
      await this.desk.post(eventPath(this.event, 'messages', 'previews'), { ...this.draft, language, testTo: field.value });
      this.say(text('testSent', { mail: field.value }));
    }) : field.focus();
  }

  send() {
    const message = { ...this.draft, perHour: this.field('per-hour').valueAsNumber || undefined };
    this.field('previewing').close();
    return this.attempt(async () => {
      await this.sending.ask(message, (/** @type {string} */ key) => this.desk.post(eventPath(this.event, 'messages'), message, key));
      this.field('message').reset();
      this.say(text('sending'));
      await this.load();
    });
  }

  /** @param {SubmitEvent} submit */
  withdraw(submit) {
    submit.preventDefault();
    const { value: mail } = this.field('withdrawn');
    return this.attempt(async () => {
      const { records } = await this.desk.post('/v1/marketing-consents/withdrawals', { mail });
      this.say(text(records > 0 ? 'withdrawn' : 'noConsent', { mail }), records > 0 ? 'good' : 'warn');
    });
  }

  render() {
    const { role } = this.desk.session;
    return html`<div class="stack">${role === 'owner' ? this.renderForm() : nothing}
      ${this.messages.length > 0 ? html`<section class="card stack"><h2>${text('messages')}</h2><ul id="messages">${this.messages.map((message) => this.renderMessage(message))}</ul></section>` : nothing}
      ${role === 'reader' ? html`<p class="hint">${text('notForReaders')}</p>` : this.renderExports(role === 'owner')}</div>`;
  }

  renderForm() {
    const { preview } = this;
    return html`<form class="card stack" id="message" @submit=${this.look}><div><h2>${text('write')}</h2><p class="hint">${text('writeHint')}</p></div>
        <label>${text('subject')} <input id="subject" required maxlength="200" autocomplete="off"></label>
        <label>${text('text')} <small>${text('textHint')}</small><textarea id="text" required maxlength="4000"></textarea></label>
        <div class="fields"><label>${text('perHour')} <small>${text('perHourHint')}</small><input id="per-hour" type="number" min="1" max="1000000"></label>
          <label>${text('testTo')} <input id="test-to" type="email" maxlength="254" autocomplete="email"></label></div>
        <div class="line"><button class="go" id="preview" ?disabled=${this.busy}>${text('preview')}</button>
          <button type="button" class="plain" id="send-test" ?disabled=${this.busy} @click=${this.sendTest}>${text('sendTest')}</button></div></form>
      <dialog id="previewing" aria-labelledby="previewed">${preview ? html`<div class="stack"><h2 id="previewed">${preview.subject}</h2>
        <mail-preview tabindex="0" role="group" aria-labelledby="previewed" .html=${preview.html}></mail-preview>
        <div class="line"><button class="go" id="send" ?disabled=${preview.recipients === 0} @click=${this.send}>${text('sendTo', { count: preview.recipients })}</button>
          <button class="plain" autofocus @click=${() => this.field('previewing').close()}>${text('edit')}</button></div></div>` : nothing}</dialog>`;
  }

  /** @param {Message} message */
  renderMessage({ subject, createdAt, state, recipients, sent, failed }) {
    return html`<li><b>${subject}</b>${state === 'sending' ? html`<progress max=${recipients} value=${sent + failed} aria-label=${subject}></progress>` : nothing}
      <span class="hint">${when(createdAt, this.zone)} · ${text('progress', { sent, count: recipients })}
        ${failed > 0 ? html` · <a href="#/connections">${text('failed', { count: failed })}</a>` : nothing}</span></li>`;
  }

  /** @param {boolean} owner */
  renderExports(owner) {
    return html`<section class="card stack"><div><h2>${text('exports')}</h2><p class="hint">${text('exportsHint')}</p></div>
      <div class="line"><a class="button" id="attendees" href=${eventPath(this.event, 'attendees.xlsx')} download>${text('attendees')}</a>
        ${owner ? html`<a class="button" id="consents" href="/v1/marketing-consents.xlsx" download>${text('consents')}</a>` : nothing}</div>
      <form class="line" @submit=${this.withdraw}><label class="grow">${text('withdrawAddress')} <input id="withdrawn" type="email" required maxlength="254" autocomplete="off"></label>
        <button class="plain low" id="withdraw" ?disabled=${this.busy}>${text('withdraw')}</button></form></section>`;
  }
}

customElements.define('office-audience', OfficeAudience);
