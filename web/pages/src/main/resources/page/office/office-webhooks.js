// @ts-check
import { css, html, nothing } from 'lit';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { when } from './office-words.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{id: string, type: string, timestamp: string, data: {order?: string, place?: {label: string}}}} Change
 * @typedef {{change: Change, state: string, attempts: number, status: number, fault: string, nextAt?: string}} Delivery
 * @typedef {{name: string, url: string, types: string[], events: string[], paused: boolean, secret: string, previousSecretExpiresAt?: string,
 *   deliveries: Delivery[]}} Webhook
 */

const words = textsOf('setup');
const text = (/** @type {string} */ key, values = {}) => words(`webhooks.${key}`, values);

const EVERY_MILLIS = 3000;
const PATH = '/v1/webhooks';
const KINDS = ['order', 'place', 'event', 'scan', 'waiting-list'];

/** @type {Record<string, {sign: string, tone: string}>} */
const STATES = { 'delivered': { sign: '✓', tone: 'good' }, 'waiting': { sign: '…', tone: 'warn' }, 'given-up': { sign: '✕', tone: 'bad' } };

/** The addresses that are told of changes, and what became of each message. */
export class OfficeWebhooks extends OfficePart {
  static properties = { hooks: { state: true }, removing: { state: true }, renewed: { state: true } };

  static styles = [office, css`
    code, h2 { overflow-wrap: anywhere; }
    ul { list-style: none; margin: 0; padding: 0; max-height: 480px; overflow-y: auto; }
    li { padding: 10px 0; border-top: 1px solid var(--line); }
    li p { margin: 0; }
    fieldset { display: flex; flex-wrap: wrap; gap: 4px 20px; margin: 0; padding: 0; border: 0; }
  `];

  constructor() {
    super();
    /** @type {Webhook[] | null} */
    this.hooks = null;
    /** The name of the one that is to go, once that is confirmed. */
    this.removing = '';
    /** The names of those whose lost secret was replaced here. @type {string[]} */
    this.renewed = [];
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  load() {
    return this.latest(() => this.desk.get(PATH), (/** @type {{items: Webhook[]}} */ { items }) => (this.hooks = items));
  }

  /** @param {() => Promise<unknown>} action */
  async change(action) {
    const answer = await this.attempt(action);
    await this.load();
    return answer;
  }

  /** @param {SubmitEvent} event */
  async add(event) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const given = new FormData(form);
    const url = String(given.get('url')).trim();
    const types = given.getAll('type');
    if (types.length === 0) {
      this.say(text('noKind'), 'warn');
      return;
    }
    let number = 1;
    while (this.hooks?.some(({ name }) => name === `shop-${number}`)) {
      number++;
    }
    if (await this.change(() => this.desk.put(`${PATH}/shop-${number}`, { url, types }))) {
      form.reset();
      this.say(text('added'));
    }
  }

  /**
   * @param {Webhook} hook
   * @param {string} [change] its id; none for a test
   */
  async send({ name }, change) {
    const delivery = /** @type {Delivery | undefined} */ (await this.change(() => this.desk.post(`${PATH}/${name}/deliveries`, { change })));
    if (delivery) {
      const arrived = delivery.state === 'delivered';
      this.say(arrived ? text('arrived') : whyNot(delivery), arrived ? 'good' : 'warn');
    }
  }

  render() {
    return html`<div class="stack"><div><h1>${text('title')}</h1><p class="hint">${text('hint')}</p></div>
      ${this.hooks?.map((hook) => this.renderHook(hook))}
      <form class="card stack" @submit=${this.add}><h2>${text('add')}</h2>
        <label>${text('url')}<input id="url" name="url" type="url" required maxlength="2000" placeholder="https://shop.example/seatkeeper"></label>
        <fieldset><legend>${text('kinds')}</legend>${KINDS.map((kind) => html`<label class="check">
          <input type="checkbox" name="type" value=${kind} ?checked=${kind === 'order'}>${text(`kind.${kind}`)}</label>`)}</fieldset>
        <div class="line"><button class="go" id="add">${text('addNow')}</button></div></form></div>`;
  }

  /** @param {Webhook} hook */
  renderHook(hook) {
    const { name, url, types, events, paused, deliveries } = hook;
    const path = `${PATH}/${name}`;
    return html`<section class="card stack" id="hook-${name}"><h2>${url}</h2>
      ${paused ? html`<p>${text('paused')}</p>` : nothing}
      ${hook.secret ? this.renderSecret(hook) : this.renderLostSecret(hook)}
      <div class="line"><button class="test" ?disabled=${!hook.secret} @click=${() => this.send(hook)}>${text('test')}</button>
        <button class="pause" @click=${() => this.change(() => this.desk.put(path, { url, types, events, paused: !paused }))}>${paused ? text('resume') : text('pause')}</button>
        ${this.removing === name
          ? html`<button class="danger sure" @click=${() => this.change(() => this.desk.delete(path)).then(() => (this.removing = ''))}>${text('removeNow')}</button>`
          : html`<button class="remove" @click=${() => (this.removing = name)}>${text('remove')}</button>`}</div>
      ${deliveries.length === 0 ? html`<p class="hint">${text('nothingYet')}</p>`
        : html`<ul aria-label=${text('deliveries')}>${deliveries.map((delivery) => this.renderDelivery(hook, delivery))}</ul>`}</section>`;
  }

  /** @param {string} name */
  rotate(name) {
    return this.change(() => this.desk.post(`${PATH}/${name}/secret-rotations`, {}));
  }

  /** @param {Webhook} hook */
  renderLostSecret({ name }) {
    const renew = async () => {
      if (await this.rotate(name)) {
        this.renewed = [...this.renewed, name];
      }
    };
    return html`<p class="notice warn" role="status">${text('secretLost')}</p>
      <div><button class="go rotate" ?disabled=${this.busy} @click=${renew}>${text('rotate')}</button></div>`;
  }

  /** @param {Webhook} hook */
  renderSecret({ name, secret, previousSecretExpiresAt: expires }) {
    const renewed = this.renewed.includes(name);
    const notice = expires ? text('previousSecret', { time: when(expires) }) : renewed && text('secretRenewed');
    return html`<details ?open=${renewed}><summary>${text('secret')}</summary><div class="stack"><code class="secret">${secret}</code>
      ${notice ? html`<p class="notice" role="status">${notice}</p>`
        : html`<p class="hint">${text('rotateHint')}</p><div><button class="rotate" ?disabled=${this.busy} @click=${() => this.rotate(name)}>${text('rotate')}</button></div>`}</div></details>`;
  }

  /**
   * @param {Webhook} hook
   * @param {Delivery} delivery
   */
  renderDelivery(hook, delivery) {
    const { change: { id, type, timestamp, data }, state, nextAt } = delivery;
    return html`<li class="line"><div class="grow"><div class="line">${pill({ word: text(`state.${state}`), ...STATES[state] })}
        <code>${type}</code><span>${data.order ?? data.place?.label ?? ''}</span></div>
      <p class="hint">${when(timestamp)}${state === 'delivered' ? '' : ` · ${whyNot(delivery)}`} ${nextAt ? text('next', { time: when(nextAt) }) : ''}</p></div>
      <button class="again" ?disabled=${!hook.secret} @click=${() => this.send(hook, id)}>${text('again')}</button></li>`;
  }
}

/** @param {Delivery} delivery */
function whyNot({ status, fault }) {
  return fault ? text(`fault.${fault}`) : text('answered', { status: String(status) });
}

customElements.define('office-webhooks', OfficeWebhooks);
