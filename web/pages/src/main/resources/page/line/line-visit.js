// @ts-check
import { drawOf, positionOf } from './line-slip.js';
import { refusalFrom } from './line-words.js';
import { URGENT_MILLIS, pause, waitMillis } from './patience.js';

/** @typedef {import('./line-news.js').Line} Line */
/** @typedef {{holdToken: string, remainingMillis: number, pass: string}} Entry what somebody gets who is let in */

const CAN_JOIN = new Set(['open', 'drawing', 'drawn', 'moving', 'paused']);
const CAN_ENTER = new Set(['moving', 'paused']);
/** What is refused only for a moment to somebody who is called. */
const NOT_YET = new Set(['ROOM_FULL', 'NOT_YOUR_TURN', 'NOT_ON_SALE_YET', 'SALE_PAUSED']);
/** The door calls some hundred people at once. */
const NEAR = 1000;
/** So many milliseconds after the draw somebody joins who came in its last moment. */
const SPREAD_MILLIS = 4000;
const NEXT_MILLIS = 1500;
/** Answers of the node are up to some seconds old: a countdown that differs by less goes on. */
const DRIFT_MILLIS = 2500;

/** One visitor's way through a line: joins by itself, and comes in once the visitor is there. */
export class LineVisit {
  /**
   * @param {import('./line-desk.js').LineDesk} desk
   * @param {import('./kept-place.js').KeptPlace} kept
   * @param {{changed: () => void, letIn: (entry: Entry) => void, hurry: () => void, isThere: () => boolean}} page
   */
  constructor(desk, kept, page) {
    this.desk = desk;
    this.kept = kept;
    this.page = page;
    /** @type {Line | null} */
    this.line = null;
    /** When something begins, by the browser's clock. @type {Record<string, number | null>} */
    this.moments = {};
    /** Why the visitor is not in line and does not join: `used`, `guest`, `returned` or `refused`; empty while the page joins by itself. */
    this.stoppedBy = '';
    /** Why the node refused for good, in words. */
    this.refusal = '';
    /** Whether somebody without a place wants to wait although all seats are taken. */
    this.stays = false;
    this.closing = false;
    this.next = false;
    this.joining = false;
    this.entering = false;
    this.ended = false;
  }

  /** The same, or `left`: that holds for all tabs. */
  get stopped() {
    return this.kept.place?.left ? 'left' : this.stoppedBy;
  }

  /**
   * @param {Line} line
   * @param {number} ageMillis how long a cache has had it
   */
  heard(line, ageMillis) {
    this.line = line;
    const now = performance.now() - ageMillis;
    for (const [name, millis] of Object.entries({
      opens: line.opensInMillis ?? null, draw: line.drawInMillis ?? null, doors: line.doorsInMillis ?? null,
    })) {
      const known = this.moments[name] ?? null;
      const told = millis === null ? null : now + millis;
      if (known === null || told === null || Math.abs(told - known) > DRIFT_MILLIS) {
        this.moments[name] = told;
      }
    }
    this.keepLine();
    this.step();
  }

  /** Keeps the hash of the visitor's draw, or of the one before the visitor. */
  keepLine() {
    const { line, kept: { place } } = this;
    const draw = line && place && (place.late ? line.laterDraws?.at(-1) ?? line.draw : drawOf(line, place));
    if (draw) {
      this.kept.keepLine(draw.line);
    }
  }

  /** @param {string} name */
  until(name) {
    const moment = this.moments[name] ?? null;
    return moment === null ? null : Math.max(0, moment - performance.now());
  }

  get position() {
    const { place } = this.kept;
    return place && this.line ? positionOf(this.line, this.desk.event, place) : null;
  }

  /** Whether the visitor's turn comes soon. */
  get isNear() {
    const { position } = this;
    return position !== null && this.line !== null && !this.stopped && position - this.line.called < NEAR;
  }

  /** Whether the line takes the visitor only after a registration. */
  get mustRegister() {
    return Boolean(this.line?.registration) && !this.kept.place && !this.kept.registration && !this.desk.signed;
  }

  /** Whether somebody vouches for the visitor, who then has one turn. */
  get hasOneTurn() {
    return this.desk.signed || this.kept.place?.secret === this.kept.registration;
  }

  get mayJoin() {
    const state = this.line?.state ?? '';
    return !this.ended && !this.stopped && !this.kept.place && !this.mustRegister
      && (CAN_JOIN.has(state) || (state === 'sold-out' && this.stays));
  }

  get isCalled() {
    const { position, line } = this;
    return !this.ended && !this.stopped && line !== null && position !== null && position < line.called && CAN_ENTER.has(line.state);
  }

  /** The time inside begins with the entry: so that waits for the visitor. Whoever was in before comes in again, whatever the line does. */
  get mayEnter() {
    const again = !this.ended && !this.stopped && this.line !== null && this.kept.place?.entered === true;
    return again || (this.isCalled && this.page.isThere());
  }

  /** Does what can be done by now. */
  step() {
    if (this.mayJoin && !this.joining) {
      this.join();
    } else if (this.mayEnter && !this.entering) {
      this.enter();
    }
    this.page.changed();
  }

  async join() {
    this.joining = true;
    for (let tries = 0; this.mayJoin && this.line; tries++) {
      const { answer, code, detail, askedMillis, passing } = await this.desk.join(this.kept, this.line);
      this.closing = code === 'DRAW_CLOSING';
      if (answer && !this.kept.place) {
        this.kept.write(answer);
        this.keepLine();
      }
      if (answer || code === 'ROOM_NOT_OPEN') {
        break;
      }
      if (code === 'REGISTRATION_NEEDED') {
        this.kept.registration = '';
        this.page.hurry();
      } else if (code === 'PUZZLE_NOT_SOLVED') {
        this.page.hurry();
      } else if (!passing && !this.closing) {
        this.stop('refused', refusalFrom(code, detail));
      }
      this.page.changed();
      await pause(this.closing ? askedMillis + SPREAD_MILLIS * Math.random() : waitMillis(tries, askedMillis));
    }
    this.joining = false;
    this.page.changed();
    if (this.mayEnter) {
      this.step();
    }
  }

  async enter() {
    this.entering = true;
    for (let tries = 0; this.mayEnter; tries++) {
      const { place } = this.kept;
      if (!place) {
        break;
      }
      const { answer, code, detail, askedMillis, passing } = await this.desk.enter(place);
      if (answer) {
        this.ended = true;
        this.kept.write({ ...place, entered: true });
        this.page.letIn(answer);
        return;
      }
      this.next = code === 'ROOM_FULL';
      if (code === 'SLIP_USED') {
        this.stop('used');
      } else if (code === 'SLIP_UNKNOWN') {
        // A node that was put back from a backup has forgotten it, or a link was spoilt.
        this.kept.drop();
      } else if (code === 'SALE_CLOSED' || code === 'ROOM_NOT_OPEN') {
        break;
      } else if (!passing && !NOT_YET.has(code)) {
        this.stop('refused', refusalFrom(code, detail));
      }
      this.page.changed();
      await pause(NOT_YET.has(code)
        ? Math.max(askedMillis, NEXT_MILLIS) * (1 + Math.random())
        : waitMillis(tries, askedMillis, URGENT_MILLIS));
    }
    this.entering = false;
    this.page.changed();
  }

  /**
   * @param {string} why
   * @param {string} refusal
   */
  stop(why, refusal = '') {
    this.stoppedBy = why;
    this.refusal = refusal;
  }

  leave() {
    this.kept.write({ ...this.kept.all, left: true });
    this.page.changed();
  }

  /** Takes a place back that was left, or joins although the time inside was over or all seats are taken. */
  joinAgain() {
    if (this.stopped === 'left') {
      this.kept.write({ ...this.kept.all, left: false });
    } else if (this.stopped === 'used') {
      this.kept.drop();
    }
    this.stop('');
    this.stays = true;
    this.step();
  }
}
