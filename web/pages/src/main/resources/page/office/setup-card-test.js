// @ts-check
import { css, html, nothing } from 'lit';
import { CardForm } from './card-form.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { money } from './office-words.js';
import { text } from './setup-words.js';
import { currencyOf } from './start-currency.js';
import { texts } from './texts.js';

const PATH = '/v1/connections';

/** In minor units, where a hundred of them are less than the provider takes. @type {Record<string, number>} */
const MORE = { CZK: 2000, DKK: 500, HKD: 500, HUF: 20_000, IDR: 100_000, INR: 10_000, KRW: 1000, MXN: 2000, MYR: 300, NOK: 500, PLN: 300, RON: 300, SEK: 500, THB: 2000 };

/** Tries the card keys as a buyer would: with a card, in the provider's own form. Nothing is taken. */
export class SetupCardTest extends OfficePart {
  static properties = { payable: { state: true }, tried: { state: true } };

  static styles = [office, css`form { max-width: 560px; margin: 0 auto; }`];

  constructor() {
    super();
    /** @type {{order: string, total: number, currency: string, digits: number} | null} */
    this.payable = null;
    /** @type {{result: string, detail: string} | null} */
    this.tried = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.attempt(async () => {
      const [{ cards }, { country = '' }, { items }] = await Promise.all([this.desk.get(PATH), this.desk.get('/v1/profile'), this.desk.get('/v1/currencies'), texts('shop')]);
      const currency = currencyOf(country);
      if (cards.publishable) {
        // The provider's form works only outside all shadow roots.
        this.form = new CardForm(/** @type {HTMLElement} */ (document.querySelector('box-office')), cards.publishable, cards.script);
        const digits = items.find((/** @type {any} */ item) => item.currency === currency).currencyDigits;
        const payable = { order: 'test', total: MORE[currency] ?? 100, currency, digits };
        await this.form.show(payable);
        this.payable = payable;
      }
    });
  }

  /** @param {Event} submit */
  pay(submit) {
    submit.preventDefault();
    const { form, payable } = this;
    return form && payable && this.attempt(async () => {
      this.tried = null;
      const wish = { currency: payable.currency, amount: payable.total, card: await form.token() };
      const first = await this.desk.post(`${PATH}/cards/tests`, wish);
      if (first.approval) {
        await form.approve(first.approval);
      }
      this.tried = first.approval ? await this.desk.post(`${PATH}/cards/tests`, { ...wish, approval: first.approval }) : first;
    });
  }

  render() {
    const { payable, tried } = this;
    return html`<form class="card stack" @submit=${this.pay}><h1>${text('tryCards')}</h1>
      ${payable ? html`<p>${text('tryCardsHint', { price: money(payable.total, payable.currency, payable.digits) })}</p>` : nothing}
      <slot name="card"></slot>
      ${tried ? html`<p class="notice ${tried.result === 'works' ? 'good' : 'warn'}" id="card-tried" role="status">${text(`paid.${tried.result}`)}</p>` : nothing}
      <div class="line"><button class="go" id="try-payment" ?disabled=${this.busy || !payable}>${text('tryNow')}</button>
        <a class="button" id="back" href="/admin#/connections">${text('back')}</a></div></form>`;
  }
}

customElements.define('setup-card-test', SetupCardTest);
