// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

/** Says what a waiting room would do, where a sale is scheduled that has none. */
export class OfficeRoomHint extends OfficePart {
  static properties = { event: {}, missing: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    this.missing = false;
  }

  /** Nothing is said where the node cannot tell: it may know no waiting rooms yet. */
  async connectedCallback() {
    super.connectedCallback();
    const room = await this.desk.get(eventPath(this.event, 'waiting-room')).catch(() => null);
    this.missing = room?.on === false;
  }

  render() {
    return this.missing ? html`<p class="hint" id="room-hint">${text('room.hint')}
      <a href="#/event/${encodeURIComponent(this.event)}/room">${text('room.setUp')}</a></p>` : nothing;
  }
}

customElements.define('office-room-hint', OfficeRoomHint);
