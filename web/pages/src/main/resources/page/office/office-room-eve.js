// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { lasting } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

const LOOKS = 4;

/** What to see to on the day before a sale with a waiting room. */
export class OfficeRoomEve extends OfficePart {
  static properties = { event: {}, room: { attribute: false }, cache: { state: true } };

  static styles = [office, css`
    ol { display: grid; gap: 12px; max-width: 780px; margin: 0; padding-left: 22px; }
    li button { display: block; margin: 8px 0; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {import('./room-words.js').Room | null} */
    this.room = null;
    /** What the test of the cache has found. */
    this.cache = '';
  }

  /** Asks as a buyer does, a few times in a row. Caches say in a header that they have answered. */
  testCache() {
    return this.attempt(async () => {
      let cached = false;
      for (let look = 0; look < LOOKS; look++) {
        const { headers, status } = await fetch(eventPath(this.event, 'line'), { cache: 'no-store', credentials: 'omit' });
        if (status === 404) {
          this.cache = text('room.cacheDraft');
          return;
        }
        cached ||= headers.has('age') || ['x-cache', 'cf-cache-status', 'x-cache-status'].some((name) => /hit/i.test(headers.get(name) ?? ''));
      }
      this.cache = cached ? text('room.cacheAnswers', { host: location.host }) : text('room.noCache', { host: location.host });
    });
  }

  render() {
    const { room } = this;
    return room ? html`<section class="card stack"><h2>${text('room.eve')}</h2><ol>
      <li>${text('room.eveCache')} <button class="plain" id="test-cache" ?disabled=${this.busy} @click=${this.testCache}>${text('room.testCache')}</button>
        <span id="cache" role="status">${this.cache}</span></li>
      <li>${text('room.eveRehearse')}</li>
      <li>${text('room.eveSeed', { seed: lasting(room.seedMillis ?? 0), draw: lasting(room.drawBeforeMillis) })}
        ${room.beacon ? text('room.eveBeacon') : nothing}</li>
      <li>${text('room.evePause')}</li></ol></section>` : nothing;
  }
}

customElements.define('office-room-eve', OfficeRoomEve);
