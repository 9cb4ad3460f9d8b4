// @ts-check
import { css, html, nothing } from 'lit';
import { countries } from './country-names.js';
import { eventPath } from './office-desk.js';
import './office-mails.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { isZone, ownZone, toInstant, toLocal, zones } from './office-time.js';
import './poster-field.js';
import { saveForDates } from './run-scope.js';
import { DETAILS, DETAIL_FIELDS } from './run-words.js';
import { textsOf } from './texts.js';

const text = textsOf('about');

/** @typedef {{name?: string, street?: string, postalCode?: string, town?: string, country?: string}} Place */
/**
 * @typedef {{subtitle?: string, startsAt?: string, endsAt?: string, doorsAt?: string, timeZone?: string, place?: Place,
 *   text?: string, organiser?: string, website?: string, ageLimit?: number, access?: string, picture?: string,
 *   listed?: boolean, saleEndsAt?: string}} Show
 */

/** What buyers, calendars and search engines read of a show. */
export class OfficeShow extends OfficePart {
  static properties = {
    event: {},
    name: {},
    zone: {},
    show: { state: true },
    picture: { state: true },
    changes: { state: true },
  };

  static styles = [office, css`
    textarea { height: 130px; padding: 10px 12px; line-height: 1.45; resize: vertical; }
  `];

  constructor() {
    super();
    this.event = '';
    this.name = '';
    this.zone = '';
    /** @type {Show | null} */
    this.show = null;
    this.picture = '';
    /** How often something was changed that people with tickets have to know. */
    this.changes = 0;
    /** The form's values when it was last loaded or saved. @type {Record<string, unknown>} */
    this.stored = {};
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(eventPath(this.event, 'show')), (/** @type {{show: Show}} */ { show }) => {
      this.show = show;
      this.picture = show.picture ?? '';
    });
  }

  /** The zone in which the form tells times. */
  get told() {
    return this.show?.timeZone || this.zone || ownZone();
  }

  /** @param {Event} event */
  async save(event) {
    event.preventDefault();
    const typed = (/** @type {string} */ id) =>
      /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#${id}`)).value.trim() || undefined;
    const zone = typed('zone') ?? 'UTC';
    if (!isZone(zone)) {
      this.say(text('noZone', { zone }), 'warn');
      return;
    }
    const time = (/** @type {string} */ id) => toInstant(typed(id) ?? '', zone) ?? undefined;
    const name = typed('venue');
    const place = name && { name, street: typed('street'), postalCode: typed('postal-code'), town: typed('town'), country: typed('country') };
    const age = typed('age');
    const show = {
      subtitle: typed('subtitle'), startsAt: time('starts'), endsAt: time('ends'), doorsAt: time('doors'), timeZone: zone, place,
      text: typed('text'), organiser: typed('organiser'), website: typed('website'), ageLimit: age && Number(age), access: typed('access'),
      picture: this.picture || undefined, saleEndsAt: time('sale-ends'),
      listed: /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#listed')).checked,
    };
    await this.attempt(async () => {
      const before = this.show ?? {};
      const after = await saveForDates(this, 'details', () => this.store(typed('name'), show), this.settingsToShare());
      this.changes += isMoved(before, after) ? 1 : 0;
    });
  }

  /**
   * @param {string | undefined} name
   * @param {object} show
   * @returns {Promise<Show>}
   */
  async store(name, show) {
    if (name !== this.name) {
      this.tell('changed', { known: await this.desk.patch(eventPath(this.event), { name }) });
    }
    const kept = await this.desk.put(eventPath(this.event, 'show'), show);
    this.show = kept.show;
    this.tell('changed', { show: kept.show });
    this.say(text('saved'));
    return kept.show;
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    if (changed.has('show')) {
      this.stored = this.values();
    }
  }

  /** @returns {Record<string, unknown>} the form's values by id */
  values() {
    const fields = /** @type {HTMLInputElement[]} */ ([...this.renderRoot.querySelectorAll('input, textarea, select')]);
    return { ...Object.fromEntries(fields.map(({ id, type, checked, value }) => [id, type === 'checkbox' ? checked : value])), poster: this.picture };
  }

  /** Other dates take only what was edited, and so keep their own subtitle, say. Saving without an edit offers everything. */
  settingsToShare() {
    const edited = Object.entries(this.values()).filter(([id, value]) => value !== this.stored[id]).map(([id]) => id);
    if (edited.length === 0) {
      return DETAILS;
    }
    // Times that move with a new start belong to this date alone.
    return Object.entries(DETAIL_FIELDS).filter(([, ids]) => ids.some((id) => edited.includes(id))).map(([setting]) => setting)
      .filter((setting) => setting !== 'times' || !edited.includes('starts'));
  }

  render() {
    const { show } = this;
    if (!show) {
      return nothing;
    }
    const { place = {} } = show;
    const zone = this.told;
    const field = (/** @type {string} */ id, /** @type {string | undefined} */ value, most = 200, type = 'text') => html`
      <label>${text(`field.${id}`)} <input id=${id} type=${type} maxlength=${most} autocomplete="off" .value=${value ?? ''}></label>`;
    const time = (/** @type {string} */ id, /** @type {string | undefined} */ value) => html`
      <label>${text(`field.${id}`)} <input id=${id} type="datetime-local" .value=${toLocal(value, zone)}></label>`;
    return html`<div class="stack"><form class="card stack work" @submit=${this.save}>
      <h2>${text('title')}</h2><p class="hint">${text('hint')}</p>
      <label>${text('name')} <input id="name" required maxlength="256" autocomplete="off" .value=${this.name}></label>
      <div class="fields">${time('starts', show.startsAt)} ${time('doors', show.doorsAt)} ${time('ends', show.endsAt)}
        <label>${text('zone')} <input id="zone" list="zones" required .value=${zone}></label>
        <datalist id="zones">${zones().map((one) => html`<option value=${one}></option>`)}</datalist></div>
      ${field('subtitle', show.subtitle)}
      <div class="fields">${field('venue', place.name)} ${field('street', place.street)} ${field('postal-code', place.postalCode, 20)} ${field('town', place.town)} 
        <label>${text('field.country')} <select id="country"><option value=""></option>
          ${countries().map(([code, called]) => html`<option value=${code} ?selected=${code === place.country}>${called}</option>`)}</select></label></div>
      <label>${text('text')} <small>${text('textHint')}</small><textarea id="text" maxlength="4000" .value=${show.text ?? ''}></textarea></label>
      <poster-field field="picture" .owner=${this} .picture=${this.picture} @poster=${(/** @type {CustomEvent<string>} */ { detail }) => (this.picture = detail)}></poster-field>
      <div class="fields">${field('organiser', show.organiser)} ${field('website', show.website, 500, 'url')}
        <label>${text('age')} <input id="age" type="number" min="0" max="99" .value=${String(show.ageLimit ?? '')}></label>
        ${time('sale-ends', show.saleEndsAt)}</div>
      <label>${text('access')} <textarea id="access" maxlength="1000" .value=${show.access ?? ''}></textarea></label>
      <label class="check"><input id="listed" type="checkbox" .checked=${show.listed ?? true}> ${text('listed')}</label>
      <div><button class="go" id="save-show" ?disabled=${this.busy}>${text('save')}</button></div></form>
      <office-mails .desk=${this.desk} .event=${this.event} .changes=${this.changes}></office-mails></div>`;
  }
}

/**
 * Whether a show is at another time or place than was said before.
 *
 * @param {Show} before
 * @param {Show} after
 */
function isMoved(before, after) {
  const said = (/** @type {Show} */ { startsAt, doorsAt, place }) => [startsAt, doorsAt, place?.name, place?.street, place?.town];
  const then = said(before);
  return said(after).some((fact, at) => then[at] && fact !== then[at]);
}

customElements.define('office-show', OfficeShow);
