// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { when } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

const EVERY_MILLIS = 2000;
/** @type {('refunded' | 'refundDue' | 'cancelled' | 'left')[]} */
const STEPS = ['refunded', 'refundDue', 'cancelled', 'left'];

/**
 * @typedef {{at?: string, note: string, returnMoney: boolean, left: number, cancelled: number, refundDue: number, refunded: number,
 *   bookedWithoutOrder: number}} Progress
 */

/** Calls a show off, once and for good, and then shows how far its orders are. */
export class OfficeCallOff extends OfficePart {
  static properties = { event: {}, evening: {}, zone: {}, figures: { attribute: false }, progress: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    this.evening = '';
    this.zone = 'UTC';
    /** @type {{sold: number} | null} */
    this.figures = null;
    /** @type {Progress | null} */
    this.progress = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.learn());
  }

  get path() {
    return eventPath(this.event, 'calling-off');
  }

  async learn() {
    this.progress = await this.desk.get(this.path);
  }

  get dialog() {
    return /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
  }

  /** @param {SubmitEvent} submit */
  callOff(submit) {
    submit.preventDefault();
    const said = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    this.dialog.close();
    return this.attempt(async () => {
      this.progress = await this.desk.put(this.path, {
        note: String(said.get('note')).trim(),
        returnMoney: said.get('return') !== null,
      });
      this.say(text('calledOff'));
    });
  }

  render() {
    const { progress } = this;
    return progress?.at ? this.renderProgress(progress, progress.at) : this.renderAsking();
  }

  /**
   * @param {Progress} progress
   * @param {string} at
   */
  renderProgress(progress, at) {
    const { refundDue, note } = progress;
    return html`<section class="card stack tight" id="called-off"><h2>${text('calledOffAt', { time: when(at, this.zone) })}</h2>
      ${note ? html`<p>${note}</p>` : nothing}
      <ul>${STEPS.filter((step) => progress[step] > 0).map((step) => html`<li>${text(`callOff.${step}`, { count: progress[step] })}</li>`)}</ul>
      ${this.renderWithoutOrder()}
      ${refundDue > 0 ? html`<p><a href="#/refunds">${text('callOffRefunds')}</a></p>` : nothing}</section>`;
  }

  renderWithoutOrder() {
    const count = this.progress?.bookedWithoutOrder ?? 0;
    return count > 0 ? html`<p class="notice warn" id="without-order">${text('callOffWithoutOrder', { count })}</p>` : nothing;
  }

  renderAsking() {
    return html`<section class="card line ends"><div><h2>${text('callOff')}</h2><p class="hint">${text('callOffHint')}</p></div>
      <button class="stop" id="call-off" ?disabled=${this.busy || !this.progress} @click=${() => this.dialog.showModal()}>${text('callOffAsk')}</button></section>
      <dialog aria-labelledby="calling"><form class="stack" @submit=${this.callOff}><h2 id="calling">${text('callOffSure', { event: this.evening })}</h2>
        <p>${text('soldSeats', { count: this.figures?.sold ?? 0 })} ${text('callOffMeans')}</p>
        ${this.renderWithoutOrder()}
        <label>${text('callOffNote')} <small>${text('callOffNoteHint')}</small><textarea name="note" rows="3" maxlength="1000"></textarea></label>
        <label class="check"><input type="checkbox" name="return" checked> ${text('callOffReturn')}</label>
        <div class="line"><button class="stop" id="call-off-now">${text('callOffNow')}</button>
          <button type="button" class="plain" autofocus @click=${() => this.dialog.close()}>${text('callOffKeep')}</button></div></form></dialog>`;
  }
}

customElements.define('office-calloff', OfficeCallOff);
