// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { dateOf, eveningName } from './office-names.js';
import { office } from './office-style.js';
import { differencesOf } from './run-words.js';
import { textsOf } from './texts.js';

/** @typedef {import('./run-words.js').RunDate} RunDate */
/** @typedef {{key: string, reason: string}} Failure */

const text = textsOf('office');

/** Asks which dates of a run get a change, and reports those that did not. */
export class RunDialog extends LitElement {
  static properties = { chosen: { state: true }, failures: { state: true } };

  static styles = [office, css`
    dialog { width: 540px; max-width: calc(100vw - 24px); }
    ul { margin: 0; padding: 0; max-height: min(258px, 36vh); overflow-y: auto; list-style: none; border: 1px solid var(--line); border-radius: 12px; }
    li + li { border-top: 1px solid var(--line); }
    li > * { min-height: 44px; padding: 8px 14px; overflow-wrap: anywhere; }
    li label { cursor: pointer; }
    li small { display: block; color: var(--warn); font-size: 13px; }
    input:not(:checked) + span small { color: var(--muted); }
    #run-cancel { margin-inline-start: auto; background: none; }
    @media (max-width: 640px) {
      dialog { padding: 20px 16px; }
      .line button { width: 100%; }
    }
  `];

  constructor() {
    super();
    this.aspect = '';
    this.notifyBuyers = true;
    /** @type {string[]} */
    this.settings = [];
    /** @type {RunDate[]} */
    this.others = [];
    /** @type {Set<string>} */
    this.chosen = new Set();
    /** @type {Failure[]} */
    this.failures = [];
  }

  get changeable() {
    return this.others.filter(({ locked }) => !locked);
  }

  /** Returns the keys of the other dates to change, or null if the person cancels. */
  async choose() {
    this.chosen = new Set(this.changeable.map(({ key }) => key));
    const button = await this.open();
    if (!button) {
      return null;
    }
    return button === 'all' ? [...this.chosen] : [];
  }

  /** @param {Failure[]} failures */
  async offerRetry(failures) {
    this.failures = failures;
    return await this.open() === 'retry';
  }

  /** @returns {Promise<string>} the value of the button that closed it */
  async open() {
    await this.updateComplete;
    const dialog = /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
    dialog.returnValue = '';
    dialog.showModal();
    return new Promise((resolve) => {
      dialog.addEventListener('close', () => resolve(dialog.returnValue), { once: true });
      // The browser's Back button would leave it open above another page.
      window.addEventListener('popstate', () => resolve(''), { once: true });
    });
  }

  /** @param {string} key */
  toggle(key) {
    const chosen = new Set(this.chosen);
    this.chosen = chosen.delete(key) ? chosen : chosen.add(key);
  }

  render() {
    return html`<dialog aria-labelledby="title"><form method="dialog" class="stack">${this.failures.length > 0 ? this.renderFailures() : this.renderChoice()}</form></dialog>`;
  }

  renderChoice() {
    const { chosen, settings } = this;
    const rows = this.changeable.map((date) => ({ date, own: differencesOf(date, settings) }));
    const differing = rows.filter(({ own }) => own);
    const locked = this.others.length - rows.length;
    const notes = [
      locked > 0 && text('run.leftAlone', { count: locked }),
      settings.includes('prices') && text('run.pricesNote'),
      settings.includes('times') && text('run.timesNote'),
    ].filter(Boolean);
    return html`<h2 id="title">${text(`run.ask.${this.aspect}`)}</h2>
      ${differing.length > 0 ? html`<p class="notice warn">${text('run.differing', { count: differing.length })}</p>` : nothing}
      <div class="label"><span id="others">${text('run.otherDates')} (${rows.length})</span>
        <ul aria-labelledby="others">${[...differing, ...rows.filter(({ own }) => !own)].map(({ date, own }) => html`<li><label class="check">
          <input type="checkbox" value=${date.key} .checked=${chosen.has(date.key)} @change=${() => this.toggle(date.key)}>
          <span>${date.differences?.includes('name') ? eveningName(date) : dateOf(date) || text('noDate')}
            ${own ? html`<small>${chosen.has(date.key) ? text('run.loses', { settings: own }) : text('run.keeps', { settings: own })}</small>` : nothing}</span></label></li>`)}</ul></div>
      ${notes.length > 0 ? html`<p class="hint">${notes.join(' ')}</p>` : nothing}
      ${settings.includes('times') || settings.includes('venue') ? html`<label class="check">
        <input id="run-notify" type="checkbox" .checked=${this.notifyBuyers} @change=${() => (this.notifyBuyers = !this.notifyBuyers)}> ${text('run.notify')}</label>` : nothing}
      <div class="line">
        ${chosen.size > 0 ? html`<button class="go" id="run-all" value="all">${text(chosen.size === this.others.length ? 'run.all' : 'run.some', { count: chosen.size + 1 })}</button>` : nothing}
        <button class="plain" id="run-one" value="one" autofocus>${text('run.one')}</button>
        <button id="run-cancel">${text('run.cancel')}</button></div>`;
  }

  renderFailures() {
    const dates = new Map(this.others.map((date) => [date.key, dateOf(date)]));
    return html`<h2 id="title">${text('run.missed', { count: this.failures.length })}</h2>
      <ul tabindex="0" aria-labelledby="title">${this.failures.map(({ key, reason }) => html`<li><p>${dates.get(key) || text('noDate')}<small>${reason}</small></p></li>`)}</ul>
      <div class="line"><button class="go" id="run-retry" value="retry" autofocus>${text('run.retry')}</button><button class="plain" id="run-close">${text('run.close')}</button></div>`;
  }
}

customElements.define('run-dialog', RunDialog);
