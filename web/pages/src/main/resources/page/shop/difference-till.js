// @ts-check
import { html, nothing } from 'lit';
import { CardForm } from './card-form.js';
import { hideKey, pageKey } from './link-key.js';
import { renderCard } from './page-payment.js';
import { pause } from './patience.js';
import { money } from './price-list.js';
import { Desk } from './shop-desk.js';
import { textsOf } from './texts.js';

const text = textsOf('order');

const ASK_AGAIN_MILLIS = 1000;

/**
 * @typedef {{
 *   event: string, order: string, currency: string, currencyDigits: number, approval?: string, corrected?: {owed: number},
 * }} Order
 * @typedef {HTMLElement & {requestUpdate(): void, take(order: Order): void}} OrderPage
 */

/** Pays what a changed order costs more by card, on the order's page. */
export class DifferenceTill {
  /**
   * @param {OrderPage} page
   * @param {string} key the page's
   * @param {string} [cardKey]
   * @param {string} [cardScript] empty for test cards
   */
  constructor(page, key, cardKey, cardScript) {
    this.page = page;
    this.key = key;
    this.cards = cardScript ? new CardForm(page, cardKey ?? '', cardScript) : null;
    this.desk = new Desk('', () => undefined);
    this.busy = false;
    this.failure = '';
  }

  /**
   * Shows the card's form once there is something to pay.
   * @param {Order} order
   */
  show({ order, currency, corrected }) {
    if (this.cards && corrected && corrected.owed > 0) {
      hideKey();
      this.cards.show({ order: `${order} ${corrected.owed}`, total: corrected.owed, currency })
        .catch((error) => this.say(error.message));
    }
  }

  /** @param {string} failure */
  say(failure) {
    this.failure = failure;
    this.page.requestUpdate();
  }

  /**
   * @param {Order} order
   * @param {string} typed a test card
   */
  async pay(order, typed) {
    this.busy = true;
    this.say('');
    try {
      const number = this.cards ? await this.cards.token() : typed.replaceAll(' ', '');
      const path = `/v1/events/${encodeURIComponent(order.event)}/orders/${encodeURIComponent(order.order)}/payment`;
      const body = { key: pageKey(), card: { number } };
      let now = /** @type {Order} */ (await this.desk.ask('POST', path, this.key, body));
      while (now.corrected && now.corrected.owed > 0) {
        await (now.approval && this.cards ? this.cards.approve(now.approval) : pause(ASK_AGAIN_MILLIS));
        now = await this.desk.ask('POST', path, this.key, body);
      }
      this.page.take(now);
    } catch (error) {
      this.failure = /** @type {Error} */ (error).message;
    }
    this.busy = false;
    this.page.requestUpdate();
  }

  /** @param {Order} order */
  render(order) {
    const { busy, cards, failure } = this;
    const price = money(order.corrected?.owed ?? 0, order.currency, order.currencyDigits);
    const pay = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const typed = new FormData(/** @type {HTMLFormElement} */ (event.target)).get('card');
      this.pay(order, String(typed ?? ''));
    };
    return html`<form class="pay" id="difference" @submit=${pay}>
      ${cards ? html`<slot name="card"></slot>` : renderCard(busy)}
      ${failure ? html`<p class="failure" role="alert">${failure}</p>` : nothing}
      <button ?disabled=${busy}>${busy ? text('paying') : text('payNow', { price })}</button></form>`;
  }
}
