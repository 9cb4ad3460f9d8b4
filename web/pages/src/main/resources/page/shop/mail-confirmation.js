// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('order');
const BROUGHT = 'mail';

/**
 * For who comes from the mail that asks whether an address is right: a button sends the tickets there. Opening the
 * page sends nothing, since programs open links, too.
 */
export class MailConfirmation extends LitElement {
  static properties = {
    event: { attribute: false },
    order: { attribute: false },
    busy: { state: true },
    said: { state: true },
    done: { state: true },
  };

  static styles = css`
    :host { display: block; }
    section { display: grid; gap: 10px; margin-bottom: 22px; }
    p { margin: 0; font-size: 14px; color: var(--muted); }
    button { min-height: 46px; border: 0; border-radius: 11px; background: var(--accent); color: var(--accent-text); font: inherit;
      font-weight: 650; cursor: pointer; }
    button:disabled { opacity: .6; cursor: progress; }
    button:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
  `;

  constructor() {
    super();
    this.event = '';
    this.order = '';
    /** What the mail's link has brought; empty for who comes from elsewhere. */
    this.code = new URLSearchParams(location.hash.slice(1)).get(BROUGHT) ?? '';
    this.busy = false;
    this.done = false;
    this.said = '';
  }

  async confirm() {
    this.busy = true;
    const path = `/v1/events/${encodeURIComponent(this.event)}/orders/${encodeURIComponent(this.order)}/buyer/confirmation`;
    const response = await fetch(path, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ code: this.code }),
    }).catch(() => null);
    this.busy = false;
    this.done = response?.ok || response?.status === 400;
    this.said = text(response?.ok ? 'mailConfirmed' : this.done ? 'mailOldLink' : 'mailLater');
  }

  render() {
    return this.code ? html`<section>
      ${this.done ? nothing : html`<button id="confirm-mail" type="button" ?disabled=${this.busy} @click=${this.confirm}>${text('mailConfirm')}</button>`}
      <p id="mail-said" role="status">${this.said || text('mailConfirmMeans')}</p></section>` : nothing;
  }
}

customElements.define('mail-confirmation', MailConfirmation);
