// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { saleWords, stateOf } from './office-words.js';
import { heldUp } from './room-words.js';
import { textsOf } from './texts.js';

const text = textsOf('office');
const sell = textsOf('sell');

const EVERY_MILLIS = 2000;

/** @typedef {{state: string, stopped?: boolean, opened?: boolean}} Sale */

/** @param {Sale} sale */
export function canPause({ state }) {
  return state === 'on-sale' || state === 'scheduled';
}

/** The one brake of a sale. It pauses at once; whatever goes further is offered only then. */
export class SaleBrake extends OfficePart {
  static properties = { event: {}, evening: {}, sale: { attribute: false }, heldUp: { state: true } };

  static styles = [office, css`
    :host { display: contents; }
    .notice { order: 1; flex-basis: 100%; gap: 10px; }
  `];

  constructor() {
    super();
    this.event = '';
    this.evening = '';
    /** @type {Sale} */
    this.sale = { state: 'draft' };
    /** Whom the pause holds up in a waiting room. */
    this.heldUp = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.count());
  }

  async count() {
    const room = this.sale.state === 'paused' ? await this.desk.get(eventPath(this.event, 'waiting-room')) : null;
    this.heldUp = room?.on ? heldUp(room, true) : '';
  }

  get dialog() {
    return /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
  }

  /**
   * Takes the sale to a state; what undoes it, if anything does, is offered afterwards.
   * @param {string} state
   * @param {string} said
   * @param {[string, string]} [undo]
   * @returns {Promise<unknown>}
   */
  turn(state, said, undo) {
    return this.attempt(async () => {
      this.tell('changed', { sale: await this.desk.put(eventPath(this.event, 'sale', 'state'), { state }) });
      this.say(said, 'good', undo ? () => this.turn(...undo) : null);
    });
  }

  pause() {
    const before = this.sale.state;
    return this.turn('paused', text('salesPaused'), [before, before === 'on-sale' ? text('salesGoOn') : text('asBefore')]);
  }

  resume() {
    const { opened, stopped } = this.sale;
    return this.turn(opened ? 'on-sale' : 'scheduled', text('salesGoOn'), stopped ? ['stopped', text('stoppedAgain')] : ['paused', text('pausedAgain')]);
  }

  close() {
    this.dialog.close();
    return this.turn('closed', sell('sale.closed'));
  }

  render() {
    const { state, stopped } = this.sale;
    return canPause(this.sale) || (state === 'draft' && !stopped) ? nothing : html`
      ${state === 'paused' ? html`<button class="go small" id="resume" ?disabled=${this.busy} @click=${this.resume}><span aria-hidden="true">▶</span> ${text('resume')}</button>` : nothing}
      <div class="notice ${state === 'closed' && !stopped ? '' : 'warn'}"><p>${saleWords(stateOf(this.sale)).says} ${state === 'paused' ? this.heldUp : ''}</p><div class="line">
        ${stopped ? html`<button class="plain small" id="go-on-alone" ?disabled=${this.busy} @click=${() => this.turn(state, sell('sale.shopGoesOn'))}>${sell('sale.goOnAlone')}</button>`
          : html`<button class="plain small" id="stop" ?disabled=${this.busy} @click=${() => this.turn('stopped', sell('sale.stopped'))}>${sell('sale.stop')}</button>`}
        ${state === 'closed' ? nothing : html`<button class="plain small" id="close" ?disabled=${this.busy} @click=${() => this.dialog.showModal()}>${sell('sale.close')}</button>`}</div></div>
      <dialog aria-labelledby="closing"><div class="stack"><h2 id="closing">${sell('sale.closing', { event: this.evening })}</h2>
        <p>${sell('sale.closingMeans')}</p>
        <div class="line"><button class="stop" id="close-now" @click=${this.close}>${sell('sale.closeNow')}</button>
          <button class="plain" autofocus @click=${() => this.dialog.close()}>${sell('sale.keep')}</button></div></div></dialog>`;
  }
}

customElements.define('sale-brake', SaleBrake);
