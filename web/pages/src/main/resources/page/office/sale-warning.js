// @ts-check
import { html } from 'lit';
import { renderLacks } from './event-path.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** Asks before a show goes on sale that lacks something. */
export class SaleWarning extends OfficePart {
  static properties = { event: {}, lacks: { state: true }, evening: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    /** @type {import('./event-path.js').Lack[]} */
    this.lacks = [];
    this.evening = '';
  }

  /**
   * Answers whether it is to go on sale.
   * @param {import('./event-path.js').Lack[]} lacks
   * @param {string} evening
   * @returns {Promise<boolean>}
   */
  async allows(lacks, evening) {
    if (lacks.length === 0) {
      return true;
    }
    Object.assign(this, { lacks, evening });
    await this.updateComplete;
    const dialog = /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
    dialog.returnValue = '';
    dialog.showModal();
    return new Promise((resolve) => {
      dialog.addEventListener('close', () => resolve(dialog.returnValue === 'yes'), { once: true });
    });
  }

  render() {
    return html`<dialog aria-labelledby="lacking"><form method="dialog" class="stack"><h2 id="lacking">${text('sellSure', { event: this.evening })}</h2>
      ${renderLacks(this.lacks, this.event)}
      <div class="line"><button class="go" autofocus>${text('notYet')}</button><button class="plain" id="sell-anyway" value="yes">${text('sellAnyway')}</button></div></form></dialog>`;
  }
}

customElements.define('sale-warning', SaleWarning);
