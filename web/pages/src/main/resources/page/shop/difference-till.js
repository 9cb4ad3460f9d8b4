// @ts-check
import { html, nothing } from 'lit';
import { CardForm } from './card-form.js';
import { hideKey, pageKey } from './link-key.js';
import { balanceOf } from './order-document.js';
import { renderCard } from './page-payment.js';
import { pause } from './patience.js';
import { money } from './price-list.js';
import { Desk } from './shop-desk.js';
import { textsOf } from './texts.js';

const text = textsOf('order');

const ASK_AGAIN_MILLIS = 1000;

/** @type {Record<string, (() => string) | undefined>} */
const REFUSALS = {
  CARD_DECLINED: () => text('cardDeclined'),
  ORDER_CORRECTED: () => text('amountChanged'),
  TOO_MANY_DECLINES: () => text('tooManyDeclines'),
};

/**
 * @typedef {{
 *   event: string, order: string, total: number, currency: string, currencyDigits: number, approval?: string, awaited?: {amount?: number},
 *   corrected?: {owed: number},
 * }} Order
 * @typedef {HTMLElement & {requestUpdate(): void, updateComplete: Promise<boolean>, take(order: Order): void, reload(): Promise<void>}} OrderPage
 */

/** Pays a reservation, or what a changed order costs more, by card on the order's page. */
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
    /** Whether the event of a reservation takes cards; undefined until that is being read. @type {boolean | undefined} */
    this.offered = undefined;
    /** Whether the buyer of a reservation has asked for the form. The others need no script from the provider. */
    this.chosen = false;
  }

  /**
   * Shows the card's form once there is something to pay.
   * @param {Order} order
   */
  show(order) {
    const total = balanceOf(order);
    if (order.awaited && !this.chosen) {
      this.learnOffer(order.event);
    } else if (this.cards && total > 0) {
      hideKey();
      this.cards.show({ order: `${order.order} ${total}`, total, currency: order.currency })
        .catch((error) => this.say(error.message));
    }
  }

  /** After a failure, the next reading of the order tries again. @param {string} event */
  async learnOffer(event) {
    if (this.offered === undefined) {
      this.offered = false;
      const response = await fetch(`/v1/events/${encodeURIComponent(event)}/payment-ways`).catch(() => null);
      /** @type {import('./way-choice.js').Ways | null} */
      const ways = response?.ok ? await response.json().catch(() => null) : null;
      this.offered = ways?.offered.some(({ way }) => way === 'card');
      this.page.requestUpdate();
    }
  }

  /** @param {Order} order */
  async choose(order) {
    this.chosen = true;
    this.show(order);
    this.page.requestUpdate();
    await this.page.updateComplete;
    // The button that had the focus is gone.
    /** @type {HTMLElement | null | undefined} */ (this.page.shadowRoot?.querySelector('#difference'))?.focus();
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
      // Staff may have changed the order since it was shown, and the buyer has agreed only to this amount.
      const body = { key: pageKey(), card: { number }, amount: balanceOf(order) };
      let now = /** @type {Order} */ (await this.desk.ask('POST', path, this.key, body));
      while (balanceOf(now) > 0) {
        await (now.approval && this.cards ? this.cards.approve(now.approval) : pause(ASK_AGAIN_MILLIS));
        now = await this.desk.ask('POST', path, this.key, body);
      }
      this.page.take(now);
    } catch (/** @type {any} */ error) {
      if (error.status === 409) {
        await this.page.reload();
      }
      this.failure = REFUSALS[error.code]?.() ?? error.message;
    }
    this.busy = false;
    this.page.requestUpdate();
  }

  /** @param {Order} order */
  render(order) {
    if (order.awaited && !this.chosen) {
      return this.offered ? html`<div class="pay"><button id="by-card" @click=${() => this.choose(order)}>${text('payByCard')}</button></div>` : nothing;
    }
    const { busy, cards, failure } = this;
    const price = money(balanceOf(order), order.currency, order.currencyDigits);
    const pay = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const typed = new FormData(/** @type {HTMLFormElement} */ (event.target)).get('card');
      this.pay(order, String(typed ?? ''));
    };
    return html`<form class="pay" id="difference" tabindex="-1" @submit=${pay}>
      ${cards ? html`<slot name="card"></slot>` : renderCard(busy)}
      ${failure ? html`<p class="failure" role="alert">${failure}</p>` : nothing}
      <button ?disabled=${busy}>${busy ? text('paying') : text('payNow', { price })}</button></form>`;
  }
}
