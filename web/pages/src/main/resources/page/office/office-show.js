// @ts-check
import { css, html, nothing } from 'lit';
import { countries } from './country-names.js';
import { eventPath } from './office-desk.js';
import './office-mails.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { isZone, ownZone, toLocal, zones } from './office-time.js';
import './poster-field.js';
import { saveForDates } from './run-scope.js';
import { DETAILS, DETAIL_FIELDS } from './run-words.js';
import { exactInstant, shiftLocal } from './show-dates.js';
import { textsOf } from './texts.js';

const text = textsOf('about');

/** The form's times by their ids, with their names in the API. */
const TIMES = /** @type {const} */ ({ starts: 'startsAt', doors: 'doorsAt', ends: 'endsAt', 'sale-ends': 'saleEndsAt' });

/** The times that follow the start by their ids, with their names in `rescheduling.keep`. */
const KEPT_TIMES = /** @type {const} */ ({ doors: 'doors', ends: 'end', 'sale-ends': 'sales-end' });

/** @typedef {{name?: string, street?: string, postalCode?: string, town?: string, country?: string}} Place */
/**
 * @typedef {{subtitle?: string, startsAt?: string, endsAt?: string, doorsAt?: string, timeZone?: string, place?: Place,
 *   text?: string, organiser?: string, website?: string, ageLimit?: number, access?: string, picture?: string,
 *   listed?: boolean, saleEndsAt?: string}} Show
 */
/** @typedef {{show: Show, revision: number}} KeptShow */

/** What buyers, calendars and search engines read of a show. */
export class OfficeShow extends OfficePart {
  static properties = {
    event: {},
    name: {},
    zone: {},
    show: { state: true },
    picture: { state: true },
    typed: { state: true },
    sendsMail: { state: true },
    hasTwin: { state: true },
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
    /** The details as they are typed; null until something is. @type {Show | null} */
    this.typed = null;
    this.sendsMail = false;
    /** Whether the typed start was rejected because another date of the run has it. */
    this.hasTwin = false;
    /** The times that were edited by hand, and no longer move with the start. @type {Set<string>} */
    this.pinned = new Set();
    /** The form's values when it was last loaded or saved. @type {Record<string, unknown>} */
    this.stored = {};
    /** The same as the form would send them. @type {Show} */
    this.unedited = {};
    this.revision = 0;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(eventPath(this.event, 'show')), (/** @type {KeptShow} */ kept) => this.take(kept));
  }

  /** @param {KeptShow} kept */
  take({ show, revision }) {
    this.show = show;
    this.revision = revision;
    this.picture = show.picture ?? '';
  }

  /** The zone in which the form tells times. */
  get told() {
    return this.show?.timeZone || this.zone || ownZone();
  }

  /** @param {string} id */
  field(id) {
    return /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#${id}`));
  }

  /** @param {Event} event */
  follow({ target }) {
    const { id, value } = /** @type {HTMLInputElement} */ (target);
    this.pinned.add(id);
    if (id === 'starts') {
      this.hasTwin = false;
      for (const other of Object.keys(TIMES).filter((each) => !this.pinned.has(each))) {
        this.field(other).value = shiftLocal(String(this.stored[other]), String(this.stored.starts), value);
      }
    }
    this.typed = isZone(this.typedZone) ? this.read() : null;
  }

  get typedZone() {
    return this.field('zone').value.trim() || 'UTC';
  }

  /** @returns {Show} */
  read() {
    const typed = (/** @type {string} */ id) => this.field(id).value.trim() || undefined;
    const zone = this.typedZone;
    // The form has no seconds, and dropping them would count as a change.
    const times = Object.entries(TIMES).map(([id, name]) =>
      [name, zone === this.told && this.field(id).value === this.stored[id] ? this.show?.[name] : exactInstant(typed(id) ?? '', zone) ?? undefined]);
    const name = typed('venue');
    const age = typed('age');
    return {
      ...Object.fromEntries(times), timeZone: zone, subtitle: typed('subtitle'),
      place: name && { name, street: typed('street'), postalCode: typed('postal-code'), town: typed('town'), country: typed('country') },
      text: typed('text'), organiser: typed('organiser'), website: typed('website'), ageLimit: age && Number(age), access: typed('access'),
      picture: this.picture || undefined, listed: this.field('listed').checked,
    };
  }

  /** @param {Event} event */
  async save(event) {
    event.preventDefault();
    const zone = this.typedZone;
    if (!isZone(zone)) {
      this.say(text('noZone', { zone }), 'warn');
      return;
    }
    const show = this.read();
    const [skipped] = Object.entries(TIMES).find(([id, name]) => this.field(id).value && !show[name]) ?? [];
    if (skipped) {
      this.say(text('noSuchTime', { field: text(`field.${skipped}`) }), 'warn');
      return;
    }
    // Between two starts, the form has moved its own times already. Only the server knows those of a withdrawn start.
    const hasMoved = Boolean(this.stored.starts && show.startsAt);
    const times = Object.entries(KEPT_TIMES).filter(([id]) => hasMoved || this.pinned.has(id)).map(([, time]) => time);
    const keep = [...times, ...(this.field('move-deadlines')?.checked === false ? ['tiers', 'payment-deadlines'] : [])];
    const rescheduling = { keep, notifyBuyers: this.field('notify')?.checked, allowSameTime: this.field('twin')?.checked };
    const name = this.field('name').value.trim();
    await this.attempt(() => saveForDates(this, 'details', () => this.store(name, show, rescheduling), this.settingsToShare(), rescheduling.notifyBuyers));
  }

  /**
   * Keeps what a colleague has changed since the form was loaded, or saving a subtitle would move the event back and email its buyers.
   * @param {Show} typed
   */
  async withLaterChanges(typed) {
    const { show, revision } = /** @type {KeptShow} */ (await this.desk.get(eventPath(this.event, 'show')));
    const isSame = (/** @type {keyof Show} */ name, /** @type {Show | null} */ one, /** @type {Show | null} */ other) => JSON.stringify(one?.[name]) === JSON.stringify(other?.[name]);
    /** @type {string[]} */
    const moved = isSame('startsAt', typed, this.unedited) ? [] : [...Object.values(TIMES), 'timeZone'];
    const later = /** @type {(keyof Show)[]} */ (Object.keys(typed))
      .filter((name) => revision > this.revision && !moved.includes(name) && isSame(name, typed, this.unedited) && !isSame(name, show, this.show));
    return { ...typed, ...Object.fromEntries(later.map((name) => [name, show[name]])) };
  }

  /**
   * @param {string} name
   * @param {Show} typed
   * @param {object} rescheduling
   */
  async store(name, typed, rescheduling) {
    const show = { ...await this.withLaterChanges(typed), rescheduling };
    if (name !== this.name) {
      this.tell('changed', { known: await this.desk.patch(eventPath(this.event), { name }) });
    }
    const kept = await this.desk.put(eventPath(this.event, 'show'), show).catch((/** @type {{code?: string}} */ error) => {
      this.hasTwin ||= error.code === 'DATE_EXISTS';
      throw error;
    });
    const notifies = this.field('notify')?.checked;
    this.take(kept);
    this.typed = null;
    this.hasTwin = false;
    this.pinned.clear();
    this.tell('changed', { show: kept.show });
    this.say(notifies ? `${text('saved')} ${text('notified')}` : text('saved'));
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    if (changed.has('show')) {
      this.stored = this.values();
      this.unedited = this.show ? this.read() : {};
    }
  }

  /** @returns {Record<string, unknown>} the form's values by id */
  values() {
    const fields = /** @type {HTMLInputElement[]} */ ([...this.renderRoot.querySelectorAll(':is(input, textarea, select):not(#consequences *)')]);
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
    return html`<div class="stack"><form class="card stack work" @submit=${this.save} @input=${this.follow}>
      <h2>${text('title')}</h2><p class="hint">${text('hint')}</p>
      <label>${text('name')} <input id="name" required maxlength="256" autocomplete="off" .value=${this.name}></label>
      <div class="fields">${time('starts', show.startsAt)} ${time('doors', show.doorsAt)} ${time('ends', show.endsAt)} ${time('sale-ends', show.saleEndsAt)}
        <label>${text('zone')} <input id="zone" list="zones" required .value=${zone}></label>
        <datalist id="zones">${zones().map((one) => html`<option value=${one}></option>`)}</datalist></div>
      ${field('subtitle', show.subtitle)}
      <div class="fields">${field('venue', place.name)} ${field('street', place.street)} ${field('postal-code', place.postalCode, 20)} ${field('town', place.town)} 
        <label>${text('field.country')} <select id="country"><option value=""></option>
          ${countries().map(([code, called]) => html`<option value=${code} ?selected=${code === place.country}>${called}</option>`)}</select></label></div>
      <label>${text('text')} <small>${text('textHint')}</small><textarea id="text" maxlength="4000" .value=${show.text ?? ''}></textarea></label>
      <poster-field field="picture" .owner=${this} .picture=${this.picture} @poster=${(/** @type {CustomEvent<string>} */ { detail }) => (this.picture = detail)}></poster-field>
      <div class="fields">${field('organiser', show.organiser)} ${field('website', show.website, 500, 'url')}
        <label>${text('age')} <input id="age" type="number" min="0" max="99" .value=${String(show.ageLimit ?? '')}></label></div>
      <label>${text('access')} <textarea id="access" maxlength="1000" .value=${show.access ?? ''}></textarea></label>
      <label class="check"><input id="listed" type="checkbox" .checked=${show.listed ?? true}> ${text('listed')}</label>
      ${this.renderConsequences(show)}
      <div><button class="go" id="save-show" ?disabled=${this.busy}>${text('save')}</button></div></form>
      <office-mails .desk=${this.desk} .event=${this.event}
        @sends-mail=${(/** @type {CustomEvent<boolean>} */ { detail }) => (this.sendsMail = detail)}></office-mails></div>`;
  }

  /** What saving will do beyond this page. @param {Show} before */
  renderConsequences(before) {
    const after = this.typed ?? before;
    const differs = (/** @type {'startsAt' | 'saleEndsAt'} */ name) => after[name] && Date.parse(after[name]) !== Date.parse(before[name] ?? '');
    const isPast = (/** @type {'startsAt' | 'saleEndsAt'} */ name) => differs(name) && Date.parse(after[name] ?? '') < Date.now();
    const warnings = [isPast('startsAt') && text('startPast'), isPast('saleEndsAt') && text('salesEndPast')].filter(Boolean);
    const moves = differs('startsAt');
    const notifies = this.sendsMail && isMoved(before, after) && !isPast('startsAt');
    return warnings.length === 0 && !moves && !notifies && !this.hasTwin ? nothing : html`<div class="notice stack tight" id="consequences">
      ${warnings.length > 0 ? html`<p role="status"><b>${warnings.join(' ')}</b></p>` : nothing}
      ${moves ? html`<p>${text('timesFollow')}</p>
        <label class="check"><input id="move-deadlines" type="checkbox" checked> ${text('moveDeadlines')}</label>` : nothing}
      ${notifies ? html`<label class="check"><input id="notify" type="checkbox" checked> ${text('notify')}</label>` : nothing}
      ${this.hasTwin ? html`<label class="check"><input id="twin" type="checkbox"> ${text('twins')}</label>` : nothing}</div>`;
  }
}

/**
 * Whether a show is at another time or place than was said before, or gets a start that it lacked.
 *
 * @param {Show} before
 * @param {Show} after
 */
function isMoved(before, after) {
  const said = (/** @type {Show} */ { startsAt, doorsAt, place }) => [startsAt && Date.parse(startsAt), doorsAt && Date.parse(doorsAt), place?.name, place?.street, place?.town];
  const then = said(before);
  return said(after).some((fact, at) => then[at] && fact !== then[at]) || Boolean(after.startsAt && !before.startsAt);
}

customElements.define('office-show', OfficeShow);
