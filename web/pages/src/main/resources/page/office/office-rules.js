import { html } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

const MINUTE = 60_000;

/** What one buyer may have of an event. */
export class OfficeRules extends OfficePart {
  static properties = { event: {}, known: { attribute: false } };

  static styles = office;

  /** The form keeps what somebody writes while the event is asked for again and again. */
  shouldUpdate(changed) {
    return changed.has('event') || changed.has('busy') || !this.hasUpdated
      || JSON.stringify(changed.get('known')?.settings) !== JSON.stringify(this.known?.settings);
  }

  async save(event) {
    event.preventDefault();
    const field = (id) => this.renderRoot.querySelector(`#${id}`).value;
    const settings = {
      purchaseLimit: Number(field('limit')),
      objectsPerToken: Number(field('token')),
      maxHoldMillis: Math.round(Number(field('hold')) * MINUTE),
      maxExtensions: Number(field('extensions')),
      maxExtendedMillis: Math.round(Number(field('extended')) * MINUTE),
    };
    const alone = this.renderRoot.querySelector('#alone').checked;
    // Only what changes: a cluster in the middle of an upgrade does not know it yet.
    if (alone !== Boolean(this.known.settings.refuseLoneSeats)) {
      settings.refuseLoneSeats = alone;
    }
    const { checked } = this.renderRoot.querySelector('#mail-optional');
    if (checked !== Boolean(this.known.settings.mailOptional)) {
      settings.mailOptional = checked;
    }
    await this.attempt(async () => {
      const known = await this.desk.patch(eventPath(this.event), { settings });
      this.tell('changed', { known });
      this.say(text('rules.saved'));
    });
  }

  render() {
    const { settings } = this.known;
    const field = (id, value, least, most, step = 1) => html`<label>${text(`rules.field.${id}`)} <small>${text(`rules.hint.${id}`)}</small>
      <input id=${id} type="number" required min=${least} max=${most} step=${step} .value=${String(value)}></label>`;
    return html`<form class="card stack work" @submit=${this.save}>
      <h2>${text('rules.title')}</h2>
      <div class="fields">
        ${field('limit', settings.purchaseLimit, 0, 1_000_000)}
        ${field('token', settings.objectsPerToken, 1, 1000)}
        ${field('hold', settings.maxHoldMillis / MINUTE, 0.1, 43_200, 'any')}
        ${field('extensions', settings.maxExtensions ?? 10, 0, 100)}
        ${field('extended', (settings.maxExtendedMillis ?? 60 * MINUTE) / MINUTE, 0, 43_200, 'any')}
      </div>
      <label class="check"><input id="alone" type="checkbox" .checked=${Boolean(settings.refuseLoneSeats)}>
        ${text('rules.alone')}</label>
      <label class="check"><input id="mail-optional" type="checkbox" .checked=${Boolean(settings.mailOptional)}>
        ${text('rules.mailOptional')}</label>
      <div><button class="go" id="save" ?disabled=${this.busy}>${text('save')}</button></div></form>`;
  }
}

customElements.define('office-rules', OfficeRules);
