// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { request } from './single-request.js';
import { textsOf } from './texts.js';
import { failureOf } from './ticket-resale.js';

const text = textsOf('ticket');

/** Lets a recipient accept a ticket. Opening the link alone accepts nothing, because mail scanners do that too. */
export class TransferInvitation extends LitElement {
  static properties = { path: { attribute: false }, key: { attribute: false }, known: { state: true }, failure: { state: true } };

  static styles = css`
    section { display: grid; gap: 12px; padding: 20px; border-radius: 16px; background: var(--panel); box-shadow: 0 0 0 1px var(--line); }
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
    /** @type {{eventName: string, displayedLabel: string} | null} */
    this.known = null;
    this.failure = '';
  }

  async firstUpdated() {
    this.take(await request('GET', `${this.path}?${new URLSearchParams({ key: this.key })}`));
  }

  async accept() {
    this.take(await request('PUT', `${this.path}/acceptance`, { key: this.key }));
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
    return html`<section><h1>${text('invited')}</h1>
      ${known ? html`<p><b>${known.eventName}</b><br>${known.displayedLabel}</p><p>${text('acceptMeans')}</p>
        <button id="accept" @click=${this.accept}>${text('accept')}</button>` : nothing}
      ${failure ? html`<p role="alert">${failureOf(failure)}</p>` : nothing}</section>`;
  }
}

customElements.define('transfer-invitation', TransferInvitation);
