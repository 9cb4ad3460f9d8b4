// @ts-check
import { css, html } from 'lit';
import { icon, iconStyle } from './office-icons.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/**
 * The entrances that an event's seating chart names.
 * @param {import('./office-desk.js').OfficeDesk} desk
 * @param {string} event
 */
export async function entrancesOf(desk, event) {
  const chart = /** @type {{sections: {entrance: string}[]} | null} */ (await desk.names.learnSeats(event));
  return [...new Set((chart?.sections ?? []).map(({ entrance }) => entrance).filter(Boolean))];
}

/** Turns this device into a scanner. It asks for the entrance only if the venue has several. */
export class ScanButton extends OfficePart {
  static properties = { event: {}, quiet: { type: Boolean }, entrances: { state: true } };

  static styles = [office, iconStyle, css`button { flex: 1 1 auto; min-height: 48px; }`];

  constructor() {
    super();
    this.event = '';
    this.quiet = false;
    /** @type {string[]} */
    this.entrances = [];
  }

  async begin() {
    this.entrances = await entrancesOf(this.desk, this.event);
    if (this.entrances.length > 1) {
      await this.updateComplete;
      this.renderRoot.querySelector('button')?.focus();
    } else {
      await this.scan(this.entrances[0] ?? text('shift.mainEntrance'));
    }
  }

  /** @param {string} entrance */
  scan(entrance) {
    return this.attempt(async () => {
      const { pass } = await this.desk.post('/v1/door-passes', { events: [this.event], entrance });
      location.assign(`/door?start#${pass}`);
    });
  }

  render() {
    return this.entrances.length > 1
      ? html`<div class="line" role="group" aria-labelledby="which"><b id="which">${text('shift.whichEntrance')}</b>${this.entrances.map((entrance) => html`
        <button class="plain" ?disabled=${this.busy} @click=${() => this.scan(entrance)}>${entrance}</button>`)}</div>`
      : html`<div class="line"><button class=${this.quiet ? 'plain' : 'go'} id="scan" ?disabled=${this.busy} @click=${this.begin}>${icon('onSite')}${text('shift.scan')}</button></div>`;
  }
}

customElements.define('scan-button', ScanButton);
