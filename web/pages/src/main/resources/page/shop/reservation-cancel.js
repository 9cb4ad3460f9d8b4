// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { Desk } from './shop-desk.js';
import { textsOf } from './texts.js';

const text = textsOf('order');

/** Lets a buyer cancel an unpaid reservation. It fires `cancelled` with the order, or `rejected` if money has arrived meanwhile. */
export class ReservationCancel extends LitElement {
  static properties = { order: { attribute: false }, key: { attribute: false }, failed: { state: true } };

  static styles = css`
    :host { display: block; margin-bottom: 16px; }
    summary { display: flex; align-items: center; min-height: 44px; color: var(--muted); text-decoration: underline; cursor: pointer; }
    p { margin: 0 0 10px; }
    button { min-height: 44px; padding: 0 18px; border: 0; border-radius: 11px; background: var(--warn); color: var(--page); font: inherit; font-weight: 620; cursor: pointer; }
    @media print { :host { display: none; } }
  `;

  constructor() {
    super();
    this.order = { event: '', order: '', key: '' };
    this.key = '';
    this.failed = false;
  }

  async cancel() {
    const { event, order, key } = this.order;
    const path = `/v1/events/${encodeURIComponent(event)}/orders/${encodeURIComponent(order)}/withdrawal`;
    this.failed = false;
    try {
      const detail = await new Desk(location.origin, () => null).ask('POST', path, this.key, { key });
      this.dispatchEvent(new CustomEvent('cancelled', { detail }));
    } catch (/** @type {any} */ error) {
      if (error.code === 'ORDER_STEP_NOT_POSSIBLE') {
        this.dispatchEvent(new CustomEvent('rejected'));
      } else {
        this.failed = true;
      }
    }
  }

  render() {
    return html`<details><summary>${text('cancelReservation')}</summary><p>${text('cancelReservationMeans')}</p>
      ${this.failed ? html`<p role="alert">${text('cancelFailed')}</p>` : nothing}
      <button id="cancel-reservation" @click=${this.cancel}>${text('cancelReservationNow')}</button></details>`;
  }
}

customElements.define('reservation-cancel', ReservationCancel);
