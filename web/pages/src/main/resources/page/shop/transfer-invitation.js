// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { timeAt } from './formats.js';
import { request } from './single-request.js';
import { textsOf } from './texts.js';
import { failureOf } from './ticket-resale.js';

/**
 * @typedef {{eventName: string, displayedLabel: string, sender?: string, house?: string, logo?: string,
 *   show?: {startsAt?: string, endsAt?: string, timeZone: string, house: string, town: string}}} Transfer
 */

const text = textsOf('ticket');

/** Lets a recipient accept a ticket. Opening the link alone accepts nothing, because mail scanners do that too. */
export class TransferInvitation extends LitElement {
  static properties = { path: { attribute: false }, key: { attribute: false }, known: { state: true }, failure: { state: true } };

  static styles = css`
    section, form, label { display: grid; gap: 12px; }
    label { gap: 4px; }
    img { max-width: 160px; max-height: 40px; padding: 3px; border-radius: 6px; background: #fff; }
    input { min-width: 0; min-height: 44px; padding: 0 12px; border: 1px solid var(--muted); border-radius: 10px; background: none; color: inherit; font: inherit; font-size: 16px; }
    section { padding: 20px; border-radius: 16px; background: var(--panel); box-shadow: 0 0 0 1px var(--line); }
    h1, p { margin: 0; overflow-wrap: anywhere; }
    h1 { font-size: 22px; }
    button { min-height: 48px; border: 0; border-radius: 11px; background: var(--accent); color: var(--accent-text); font: inherit; font-weight: 640; cursor: pointer; }
    button:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
    [role=alert] { color: var(--warn); }
  `;

  constructor() {
    super();
    this.path = '';
    this.key = '';
    /** @type {Transfer | null} */
    this.known = null;
    this.failure = '';
  }

  async firstUpdated() {
    this.take(await request('GET', this.path, undefined, this.key));
  }

  /** @param {SubmitEvent} submit */
  async accept(submit) {
    submit.preventDefault();
    const name = String(new FormData(/** @type {HTMLFormElement} */ (submit.target)).get('name')).trim() || undefined;
    this.take(await request('PUT', `${this.path}/acceptance`, { key: this.key, name }));
  }

  /** @param {{answer: any, code: string}} result */
  take({ answer, code }) {
    Object.assign(this, { known: answer ?? this.known, failure: code });
    if (answer?.link) {
      location.replace(answer.link);
    }
  }

  render() {
    const { known, failure } = this;
    return html`<section>${known?.logo ? html`<img src="/v1/pictures/${known.logo}" alt="">` : nothing}${known?.house ? html`<p>${known.house}</p>` : nothing}
      <h1>${known?.sender ? text('invitedBy', { name: known.sender }) : text('invited')}</h1>
      ${known ? html`${renderTicket(known)}<p>${text('acceptMeans')}</p>
        <form @submit=${this.accept}><label>${text('yourName')} <input name="name" autocomplete="name" maxlength="200"></label>
          <button id="accept">${text('accept')}</button></form>` : nothing}
      ${failure ? html`<p role="alert">${failureOf(failure)}</p>` : nothing}</section>`;
  }
}

/** @param {Transfer} transfer */
function renderTicket({ eventName, displayedLabel, show }) {
  const when = show?.startsAt && timeAt(show.startsAt, show.timeZone, { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric', hour: 'numeric', minute: '2-digit' }, show.endsAt);
  const lines = [when, [show?.house, show?.town].filter(Boolean).join(', '), displayedLabel].filter(Boolean);
  return html`<p><b>${eventName}</b>${lines.map((line) => html`<br>${line}`)}</p>`;
}

customElements.define('transfer-invitation', TransferInvitation);
