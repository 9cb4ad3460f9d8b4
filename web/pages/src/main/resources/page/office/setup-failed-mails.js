// @ts-check
import { css, html, nothing } from 'lit';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { when } from './office-words.js';
import { text } from './setup-words.js';
import { textsOf } from './texts.js';

const orderText = textsOf('orders');

const PATH = '/v1/mails/failures';

/** @typedef {{event: string, order: string, address: string, mail: {kind: string, state: string, at: string, reason: string}}} Failure */
/** @typedef {{items: Failure[], total: number}} Failures */

/** @param {string} kind */
function nameOf(kind) {
  const [, recipient] = /^(?:contact-)?(waiting|transfer|staff)/.exec(kind) ?? [];
  if (recipient) {
    return text(`failedMails.to.${recipient}`);
  }
  return kind.startsWith('message-') ? orderText('mailMessage') : orderText(`mail.${kind}`);
}

/** The emails that did not reach their recipients; nothing while there are none. */
export class SetupFailedMails extends OfficePart {
  static properties = { failures: { state: true } };

  static styles = [office, css`
    :host { display: contents; }
    ul { list-style: none; margin: 0; padding: 0; max-height: 480px; overflow-y: auto; }
    li { padding: 10px 0; border-top: 1px solid var(--line); }
    li p { margin: 0; overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    /** @type {Failures} */
    this.failures = { items: [], total: 0 };
  }

  connectedCallback() {
    super.connectedCallback();
    this.load();
  }

  load() {
    return this.latest(() => this.desk.get(PATH), (/** @type {Failures} */ failures) => (this.failures = failures));
  }

  /** @param {string} [order] none for all */
  resend(order) {
    return this.attempt(async () => {
      await this.desk.post(`${PATH}/retries`, { order });
      this.say(text('failedMails.queued'));
      await this.load();
    });
  }

  render() {
    const { items, total } = this.failures;
    return total === 0 ? nothing : html`<section class="card stack" id="failed-mails">
      <div class="line ends"><h2>${text('failedMails.title')}</h2>
        <button class="plain" id="resend-all" ?disabled=${this.busy} @click=${() => this.resend()}>${text('failedMails.resendAll')}</button></div>
      <p class="hint">${text('failedMails.hint')} ${total > items.length ? text('failedMails.more', { shown: items.length, total }) : ''}</p>
      <ul>${items.map((failure) => this.renderFailure(failure))}</ul></section>`;
  }

  /** @param {Failure} failure */
  renderFailure({ event, order, address, mail }) {
    return html`<li class="line"><div class="grow">
        <p>${order ? html`<a href="#/event/${encodeURIComponent(event)}/orders/${encodeURIComponent(order)}"><code>${order}</code></a>` : nothing} ${address}</p>
        <p class="hint">${nameOf(mail.kind)} · ${when(mail.at)} ·
          ${mail.state === 'refused' ? html`<span lang="en">${mail.reason}</span>` : orderText('mailState.tooMany')}</p></div>
      ${order ? html`<button class="plain resend" ?disabled=${this.busy} @click=${() => this.resend(order)}>${text('failedMails.resend')}</button>` : nothing}</li>`;
  }
}

customElements.define('setup-failed-mails', SetupFailedMails);
