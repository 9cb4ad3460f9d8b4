// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { lasting } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');
const REFRESH_MILLIS = 5000;

/** @typedef {{state: string, startsInMillis?: number}} WarmUpStatus */

/** Shows whether the nodes have warmed up for a scheduled sale. */
export class OfficeWarmUp extends OfficePart {
  static properties = { event: {}, status: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    /** @type {WarmUpStatus | null} */
    this.status = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(REFRESH_MILLIS, async () => {
      this.status = await this.desk.get(eventPath(this.event, 'warm-up')).catch(() => null);
    });
  }

  render() {
    const content = this.status && describe(this.status);
    this.style.display = content ? '' : 'none';
    return content ? html`<p class="hint" id="warm-up">${content}</p>` : nothing;
  }
}

/** @param {WarmUpStatus} status */
function describe({ state, startsInMillis }) {
  switch (state) {
    case 'ready':
      return pill({ word: text('sale.warmUp.ready'), sign: '✓', tone: 'good' });
    case 'warming':
      return text('sale.warmUp.running');
    case 'waiting':
      return text('sale.warmUp.waiting');
    case 'idle':
      return startsInMillis ? text('sale.warmUp.startsIn', { time: lasting(startsInMillis) }) : null;
    case 'failed':
    case 'unknown':
      return text('sale.warmUp.incomplete');
    default:
      return null;
  }
}

customElements.define('office-warm-up', OfficeWarmUp);
