// @ts-check
import { css, html, nothing } from 'lit';
import { WishOnce } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { when } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

const PATH = '/v1/signing-keys';
const EVERY_MILLIS = 10_000;

/** @typedef {{kind: string, name: string, reason: string}} KeyToReplace */
/** @typedef {{items: {created?: string, state: string}[], toReplace: KeyToReplace[]}} SigningKeys */

/** The signing key and the secrets to replace: all of it on the page for keys, and a notice on the others. */
export class OfficeSigningKeys extends OfficePart {
  static properties = { open: { type: Boolean }, keys: { state: true }, hasMailServer: { state: true } };

  static styles = [office, css`
    :host { display: contents; }
    #keys-notice { margin-bottom: 18px; }
    ul { margin: 0; padding: 0 0 0 20px; display: grid; gap: 8px; overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    this.open = false;
    /** @type {SigningKeys | null} */
    this.keys = null;
    this.hasMailServer = true;
    this.rotating = new WishOnce();
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, async () => (this.open || this.keys?.toReplace.length !== 0 ? this.load() : undefined));
  }

  load() {
    return this.latest(() => this.desk.get(PATH), (/** @type {SigningKeys} */ keys) => (this.keys = keys));
  }

  /**
   * Other pages have their own errors to show.
   * @param {Error & {status?: number}} error
   */
  refused(error) {
    if (this.open || error.status === undefined) {
      super.refused(error);
    }
  }

  get dialog() {
    return /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
  }

  async considerEnding() {
    // Keys must also be endable while the connections cannot be read.
    const connections = await this.attempt(() => this.desk.get('/v1/connections').catch(() => null));
    this.hasMailServer = connections?.mail.setBy !== 'nobody';
    await this.updateComplete;
    this.dialog.showModal();
  }

  /** @param {boolean} endOld */
  async rotate(endOld) {
    this.dialog.close();
    const keys = await this.attempt(() => this.rotating.ask({ endOld }, (/** @type {string} */ key) => this.desk.post(PATH, { endOld }, key)));
    if (keys && endOld) {
      this.desk.end(text('signing.ended'));
    } else if (keys) {
      this.keys = keys;
      this.say(text('signing.rotated'));
    }
  }

  render() {
    const { keys } = this;
    if (keys && this.open) {
      return html`${keys.toReplace.length > 0 ? this.renderToReplace(keys.toReplace) : nothing} ${this.renderRotation(keys)}`;
    }
    return keys?.toReplace.length ? html`<p class="notice warn" id="keys-notice" role="status">
      <span>${text('signing.notice')} <a href="/admin#/keys">${text('signing.review')}</a></span></p>` : nothing;
  }

  /** @param {KeyToReplace[]} keys */
  renderToReplace(keys) {
    const lists = ['lost', 'exposed'].map((reason) => ({ reason, some: keys.filter((key) => key.reason === reason) })).filter(({ some }) => some.length > 0);
    return html`<section class="card stack" id="to-replace"><h2>${text('signing.toReplace')}</h2>
      ${lists.map(({ reason, some }) => html`<p>${text(`signing.reason.${reason}`)}</p>
        <ul>${some.map(({ kind, name }) => html`<li>${text(`signing.kind.${kind}`, { name })}</li>`)}</ul>`)}</section>`;
  }

  /** @param {SigningKeys} keys */
  renderRotation({ items, toReplace }) {
    const sendsMail = this.hasMailServer && !toReplace.some(({ kind, reason }) => kind === 'mail' && reason === 'lost');
    const created = items.find(({ state }) => state === 'current')?.created;
    return html`<section class="card stack" id="signing"><div><h2>${text('signing.title')}</h2>
        <p class="hint">${text('signing.hint')}</p></div>
      <p>${text('signing.offlineScanners')}</p>
      ${items.some(({ state }) => state === 'lost') ? html`<p class="notice warn" id="signing-lost">${text('signing.lost')}</p>` : nothing}
      ${created ? html`<p id="signing-since">${text('signing.since', { time: when(created) })}</p>` : nothing}
      <div class="line"><button class="plain" id="rotate" ?disabled=${this.busy} @click=${() => this.rotate(false)}>${text('signing.rotate')}</button>
        <button class="plain" id="consider-ending" ?disabled=${this.busy} @click=${this.considerEnding}>${text('signing.end')}</button></div>
      <dialog aria-labelledby="ending"><div class="stack"><h2 id="ending">${text('signing.ending')}</h2>
        <ul><li>${text(sendsMail ? 'signing.endsTickets' : 'signing.endsTicketsNoMail')}</li><li>${text('signing.endsSessions')}</li><li>${text('signing.endsQueues')}</li></ul>
        <p>${text('keys.forGood')}</p>
        <div class="line"><button class="stop" id="end-old" @click=${() => this.rotate(true)}>${text('signing.endThem')}</button>
          <button class="plain" autofocus @click=${() => this.dialog.close()}>${text('signing.keepThem')}</button></div></div></dialog></section>`;
  }
}

customElements.define('office-signing-keys', OfficeSigningKeys);
