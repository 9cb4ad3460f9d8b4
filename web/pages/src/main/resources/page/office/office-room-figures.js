// @ts-check
import { css, html, nothing } from 'lit';
import './office-plot.js';
import { number } from './formats.js';
import { OfficePart } from './office-part.js';
import { office, tiles } from './office-style.js';
import { lasting } from './office-words.js';
import { textsOf } from './texts.js';

/** @import { RoomFigures, RoomHistory } from './room-history.js' */

const text = textsOf('sell');

const MINUTE = 60_000;

/** A waiting room in live figures: who is in line, who is inside, and how fast that changes. */
export class OfficeRoomFigures extends OfficePart {
  static properties = { zone: {}, figures: { attribute: false }, history: { attribute: false } };

  static styles = [office, tiles, css`
    .tile b { font-size: 28px; }
  `];

  constructor() {
    super();
    this.zone = 'UTC';
    /** @type {RoomFigures | null} */
    this.figures = null;
    /** @type {RoomHistory | null} */
    this.history = null;
  }

  render() {
    const { figures, history } = this;
    if (!figures || !history) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    const { people, called, came, choosing, guests, free } = figures;
    return html`<div class="stack">
      <section class="tiles" aria-label=${text('room.line')}>
        ${tile(text('room.joined'), people, lately(history.lately('people')))}
        ${tile(text('room.called'), called, lately(history.lately('called')))}
        ${tile(text('room.came'), came, called > 0 ? text('room.cameOfCalled', { percent: Math.round((100 * came) / called) }) : text('room.nobodyCalled'))}
        ${tile(text('room.choosing'), choosing, text('room.insideNow'))}
        ${tile(text('room.guests'), guests, text('room.pastTheLine'))}
        ${tile(text('room.free'), free, text('room.forEverybody'))}
      </section>
      ${renderForecast(history.forecast(figures))}
      <section class="card stack tight"><h2 class="kicker">${text('room.aSecond')}</h2>
        <office-plot label=${text('room.aSecondLabel')} .zone=${this.zone} .times=${history.times()}
          .lines=${[
            { name: text('room.line.joined'), values: history.perSecond('people'), color: '--text' },
            { name: text('room.line.called'), values: history.perSecond('called'), color: '--accent', fill: true },
            { name: text('room.line.came'), values: history.perSecond('came'), color: '--muted', dash: [5, 4] },
          ]}></office-plot></section>
    </div>`;
  }
}

/** @param {ReturnType<RoomHistory['forecast']>} forecast */
function renderForecast({ lastMillis, soldOutMillis }) {
  const about = (/** @type {number} */ millis) => ({ time: lasting(Math.ceil(millis / MINUTE) * MINUTE) });
  const said = [
    lastMillis === null ? '' : text('room.lastWaits', about(lastMillis)),
    soldOutMillis === null ? '' : text('room.soldOutIn', about(soldOutMillis)),
    lastMillis !== null && soldOutMillis !== null && soldOutMillis < lastMillis ? text('room.notForAll') : '',
  ].filter(Boolean);
  return said.length === 0 ? nothing : html`<p class="notice" id="forecast">${said.join(' ')}</p>`;
}

/**
 * @param {string} name
 * @param {number} count
 * @param {string} note
 */
function tile(name, count, note) {
  return html`<div class="card tile"><p class="kicker">${name}</p><b>${number(count)}</b><small>${note}</small></div>`;
}

/** @param {ReturnType<RoomHistory['lately']>} known */
function lately(known) {
  if (known === null) {
    return text('room.counting');
  }
  const seconds = Math.round(known.millis / 1000);
  return seconds < 55 ? text('room.lately', { more: known.more, seconds }) : text('room.lastMinute', { more: known.more });
}

customElements.define('office-room-figures', OfficeRoomFigures);
