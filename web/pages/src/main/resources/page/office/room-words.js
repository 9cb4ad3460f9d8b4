// @ts-check
import { lasting } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

/**
 * A waiting room as its organiser sees it.
 * @typedef {{on: boolean, opensBeforeMillis: number, drawBeforeMillis: number, insideMillis: number, puzzleBits: number,
 *   paused: boolean, perMinute?: number | null, drawn: boolean, drawOpen?: boolean, seedMillis?: number, beacon?: object, message?: string,
 *   registration?: {mail: boolean, phone: boolean, code: boolean, codes: number}, figures?: import('./room-history.js').RoomFigures | null}} Room
 */

/**
 * The line as everybody sees it, as far as it is needed here.
 * @typedef {{state: string, opensInMillis?: number | null, drawInMillis?: number | null, doorsInMillis?: number | null}} Line
 */

/**
 * How a waiting room stands: a word with a sign, and a sentence.
 * @typedef {{word: string, sign: string, tone: string, says: string}} Words
 */

/**
 * @param {Room} room
 * @param {Line} line
 * @param {{state: string, stopped?: boolean} | null} sale
 * @returns {Words}
 */
export function roomWords(room, line, sale) {
  if (!room.on) {
    return { word: text('room.off'), sign: '○', tone: 'quiet', says: text('room.offMeans') };
  }
  if (sale?.state === 'closed') {
    return { word: text('room.over'), sign: '■', tone: 'quiet', says: text('room.overMeans') };
  }
  if (sale?.state === 'paused' || sale?.stopped) {
    return { word: text('room.salePaused'), sign: '❚❚', tone: 'warn', says: `${text('room.salePausedMeans')} ${heldUp(room, true)}` };
  }
  if (room.paused) {
    return { word: text('room.paused'), sign: '❚❚', tone: 'warn', says: `${text('room.pausedMeans')} ${heldUp(room, false)}` };
  }
  return lineWords(line, room);
}

/**
 * Whom a pause holds up.
 * @param {Room} room
 * @param {boolean} ofSale a pause of the door does nothing to those inside
 */
export function heldUp({ figures }, ofSale) {
  if (!figures) {
    return '';
  }
  const waiting = text('room.holdsUp', { count: figures.people - figures.called });
  return ofSale && figures.choosing > 0 ? `${waiting} ${text('room.clocksStand', { count: figures.choosing })}` : waiting;
}

/**
 * What another opening does to the draw; empty for nothing that anybody would miss.
 * @param {Room} room
 * @param {number} opensInMillis 0 for now
 */
export function movingMeans({ on, drawOpen, drawBeforeMillis, figures }, opensInMillis) {
  const closes = opensInMillis <= drawBeforeMillis;
  const count = figures?.people ?? 0;
  if (!on || drawOpen !== closes) {
    return '';
  }
  return closes ? text('room.closesNow', { count }) : text('room.anotherDraw', { count });
}

/**
 * @param {Line} line
 * @param {Room} room
 * @returns {Words}
 */
function lineWords({ state, opensInMillis, drawInMillis, doorsInMillis }, { opensBeforeMillis, perMinute }) {
  switch (state) {
    case 'off':
      // It has just been turned on, and not everybody knows.
      return { word: text('room.on'), sign: '◷', tone: 'good', says: text('moment') };
    case 'soon':
      return { word: text('room.on'), sign: '◷', tone: 'good', says: opensInMillis
        ? text('room.opensIn', { time: lasting(opensInMillis) }) : text('room.announceFirst', { time: lasting(opensBeforeMillis) }) };
    case 'open':
      return { word: text('room.open'), sign: '●', tone: 'good', says: drawInMillis
        ? text('room.drawnIn', { time: lasting(drawInMillis) }) : text('room.drawnAtSale') };
    case 'drawing':
      return { word: text('room.drawing'), sign: '◐', tone: 'good', says: text('room.drawingMeans') };
    case 'drawn':
      return { word: text('room.drawn'), sign: '◷', tone: 'good', says: doorsInMillis
        ? text('room.drawnOpensIn', { time: lasting(doorsInMillis) }) : text('room.drawnMeans') };
    case 'sold-out':
      return { word: text('room.soldOut'), sign: '■', tone: 'quiet', says: text('room.soldOutMeans') };
    default:
      return { word: text('room.moving'), sign: '●', tone: 'good', says: perMinute
        ? text('room.movingAtMost', { most: perMinute }) : text('room.movingMeans') };
  }
}
