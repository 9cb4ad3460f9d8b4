// @ts-check
import { html, nothing } from 'lit';
import { eveningName } from './office-names.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { when } from './office-words.js';
import { textsOf } from './texts.js';

/** @typedef {{event: string, key: string, name: string, keyTaken: boolean, deletedAt: string, until: string, booked: number, startsAt?: string, endsAt?: string,
 *   timeZone?: string}} DeletedEvent */

const text = textsOf('office');

const EVERY_MILLIS = 10_000;

/**
 * Brings a deleted event back, and says so.
 * @param {OfficePart} part
 * @param {string} event the key that it had, or its own name among deleted ones
 * @param {string} evening what it is called
 */
export async function bringBack(part, event, evening) {
  await part.desk.put(`/v1/deleted-events/${encodeURIComponent(event)}`, { deleted: false });
  part.tell('back', null);
  part.say(text('broughtBack', { event: evening }));
}

/** The events that can be brought back; nothing is shown while there are none. */
export class OfficeDeleted extends OfficePart {
  static properties = { only: {}, events: { state: true } };

  static styles = office;

  constructor() {
    super();
    /** @type {DeletedEvent[]} */
    this.events = [];
    /** The key of those that are shown; empty for all. */
    this.only = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  async load() {
    if (this.desk.session?.role !== 'owner') {
      return;
    }
    /** @type {DeletedEvent[]} */
    const all = (await this.desk.get('/v1/deleted-events')).items;
    this.events = all.filter(({ key }) => !this.only || key === this.only);
  }

  /** @param {DeletedEvent} deleted */
  back(deleted) {
    return this.attempt(async () => {
      await bringBack(this, deleted.event, eveningName(deleted));
      await this.load();
    });
  }

  render() {
    const { events } = this;
    return events.length === 0 ? nothing : html`<section class="card stack" id="deleted-events"><h2>${text('deletedEvents')}</h2>
      <p class="hint">${text('deletedHint')}</p>
      <div class="scroll" tabindex="0" role="region" aria-label=${text('deletedEvents')}><table>
        <thead><tr><th>${text('event')}</th><th></th><th class="number">${text('sold')}</th><th>${text('deletedUntil')}</th></tr></thead>
        <tbody>${events.map((event) => this.renderEvent(event))}</tbody></table></div></section>`;
  }

  /** @param {DeletedEvent} deleted */
  renderEvent(deleted) {
    const { key, keyTaken, until, booked } = deleted;
    // The button comes early: a phone shows the first columns only.
    return html`<tr><td>${eveningName(deleted)}</td>
      <td>${keyTaken ? html`<span class="hint">${text('deletedTaken', { event: key })}</span>`
        : html`<button class="small" ?disabled=${this.busy} @click=${() => this.back(deleted)}
          aria-label=${text('bringBackEvent', { event: eveningName(deleted) })}>${text('bringBack')}</button>`}</td>
      <td class="number">${booked}</td><td>${when(until, ownZone())}</td></tr>`;
  }
}

customElements.define('office-deleted', OfficeDeleted);
