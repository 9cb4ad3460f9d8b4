// @ts-check
import { css, html, nothing } from 'lit';
import { WishOnce } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { text } from './setup-words.js';

/** From the trial to the real sale: one button, then the new key. */
export class SetupReal extends OfficePart {
  static properties = { now: { type: Boolean }, state: { state: true }, key: { state: true }, unprotected: { state: true } };

  static styles = [office, css`
    section { max-width: 720px; margin: 0 auto; }
    ul { margin: 0; padding-left: 20px; display: grid; gap: 8px; }
    #real-key { font-family: ui-monospace, monospace; }
  `];

  constructor() {
    super();
    /** Whether the first start was told that this is no trial. */
    this.now = false;
    /** @type {{real: boolean, moving: boolean} | null} */
    this.state = null;
    this.key = '';
    /** Whether the server knows of no backup of either kind. */
    this.unprotected = false;
    this.wish = new WishOnce();
  }

  async connectedCallback() {
    super.connectedCallback();
    await this.latest(() => this.desk.get('/v1/connections'), (/** @type {any} */ state) => (this.state = state));
    // A link alone must not end a trial that has anything in it.
    if (this.now && this.state?.real === false && (await this.desk.get('/v1/events?limit=1')).items.length === 0) {
      this.start();
    } else if (this.state?.real === false) {
      await this.latest(() => this.desk.get('/v1/cluster/backup'), (/** @type {{folder?: string, lastFull?: string}} */ { folder, lastFull }) => (this.unprotected = !folder && !lastFull));
    }
  }

  start() {
    const wish = { endTrial: true };
    return this.attempt(async () => {
      const { secretKey } = await this.wish.ask(wish, (/** @type {string} */ key) => this.desk.post('/v1/real-workspace', wish, key));
      this.key = secretKey;
      this.tell('logged-in', await this.desk.logIn({ secretKey }));
    });
  }

  render() {
    const { state } = this;
    if (!state) {
      return nothing;
    }
    return html`<section class="card stack">${this.key ? this.renderKey()
      : state.real && !state.moving ? html`<h1>${text('real')}</h1><p>${this.desk.session.mode === 'live' ? text('isReal') : text('realElsewhere')}</p>` : this.renderOffer(state.moving)}</section>`;
  }

  /** @param {boolean} moving */
  renderOffer(moving) {
    return html`<h1>${text('toReal')}</h1>
      <ul><li>${text('realMoves')}</li><li>${text('realWebhooks')}</li></ul>
      <h2>${text('realStays')}</h2>
      <ul id="stays"><li>${text('realEnds')}</li><li>${text('realOpenings')}</li><li>${text('realTills')}</li>
        <li>${text('realKeys')}</li><li>${text('realCards')}</li><li>${text('realDeleted')}</li></ul>
      ${moving ? html`<p class="notice warn">${text('realMoving')}</p>` : nothing}
      ${this.unprotected ? html`<p class="notice warn" id="no-backup">${text('realNoBackup')}</p>` : nothing}
      <div><button class="go" id="start-real" ?disabled=${this.busy} @click=${this.start}>${this.busy ? text('moment') : text('startReal')}</button></div>`;
  }

  renderKey() {
    return html`<h1>${text('keyTitle')}</h1><p>${text('keyMeans')}</p>
      <label>${text('key')} <input id="real-key" readonly .value=${this.key}></label>
      <div class="line"><button class="plain" id="copy" @click=${() => this.copyField('#real-key')}>${text('copy')}</button>
        <a class="button go" id="kept" href="#/connections">${text('keyKept')}</a></div>`;
  }
}

customElements.define('setup-real', SetupReal);
