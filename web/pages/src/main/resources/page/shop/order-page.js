import { LitElement, html, nothing } from 'lit';
import { DifferenceTill } from './difference-till.js';
import { CalledOff } from './called-off.js';
import { fetchEarly, prefetch } from './early-answers.js';
import { KeptBasket } from './kept-basket.js';
import './language-choice.js';
import { dropBankWords } from './later-cards.js';
import './legal-links.js';
import { renderLinkHelp } from './link-help.js';
import { isRefusal, pageKey, receiptLink, withKey } from './link-key.js';
import './reservation-cancel.js';
import './mail-confirmation.js';
import './pay-instructions.js';
import { balanceOf, depositOf, isChanged } from './order-document.js';
import { style } from './order-page-style.js';
import { stateWords } from './order-words.js';
import { renderLines } from './page-payment.js';
import { renderPlaces } from './page-ticket.js';
import { retryAfterMillis, waitMillis } from './patience.js';
import { money } from './price-list.js';
import { countdown, inZone } from './sale-clock.js';
import { fetchForOffline } from './ticket-keeper.js';
import './ticket-list.js';
import { summaryOf } from './show-summary.js';
import { texts, textsOf } from './texts.js';
import { renderHeaderImage, renderVenue } from './venue-look.js';

const text = textsOf('order');
const commonText = textsOf('common');
const mapText = textsOf('map');
const ticketText = textsOf('ticket');

/** What stands below the tickets waits for them so long: they would push it away under a finger. */
const TICKETS_MILLIS = 2000;
const ASK_SOON_MILLIS = 1000;
const ASK_AGAIN_MILLIS = 5000;
const ASK_CALMLY_MILLIS = 10_000;
const ASK_RARELY_MILLIS = 60_000;

const GOOD = new Set(['confirmed', 'captured']);

/** The states in which something was paid for, or is to be. */
const RECEIPTED = new Set([...GOOD, 'refund-due', 'refunded']);

/** The states that nothing follows; a paid order may still be cancelled. */
const ENDED = new Set(['failed', 'voided', 'refunded']);

/** A buyer's order, as its link shows it: reference, seats, total, and how it stands now. */
export class OrderPage extends LitElement {
  static properties = {
    event: {},
    order: {},
    /** With the workspace's public key buyers pay here, by the provider's form where there is one. */
    key: {},
    cardKey: { attribute: 'card-key' },
    cardScript: { attribute: 'card-script' },
    /** Whether buyers get mail. */
    mails: { type: Boolean },
    known: { state: true },
    timeZone: { state: true },
    tickets: { state: true },
    failure: { state: true },
    about: { state: true },
    address: { state: true },
    cancelRejected: { state: true },
  };

  static styles = style;

  constructor() {
    super();
    this.known = null;
    /** What there is to show at the door; undefined until it is known, null for nothing. */
    this.tickets = undefined;
    /** The venue's; empty until it is known. */
    this.timeZone = '';
    this.eventGone = false;
    /** Whether the link does not show an order. */
    this.refused = false;
    /** Whether its key is wrong or withdrawn. */
    this.wrongKey = false;
    /** Whether a buyer who is back from the bank cannot see what has come of the payment. */
    this.paymentUnknown = false;
    this.failure = '';
    this.failures = 0;
    /** Whether money arrived just before the buyer tried to cancel. */
    this.cancelRejected = false;
    this.calledOff = new CalledOff(this);
  }

  connectedCallback() {
    super.connectedCallback();
    /** Whether a bank or wallet has sent the buyer here. */
    this.returned = new URLSearchParams(location.search).has('payment_intent');
    dropBankWords();
    const { token, till } = new KeptBasket(location.origin, this.event).read(true);
    /** Banking apps may return to another browser, whose event page knows nothing of the purchase. */
    this.hasBasket = Boolean(token || till?.order);
    /** Stands for the key in a return URL, and shows only the payment's result. */
    this.returnToken = new URLSearchParams(location.search).get('return');
    const own = [till?.order, ...(till?.paid ?? [])].find((name) => name?.order === this.order);
    if (this.returnToken !== null && own) {
      history.replaceState(history.state, '', `${location.pathname}#key=${own.key}`);
    }
    this.resultOnly = !pageKey() && (this.returned || this.returnToken !== null);
    // A live sale without a card form has only test cards to offer.
    this.till = this.key && (this.cardScript || this.key.startsWith('pk_test_')) ? new DifferenceTill(this, this.key, this.cardKey, this.cardScript) : null;
    prefetch(`/v1/events/${encodeURIComponent(this.event)}`, { sale: '/sale', show: '/show', taxes: '/taxes' }, fetchForOffline);
    this.look();
    this.learnTimeZone();
    this.learnAbout();
    if (this.returned && this.mails && !this.resultOnly) {
      this.learnAddress();
    }
    this.clock = setInterval(() => this.requestUpdate(), 1000);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.next);
    clearInterval(this.clock);
  }

  get path() {
    return `/v1/events/${encodeURIComponent(this.event)}/orders/${encodeURIComponent(this.order)}`;
  }

  /** Asks how the order stands; again as long as it may change, or there was no answer. */
  async look() {
    const asked = this.resultOnly ? fetch(...withKey(`${this.path}/result`, this.returnToken)) : fetchForOffline(this.path, pageKey());
    const response = await asked.catch(() => null);
    const document = await response?.json().catch(() => null);
    let again = 0;
    if (response?.ok && document) {
      this.take(document);
      again = ENDED.has(document.state) ? 0 : document.state === 'captured' || document.awaited ? ASK_CALMLY_MILLIS : ASK_AGAIN_MILLIS;
      if (this.returned && again === ASK_AGAIN_MILLIS && performance.now() - this.knownAt < ASK_CALMLY_MILLIS) {
        again = ASK_SOON_MILLIS;
      }
      if (this.returned && this.hasBasket && document.state === 'open' && !document.paymentMethod) {
        // The event's page finishes a card payment after 3-D Secure.
        location.replace(`/e/${encodeURIComponent(document.event)}`);
      }
    } else if (isRefusal(response)) {
      this.failure = text('noSuchOrder');
      if (response.status !== 404) {
        this.takeRejection();
      }
      // Places that a shop has booked without an order have tickets all the same.
      this.bare = response.status === 404;
      again = this.bare && this.tickets !== null ? ASK_RARELY_MILLIS : 0;
      this.refused = true;
    } else {
      again = waitMillis(this.failures++, retryAfterMillis(response));
      this.failure = this.known ? '' : text('unreachable');
    }
    if (again > 0 && this.isConnected) {
      clearTimeout(this.next);
      this.next = setTimeout(() => this.look(), again);
    }
  }

  /** For when a rejection shows that the page is out of date. */
  reload() {
    clearTimeout(this.next);
    return this.look();
  }

  async explainRejectedCancellation() {
    await this.reload();
    this.cancelRejected = true;
  }

  /** The key is wrong, or was withdrawn, perhaps while the page was open or its buyer was at the bank. */
  takeRejection() {
    const booked = GOOD.has(this.known?.state);
    if (this.resultOnly && booked) {
      return;
    }
    this.known = null;
    this.paymentUnknown = !booked && (this.returned || this.returnToken !== null);
    this.wrongKey = !this.paymentUnknown;
    const ifPaid = mapText(this.mails ? 'interruptedPaidMail' : 'interruptedPaidAsk', { order: this.order });
    this.failure = this.wrongKey ? text('wrongLink') : `${text(this.resultOnly ? 'resultElsewhere' : 'paymentUnknown')} ${ifPaid}`;
  }

  async learnAddress() {
    const response = await fetch(...withKey(`${this.path}/buyer`, pageKey())).catch(() => null);
    this.address = (await response?.json().catch(() => null))?.mail;
  }

  async learnAbout() {
    const response = await fetchEarly(`/v1/events/${encodeURIComponent(this.event)}/show`).catch(() => null);
    this.about = response?.ok ? await response.json().catch(() => null) : null;
  }

  async learnTimeZone() {
    const response = await fetchEarly(`/v1/events/${encodeURIComponent(this.event)}/sale`).catch(() => null);
    const sale = response?.ok ? await response.json().catch(() => null) : null;
    this.timeZone = sale?.timeZone ?? '';
    this.eventGone = response?.status === 404;
  }

  take(document) {
    this.failures = 0;
    this.failure = '';
    this.known = document;
    this.knownAt ??= performance.now();
    this.deadline = performance.now() + document.remainingMillis;
    if (!this.resultOnly) {
      this.till?.show(document);
      this.calledOff.follow(document);
    }
    window.document.title = `${text('order', { order: document.order })} · ${document.eventName}`;
  }

  render() {
    const { known, failure } = this;
    if (!known && this.bare) {
      const { tickets } = this;
      return html`<main>${renderHeaderImage()}${renderVenue()}${tickets ? html`<h1>${tickets.eventName}</h1>` : html`<p role="status">${tickets === null ? failure : text('looking')}</p>`}
        ${tickets === null ? this.renderFind() : nothing}${this.renderTickets('')}<language-choice></language-choice></main>`;
    }
    return html`<main>${renderHeaderImage()}${renderVenue()}${known && this.resultOnly ? this.renderResult(known) : known ? this.renderOrder(known)
      : html`<p role="status">${failure || text('looking')}</p>${this.renderFind()}`}</main>`;
  }

  /** For whoever has lost the link, or a part of it. */
  renderFind() {
    if (this.wrongKey) {
      return renderLinkHelp(this.mails);
    }
    return html`${this.refused && this.mails ? html`<p class="find"><a href="/orders">${commonText('findOrder')}</a></p>` : nothing}
      ${this.paymentUnknown ? html`<p class="find"><a id="to-event" href="/e/${encodeURIComponent(this.event)}">${text('toTheEvent')}</a></p>` : nothing}`;
  }

  renderTickets(state) {
    return html`<ticket-list .event=${this.event} .order=${this.order} .about=${state} .corrections=${this.known?.corrected?.times ?? 0}
      @tickets=${({ detail }) => { this.tickets = detail; }}></ticket-list>`;
  }

  /** For a buyer whose bank has returned to another browser. */
  renderResult(known) {
    const [title, means] = stateWords(known.state, known.paymentMethod);
    const booked = GOOD.has(known.state);
    return html`
      <p class="event">${text('orderNumber')} <span id="order">${known.order}</span></p>
      <h1>${known.eventName}</h1>
      <div class="state ${booked ? 'good' : 'warn'}" role="status"><b id="state">${booked ? text('going') : title}</b>
        ${booked || known.state !== 'open' ? html`<p>${means}</p>` : nothing}</div>
      ${booked ? html`<p class="event" id="tickets-elsewhere">${text(this.mails ? 'ticketsInMail' : 'ticketsElsewhere')}</p>` : nothing}
      ${known.state === 'failed' ? this.renderRetry(known) : nothing}
      <legal-links .seller=${this.about?.seller}></legal-links>
      <language-choice></language-choice>`;
  }

  renderOrder(known) {
    // Who still has to pay for other seats is not told that all is paid.
    const [title, means] = known.awaited ? [text('toBePaid'), text('toBePaidMeans')]
      : stateWords(known.corrected?.owed > 0 ? 'confirmed' : known.state, known.paymentMethod);
    const booked = GOOD.has(known.state) && !known.awaited;
    const passedOn = booked && this.tickets?.tickets.length === 0 && this.tickets.transferred > 0;
    const coming = booked && !this.eventGone && this.tickets === undefined && performance.now() - this.knownAt < TICKETS_MILLIS;
    const left = known.state === 'open' ? Math.max(0, this.deadline - performance.now()) : 0;
    return html`
      <p class="event">${text('orderNumber')} <span id="order">${known.order}</span></p>
      <h1>${known.eventName}</h1>
      ${this.about && !this.tickets?.tickets.length && known.lines.every(({ event }) => event === this.event) ? html`<p class="event" id="when">${summaryOf(this.about.show)}</p>` : nothing}
      <div class="state ${booked ? 'good' : 'warn'} ${known.state === 'captured' && !isChanged(known) ? 'paid' : ''}" role="status"><b id="state">${booked && this.returned ? text('going') : title}</b>
        ${passedOn ? nothing : html`<p>${means}</p>`}${left > 0 ? html`<p>${text('leftToPay', { time: countdown(left) })}</p>` : nothing}</div>
      ${this.cancelRejected && GOOD.has(known.state) ? html`<p id="not-cancelled" role="alert">${text('cancelAfterPayment')}</p>` : nothing}
      ${booked && this.address ? html`<p class="event" id="mailed">${text('mailedTickets', { address: this.address })}</p>` : nothing}
      ${(known.paymentMethod || this.returned) && ['open', 'failed'].includes(known.state) ? this.renderRetry(known) : nothing}
      ${this.calledOff.render()} ${this.renderResold(known)}
      ${booked ? html`<mail-confirmation .event=${this.event} .order=${this.order}></mail-confirmation>` : nothing}
      ${GOOD.has(known.state) && !coming && !passedOn && !this.tickets?.tickets.length ? renderPlaces(known) : nothing}
      ${known.awaited ? this.renderReservation(known) : nothing}
      ${this.eventGone || known.awaited ? nothing : this.renderTickets(known.state)}
      ${coming ? nothing : this.renderMoney(known)}`;
  }

  /** Once a deposit is paid, cancelling is a matter for the organiser, who has to repay it. */
  renderReservation(known) {
    const price = (amount) => money(amount, known.currency, known.currencyDigits);
    const deposit = depositOf(known);
    return html`${deposit > 0 ? html`<p id="deposit">${text('depositPaid', { paid: price(deposit), price: price(balanceOf(known)) })}</p>` : nothing}
      ${this.till?.render(known)}
      <pay-instructions .event=${this.event} .order=${this.order} .amount=${balanceOf(known)}></pay-instructions>
      ${this.key && deposit === 0 ? html`<reservation-cancel .order=${known} .key=${this.key} @cancelled=${({ detail }) => this.take(detail)}
        @rejected=${this.explainRejectedCancellation}></reservation-cancel>` : nothing}`;
  }

  renderRetry({ event, state }) {
    if (this.hasBasket) {
      return html`<a id="back-to-checkout" href="/e/${encodeURIComponent(event)}">${text('backToCheckout')}</a>`;
    }
    return this.returned && state === 'failed' ? html`<p class="event" id="retry-elsewhere">${text('retryElsewhere')}</p>` : nothing;
  }

  /** The amounts are the whole order's, which may have had other refunds. */
  renderResold({ refunded, refundDue, currency, currencyDigits }) {
    const count = this.tickets?.resold;
    const price = (amount) => ({ price: money(amount, currency, currencyDigits) });
    const refunds = [refunded > 0 && ticketText('refundedSoFar', price(refunded)), refundDue > 0 && text('willReturn', price(refundDue))];
    return count ? html`<div class="state good" id="resold" role="status"><b>${ticketText('hasSold', { count })}</b>
      <p>${refunds.filter(Boolean).join(' ') || ticketText('resoldCount', { count })}</p></div>` : nothing;
  }

  renderMoney(known) {
    return html`
      ${known.refundDue > 0 && known.state !== 'refund-due' && !this.tickets?.resold ? html`<p id="second">
        ${text(known.corrected ? 'willReturn' : 'paidTwice', { price: money(known.refundDue, known.currency, known.currencyDigits) })}</p>` : nothing}
      ${known.corrected?.owed > 0 ? this.renderOwed(known) : nothing}
      ${renderLines(known)}
      <p class="when">${text('ordered', {
        time: inZone(known.openedAt, this.about?.show.timeZone || this.timeZone, { dateStyle: 'long', timeStyle: 'short' }) })}</p>
      ${known.currency && RECEIPTED.has(known.state) ? html`<p class="link"><a id="receipt" href=${receiptLink(known.link)}>${text('receipt')}</a></p>` : nothing}
      ${this.eventGone ? nothing : html`<p class="link"><a href="/e/${encodeURIComponent(known.event)}">${text('toTheEvent')}</a></p>`}
      <legal-links .seller=${this.about?.seller}></legal-links>
      <language-choice></language-choice>`;
  }

  /** What a changed order costs more: it is paid here, or as the organiser says. */
  renderOwed(known) {
    const price = money(known.corrected.owed, known.currency, known.currencyDigits);
    return html`<p id="owed">${text(this.till ? 'owed' : 'stillToPay', { price })}</p>
      ${this.till ? this.till.render(known) : nothing}`;
  }
}

Promise.all(['common', 'map', 'order', 'shop', 'ticket'].map(texts)).then(() => customElements.define('order-page', OrderPage));
