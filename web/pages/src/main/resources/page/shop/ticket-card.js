// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { timeAt } from './formats.js';
import { language } from './language.js';
import { keyIn } from './link-key.js';
import { renderPdfControl } from './pdf-download.js';
import { textsOf } from './texts.js';
import { renderQrCode } from './ticket-qr.js';
import './ticket-resale.js';
import { hideBroken } from './venue-look.js';

const text = textsOf('ticket');

/**
 * A ticket as the node tells of it; the API's description says more.
 * @typedef {{
 *   ticket: string, number: string, event: string, eventName: string, kind: string, entrance: string, section: string, row: string,
 *   seat: string, categoryName: string, ticketTypeName: string, test: boolean, code: string | null, picture: string | null,
 *   link: string, url: string, resale?: {status: string, returnable: boolean, transferable: boolean, refund?: number},
 *   price?: {currency: string, currencyDigits: number},
 *   show: { subtitle: string, startsAt: string | null, endsAt?: string, doorsAt: string | null, timeZone: string, house: string, town: string, ageLimit?: number }
 * }} Ticket
 */

/** @type {Record<string, () => string>} */
const PLACES = { seat: () => text('seat'), table: () => text('table'), booth: () => text('booth'), area: () => text('area') };

/** One person's ticket, to be shown at the door: as white as paper in the dark, too. */
export class TicketCard extends LitElement {
  static properties = {
    ticket: { attribute: false },
    seller: { attribute: false },
    copied: { state: true },
  };

  static styles = css`
    :host { display: block; }
    * { box-sizing: border-box; }
    article { overflow: hidden; border-radius: 16px; background: #fff; color: #14171f; color-scheme: light; box-shadow: 0 0 0 1px #0002; }
    header, .place, .pass { padding: 16px 20px; }
    header { padding-bottom: 0; }
    p, h2, dl, dd { margin: 0; }
    h2 { font-size: 20px; line-height: 1.25; letter-spacing: -.01em; overflow-wrap: anywhere; }
    header p { color: #4b5263; font-size: 15px; overflow-wrap: anywhere; }
    header .house { display: flex; gap: 10px; align-items: center; margin-bottom: 8px; font-size: 14px; font-weight: 600; }
    header img { max-width: 130px; height: 30px; object-fit: contain; }
    header .when { margin-top: 6px; color: #14171f; font-weight: 600; }
    .place { display: flex; flex-wrap: wrap; gap: 8px 24px; }
    .place div { min-width: 0; }
    dt { color: #4b5263; font-size: 13px; }
    dd { font-size: 26px; line-height: 1.15; font-weight: 700; overflow-wrap: anywhere; font-variant-numeric: tabular-nums; }
    dd.long { font-size: 18px; }
    figure { margin: 0; text-align: center; }
    svg { display: block; width: min(100%, 400px); margin: 0 auto; }
    figcaption { padding: 0 20px 14px; color: #4b5263; font-size: 14px; font-variant-numeric: tabular-nums; }
    .gone { margin: 0 20px 20px; padding: 14px 16px; border-radius: 12px; background: #fdece8; color: #8f2712; }
    .test { color: #8f2712; font-weight: 640; }
    .pass { border-top: 1px dashed #b9bfcd; font-size: 14px; color: #4b5263; }
    .acts { display: flex; flex-wrap: wrap; gap: 8px; margin-bottom: 10px; }
    button, .acts a { min-height: 44px; padding: 10px 16px; border: 1px solid #79829a; border-radius: 10px; background: #fff; color: #14171f;
      font: inherit; font-size: 15px; text-decoration: none; cursor: pointer; }
    button:focus-visible, a:focus-visible { outline: 3px solid #2b4fc7; outline-offset: 2px; }
    input { width: 100%; margin-bottom: 10px; padding: 8px; font: inherit; }
    @media print { .pass { display: none; } article { break-inside: avoid; } }
  `;

  constructor() {
    super();
    /** @type {Ticket | null} */
    this.ticket = null;
    /** @type {{house?: string, logo?: string}} */
    this.seller = {};
    this.copied = false;
  }

  render() {
    const { ticket, seller: { house, logo } } = this;
    return ticket ? html`<article aria-label="${text('ticket')} ${ticket.number}">
      <header>${house || logo ? html`<p class="house">${logo ? html`<img src="/v1/pictures/${logo}" alt="" @error=${hideBroken}>` : nothing}${house}</p>` : nothing}
        <h2>${ticket.eventName}</h2>${renderShow(ticket)}</header>
      ${renderPlace(ticket)}
      ${ticket.code ? this.renderCode(ticket) : renderVoid(ticket)}
      ${ticket.resale && ticket.code ? html`<ticket-resale .ticket=${ticket}></ticket-resale>` : nothing}
    </article>` : nothing;
  }

  /** @param {Ticket} ticket */
  renderCode(ticket) {
    return html`<figure>
        ${renderQrCode(ticket, text('code', { number: ticket.number }))}
        <figcaption>${ticket.number}${ticket.test ? html` · <span class="test">${text('test')}</span>` : nothing}</figcaption></figure>
      <div class="pass"><div class="acts">
          ${'share' in navigator ? html`<button id="share" @click=${this.share}>${text('passOn')}</button>` : nothing}
          <button id="copy" @click=${this.copy}>${text('copyLink')}</button>
          ${renderPdfControl(printed(ticket), keyIn(ticket.link), text('print'), { id: 'print' })}</div>
        ${this.copied ? html`<input id="link" readonly aria-label=${text('copyLink')} .value=${ticket.url}>` : nothing}
        <p>${text('linkIsTicket')}</p>
        <p id="copied" role="status">${this.copied ? text('copied') : ''}</p></div>`;
  }

  async share() {
    const { ticket } = this;
    if (ticket) {
      // It is no failure to close the sheet again.
      await navigator.share({ title: ticket.eventName, url: ticket.url }).catch(() => {});
    }
  }

  async copy() {
    this.copied = true;
    await this.updateComplete;
    const field = /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#link'));
    field.select();
    // Pages that came unencrypted have no clipboard, only the older way.
    await navigator.clipboard?.writeText(field.value).catch(() => document.execCommand('copy')) ?? document.execCommand('copy');
  }
}

/** @param {Ticket} ticket */
function renderVoid({ resale }) {
  const why = resale?.status === 'transferred' ? text('transferred') : resale?.status === 'resold' ? text('resold') : text('cancelled');
  return html`<div class="gone" role="status"><b>${why}</b><p>${text('cancelledMeans')}</p></div>`;
}

/** @param {Ticket} ticket */
function renderShow({ show }) {
  const { startsAt, endsAt, doorsAt, timeZone: zone, house, town } = show;
  const day = { weekday: /** @type {const} */ ('long'), day: /** @type {const} */ ('numeric'), month: /** @type {const} */ ('long'), year: /** @type {const} */ ('numeric') };
  const time = { hour: /** @type {const} */ ('2-digit'), minute: /** @type {const} */ ('2-digit') };
  return html`${show.subtitle ? html`<p>${show.subtitle}</p>` : nothing}
    ${startsAt ? html`<p class="when"><time datetime=${startsAt}>${timeAt(startsAt, zone, { ...day, ...time }, endsAt)}</time></p>` : nothing}
    ${doorsAt ? html`<p>${text('doors', { time: timeAt(doorsAt, zone, time) })}</p>` : nothing}
    ${house ? html`<p>${[house, town].filter(Boolean).join(', ')}</p>` : nothing}
    ${show.ageLimit ? html`<p>${text('ageLimit', { years: show.ageLimit })}</p>` : nothing}`;
}

/** @param {Ticket} ticket */
function renderPlace({ kind, entrance, section, row, seat, categoryName, ticketTypeName }) {
  const place = PLACES[kind]?.() ?? text('seat');
  const one = (/** @type {string} */ what, /** @type {string} */ which) => (which
    ? html`<div><dt>${what}</dt><dd class=${which.length > 12 ? 'long' : ''}>${which}</dd></div>` : nothing);
  return html`<dl class="place">${one(text('entrance'), entrance)} ${one(text('section'), section)} ${one(text('row'), row)}
    ${one(place === seat ? text('section') : place, seat)}
    ${one(text('ticket'), ticketTypeName || categoryName)}</dl>`;
}

/**
 * Where a ticket's PDF is: what shows the ticket prints it.
 * @param {Ticket} ticket
 */
function printed({ link, ticket }) {
  const [, , event, order] = link.split('/');
  return `/v1/events/${event}/orders/${order}/tickets.pdf?ticket=${ticket}&lang=${language}`;
}

customElements.define('ticket-card', TicketCard);
