// @ts-check
import { Desk, insist } from './shop-desk.js';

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
   * Reads what needs no key, until there is an answer; null when it is refused, or not answered so often.
   * @param {string} path below the event's
   * @param {RequestInit} options
   * @returns {Promise<any>}
   */
  read(path, tries = Infinity, options = {}) {
    return this.desk.read(this.base + path, tries, { ...options, signal: this.signal });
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
