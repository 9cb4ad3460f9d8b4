// @ts-check
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const TIMEOUT_MILLIS = 5000;
const FIRST_RETRY_MILLIS = 100;
const LONGEST_RETRY_MILLIS = 3200;
const TOO_MANY_REQUESTS = 429;

/** @typedef {{status: number, body: string}} Response */

/** Calls the API as a shop's server does: it retries with the same idempotency key until the response is final. */
export class ShopClient {
  #secret;
  #target = '';
  /** @type {string[]} */
  #addresses = [];
  #turn = 0;

  /**
   * @param {string} secret
   * @param {string} target
   */
  constructor(secret, target) {
    this.#secret = secret;
    this.#target = target;
    void this.#discover();
  }

  /** @param {string} target HOST:PORT, or nomad:SERVICE */
  retarget(target) {
    this.#target = target;
  }

  /**
   * @param {string} path
   * @param {string} body
   * @param {string} type
   */
  async create(path, body, type) {
    const response = await this.send('POST', path, path.replace('/', '-'), body, type);
    if (response.status >= 300) {
      throw new Error(`${path} returned ${response.status}: ${response.body}`);
    }
  }

  /**
   * @param {string} method
   * @param {string} path
   * @returns {Promise<Response>}
   */
  async send(method, path, key = '', body = '', type = 'application/json') {
    const headers = { authorization: `Bearer ${this.#secret}`, ...(key && { 'idempotency-key': key, 'content-type': type }) };
    for (let delay = FIRST_RETRY_MILLIS; ; delay = Math.min(2 * delay, LONGEST_RETRY_MILLIS)) {
      const address = this.#addresses[this.#turn++ % this.#addresses.length];
      const response = address ? await exchange(`http://${address}/v1/${path}`, method, headers, body).catch(() => null) : null;
      if (response && response.status < 500 && response.status !== TOO_MANY_REQUESTS) {
        return response;
      }
      await sleep(delay * (0.5 + Math.random()));
    }
  }

  /** On Nomad, this takes the place of a load balancer that follows the service catalogue. */
  async #discover() {
    for (;; await sleep(1000)) {
      const [kind, service] = this.#target.split(':');
      if (kind !== 'nomad') {
        this.#addresses = [this.#target];
        continue;
      }
      const response = await exchange(`${process.env.NOMAD_ADDR}/v1/service/${service}`, 'GET', {}, '').catch(() => null);
      if (response?.status === 200) {
        /** @type {{Address: string, Port: number}[]} */
        const instances = JSON.parse(response.body);
        this.#addresses = instances.map((each) => `${each.Address}:${each.Port}`);
      }
    }
  }
}

/**
 * One request on a new connection, so that each goes where the Service points now.
 * @param {string} url
 * @param {string} method
 * @param {Record<string, string>} headers
 * @param {string} body
 * @returns {Promise<Response>}
 */
export function exchange(url, method, headers, body) {
  return new Promise((resolve, reject) => {
    request(url, { method, headers, agent: false, signal: AbortSignal.timeout(TIMEOUT_MILLIS) }, (response) =>
      text(response).then((whole) => resolve({ status: response.statusCode ?? 0, body: whole }), reject))
      .on('error', reject)
      .end(body);
  });
}
