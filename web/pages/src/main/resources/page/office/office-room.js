// @ts-check
import { css, html, nothing } from 'lit';
import './office-room-eve.js';
import './office-room-figures.js';
import './office-room-guest.js';
import './office-room-hand.js';
import './office-room-people.js';
import { eventPath } from './office-desk.js';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { lasting } from './office-words.js';
import { RoomHistory } from './room-history.js';
import { roomWords } from './room-words.js';
import { textsOf } from './texts.js';

/** @import { Line, Room } from './room-words.js' */
/** @typedef {{joins: string, inside: string, most: string, beacon: boolean}} Typed what stands in the form */

const text = textsOf('sell');

const EVERY_MILLIS = 2000;
const MINUTE = 60_000;

/** An event's waiting room: whether there is one, how it works, its door, its guests, and how it goes. */
export class OfficeRoom extends OfficePart {
  static properties = {
    event: {},
    zone: {},
    sale: { attribute: false },
    room: { state: true },
    line: { state: true },
    typed: { state: true },
    failure: { state: true },
  };

  static styles = [office, css`
    .now { display: flex; flex-wrap: wrap; gap: 8px 16px; align-items: center; }
  `];

  constructor() {
    super();
    this.event = '';
    this.zone = 'UTC';
    /** @type {{state: string, stopped?: boolean, opened?: boolean} | null} */
    this.sale = null;
    /** @type {Room | null} */
    this.room = null;
    /** @type {Line} */
    this.line = { state: '' };
    /** @type {Typed | null} what somebody is writing; null while the form shows what is */
    this.typed = null;
    this.failure = '';
    this.changes = 0;
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  /** What was asked before something changed here may be older than the change. */
  async load() {
    const { changes } = this;
    try {
      const [room, line] = await Promise.all([
        this.desk.get(eventPath(this.event, 'waiting-room')),
        this.desk.get(eventPath(this.event, 'line')),
      ]);
      this.failure = '';
      if (this.changes === changes) {
        this.line = line;
        this.take(room);
      }
    } catch (/** @type {any} */ error) {
      this.failure = error.message;
      throw error;
    }
  }

  /** @param {Room} room */
  take(room) {
    this.room = room;
    if (room.on && room.figures) {
      RoomHistory.of(this.event).add(room.figures, Date.now());
    }
  }

  /**
   * @param {string} rest
   * @param {object} body
   */
  async put(rest, body) {
    this.takeChanged(await this.desk.put(eventPath(this.event, 'waiting-room', ...(rest ? [rest] : [])), body));
  }

  /** @param {Room} room */
  takeChanged(room) {
    this.changes += 1;
    this.take(room);
  }

  /**
   * @param {Room} room
   * @returns {Typed}
   */
  shown(room) {
    return this.typed ?? {
      joins: String(room.opensBeforeMillis / MINUTE),
      inside: String(room.insideMillis / MINUTE),
      most: room.perMinute ? String(room.perMinute) : '',
      beacon: Boolean(room.beacon),
    };
  }

  /**
   * Sends the form, and what it does not show as it was.
   * @param {Room} room
   * @param {boolean} on
   */
  async save(room, on) {
    const { joins, inside, most, beacon } = this.shown(room);
    const perMinute = most ? Number(most) : null;
    await this.attempt(async () => {
      await this.put('', {
        on,
        opensBeforeMillis: Math.round(Number(joins) * MINUTE),
        drawBeforeMillis: room.drawBeforeMillis,
        insideMillis: Math.round(Number(inside) * MINUTE),
        puzzleBits: room.puzzleBits,
        ...(beacon ? { beacon: room.beacon ?? {} } : {}),
      });
      if (perMinute !== (room.perMinute ?? null)) {
        await this.put('door', { paused: room.paused, ...(perMinute ? { perMinute } : {}) });
      }
      this.typed = null;
      this.say(on ? text(room.on ? 'saved' : 'room.turnedOn') : text('room.turnedOff'));
    });
  }

  /**
   * @param {boolean} paused
   * @returns {Promise<void>}
   */
  async turnDoor(paused) {
    await this.attempt(async () => {
      const perMinute = this.room?.perMinute;
      await this.put('door', { paused, ...(perMinute ? { perMinute } : {}) });
      this.say(text(paused ? 'room.doorPaused' : 'room.doorGoesOn'), 'good', () => this.turnDoor(!paused));
    });
  }

  get dialog() {
    return /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
  }

  render() {
    const { room } = this;
    if (!room) {
      return this.failure ? html`<p class="notice warn" role="alert">${this.failure}</p>` : html`<p class="hint">${text('moment')}</p>`;
    }
    const over = this.sale?.state === 'closed';
    return html`<div class="stack">
      ${this.failure ? html`<p class="notice warn" role="alert">${this.failure}</p>` : nothing}
      ${this.renderNow(room, over)}
      ${room.on && room.figures ? html`<office-room-figures .zone=${this.zone} .figures=${room.figures} .history=${RoomHistory.of(this.event)}></office-room-figures>` : nothing}
      ${room.on && !over ? html`<office-room-hand .desk=${this.desk} .event=${this.event} .room=${room} ?selling=${this.sale?.state === 'on-sale'}
        @room=${(/** @type {CustomEvent} */ { detail }) => this.takeChanged(detail.room)}></office-room-hand>` : nothing}
      ${over ? nothing : this.renderForm(room)}
      ${room.on && !over ? html`<office-room-guest .desk=${this.desk} .event=${this.event}></office-room-guest>` : nothing}
      ${room.on && !over && room.registration ? html`<office-room-people .desk=${this.desk} .event=${this.event} .ways=${room.registration}
        @ways=${(/** @type {CustomEvent} */ { detail }) => this.takeChanged({ ...room, registration: detail.ways })}></office-room-people>` : nothing}
      ${room.on && !over && !this.sale?.opened ? html`<office-room-eve .desk=${this.desk} .event=${this.event} .room=${room}></office-room-eve>` : nothing}
      ${this.renderTurningOff(room)}</div>`;
  }

  /**
   * @param {Room} room
   * @param {boolean} over
   */
  renderNow(room, over) {
    const words = roomWords(room, this.line, this.sale);
    return html`<section class="card stack tight"><div class="now"><h2>${text('room.title')}</h2> ${pill(words)}</div>
      <p class="hint" id="room-says">${words.says}</p>
      ${room.on && !over ? html`<div class="line">${room.paused
        ? html`<button class="go" id="door-on" ?disabled=${this.busy} @click=${() => this.turnDoor(false)}>${text('room.goOn')}</button>`
        : html`<button class="plain" id="door-pause" ?disabled=${this.busy} @click=${() => this.turnDoor(true)}>${text('room.pauseDoor')}</button>`}
      </div>` : nothing}</section>`;
  }

  /** @param {Room} room */
  renderForm(room) {
    const typed = this.shown(room);
    /** @param {keyof Typed} name */
    const type = (name) => (/** @type {InputEvent} */ event) => {
      this.typed = { ...typed, [name]: /** @type {HTMLInputElement} */ (event.target).value };
    };
    const send = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      this.save(room, true);
    };
    return html`<form class="card stack work" @submit=${send}><h2>${text('room.how')}</h2>
      <div class="fields">
        <label>${text('room.joins')} <small>${text('room.joinsHint', { time: lasting(room.drawBeforeMillis) })}</small>
          <input id="joins" type="number" required min=${room.drawBeforeMillis / MINUTE} max="43200" step="any" .value=${typed.joins} @input=${type('joins')}></label>
        <label>${text('room.inside')} <small>${text('room.insideHint')}</small>
          <input id="inside" type="number" required min="0.5" max="1440" step="any" .value=${typed.inside} @input=${type('inside')}></label>
        <label>${text('room.most')} <small>${text('room.mostHint')}</small>
          <input id="most" type="number" min="1" max="1000000" .value=${typed.most} @input=${type('most')}></label>
      </div>
      <div><label class="check"><input id="beacon" type="checkbox" .checked=${typed.beacon}
        @change=${() => (this.typed = { ...typed, beacon: !typed.beacon })}> ${text('room.beacon')}</label>
        <p class="hint">${text('room.beaconHint')}</p></div>
      ${!room.on && this.sale?.state === 'on-sale' ? html`<p class="notice warn">${text('room.saleIsOpen')}</p>` : nothing}
      <div class="line"><button class="go" id="room-on" ?disabled=${this.busy}>${text(room.on ? 'save' : 'room.turnOn')}</button>
        ${room.on ? html`<button type="button" class="plain" id="room-off" ?disabled=${this.busy} @click=${() => this.dialog.showModal()}>${text('room.turnOff')}</button>` : nothing}</div></form>`;
  }

  /** @param {Room} room */
  renderTurningOff(room) {
    const waiting = (room.figures?.people ?? 0) - (room.figures?.called ?? 0);
    const close = () => this.dialog.close();
    const turnOff = () => {
      close();
      this.typed = null;
      this.save(room, false);
    };
    return html`<dialog aria-labelledby="turning-off"><div class="stack"><h2 id="turning-off">${text('room.turningOff')}</h2>
      <p>${waiting > 0 ? text('room.someWait', { count: waiting }) : text('room.nobodyWaits')}</p>
      <div class="line"><button class="stop" id="room-off-now" @click=${turnOff}>${text('room.turnOffNow')}</button>
        <button class="plain" autofocus @click=${close}>${text('room.keepOn')}</button></div></div></dialog>`;
  }
}

customElements.define('office-room', OfficeRoom);
