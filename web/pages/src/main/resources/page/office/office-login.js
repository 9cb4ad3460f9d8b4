import { css, html, nothing } from 'lit';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** Takes the secret key, once for twelve hours. */
export class OfficeLogin extends OfficePart {
  /** `why` says why somebody who was logged in has to do it again. */
  static properties = { why: {}, failure: { state: true } };

  static styles = [office, css`
    form { max-width: 430px; margin: 9vh auto 0; padding: 30px; }
    h1 { font-size: 26px; letter-spacing: -.02em; }
    input { font-family: ui-monospace, monospace; }
    .go { width: 100%; min-height: 46px; }
  `];

  constructor() {
    super();
    this.why = '';
    this.failure = '';
  }

  /** Where the focus was is gone with the session. */
  firstUpdated() {
    if (this.why) {
      this.renderRoot.querySelector('#key').focus();
    }
  }

  refused(error) {
    this.failure = error.message;
  }

  async logIn(event) {
    event.preventDefault();
    this.failure = '';
    const key = this.renderRoot.querySelector('#key').value.trim();
    const session = await this.attempt(() => this.desk.logIn(key));
    if (session) {
      this.tell('logged-in', session);
    } else {
      this.renderRoot.querySelector('#key').select();
    }
  }

  render() {
    const { why, failure } = this;
    return html`<form class="card stack" @submit=${this.logIn} autocomplete="off">
      <h1>${text('title')}</h1>
      ${why ? html`<p class="notice warn" id="why" role="alert">${why}</p>` : nothing}
      <p class="hint">${text('loginHint')}</p>
      <label>${text('secretKey')}
        <input id="key" type="password" required autocomplete="off" spellcheck="false" placeholder="sk_…"
          aria-describedby=${failure ? 'failure' : why ? 'why' : nothing} aria-invalid=${failure ? 'true' : 'false'}></label>
      ${failure ? html`<p class="notice warn" id="failure" role="alert">${failure}</p>` : nothing}
      <button class="go" ?disabled=${this.busy}>${this.busy ? text('moment') : text('logIn')}</button>
      <p class="hint">${text('loginMeans')}</p>
    </form>`;
  }
}

customElements.define('office-login', OfficeLogin);
