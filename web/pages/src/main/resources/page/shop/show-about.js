// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { fetchEarly } from './early-answers.js';
import { timeAt } from './formats.js';
import { withSource } from './link-source.js';
import { rest } from './page-parts.js';
import { summaryOf } from './show-summary.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/** So many stand on the page; all of them are in the dialog. */
const MOST_DATES = 3;

/**
 * @typedef {import('./show-details.js').Show} Show
 * @typedef {import('./show-details.js').OtherDate} OtherDate
 */

/** When and where a show is, in a line; what it is about, on request. */
export class ShowAbout extends LitElement {
  static properties = { event: {}, house: {}, closed: {}, show: { state: true }, calledOff: { state: true }, opened: { state: true } };

  static styles = css`
    :host { display: block; color: var(--muted); font-size: 13.5px; }
    p { margin: 3px 0 0; }
    .off { padding: 8px 12px; border-radius: 10px; background: var(--panel); color: var(--text); box-shadow: inset 4px 0 0 var(--warn); white-space: pre-line; }
    button { padding: 0 2px; border: 0; background: none; color: var(--accent); font: inherit; cursor: pointer; pointer-events: auto;
      text-decoration: underline; text-underline-offset: 3px; }
    :is(button, a):focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; border-radius: 4px; }
    .dates { display: flex; flex-wrap: wrap; gap: 6px; align-items: center; margin-top: 7px; }
    .dates a { padding: 4px 11px; border-radius: 99px; background: var(--panel); color: var(--text); box-shadow: 0 0 0 1px var(--line-strong);
      text-decoration: none; white-space: nowrap; pointer-events: auto; }
    @media (max-width: 860px) { :host > .dates { display: none; } }
    @media (min-width: 861px) { #other-dates { display: none; } }
    :host([brief]) #about { display: none; }
    @media print { button, .dates { display: none; } }
    a { color: var(--accent); }
  `;

  constructor() {
    super();
    this.event = '';
    this.house = '';
    /** @type {Show} */
    this.show = {};
    /** @type {string | undefined} The organiser's word where the show does not take place. */
    this.calledOff = undefined;
    /** Whether the sale is closed: then the show may have been called off. */
    this.closed = false;
    /** Whether somebody has asked for more: only then it is written, and its picture loaded. */
    this.opened = false;
    /** Who sells, and the show's other dates. @type {{house?: string, logo?: string, otherDates?: OtherDate[]}} */
    this.around = {};
    /** Loads the dialog. @type {import('./later-module.js').LaterModule | null} */
    this.later = null;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (this.hasUpdated && this.closed && changed.has('closed')) {
      this.learn();
    }
  }

  connectedCallback() {
    super.connectedCallback();
    this.learn();
  }

  /** Buyers can do without it: it is asked for once. */
  async learn() {
    const answer = await fetchEarly(`/v1/events/${encodeURIComponent(this.event)}/show`).catch(() => null);
    if (answer?.ok) {
      const about = await answer.json();
      const { show, calledOff, ...around } = about;
      this.dispatchEvent(new CustomEvent('about', { detail: about }));
      Object.assign(this, { show, calledOff, around });
      if (calledOff !== undefined) {
        this.dispatchEvent(new CustomEvent('called-off'));
      }
    }
  }

  render() {
    const dates = this.around.otherDates ?? [];
    return html`${this.calledOff === undefined ? nothing : html`<p class="off" role="status"><b>${text('calledOff')}</b> ${this.calledOff}</p>`}
      <p>${summaryOf(this.show, this.house)}
      ${this.hasMore ? html`<button id="about" @click=${this.open}>${text('aboutShow')}</button>` : nothing}
      ${dates.length > 0 ? html`<button id="other-dates" @click=${this.open}>${text('otherDates')}</button>` : nothing}</p>
      ${this.renderDates(dates.slice(0, MOST_DATES), dates.length > MOST_DATES ? html`<button @click=${this.open}>${text('allDates')}</button>` : nothing)}
      ${this.opened ? rest.parts?.renderDialog(this) : nothing}`;
  }

  /**
   * @param {OtherDate[]} dates
   * @param {unknown} more
   */
  renderDates(dates, more = nothing) {
    const day = { weekday: /** @type {const} */ ('short'), day: /** @type {const} */ ('numeric'), month: /** @type {const} */ ('short') };
    return dates.length === 0 ? nothing : html`<p class="dates">${text('otherDates')}: ${dates.map(({ event, startsAt, timeZone, soldOut }) => html`
      <a href=${withSource(`/e/${encodeURIComponent(event)}`)}>${timeAt(startsAt, timeZone || 'UTC', { ...day, hour: 'numeric', minute: '2-digit' })}${soldOut ? ` · ${text('dateSoldOut')}` : ''}</a>`)} ${more}</p>`;
  }

  async open() {
    this.later?.need();
    await this.later?.load();
    const sheet = rest.parts?.dialogStyle.styleSheet;
    if (sheet && !this.opened) {
      this.shadowRoot?.adoptedStyleSheets.push(sheet);
    }
    this.opened = true;
    await this.updateComplete;
    this.renderRoot.querySelector('dialog')?.showModal();
  }

  get hasMore() {
    const { startsAt, text: about, picture, access, organiser } = this.show;
    return Boolean(startsAt || about || picture || access || organiser);
  }
}

customElements.define('show-about', ShowAbout);
