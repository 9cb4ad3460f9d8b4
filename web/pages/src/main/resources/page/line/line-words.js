// @ts-check
import { amountOf, lasting, number, timeAt } from './formats.js';
import { countdown } from './sale-clock.js';
import { textsOf } from './texts.js';

/** What the line's page says in each state, in words and figures. */

/**
 * What a visitor sees.
 * @typedef {{
 *   title: string, figure: string, label: string, more: string, facts: [string, string][],
 *   counts?: boolean, go?: string
 * }} Words `counts`: whether the figure is the visitor's place; `go`: what a button offers
 *
 * How it stands for one visitor.
 * @typedef {{
 *   line: import('./line-news.js').Line, joined: boolean, stays: boolean, position: number | null,
 *   closing: boolean, next: boolean, mustRegister: boolean, awaited: boolean, rough: boolean,
 *   until: {opens: number | null, draw: number | null, doors: number | null}
 * }} Standing `awaited`: called, and not there; `rough`: in a draw so small that one sees that places are shared
 */

const text = textsOf('line');

const MINUTE_MILLIS = 60_000;

/** @param {number} count */
const people = (count) => text('people', { count });

/** @param {number | null} millis */
const clock = (millis) => (millis === null ? text('noTimeYet') : millis > 0 ? countdown(millis) : text('aMoment'));

/**
 * The words for a visitor.
 * @param {Standing} standing
 * @returns {Words}
 */
export function wordsFor(standing) {
  const { line, joined, stays, position, until, closing, mustRegister } = standing;
  /** @type {[string, string]} */
  const doors = [text('doorsOpenIn'), clock(until.doors)];
  if (line.state === 'over') {
    const [title, more] = line.calledOff === undefined
      ? [text('saleOver'), text('ticketsStayValid')] : [text('calledOff'), line.calledOff || text('calledOffMeans')];
    return { ...still(line, title, more), figure: '' };
  }
  if (joined) {
    return position === null ? inDraw(standing, doors) : inLine(standing, position, doors);
  }
  if (line.state === 'soon') {
    const words = beforeTheLine(standing, doors);
    return mustRegister ? { ...words, title: text('register'), more: text('registerMeans') } : words;
  }
  if (mustRegister) {
    return { ...still(line, text('register'), text('registerMeans')), figure: '' };
  }
  if (closing) {
    return still(line, text('drawCloses'), text('joinAfterDraw'));
  }
  return !stays && line.state === 'sold-out'
    ? { ...still(line, text('allTaken'), line.held === 0 ? text('allSold') : text('joinForReturned')), go: text('waitForReturned') }
    : still(line, text('joining'), text('joiningTakes'));
}

/**
 * @param {Standing} standing
 * @param {[string, string]} doors
 * @returns {Words}
 */
function beforeTheLine({ line, until }, doors) {
  return {
    title: line.draw ? text('postponed') : text('notOpenYet'),
    figure: until.opens === null ? text('soon') : clock(until.opens),
    label: until.opens === null ? text('notAnnounced') : text('untilItOpens'),
    more: until.opens === null || until.draw === null ? text('joinsForYou') : `${text('joinsForYou')} ${awake(until.opens, until.draw)}`,
    facts: [[text('inLine'), people(line.people)], doors],
  };
}

/**
 * When a device must be awake to get into the draw, by its own clock: rather too short a time than too long a one.
 * @param {number} opensMillis
 * @param {number} drawMillis
 */
function awake(opensMillis, drawMillis) {
  // Both are counted with fractions of a millisecond. The smallest of them would cost a whole minute below.
  const openMillis = Math.round((drawMillis - opensMillis) / 1000) * 1000;
  const exact = openMillis < 10 * MINUTE_MILLIS;
  const step = exact ? 1000 : MINUTE_MILLIS;
  const from = Math.round((Date.now() + opensMillis) / step) * step;
  const until = from + Math.floor((openMillis - Math.min(MINUTE_MILLIS, openMillis / 2)) / step) * step;
  const say = (/** @type {number} */ at) => timeAt(at, Intl.DateTimeFormat().resolvedOptions().timeZone, {
    hour: '2-digit',
    minute: '2-digit',
    ...(exact ? { second: '2-digit' } : {}),
    ...(new Date(at).toDateString() === new Date().toDateString() ? {} : { weekday: 'short', day: 'numeric', month: 'short' }),
  });
  return text('beAwake', { from: say(from), until: say(until) });
}

/**
 * The words for somebody who is not in line, and whom the page does not have join by itself.
 * @param {{stopped: string, refusal: string, hasOneTurn: boolean}} visit
 * @param {import('./line-news.js').Line} line
 * @param {boolean} hasTickets
 * @returns {Words}
 */
export function stoppedWords({ stopped, refusal, hasOneTurn }, line, hasTickets) {
  switch (stopped) {
    case 'used': {
      const title = hasTickets ? text('bought') : text('timeOver');
      return hasOneTurn
        ? still(line, title, text('oneTurn'))
        : { ...still(line, title, hasTickets ? text('boughtMeans') : text('timeOverMeans')), go: text('joinAgain') };
    }
    case 'guest':
      return { ...still(line, text('guestLink'), text('guestLinkMeans')), go: text('join') };
    case 'returned':
      return { ...still(line, text('sentBack'), text('sentBackMeans')), go: text('goToShop') };
    case 'left':
      return { ...still(line, text('youLeft'), text('youLeftMeans')), go: text('takeBack') };
    default:
      return { ...still(line, text('notInLine'), refusal), go: text('tryAgain') };
  }
}

/**
 * Why somebody was refused; in the API's own English where there are no words for it.
 * @param {string} code
 * @param {string} detail
 */
export function refusalFrom(code, detail) {
  return code === 'BUYER_SIGNATURE_INVALID' ? text('buyerUnknown') : detail || text('noReason');
}

/**
 * The words where somebody has no place: what is known of everybody.
 * @param {import('./line-news.js').Line} line
 * @param {string} title
 * @param {string} more
 * @returns {Words}
 */
function still({ free, people: joined, called }, title, more) {
  return {
    title,
    figure: number(free),
    label: text('seatsLeft', { count: free }),
    more,
    facts: [[text('inLine'), people(joined)], [text('called'), people(called)]],
  };
}

/**
 * @param {Standing} standing
 * @param {[string, string]} doors
 * @returns {Words}
 */
function inDraw({ line, until }, doors) {
  const isOpen = line.state === 'open' || line.state === 'soon';
  const drawn = line.draw && (line.laterDraws?.at(-1) ?? line.draw);
  const others = until.draw === null && !isOpen ? drawn?.people : line.people - (drawn ? (drawn.before ?? 0) + drawn.people : 0);
  /** @type {[string, string][]} */
  const facts = [[text('inTheDraw'), people(Math.max(1, others ?? line.people))], doors];
  return line.state === 'paused'
    ? { title: text('salePaused'), figure: text('paused'), label: text('youAreInDraw'), more: text('stayInDraw'), facts }
    : {
      title: isOpen ? text('inDraw') : text('drawing'),
      figure: isOpen && until.draw !== null ? clock(until.draw) : isOpen ? text('soon') : text('aMoment'),
      label: isOpen ? text('untilDrawn') : text('untilKnown'),
      more: text('sameChance'),
      facts,
    };
}

/**
 * @param {Standing} standing
 * @param {number} position
 * @param {[string, string]} doors
 * @returns {Words}
 */
function inLine({ line, next, awaited, rough }, position, doors) {
  const before = Math.max(0, position - line.called);
  /** @type {[string, string]} */
  const place = [text('yourPlace'), number(position + 1)];
  const isCalled = position < line.called;
  const pace = line.state === 'moving' ? line.pace : undefined;
  const words = {
    counts: true,
    figure: rough && before > 0 ? text('about', { number: number(before) }) : number(before),
    label: text('before', { count: before }),
    facts: [place, /** @type {[string, string]} */ ([text('wait'), line.state === 'moving' ? waitFor(before, pace) : text('notKnown')])],
  };
  if (awaited) {
    return { ...words, title: text('yourTurn'), more: text('turnWaits'), go: text('chooseSeats') };
  }
  switch (line.state) {
    case 'soon':
    case 'open':
      return { ...words, title: text('postponed'), more: text('postponedMeans'), facts: [place, doors] };
    case 'drawing':
    case 'drawn':
      return { ...words, title: text('havePlace'), more: text('whenDoorsOpen'), facts: [place, doors] };
    case 'paused':
      return { ...words, title: text('standsStill'), more: text('standsStillMeans') };
    case 'sold-out':
      return { ...words, title: text('allTaken'), more: line.held === 0 ? text('allSold') : text('stayForReturned') };
    default:
      return isCalled || next
        ? { ...words, title: text('next'), more: text('nextMeans') }
        : { ...words, title: text('youAreInLine'), more: text('comeInByYourself') };
  }
}

/**
 * How long it takes until so many people were called: a range, and no more exact than is known.
 * @param {number} before
 * @param {{least: number, most: number} | undefined} pace
 */
export function waitFor(before, pace) {
  if (before === 0) {
    return text('aMoment');
  }
  if (!pace || pace.most <= 0) {
    return text('notKnown');
  }
  const least = rounded(before / pace.most, Math.floor);
  if (pace.least <= 0) {
    return least === 0 ? text('notKnown') : text('over', { time: duration(least) });
  }
  const most = Math.max(2, rounded(before / pace.least, Math.ceil));
  if (least < 1) {
    return text('under', { time: duration(most) });
  }
  return text('range', { least: most < 120 ? number(least) : duration(least), most: duration(most) });
}

/**
 * @param {number} minutes
 * @param {(number: number) => number} round
 */
function rounded(minutes, round) {
  const step = minutes < 10 ? 1 : minutes < 30 ? 5 : minutes < 120 ? 10 : 60;
  return round(minutes / step) * step;
}

/** @param {number} minutes */
function duration(minutes) {
  return minutes < 120 ? lasting(minutes, 'minute') : lasting(Math.round(minutes / 60), 'hour');
}

/**
 * What a category's cheapest ticket costs; empty for nothing.
 * @param {number | undefined} price in minor units
 * @param {string} currency
 */
export function priceFrom(price, currency) {
  if (price === undefined || !currency) {
    return '';
  }
  const digits = new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions().maximumFractionDigits ?? 2;
  return text('from', { price: amountOf(price, currency, digits) });
}
