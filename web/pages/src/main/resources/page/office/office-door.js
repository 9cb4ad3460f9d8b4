// @ts-check
import { css, html, nothing } from 'lit';
import { actionMenu, menuStyle } from './action-menu.js';
import { number, timeAt } from './formats.js';
import { eventPath } from './office-desk.js';
import { eveningName } from './office-names.js';
import { OfficePart } from './office-part.js';
import { office, tiles } from './office-style.js';
import { clock } from './office-time.js';
import { entrancesOf } from './scan-button.js';
import { renderQrCode } from './staff-parts.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{entrance: string, at: string, unsure: boolean}} Entered
 * @typedef {{entrance: string, phones: number, in: number, out: number, byHand: number, lastAt?: string}} Entrance
 * @typedef {{expected: number, inside: number, entrances: Entrance[], twice: {label: string, first: Entered, second: Entered}[]}} Figures
 * @typedef {{entrance: string, until: string, url: string, picture: string, size: number}} Pass
 */

const text = textsOf('sell');

const EVERY_MILLIS = 2000;
const MOST_OTHERS = 100;

/** The doors of an event: opens the page of an entrance on the staff's phones, and shows how the house fills. */
export class OfficeDoor extends OfficePart {
  static properties = {
    event: {}, evening: {}, zone: {}, figures: { state: true }, pass: { state: true }, entrances: { state: true }, others: { state: true },
  };

  static styles = [office, menuStyle, tiles, css`
    .pass { display: grid; grid-template-columns: minmax(200px, 300px) minmax(0, 1fr); gap: 22px; align-items: center; }
    .pass svg { width: 100%; border-radius: 12px; background: #fff; }
    fieldset { display: grid; gap: 8px; max-height: 220px; margin: 0; padding: 12px 0 0; border: 0; overflow: auto; }
    form summary { min-height: 32px; cursor: pointer; font-size: 14px; }
    @media (max-width: 640px) { .pass { grid-template-columns: minmax(0, 1fr); } }
  `];

  constructor() {
    super();
    this.event = '';
    this.evening = '';
    this.zone = 'UTC';
    /** @type {Figures | null} */
    this.figures = null;
    /** @type {Pass | null} */
    this.pass = null;
    /** The entrances that the chart's sections name. @type {string[]} */
    this.entrances = [];
    /** @type {import('./office-names.js').Evening[]} */
    this.others = [];
  }

  async connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, async () => (this.figures = await this.desk.get(eventPath(this.event, 'door'))));
    const { names } = this.desk;
    [this.entrances] = await Promise.all([entrancesOf(this.desk, this.event), names.learnUpcoming()]);
    this.others = names.upcoming.filter((/** @type {import('./office-names.js').Evening} */ other) => other.key !== this.event && !other.calledOff);
  }

  /** @param {SubmitEvent} event */
  async open(event) {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const events = [this.event, ...form.getAll('other')];
    const pass = await this.attempt(() => this.desk.post('/v1/door-passes', { events, entrance: form.get('entrance') }));
    if (pass) {
      this.pass = pass;
      await this.updateComplete;
      /** @type {HTMLElement | null} */ (this.renderRoot.querySelector('#door-link'))?.focus();
    }
  }

  get dialog() {
    return /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
  }

  async endAll() {
    this.dialog.close();
    if (await this.attempt(() => this.desk.delete(eventPath(this.event, 'door-passes')).then(() => true))) {
      this.pass = null;
      this.say(text('door.ended'));
    }
  }

  render() {
    const { figures } = this;
    const scans = this.desk.session?.role !== 'reader';
    return html`<div class="stack">
      ${scans ? html`<div class="line"><scan-button .desk=${this.desk} .event=${this.event}></scan-button></div>` : nothing}
      ${figures ? this.renderFigures(figures) : html`<p class="hint">${text('moment')}</p>`}
      ${scans ? this.renderScanners() : nothing}</div>`;
  }

  renderScanners() {
    return html`<section class="card stack"><div class="line"><div class="grow"><h2>${text('door.open')}</h2><p class="hint">${text('door.openHint')}</p></div>
        ${this.desk.session?.role === 'door' ? nothing : actionMenu('scanner-actions', text('door.manage'), html`
          <button class="danger" id="end-doors" @click=${() => this.dialog.showModal()}>${text('door.end')}…</button>`)}</div>
        <form class="stack" @submit=${this.open}>
          <div class="fields"><label>${text('door.entrance')}<input id="entrance" name="entrance" required maxlength="40" list="entrances" autocomplete="off"></label>
            <button class="plain" id="open-door" ?disabled=${this.busy}>${text('door.show')}</button></div>
          <datalist id="entrances">${this.entrances.map((entrance) => html`<option value=${entrance}></option>`)}</datalist>
          ${this.others.length > 0 ? html`<details><summary>${text('door.others')}</summary><fieldset aria-label=${text('door.others')}>
            ${this.others.slice(0, MOST_OTHERS).map((other) => html`<label class="check"><input type="checkbox" name="other" value=${other.key}>${eveningName(other)}</label>`)}</fieldset>
            ${this.others.length > MOST_OTHERS ? html`<p class="hint">${text('door.mostOthers', { count: MOST_OTHERS })}</p>` : nothing}</details>` : nothing}
        </form>
        ${this.pass ? this.renderPass(this.pass) : nothing}</section>
      <dialog aria-labelledby="ending"><div class="stack"><h2 id="ending">${text('door.endSure', { event: this.evening })}</h2><p>${text('door.endHint')}</p><p>${text('door.endMeans')}</p>
        <div class="line"><button class="stop" id="end-doors-now" @click=${this.endAll}>${text('door.endNow')}</button>
          <button class="plain" autofocus @click=${() => this.dialog.close()}>${text('door.endNot')}</button></div></div></dialog>`;
  }

  /** @param {Pass} pass */
  renderPass({ entrance, until, url, picture, size }) {
    const time = timeAt(until, this.zone, { weekday: 'short', day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });
    return html`<div class="pass">
      ${renderQrCode({ picture, size }, text('door.code'))}
      <div class="stack"><h2>${entrance}</h2><p>${text('door.scan')}</p>
        <p class="hint">${text('door.until', { time })}</p>
        ${url.startsWith('https:') ? nothing : html`<p class="notice warn">${text('door.insecure')}</p>`}
        <p><a id="door-link" href=${url} target="_blank" rel="noopener">${text('door.link')}</a></p></div></div>`;
  }

  /** @param {Figures} figures */
  renderFigures({ expected, inside, entrances, twice }) {
    return html`
      <section class="tiles" aria-label=${text('door.filling')}>
        <div class="card tile"><span class="kicker">${text('door.inside')}</span><b id="inside">${number(inside)}</b><small>${text('door.ofExpected', { count: expected })}</small></div>
        <div class="card tile"><span class="kicker">${text('door.toCome')}</span><b>${number(Math.max(0, expected - inside))}</b></div>
        <div class="card tile"><span class="kicker">${text('door.twice')}</span><b>${number(twice.length)}</b></div>
      </section>
      ${entrances.length > 0 ? html`<section class="card"><div class="scroll" tabindex="0" role="region" aria-label=${text('door.entrances')}><table>
        <thead><tr><th>${text('door.entrance')}</th><th class="number">${text('door.in')}</th><th class="number">${text('door.out')}</th>
          <th class="number">${text('door.byHand')}</th><th class="number">${text('door.phones')}</th><th class="number">${text('door.last')}</th></tr></thead>
        <tbody>${entrances.map((each) => html`<tr><th scope="row">${each.entrance}</th><td class="number">${number(each.in)}</td><td class="number">${number(each.out)}</td>
          <td class="number">${number(each.byHand)}</td><td class="number">${number(each.phones)}</td>
          <td class="number">${each.lastAt ? clock(Date.parse(each.lastAt), this.zone) : nothing}</td></tr>`)}</tbody></table></div></section>` : nothing}
      ${twice.length > 0 ? html`<section class="card stack" id="twice"><div><h2>${text('door.twice')}</h2><p class="hint">${text('door.twiceHint')}</p></div>
        <ul>${twice.map(({ label, first, second }) => html`<li><b>${this.desk.names.seat(label)}</b>: ${this.entered(first)}; ${this.entered(second)}</li>`)}</ul></section>` : nothing}`;
  }

  /** @param {Entered} entered */
  entered({ entrance, at, unsure }) {
    const time = clock(Date.parse(at), this.zone);
    return `${unsure ? text('door.about', { time }) : time}, ${entrance}`;
  }
}

customElements.define('office-door', OfficeDoor);
