// @ts-check
import { fetchEarly } from './early-answers.js';
import { AREA } from './map-chart.js';
import { pause, retryAfterMillis, waitMillis } from './patience.js';
import { texts, textsOf } from './texts.js';

const text = textsOf('map');

/**
 * Hears what the worker says; that it is `waiting` while the node cannot answer yet, and `broken` when it never will.
 * @typedef {{
 *   heard(message: import('./map-feed.js').Message): void, waiting(wait: {reason: string, millis: number} | null): void,
 *   broken(message: string): void,
 * }} Listener
 */

/** What connects a map with its node: loads the drawing, runs the worker that follows the feed, and carries questions to it. */
export class Link {
  /**
   * @param {string} base the event's address
   * @param {Listener} listener
   * @param {number} version that the drawing must have at least
   */
  constructor(base, listener, version = 0) {
    this.base = base;
    this.version = version;
    this.listener = listener;
    /** @type {Map<number, (object: number) => void>} */
    this.questions = new Map();
    this.asked = 0;
    /** @type {Worker | null} */
    this.worker = null;
    this.ended = new AbortController();
    document.addEventListener('visibilitychange', () => this.look(), { signal: this.ended.signal });
  }

  /** The drawing's document; asks until there is one, or throws when there is no such event. */
  async drawing() {
    const { signal } = this.ended;
    for (let attempt = 0; !signal.aborted; attempt++) {
      const path = this.version ? `/chart?version=${this.version}` : '/chart';
      const response = await fetchEarly(this.base + path, { signal }).catch(() => null);
      const drawing = response?.ok ? await response.json().catch(() => null) : null;
      if (drawing && !(drawing.version < this.version)) {
        return drawing;
      }
      if (response && !response.ok && response.status < 500 && response.status !== 429) {
        await texts('map');
        throw new Error(response.status === 404 ? text('noSuchEvent') : text('notLoaded', { status: String(response.status) }));
      }
      await this.wait(attempt, response);
    }
    return null;
  }

  /**
   * @param {number} attempt
   * @param {Response | null} response
   */
  wait(attempt, response) {
    const millis = waitMillis(attempt, retryAfterMillis(response));
    this.listener.waiting({ reason: response ? 'busy' : 'away', millis });
    return pause(millis, this.ended.signal);
  }

  /**
   * Runs the worker on a drawing. A browser does not say why one has not started: where its file can be had, it is the browser.
   * @param {import('./map-chart.js').Chart} chart
   */
  async follow(chart) {
    const { signal } = this.ended;
    let address = new URL('./map-worker.js', import.meta.url);
    /** @type {Blob | null} */
    let file = null;
    for (let attempt = 0; !signal.aborted; attempt++) {
      const started = await this.runUntilFailure(address, chart);
      if (!started && file && address.origin !== location.origin) {
        // A page whose policy has only blob: for workers lets none import. The bundled file needs no import.
        const copy = URL.createObjectURL(file);
        await this.runUntilFailure(new URL(copy), chart);
        URL.revokeObjectURL(copy);
      }
      if (started || file) {
        this.listener.broken(text('cannotRun'));
        return;
      }
      // Nodes of every release answer here.
      address = new URL('/page/map-worker.js', import.meta.url);
      const response = await fetch(address, { signal }).catch(() => null);
      file = response?.ok ? await response.blob().catch(() => null) : null;
      if (!file && !signal.aborted) {
        await this.wait(attempt, response);
        this.listener.waiting(null);
      }
    }
  }

  /**
   * @param {URL} address
   * @param {import('./map-chart.js').Chart} chart
   * @returns {Promise<boolean>} whether the worker had said something before it failed
   */
  runUntilFailure(address, chart) {
    const worker = startWorker(address);
    this.worker = worker;
    const points = [...chart.kind.keys()].filter((object) => chart.kind[object] !== AREA);
    worker.postMessage({
      type: 'geometry',
      x: chart.x,
      y: chart.y,
      reach: chart.radius * 1.25,
      points: Uint32Array.from(points),
      outlines: [...chart.outlines].map(([object, corners]) => ({ object, points: corners })),
    });
    worker.postMessage({ type: 'follow', url: `${this.base}/changes`, resting: document.hidden });
    return new Promise((resolve) => {
      let started = false;
      worker.addEventListener('message', ({ data }) => {
        started = true;
        this.heard(data);
      });
      worker.addEventListener('error', () => resolve(started));
    });
  }

  /** Follows the feed only while somebody sees the map. */
  look() {
    this.worker?.postMessage({ type: document.hidden ? 'rest' : 'wake' });
  }

  /** Has the feed begin anew. */
  reopen() {
    this.worker?.postMessage({ type: 'reopen' });
  }

  /** @param {import('./map-feed.js').Message | {type: 'found', request: number, object: number}} message */
  heard(message) {
    if (!this.worker) {
      return;
    }
    if (message.type === 'found') {
      this.questions.get(message.request)?.(message.object);
      this.questions.delete(message.request);
    } else {
      this.listener.heard(message);
    }
  }

  /**
   * Asks the worker where something is; resolves with an object or -1.
   * @param {object} question
   * @returns {Promise<number>}
   */
  ask(question) {
    return new Promise((resolve) => {
      const request = ++this.asked;
      this.questions.set(request, resolve);
      this.worker?.postMessage({ ...question, request });
    });
  }

  close() {
    this.ended.abort();
    this.worker?.postMessage({ type: 'close' });
    this.worker = null;
  }
}

/** A worker may not be of another origin; one of ours that imports it may. @param {URL} url */
function startWorker(url) {
  if (url.origin === location.origin) {
    return new Worker(url, { type: 'module' });
  }
  const source = new Blob([`import ${JSON.stringify(url.href)};`], { type: 'text/javascript' });
  const own = URL.createObjectURL(source);
  const worker = new Worker(own, { type: 'module' });
  worker.addEventListener('message', () => URL.revokeObjectURL(own), { once: true });
  return worker;
}
