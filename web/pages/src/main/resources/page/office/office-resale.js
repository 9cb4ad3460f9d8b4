// @ts-check
import { html, nothing } from 'lit';
import { number } from './formats.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office, tiles } from './office-style.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{state: string, blockedBy?: string, waiting: number, offers: number, purchased: number, lapsed: number, returnsOffered: number,
 *   resold: number, transfers: number, sendsMail?: boolean, categories: {name: string, wanted: number, setAside: number}[]}} Demand
 */

const text = textsOf('resale');

const EVERY_MILLIS = 5000;
const SWITCHES = ['waitingList', 'paused', 'returns', 'transfers'];
const COUNTS = /** @type {const} */ (['waiting', 'offers', 'purchased', 'lapsed', 'returnsOffered', 'resold', 'transfers']);
const DEFAULTS = { offerMinutes: 240, closesMinutesBefore: 120 };

/** An event's waiting list, returns and transfers: their settings, and the demand. */
export class OfficeResale extends OfficePart {
  static properties = { event: {}, settings: { state: true }, demand: { state: true } };

  static styles = [office, tiles];

  constructor() {
    super();
    this.event = '';
    /** @type {Record<string, unknown> | null} */
    this.settings = null;
    /** @type {Demand | null} */
    this.demand = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(eventPath(this.event, 'resale')), (/** @type {any} */ settings) => (this.settings = { ...DEFAULTS, ...settings }));
    this.repeat(EVERY_MILLIS, () => this.readDemand());
  }

  async readDemand() {
    this.demand = await this.desk.get(`${eventPath(this.event, 'waiting-list')}/demand`);
  }

  /** @param {SubmitEvent} submit */
  save(submit) {
    submit.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    const settings = Object.fromEntries([...SWITCHES.map((name) => [name, form.has(name)]), ...Object.keys(DEFAULTS).map((name) => [name, Number(form.get(name))])]);
    return this.attempt(async () => {
      await this.desk.put(eventPath(this.event, 'resale'), settings);
      this.say(text('saved'));
      await this.readDemand();
    });
  }

  render() {
    const { settings, demand } = this;
    return html`<div class="stack">${demand && (demand.state !== 'off' || COUNTS.some((name) => demand[name] > 0)) ? renderDemand(demand) : nothing}
      ${settings === null ? nothing : html`<form class="card stack work" @submit=${this.save}><h2>${text('title')}</h2>
        ${demand?.sendsMail === false ? html`<p class="notice" id="no-mail">${text('noMail')} <a href="#/connections">${text('setUpMail')}</a></p>` : nothing}
        ${SWITCHES.map((name) => html`<label class="check"><input type="checkbox" id=${name} name=${name} ?checked=${settings[name] === true}> ${text(`switch.${name}`)}</label>`)}
        <div class="fields">
          <label>${text('offerMinutes')} <input name="offerMinutes" type="number" required min="5" max="10080" value=${String(settings.offerMinutes)}></label>
          <label>${text('closesMinutesBefore')} <input name="closesMinutesBefore" type="number" required min="0" max="43200" value=${String(settings.closesMinutesBefore)}></label></div>
        <p class="hint">${text('hint')}</p><p class="hint">${text('priceRule')}</p>
        <div class="line"><button class="go" id="save" ?disabled=${this.busy}>${text('save')}</button></div></form>`}</div>`;
  }
}

/** @param {Demand} demand */
function renderDemand(demand) {
  return html`${demand.blockedBy ? html`<p class="notice" id="blocked">${text(`blocked.${demand.blockedBy}`)}</p>` : nothing}
    <div class="tiles">${COUNTS.map((name) => html`<div class="card tile" id="count-${name}"><b>${number(demand[name])}</b><small>${text(`count.${name}`)}</small></div>`)}</div>
    <section class="card"><table><thead><tr><th>${text('category')}</th><th class="number">${text('wanted')}</th><th class="number">${text('setAside')}</th></tr></thead>
      <tbody>${demand.categories.map(({ name, wanted, setAside }) => html`<tr><td>${name}</td><td class="number">${number(wanted)}</td><td class="number">${number(setAside)}</td></tr>`)}</tbody></table></section>`;
}

customElements.define('office-resale', OfficeResale);
