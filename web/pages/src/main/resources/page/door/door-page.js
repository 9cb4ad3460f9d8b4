// @ts-check
import { LitElement, html, nothing } from 'lit';
import './language-choice.js';
import { CodeReader, DoorCamera } from './door-camera.js';
import { DoorDesk } from './door-desk.js';
import { DoorRefusal } from './door-link.js';
import { keepPage } from './door-offline.js';
import { IN, OUT } from './door-scans.js';
import { renderSearch } from './door-search.js';
import { DoorSignals } from './door-signals.js';
import { hearScanner } from './door-typed.js';
import { renderCount, renderNetwork, renderTwice } from './door-status.js';
import { dateOf } from './door-words.js';
import { renderVerdict } from './door-answer.js';
import { texts, textsOf } from './texts.js';

/**
 * @typedef {import('./door-verdict.js').Verdict} Verdict
 * @typedef {import('./door-event.js').DoorEvent} DoorEvent
 * @typedef {import('./door-places.js').Place} Place
 */

const text = textsOf('door');

const TALK_EVERY_MILLIS = 3000;

/** The page of an entrance, on the phones of the staff. */
class DoorPage extends LitElement {
  constructor() {
    super();
    this.desk = new DoorDesk();
    this.signals = new DoorSignals();
    this.reader = new CodeReader();
    /** @type {DoorCamera | null} */
    this.camera = null;
    this.gone = new AbortController();
    /** What the page shows: a door that is closed, one before its start, or one that is open. @type {'' | 'closed' | 'start' | 'open'} */
    this.stage = '';
    /** Why it is closed, or what does not work. */
    this.trouble = '';
    /** @type {Verdict | null} */
    this.verdict = null;
    /** Whether the last verdict was followed by a step that can be undone. @type {{event: DoorEvent, places: import('./door-scans.js').Ticket[]} | null} */
    this.done = null;
    this.goingOut = false;
    this.searching = false;
    this.typed = '';
    this.lit = false;
    this.busy = Promise.resolve();
  }

  /** Its style is in door.css. */
  createRenderRoot() {
    return this;
  }

  connectedCallback() {
    super.connectedCallback();
    const { signal } = this.gone;
    hearScanner((code) => this.scanned(code, performance.now()), (code) => this.desk.isImported(code), signal);
    addEventListener('hashchange', () => location.reload(), { signal });
    // Some browsers allow sound only after a tap on this page.
    addEventListener('click', () => this.signals.wake(), { signal });
    document.addEventListener('visibilitychange', () => this.stayAwake(), { signal });
    // Whoever scans the box office's code again gets another tab: that one goes on. Two would count their scans under one name.
    navigator.locks?.request('seatkeeper-door', { steal: true }, () => new Promise(() => {})).catch(() => {
      this.gone.abort();
      this.close(text('otherTab'));
    });
    this.begin();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.gone.abort();
    this.camera?.stop();
  }

  async begin() {
    // Scan tickets in the box office was the tap that starts.
    const starts = new URLSearchParams(location.search).has('start');
    try {
      await this.desk.begin(location.hash.slice(1));
      // The pass is kept: nobody is to read it off the phone's address bar.
      history.replaceState(null, '', location.pathname);
      if (!this.desk.door) {
        this.close(text(this.desk.wasClosed ? 'over' : 'noPass'));
      } else if (this.desk.isOver) {
        this.close(text('over'));
      } else {
        this.stage = 'start';
        this.requestUpdate();
        this.desk.check?.verifier.then(() => this.requestUpdate());
        if (!this.desk.isReady) {
          await this.desk.learnPlaces();
        }
        this.reader.warm();
        this.desk.check?.verifier.then(() => (starts && this.stage === 'start' && this.desk.isReady ? this.open() : undefined));
      }
    } catch (refusal) {
      // The list may come later; a door that nobody opens cannot.
      if (!this.desk.isOpen) {
        this.close(refusal instanceof DoorRefusal ? refusedAtStart(refusal) : text('noStore'));
      }
    }
    this.requestUpdate();
    keepPage().catch(() => null);
    this.talk();
  }

  /** @param {string} why */
  close(why) {
    this.stage = 'closed';
    this.trouble = why;
    this.camera?.stop();
    this.requestUpdate();
  }

  /** Talks to the node again and again, as long as the page is open. */
  async talk() {
    while (!this.gone.signal.aborted) {
      await this.desk.talk().catch(async (refusal) => {
        if (!(refusal instanceof DoorRefusal)) {
          throw refusal;
        }
        if (refusal.endsPass || refusal.code === 'EVENT_UNKNOWN') {
          this.close(refusal.endsPass && this.desk.unsent > 0 ? `${refused(refusal)} ${text('keptScans')}` : refused(refusal));
        }
        if (refusal.endsPass) {
          await this.forget();
        }
      });
      if (this.desk.isOver && this.stage !== 'closed') {
        this.close(text('over'));
        await this.forget();
      }
      await this.desk.forgetNames();
      this.requestUpdate();
      await new Promise((resolve) => setTimeout(resolve, TALK_EVERY_MILLIS));
    }
  }

  /** Forgets a closed door, once the scan in progress is stored. */
  async forget() {
    await Promise.allSettled([this.busy]);
    await this.desk.forget();
  }

  /** A finger has touched the page: it may use the camera, and sound. */
  async open() {
    this.signals.wake();
    this.stage = 'open';
    this.requestUpdate();
    await this.updateComplete;
    this.stayAwake();
    const video = this.querySelector('video');
    if (video && navigator.mediaDevices) {
      this.camera = new DoorCamera(video, this.reader, (found, seenAt) => this.scanned(found, seenAt));
      this.requestUpdate();
      // Some browsers show no picture in what was hidden when it began.
      await this.updateComplete;
      await this.film();
    }
  }

  async film() {
    await this.camera?.start().catch(() => {
      this.camera = null;
      this.trouble = text('noCamera');
    });
    this.requestUpdate();
  }

  stayAwake() {
    if (this.stage === 'open' && !document.hidden) {
      if (this.camera?.stream && !this.camera.isOn) {
        this.film();
      }
      /** @type {any} */ (navigator).wakeLock?.request('screen').catch(() => null);
    }
  }

  /**
   * Something was read. One ticket after the other: the second of two equal ones must find the first.
   * @param {string} found
   * @param {number} seenAt
   */
  scanned(found, seenAt) {
    this.busy = this.busy.then(async () => {
      if (this.stage !== 'open' || !this.desk.isReady) {
        return;
      }
      const verdict = await this.desk.scan(found.trim(), this.goingOut);
      this.show(verdict, verdict.good);
      await this.updateComplete;
      this.dataset.tookMillis = String(Math.round(performance.now() - seenAt));
    });
    return this.busy;
  }

  /** @param {Verdict} verdict @param {boolean} noted */
  show(verdict, noted) {
    this.verdict = verdict;
    this.done = noted && verdict.event && verdict.ticket ? { event: verdict.event, places: [verdict.ticket] } : null;
    this.searching = false;
    this.typed = '';
    this.signals.give(verdict.good);
    this.requestUpdate();
  }

  /**
   * Lets people in or out without a scan of their own.
   * @param {DoorEvent} event
   * @param {import('./door-scans.js').Ticket[]} places
   * @param {boolean} byHand
   */
  async pass(event, places, byHand) {
    const step = this.goingOut ? OUT : IN;
    for (const place of places) {
      await this.desk.note(event, place, step, byHand);
    }
    const [first] = places;
    const before = this.done?.event === event && !byHand ? this.done.places : [];
    this.verdict = {
      good: true, reason: this.goingOut ? 'out' : 'in', event, ticket: first,
      label: [...before, ...places].map(({ object }) => event.places.labelOf(object)).join('; '),
      type: '', name: '', isNew: false, entry: null, entrance: '', place: '',
    };
    this.done = { event, places: [...before, ...places] };
    this.searching = false;
    this.typed = '';
    this.signals.give(true);
    this.requestUpdate();
  }

  async undo() {
    for (const place of this.done?.places ?? []) {
      await this.desk.undo(/** @type {DoorEvent} */ (this.done?.event), place);
    }
    this.done = null;
    this.verdict = null;
    this.requestUpdate();
  }

  /** Reads a photo: phones take one over plain HTTP, too. @param {HTMLInputElement} input */
  async readPhoto(input) {
    const [file] = input.files ?? [];
    if (file) {
      const seenAt = performance.now();
      const picture = await createImageBitmap(file).catch(() => null);
      const found = picture ? await this.reader.read(picture, picture.width, picture.height) : '';
      picture?.close();
      input.value = '';
      await this.scanned(found, seenAt);
    }
  }

  render() {
    switch (this.stage) {
      case 'closed':
        return html`<main class="card"><h1>${text('title')}</h1><p role="alert">${this.trouble}</p><language-choice></language-choice></main>`;
      case 'start':
        return this.renderStart();
      case 'open':
        return this.renderDoor();
      default:
        return nothing;
    }
  }

  renderStart() {
    const { door, events, isReady } = this.desk;
    const people = events.reduce((sum, { places }) => sum + places.people, 0);
    return html`<main class="card">
      <p class="over">${text('entrance')}</p><h1>${door?.entrance}</h1>
      <ul>${door?.events.map(({ name, startsAt }) => html`<li><b>${name}</b> ${startsAt ? dateOf(startsAt) : nothing}</li>`)}</ul>
      <p id="ready" role="status">${isReady ? text('ready', { count: people }) : text('learning')}</p>
      ${isSecureContext ? nothing : html`<p class="note">${text('insecure')}</p>`}
      <button id="start" class="go" ?disabled=${!isReady} @click=${this.open}>${text('start')}</button>
      <language-choice></language-choice></main>`;
  }

  renderDoor() {
    const { desk, goingOut } = this;
    return html`
      <header><b>${desk.door?.entrance}</b>${renderNetwork(desk)}</header>
      <section class="sight" ?hidden=${this.searching}>
        <video muted playsinline ?hidden=${!this.camera}></video>
        ${this.camera ? nothing : html`<p class="note">${isSecureContext ? this.trouble || text('noCamera') : text('insecure')}</p>`}
        <div class="tools">
          ${this.camera?.hasLamp ? html`<button id="lamp" aria-pressed=${this.lit} @click=${() => {
            this.lit = !this.lit;
            this.camera?.light(this.lit);
            this.requestUpdate();
          }}>${text('lamp')}</button>` : nothing}
          <label class="button">${text('photo')}<input id="photo" type="file" accept="image/*" capture="environment"
            @change=${(/** @type {{target: HTMLInputElement}} */ { target }) => this.readPhoto(target)}></label>
        </div>
      </section>
      ${renderTwice(this)}
      ${this.searching ? renderSearch(this) : renderVerdict(this)}
      ${renderCount(desk)}
      <nav>
        <button id="in" aria-pressed=${!goingOut} @click=${() => this.turn(false)}>${text('comingIn')}</button>
        <button id="out" aria-pressed=${goingOut} @click=${() => this.turn(true)}>${text('goingOut')}</button>
        <button id="search" aria-pressed=${this.searching} @click=${() => this.search()}>${text('search')}</button>
      </nav>`;
  }

  /** @param {boolean} goingOut */
  turn(goingOut) {
    this.goingOut = goingOut;
    this.camera?.forget();
    this.verdict = null;
    this.done = null;
    this.requestUpdate();
  }

  async search() {
    this.searching = !this.searching;
    this.requestUpdate();
    await this.updateComplete;
    /** @type {HTMLInputElement | null} */ (this.querySelector('#seat'))?.focus();
  }
}

/** A node cannot tell an incomplete code from one with an ended key. @param {DoorRefusal} refusal */
function refusedAtStart(refusal) {
  return refusal.code === 'DOOR_PASS_INVALID' ? text('invalid') : refused(refusal);
}

/** @param {DoorRefusal} refusal */
function refused({ code, message, endsPass }) {
  if (endsPass) {
    return text('over');
  }
  switch (code) {
    case '':
      return text('unreachable');
    case 'EVENT_UNKNOWN':
      return text('eventGone');
    default:
      return message;
  }
}

Promise.all(['common', 'door'].map(texts)).then(() => customElements.define('door-page', DoorPage));
export { DoorPage };
