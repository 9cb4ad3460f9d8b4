// @ts-check
import { css, html } from 'lit';
import { WishOnce, eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { minorUnits } from './office-words.js';
import { paymentOutcome } from './order-payment.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');
const moneyText = textsOf('money');

/** The order whose form opens by itself, because a link to it was just followed. */
let linkedOrder = '';

/**
 * A link that opens an order's page at this form.
 * @param {{event: string, order: string}} order
 * @param {string} label
 */
export function anotherPaymentLink({ event, order }, label) {
  return html`<a class="button small another" href=${eventPlace(event, 'orders', order)} @click=${() => (linkedOrder = order)}>${label}</a>`;
}

/** Records money that nobody was waiting for, such as a late or second transfer. Fires `settled` with the order. */
export class OfficeAnotherPayment extends OfficePart {
  static properties = { event: {}, order: { attribute: false } };

  static styles = [office, css`
    summary { padding: 6px 0; font-size: 14px; cursor: pointer; }
    form { margin-top: 6px; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {import('./order-state.js').Order} */
    this.order = /** @type {any} */ (null);
    this.once = new WishOnce();
  }

  firstUpdated() {
    if (linkedOrder === this.order.order) {
      this.details.open = true;
      // The parts above have their height only once they are rendered too.
      requestAnimationFrame(() => this.field('amount').focus());
    }
    linkedOrder = '';
  }

  get details() {
    return /** @type {HTMLDetailsElement} */ (this.renderRoot.querySelector('details'));
  }

  /** @param {'amount' | 'reference'} name */
  field(name) {
    return /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#another-${name}`));
  }

  /** @param {SubmitEvent} submit */
  record(submit) {
    submit.preventDefault();
    const { order, currencyDigits } = this.order;
    const field = this.field('amount');
    const body = { payment: this.field('reference').value.trim(), amount: minorUnits(field.value.trim(), currencyDigits) };
    field.setCustomValidity(body.amount > 0 ? '' : text('amountUnclear'));
    if (field.reportValidity()) {
      this.attempt(async () => {
        const changed = await this.once.ask(body, (/** @type {string} */ key) => this.desk.post(eventPath(this.event, 'orders', order, 'payments'), body, key));
        field.form?.reset();
        this.say(...paymentOutcome(changed, text('paidNoted', { order })));
        this.tell('attention-changed', null);
        this.tell('settled', changed);
      });
    }
  }

  render() {
    return html`<details><summary id="another-payment">${text('anotherPayment')}</summary><form class="card stack tight" @submit=${this.record}>
      <p class="hint">${text('anotherPaymentMeans')}</p>
      <div class="fields"><label>${moneyText('due.received', { currency: this.order.currency })} <input id="another-amount" required inputmode="decimal" autocomplete="off"
          @input=${(/** @type {any} */ { target }) => target.setCustomValidity('')}></label>
        <label>${text('anotherPaymentReference')} <input id="another-reference" required maxlength="128" autocomplete="off"></label></div>
      <div><button class="plain" id="record-another" ?disabled=${this.busy}>${text('notePayment')}</button></div></form></details>`;
  }
}

customElements.define('office-another-payment', OfficeAnotherPayment);
