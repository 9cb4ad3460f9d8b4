// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import './language-choice.js';
import './legal-links.js';
import { renderLinkHelp } from './link-help.js';
import { isRefusal, pageKey } from './link-key.js';
import { retryAfterMillis, waitMillis } from './patience.js';
import './ticket-card.js';
import { fetchForOffline, forgetsSoon, keepForOffline } from './ticket-keeper.js';
import { texts, textsOf } from './texts.js';
import './transfer-invitation.js';
import { renderHeaderImage, venueStyle } from './venue-look.js';

/** @typedef {import('./ticket-card.js').Ticket} Ticket */

const text = textsOf('ticket');

const ASK_AGAIN_MILLIS = 60_000;

/** The page of one ticket, for whoever was given its link. */
export class TicketPage extends LitElement {
  static properties = {
    event: {},
    order: {},
    ticket: {},
    /** Whether buyers get mail. */
    mails: { type: Boolean },
    state: { state: true },
    known: { state: true },
    failure: { state: true },
  };

  static styles = css`
    ${venueStyle}
    :host { display: grid; min-height: 100dvh; place-items: start center; padding: clamp(12px, 5vh, 64px) 12px; }
    main { display: grid; gap: 16px; width: min(480px, 100%); }
    p { margin: 0; }
    a { color: var(--text); }
    .soon { color: var(--muted); font-size: 15px; }
    /* On a phone, the code fits above the fold. */
    @media (max-width: 480px) { :host { padding-top: 12px; } .header-image { height: 44px; } }
    @media print { language-choice, .soon { display: none; } }
  `;

  constructor() {
    super();
    this.event = '';
    this.order = '';
    this.ticket = '';
    this.mails = false;
    /** Whether the link's key is wrong or withdrawn. */
    this.rejected = false;
    this.state = '';
    /** @type {Ticket | null} */
    this.known = null;
    this.failure = '';
    this.seller = {};
    this.failures = 0;
    this.next = 0;
    /** A phone that was asleep has not asked. */
    this.lookIfShown = () => !document.hidden && this.known && this.look();
  }

  connectedCallback() {
    super.connectedCallback();
    if (!this.invitation) {
      this.look();
    }
    document.addEventListener('visibilitychange', this.lookIfShown);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.next);
    document.removeEventListener('visibilitychange', this.lookIfShown);
  }

  get path() {
    return `/v1/${['events', this.event, 'orders', this.order, 'tickets'].map(encodeURIComponent).join('/')}`;
  }

  /** The key of a transfer, from the link in its invitation. */
  get invitation() {
    return new URLSearchParams(location.hash.slice(1)).get('transfer');
  }

  /** Asks for the ticket, again and again: it may be cancelled while it is shown. */
  async look() {
    clearTimeout(this.next);
    const response = await fetchForOffline(`${this.path}?${new URLSearchParams({ ticket: this.ticket })}`, pageKey()).catch(() => null);
    const found = await response?.json().catch(() => null);
    let again = ASK_AGAIN_MILLIS;
    if (response?.ok && found) {
      this.failures = 0;
      this.failure = '';
      this.state = found.state;
      this.seller = found;
      this.known = found.tickets[0];
      document.title = `${text('ticket')} ${found.tickets[0].number} · ${found.eventName}`;
      keepForOffline();
    } else if (isRefusal(response)) {
      this.failure = response.status === 404 ? text('noSuchTicket') : text('wrongLink');
      this.rejected = response.status === 403;
      this.known = this.rejected ? null : this.known;
      again = 0;
    } else {
      again = waitMillis(this.failures++, retryAfterMillis(response));
      this.failure = text('unreachable');
    }
    // Two requests may have been under way at once.
    clearTimeout(this.next);
    if (again > 0 && this.isConnected) {
      this.next = setTimeout(() => this.look(), again);
    }
  }

  render() {
    const { known, failure, state, invitation } = this;
    return html`<main @resale=${this.look}>${renderHeaderImage()}${invitation
      ? html`<transfer-invitation .path=${`${this.path}/${this.ticket}/transfer`} .key=${invitation}></transfer-invitation>`
      : !known ? html`<p role="status">${failure || text('looking')}</p>${this.rejected ? renderLinkHelp(this.mails) : nothing}`
      : state === 'unpaid' ? html`<p role="status">${text('unpaid')}</p>`
        : html`<ticket-card .ticket=${known} .seller=${this.seller}></ticket-card>${forgetsSoon() ? html`<p class="soon">${text('openAgain')}</p>` : nothing}`}
      <legal-links .event=${this.event}></legal-links><language-choice></language-choice></main>`;
  }
}

Promise.all(['common', 'ticket'].map(texts)).then(() => customElements.define('ticket-page', TicketPage));
