// @ts-check
import { forget, keep, read } from './browser-store.js';
import { houseOf } from './house-model.js';
import { textOfHouse } from './house-text.js';
import { OfficeRefusal } from './office-desk.js';
import { PageMemory } from './page-memory.js';

/** @typedef {import('./house-model.js').House} House */
/** @typedef {{kind: 'saved' | 'changed' | 'saving' | 'failed' | 'overtaken', why: string}} Keeping whether the node has what is drawn */

const SAVE_MILLIS = 2000;
const KEEP_MILLIS = 150;
const AGAIN_MILLIS = 10_000;
const PATIENCE_MILLIS = 60_000;
const SHORT_CHARACTERS = 64 * 1024;
const OVERTAKEN = 412;

/**
 * Saves a house by itself, some time after each change. Until the node has it the browser keeps it, so that a reload
 * loses nothing. It tells `change` when {@link keeping} is otherwise.
 */
export class HouseKeeper extends EventTarget {
  /**
   * @param {any} desk where the box office asks its node
   * @param {string} chart
   */
  constructor(desk, chart) {
    super();
    this.desk = desk;
    this.chart = chart;
    this.name = `house:${desk.session?.workspace}:${desk.session?.mode}:${chart}`;
    /** Has what was drawn in the last moment before the page was left: nothing else is sure to be written then. */
    this.memory = new PageMemory('localStorage');
    /** @type {Keeping} */
    this.keeping = { kind: 'saved', why: '' };
    /** Which of the node's drawings this one goes on from. */
    this.revision = '0';
    /** What is on its way: if the answer is lost, it is known again by this. */
    this.sending = '';
    /** What is not saved yet. @type {House | null} */
    this.house = null;
    /** What somebody else has saved meanwhile. @type {{house: House, revision: string} | null} */
    this.theirs = null;
    /** Whether the browser has all that the node has not. */
    this.isKept = true;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.saver = undefined;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.writer = undefined;
  }

  /** @param {Keeping['kind']} kind @param {string} why */
  become(kind, why = '') {
    this.keeping = { kind, why };
    this.dispatchEvent(new Event('change'));
  }

  /**
   * The house as it was left: with what the browser kept, if the node does not have that.
   * @returns {Promise<House | null>} null where there is none yet
   */
  async open() {
    const last = this.memory.read(this.name);
    const [saved, kept] = await Promise.all([this.load(this.chart), last ? JSON.parse(last) : read(this.name)]);
    this.revision = saved?.revision ?? '0';
    if (!kept) {
      return saved?.house ?? null;
    }
    const own = houseOf(JSON.parse(kept.text));
    const isOwn = (/** @type {string} */ text) => text !== '' && sameHouse(saved?.house, houseOf(JSON.parse(text)));
    if (kept.revision === this.revision || isOwn(kept.text) || isOwn(kept.sending)) {
      this.changed(own);
    } else {
      this.house = own;
      this.theirs = saved;
      this.become('overtaken');
    }
    return own;
  }

  /** @param {string} chart @returns {Promise<{house: House, revision: string} | null>} */
  async load(chart) {
    const answer = await fetch(pathOf(chart), { headers: this.desk.own.headers('GET') }).catch(() => null);
    const json = await answer?.json().catch(() => null);
    if (answer?.ok) {
      return { house: houseOf(json), revision: (answer.headers.get('etag') ?? '').replace(/^W\/|"/g, '') || '0' };
    }
    if (answer?.status === 404) {
      return null;
    }
    const refusal = new OfficeRefusal(answer?.status ?? 0, json);
    this.desk.noteEnd(refusal);
    throw refusal;
  }

  /** Takes what has been drawn. @param {House} house */
  changed(house) {
    this.house = house;
    this.isKept = false;
    clearTimeout(this.writer);
    this.writer = setTimeout(() => this.write(), KEEP_MILLIS);
    if (this.keeping.kind !== 'overtaken') {
      this.plan(SAVE_MILLIS);
      if (this.keeping.kind !== 'saving') {
        this.become('changed');
      }
    }
  }

  /** @param {number} millis */
  plan(millis) {
    clearTimeout(this.saver);
    this.saver = setTimeout(() => this.save(), millis);
  }

  /** Leaves with the browser what the node does not have. */
  async write() {
    clearTimeout(this.writer);
    const { house, revision, sending } = this;
    if (house && !this.isKept) {
      const kept = await keep(this.name, { revision, sending, text: textOfHouse(house) });
      this.isKept = kept && this.house === house;
      if (this.isKept) {
        this.memory.remove(this.name);
      }
    }
  }

  /** The page is being left. */
  leave() {
    const { house, revision, sending } = this;
    if (house && !this.isKept) {
      this.memory.write(this.name, JSON.stringify({ revision, sending, text: textOfHouse(house) }));
    }
  }

  forget() {
    this.memory.remove(this.name);
    return forget(this.name);
  }

  /** Saves now; answers whether the node has all that is drawn. @returns {Promise<boolean>} */
  async save() {
    clearTimeout(this.saver);
    if (this.saving) {
      await this.saving;
    }
    if (this.house && this.keeping.kind !== 'overtaken') {
      this.saving = this.send(this.house);
      await this.saving;
      this.saving = undefined;
    }
    return this.house === null;
  }

  /** @param {House} house */
  async send(house) {
    const text = textOfHouse(house);
    this.become('saving');
    this.sending = text;
    this.isKept = false;
    this.write();
    try {
      this.revision = await this.put(this.chart, text, this.revision);
      await this.sent(house);
    } catch (error) {
      await this.failed(house, /** @type {any} */ (error));
    }
  }

  /** @param {House} house */
  async sent(house) {
    this.sending = '';
    if (this.house === house) {
      this.house = null;
      clearTimeout(this.writer);
      await this.forget();
      this.become('saved');
    } else {
      this.isKept = false;
      this.write();
      this.become('changed');
      this.plan(SAVE_MILLIS);
    }
  }

  /** @param {House} house @param {any} error */
  async failed(house, error) {
    if (error.status === undefined) {
      throw error;
    }
    if (error.status !== OVERTAKEN) {
      this.become('failed', error.message);
      if (error.passing) {
        this.plan(AGAIN_MILLIS);
      }
      return;
    }
    const theirs = await this.load(this.chart).catch(() => null);
    if (theirs && sameHouse(theirs.house, house)) {
      // It was saved before, and only the answer was lost.
      this.revision = theirs.revision;
      await this.sent(house);
    } else {
      this.theirs = theirs;
      this.become('overtaken');
    }
  }

  /** @param {string} chart @param {string} text @param {string} revision @returns {Promise<string>} */
  async put(chart, text, revision) {
    const headers = { 'if-match': `"${revision}"`, ...(text.length > SHORT_CHARACTERS && { 'content-encoding': 'gzip' }) };
    const body = text.length > SHORT_CHARACTERS ? await packed(text) : text;
    const answer = await this.desk.ask('PUT', pathOf(chart), body, undefined, { headers, patienceMillis: PATIENCE_MILLIS });
    return String(answer.revision);
  }

  /** Goes on from what somebody else has saved; what was drawn here is let go. */
  async takeTheirs() {
    const theirs = await this.load(this.chart);
    this.revision = theirs?.revision ?? '0';
    this.house = null;
    this.theirs = null;
    await this.forget();
    this.become('saved');
    return theirs?.house ?? null;
  }

  /** Saves what was drawn here as another house. @param {string} chart @param {House} house */
  async saveAs(chart, house) {
    await this.put(chart, textOfHouse(house), '0');
    this.house = null;
    this.theirs = null;
    await this.forget();
    this.become('saved');
  }

  /** Nothing more is drawn here: what is not saved yet is kept, and sent on its way. */
  close() {
    this.write();
    if (this.house && this.keeping.kind !== 'overtaken') {
      this.save();
    }
  }
}

/** @param {string} chart */
const pathOf = (chart) => `/v1/charts/${encodeURIComponent(chart)}/drawing`;

/** @param {unknown} one @param {unknown} other */
const sameHouse = (one, other) => JSON.stringify(sorted(one)) === JSON.stringify(sorted(other));

/** Fields may come back in another order. @param {any} value @returns {unknown} */
function sorted(value) {
  if (Array.isArray(value)) {
    return value.map(sorted);
  }
  return typeof value === 'object' && value !== null ? Object.keys(value).sort().map((key) => [key, sorted(value[key])]) : value;
}

/** @param {string} text */
async function packed(text) {
  return new Uint8Array(await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer());
}
