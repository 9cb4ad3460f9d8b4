// @ts-check
import { html } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { toInstant, toLocal } from './office-time.js';
import { when } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

/** Shows a reservation's payment deadline, and extends it. Fires `extended` with the order. */
export class OfficeExtension extends OfficePart {
  static properties = { order: { attribute: false }, zone: {} };

  static styles = office;

  constructor() {
    super();
    this.order = { event: '', order: '', awaited: { until: '' } };
    this.zone = '';
  }

  /** @param {SubmitEvent} submit */
  extend(submit) {
    submit.preventDefault();
    const typed = String(new FormData(/** @type {HTMLFormElement} */ (submit.target)).get('until'));
    return this.attempt(async () => {
      const order = await this.desk.post(eventPath(this.order.event, 'orders', this.order.order, 'extensions'), { until: toInstant(typed, this.zone) });
      this.tell('extended', order);
      this.say(text('extended', { time: when(order.awaited.until, this.zone) }));
    });
  }

  render() {
    const { until } = this.order.awaited;
    const local = toLocal(until, this.zone).slice(0, 16);
    return html`<form class="stack tight" @submit=${this.extend}>
      <p class="notice" id="awaited">${text('payBy', { time: when(until, this.zone) })}</p>
      <div class="line"><label>${text('newDeadline')} <input id="until" name="until" type="datetime-local" required min=${local} .value=${local}></label>
        <button class="plain low" id="extend" ?disabled=${this.busy}>${text('extend')}</button></div></form>`;
  }
}

customElements.define('office-extension', OfficeExtension);
