// @ts-check
import { withKey } from './link-key.js';
import { pathOf } from './order-document.js';
import { Desk, Refusal, insist } from './shop-desk.js';

const KEY_REUSED = 'REQUEST_KEY_REUSED';

/** Where one visitor asks about one event. */
export class EventDesk {
  /**
   * @param {string} node the node's origin
   * @param {string} event
   * @param {string} key the public key; empty for a visitor who only looks
   * @param {ConstructorParameters<typeof Desk>[1]} tellWait
   */
  constructor(node, event, key, tellWait) {
    this.node = node;
    this.event = event;
    this.key = key;
    this.base = `/v1/events/${encodeURIComponent(event)}`;
    this.desk = new Desk(node, tellWait);
    this.left = new AbortController();
  }

  /** Ends what goes on by itself when the visitor leaves. */
  get signal() {
    return this.left.signal;
  }

  leave() {
    this.left.abort();
  }

  /** Answers whether the visitor had left. */
  enter() {
    const { aborted } = this.signal;
    if (aborted) {
      this.left = new AbortController();
    }
    return aborted;
  }

  /**
   * Asks with the key; throws the refusal.
   * @param {string} method
   * @param {string} path
   * @param {object} [body]
   * @param {string} [idempotencyKey]
   * @returns {Promise<any>}
   */
  ask(method, path, body, idempotencyKey) {
    return this.desk.ask(method, path, this.key, body, idempotencyKey);
  }

  /**
   * Opens an order, without its source if that is rejected, as one with too many parameters is. A reused key means that
   * the request was carried out in its other form, and the response was lost.
   * @param {string} path below the event's
   * @param {{key: string, body: {holdToken?: string, source?: object}} | null} opening
   */
  openOrder(path, opening) {
    const send = (/** @type {object | undefined} */ source) => this.ask('POST', this.base + path, { ...opening?.body, source }, opening?.key);
    const source = opening?.body.source;
    return send(source).catch((error) => {
      if (!source || !(error.pointer?.startsWith('/source') || error.code === KEY_REUSED)) {
        throw error;
      }
      return send(undefined).catch((next) => {
        throw next.code === KEY_REUSED ? new Refusal(0) : next;
      });
    });
  }

  /**
   * Reads what needs no key, until there is an answer; null when it is refused, or not answered so often.
   * @param {string} path below the event's
   * @param {RequestInit} options
   * @returns {Promise<any>}
   */
  read(path, tries = Infinity, options = {}) {
    return this.desk.read(this.base + path, tries, { ...options, signal: this.signal });
  }

  /** Reads an order; throws the refusal. @param {{order: string, key: string}} name */
  askForOrder(name) {
    return this.desk.ask('GET', this.base + pathOf(name), this.key, undefined, undefined, name.key);
  }

  /**
   * Reads an order, or a part of it, with its key; null as for {@link read}.
   * @param {{order: string, key: string}} name
   * @param {string} part below the order's path
   */
  readOrder(name, part = '', tries = 1) {
    const [path, options] = withKey(pathOf(name) + part, name.key);
    return this.read(path, tries, options);
  }

  /** Whether {@link readOrder} has found an order's key withdrawn. @param {{order: string}} name */
  isWithdrawn(name) {
    return this.desk.withdrawn.has(this.base + pathOf(name));
  }

  /**
   * Asks until there is an answer; null for a refusal that will not change.
   * @template T
   * @param {() => Promise<T>} question
   */
  insist(question) {
    return insist(question, this.signal);
  }
}
