// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

/** One place for each person: how people register for a line, and its codes. */
export class OfficeRoomPeople extends OfficePart {
  static properties = { event: {}, ways: { attribute: false }, secret: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    this.ways = { mail: false, phone: false, code: false, codes: 0 };
    /** Signs what goes to the sender of text messages; known once its address was saved here. */
    this.secret = '';
  }

  /** @param {string} id */
  field(id) {
    return /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(id));
  }

  /** @param {{mail?: boolean, code?: boolean, smsUrl?: string}} change */
  async change(change) {
    await this.attempt(async () => {
      const ways = await this.desk.put(eventPath(this.event, 'waiting-room', 'registration'), change);
      this.ways = ways;
      this.secret = change.smsUrl ? ways.smsSecret : '';
      this.tell('ways', { ways });
      this.say(ways.mail || ways.phone || ways.code ? text('room.onlyRegistered') : text('room.anybodyJoins'));
    });
    // What was refused does not stay ticked.
    this.field('#by-mail').checked = this.ways.mail;
    this.field('#by-code').checked = this.ways.code;
  }

  /** @param {SubmitEvent} event */
  makeCodes(event) {
    event.preventDefault();
    return this.attempt(async () => {
      const { codes } = await this.desk.post(eventPath(this.event, 'waiting-room', 'codes'), { count: Number(this.field('#count').value) });
      const href = URL.createObjectURL(new Blob([['Code', ...codes, ''].join('\r\n')], { type: 'text/csv' }));
      Object.assign(document.createElement('a'), { href, download: `${this.event}-line-codes.csv` }).click();
      this.say(text('room.codesMade', { count: codes.length }));
    });
  }

  render() {
    const { ways, busy } = this;
    const tick = (/** @type {'mail' | 'code'} */ way, /** @type {string} */ label) => html`<label class="check">
      <input id="by-${way}" type="checkbox" .checked=${ways[way]} @change=${() => this.change({ [way]: !ways[way] })}> ${label}</label>`;
    const saveHook = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      this.change({ smsUrl: this.field('#sms-url').value.trim() });
    };
    return html`<section class="card stack work"><div><h2>${text('room.onePlace')}</h2><p class="hint">${text('room.onePlaceHint')}</p></div>
      ${tick('mail', text('room.byMail'))} ${tick('code', text('room.byCode'))}
      ${ways.code ? html`<form class="stack tight" @submit=${this.makeCodes}>
        <label>${text('room.codes')} <small>${text('room.codesHint', { count: ways.codes })}</small>
          <input id="count" type="number" required min="1" max="100000" value="1000"></label>
        <div><button class="plain" id="make-codes" ?disabled=${busy}>${text('room.makeCodes')}</button></div></form>` : nothing}
      <form class="stack tight" @submit=${saveHook}>
        <label>${text('room.bySms')} <small>${ways.phone ? text('room.smsIsOn') : text('room.smsHint')}</small>
          <input id="sms-url" type="url" required placeholder="https://shop.example/sms"></label>
        ${this.secret ? html`<label>${text('room.smsSecret')} <input id="sms-secret" readonly .value=${this.secret}></label>` : nothing}
        <div class="line"><button class="plain" id="sms-on" ?disabled=${busy}>${text('room.useSms')}</button>
          ${ways.phone ? html`<button type="button" class="plain" id="sms-off" ?disabled=${busy}
            @click=${() => this.change({ smsUrl: '' })}>${text('room.noSms')}</button>` : nothing}</div></form></section>`;
  }
}

customElements.define('office-room-people', OfficeRoomPeople);
