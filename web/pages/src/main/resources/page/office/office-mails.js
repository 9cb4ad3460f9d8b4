// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('about');

/** @typedef {{hours: number, sends: boolean}} MailRule */
/** @typedef {{hours: number, own: boolean}} ShowReminder */

/** Mails to everybody with tickets of a show; nothing where the node sends none. */
export class OfficeMails extends OfficePart {
  static properties = { event: {}, rule: { state: true }, its: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    /** @type {MailRule | null} */
    this.rule = null;
    /** When this show's buyers are reminded. @type {ShowReminder | null} */
    this.its = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => Promise.all([this.desk.get('/v1/mails/reminder'), this.desk.get(this.path)]), (/** @type {[MailRule, ShowReminder]} */ [rule, its]) => {
      this.rule = rule;
      this.its = its;
      this.tell('sends-mail', rule.sends);
    });
  }

  get path() {
    return eventPath(this.event, 'mails', 'reminder');
  }

  get dialog() {
    return /** @type {HTMLDialogElement | null} */ (this.renderRoot.querySelector('dialog'));
  }

  writeToAll() {
    this.dialog?.close();
    return this.attempt(async () => {
      const { buyers } = await this.desk.post(eventPath(this.event, 'mails'), { kind: 'changed' });
      this.say(text('told', { count: buyers }));
    });
  }

  /** @param {SubmitEvent} event */
  remind(event) {
    event.preventDefault();
    const hours = Number(/** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#hours')).value);
    return this.attempt(async () => {
      this.rule = await this.desk.put('/v1/mails/reminder', { hours });
      this.say(text('saved'));
    });
  }

  /** @param {SubmitEvent} event */
  remindOfThis(event) {
    event.preventDefault();
    const { value } = /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#own-hours'));
    return this.attempt(async () => {
      if (value === '') {
        await this.desk.delete(this.path);
      }
      this.its = value === '' ? await this.desk.get(this.path) : await this.desk.put(this.path, { hours: Number(value) });
      this.say(text('saved'));
    });
  }

  render() {
    return !this.rule?.sends ? nothing : html`<section class="card stack"><h2>${text('mails')}</h2>
      <div><button class="plain" id="tell" ?disabled=${this.busy} @click=${() => this.dialog?.showModal()}>${text('tell')}</button></div>
      <form class="line" @submit=${this.remind}>
        <label class="grow">${text('remind')} <small>${text('remindHint')}</small>
          <input id="hours" type="number" min="0" max="336" required .value=${String(this.rule.hours)}></label>
        <button class="plain low" id="save-reminder" ?disabled=${this.busy}>${text('save')}</button></form>
      <form class="line" @submit=${this.remindOfThis}>
        <label class="grow">${text('remindOfThis')} <small>${text('remindOfThisHint')}</small>
          <input id="own-hours" type="number" min="0" max="336" placeholder=${this.rule.hours} .value=${this.its?.own ? String(this.its.hours) : ''}></label>
        <button class="plain low" id="save-own-reminder" ?disabled=${this.busy}>${text('save')}</button></form>
      <dialog aria-labelledby="telling"><div class="stack"><h2 id="telling">${text('tellSure')}</h2><p>${text('tellMeans')}</p>
        <div class="line"><button class="go" id="tell-all" @click=${this.writeToAll}>${text('tellAll')}</button>
          <button class="plain" autofocus @click=${() => this.dialog?.close()}>${text('tellNobody')}</button></div></div></dialog></section>`;
  }
}

customElements.define('office-mails', OfficeMails);
