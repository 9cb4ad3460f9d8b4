// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

const MINUTE = 60_000;

/** What an organiser does for a line by hand: a word to all who wait, more time for those inside, more people at once. */
export class OfficeRoomHand extends OfficePart {
  static properties = { event: {}, room: { attribute: false }, selling: { type: Boolean } };

  static styles = [office, css`
    form { display: flex; flex-wrap: wrap; gap: 10px; align-items: end; }
    label { flex: 0 1 280px; }
    label.wide { flex: 1 1 320px; max-width: 780px; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {import('./room-words.js').Room | null} */
    this.room = null;
    this.selling = false;
  }

  /**
   * What sends a form with one field.
   * @param {(typed: string) => Promise<unknown>} send
   */
  sending(send) {
    return (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const typed = /** @type {HTMLFormElement} */ (event.target).querySelector('input')?.value ?? '';
      this.attempt(() => send(typed));
    };
  }

  /** @param {string} said */
  async tellAll(said) {
    this.tell('room', { room: await this.desk.put(eventPath(this.event, 'waiting-room', 'message'), { text: said }) });
    this.say(said.trim() ? text('room.messageShown') : text('room.messageGone'));
  }

  /** @param {string} typed */
  async addTime(typed) {
    const count = Number(typed);
    await this.desk.post(eventPath(this.event, 'waiting-room', 'extensions'), { millis: count * MINUTE });
    this.say(text('room.timeAdded', { count }));
  }

  /** @param {string} typed */
  async callMore(typed) {
    const { people = 0, called = 0 } = this.room?.figures ?? {};
    this.tell('room', { room: await this.desk.post(eventPath(this.event, 'waiting-room', 'calls'), { people: Number(typed) }) });
    this.say(text('room.moreCalled', { count: Math.min(Number(typed), people - called) }));
  }

  render() {
    const { room, busy } = this;
    return html`<section class="card stack"><h2>${text('room.hand')}</h2>
      <form @submit=${this.sending((typed) => this.tellAll(typed))}>
        <label class="wide">${text('room.message')} <small>${text('room.messageHint')}</small>
          <input id="message" maxlength="500" autocomplete="off" .value=${room?.message ?? ''}></label>
        <button class="plain" id="tell-all" ?disabled=${busy}>${text('room.showMessage')}</button>
        ${room?.message ? html`<button type="button" class="plain" id="tell-none" ?disabled=${busy}
          @click=${() => this.attempt(() => this.tellAll(''))}>${text('room.takeMessageAway')}</button>` : nothing}</form>
      <form @submit=${this.sending((typed) => this.addTime(typed))}>
        <label>${text('room.moreMinutes')} <input id="minutes" type="number" required min="1" max="1440" value="5"></label>
        <button class="plain" id="add-time" ?disabled=${busy}>${text('room.addTime')}</button></form>
      ${this.selling && room?.drawn ? html`<form @submit=${this.sending((typed) => this.callMore(typed))}>
        <label>${text('room.morePeople')} <input id="people" type="number" required min="1" max="100000" value="500"></label>
        <button class="plain" id="call-more" ?disabled=${busy}>${text('room.callMore')}</button></form>` : nothing}</section>`;
  }
}

customElements.define('office-room-hand', OfficeRoomHand);
