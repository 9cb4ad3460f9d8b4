// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { lasting } from './office-words.js';
import { PageMemory } from './page-memory.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

/** @typedef {{holdToken: string, remainingMillis: number, pass: string}} Guest */

/** Lets somebody in past the line: makes a link, which is shown until the next one. */
export class OfficeRoomGuest extends OfficePart {
  static properties = { event: {}, guest: { state: true }, live: { state: true }, shop: { state: true } };

  static styles = [office, css`
    form > label { max-width: 780px; }
    textarea { height: auto; field-sizing: content; padding: 10px 12px; resize: none; font: 14px/1.5 ui-monospace, monospace; overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {Guest | null} */
    this.guest = null;
    /** Whether buyers choose their seats on a site of the shop's. */
    this.live = false;
    this.shop = '';
    this.memory = new PageMemory('localStorage');
  }

  async connectedCallback() {
    super.connectedCallback();
    this.shop = this.memory.read(this.shopName) ?? '';
    const event = await this.desk.get(eventPath(this.event)).catch(() => null);
    this.live = event?.mode === 'live';
  }

  get shopName() {
    return `seatkeeper:shop:${this.event}`;
  }

  async letIn() {
    const guest = await this.attempt(() => this.desk.post(eventPath(this.event, 'waiting-room', 'guests'), {}));
    if (guest) {
      this.guest = guest;
      await this.updateComplete;
      this.field.focus();
    }
  }

  /**
   * Where a guest chooses seats: on the event's own page, or on the shop's.
   * @param {Guest} guest
   */
  linkOf({ holdToken, pass }) {
    if (!this.live) {
      return `${location.origin}/e/${encodeURIComponent(this.event)}#guest=${holdToken}`;
    }
    const link = new URL(this.shop);
    link.searchParams.set('seatkeeper_pass', pass);
    link.hash = `holdToken=${holdToken}`;
    return link.href;
  }

  get field() {
    return /** @type {HTMLTextAreaElement} */ (this.renderRoot.querySelector('#guest-link'));
  }

  /** @param {InputEvent} event */
  typeShop(event) {
    const field = /** @type {HTMLInputElement} */ (event.target);
    this.shop = field.value;
    this.memory.write(this.shopName, this.shop);
  }

  render() {
    const { guest } = this;
    const send = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      this.letIn();
    };
    return html`<section class="card stack"><form class="stack" @submit=${send}><div class="line ends"><div><h2>${text('room.guests')}</h2>
          <p class="hint">${text('room.guestsHint')}</p></div>
        <button class="plain" id="let-in" ?disabled=${this.busy}>${text(guest ? 'room.anotherLink' : 'room.letIn')}</button></div>
      ${this.live ? html`<label>${text('room.shopPage')} <small>${text('room.shopPageHint')}</small>
          <input id="guest-shop" type="url" required pattern="https?://.+" placeholder="https://shop.example/gala" .value=${this.shop} @input=${this.typeShop}></label>` : nothing}</form>
      ${guest && (!this.live || URL.canParse(this.shop)) ? html`<label>${text('room.guestLink')} <small>${text('room.guestLinkHint', { time: lasting(guest.remainingMillis) })}</small>
          <textarea id="guest-link" readonly rows="2" autocomplete="off" spellcheck="false" .value=${this.linkOf(guest)}></textarea></label>
        <div><button class="go" id="copy-guest" @click=${() => this.copyField('#guest-link')}>${text('copy')}</button></div>` : nothing}</section>`;
  }
}

customElements.define('office-room-guest', OfficeRoomGuest);
