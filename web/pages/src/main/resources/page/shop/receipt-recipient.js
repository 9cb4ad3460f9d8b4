// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { textsOf } from './texts.js';

/** @typedef {import('./receipt-sheet.js').Recipient} Recipient */

const text = textsOf('receipt');

/** Lets the buyer say to whom the receipts are made out: a company, for instance. */
export class ReceiptRecipient extends LitElement {
  static properties = {
    path: { attribute: false },
    key: { attribute: false },
    recipient: { attribute: false },
    busy: { state: true },
    failed: { state: true },
  };

  static styles = css`
    details { padding: 14px 18px; border-radius: 12px; background: var(--raised); }
    summary { cursor: pointer; }
    form { display: grid; gap: 10px; margin-top: 14px; }
    label { display: grid; gap: 4px; color: var(--muted); font-size: 14px; }
    input, textarea { width: 100%; padding: 9px 11px; border: 1px solid var(--line-strong); border-radius: 8px;
      background: var(--panel); color: var(--text); font: inherit; box-sizing: border-box; }
    button { justify-self: start; padding: 10px 18px; border: 0; border-radius: 9px; background: var(--accent);
      color: var(--accent-text); font: inherit; font-weight: 640; cursor: pointer; }
    :is(input, textarea, button, summary):focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
    p { margin: 0; color: var(--warn); }
  `;

  constructor() {
    super();
    this.path = '';
    this.key = '';
    /** @type {Recipient | undefined} */
    this.recipient = undefined;
    this.busy = false;
    this.failed = false;
  }

  /** @param {SubmitEvent} submit */
  async keep(submit) {
    submit.preventDefault();
    this.busy = true;
    const form = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    const response = await fetch(this.path, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      // The order's key is what counts, also for who is logged in at the box office.
      credentials: 'omit',
      body: JSON.stringify({ ...Object.fromEntries(form), key: this.key }),
    }).catch(() => null);
    const { code } = await response?.json().catch(() => null) ?? {};
    this.busy = false;
    this.failed = !response?.ok;
    if (!this.failed) {
      this.dispatchEvent(new CustomEvent('kept'));
    } else if (code === 'ORDER_KEY_NEEDED' || code === 'SECRET_KEY_NEEDED') {
      this.dispatchEvent(new CustomEvent('rejected'));
    }
  }

  render() {
    const { recipient, busy } = this;
    if (recipient?.retained) {
      return html`<p id="fixed" role="status">${text('recipientFixed')}</p>`;
    }
    return html`<details><summary>${text('change')}</summary>
      <form @submit=${this.keep}>
        <label>${text('name')} <input name="name" maxlength="200" autocomplete="organization" .value=${recipient?.name ?? ''}></label>
        <label>${text('address')} <textarea name="address" rows="3" maxlength="400" autocomplete="street-address" .value=${recipient?.address ?? ''}></textarea></label>
        <label>${text('itsVatNumber')} <input name="vatNumber" maxlength="40" .value=${recipient?.vatNumber ?? ''}></label>
        ${this.failed ? html`<p role="alert">${text('notKept')}</p>` : nothing}
        <button ?disabled=${busy}>${text('keep')}</button></form></details>`;
  }
}

customElements.define('receipt-recipient', ReceiptRecipient);
