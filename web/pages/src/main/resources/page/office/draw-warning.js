// @ts-check
import { html } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { movingMeans } from './room-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

/** Asks before another opening closes a waiting room's draw, or opens a further one. */
export class DrawWarning extends OfficePart {
  static properties = { event: {}, means: { state: true } };

  static styles = office;

  constructor() {
    super();
    this.event = '';
    this.means = '';
  }

  /**
   * Answers whether the sale is to open then.
   * @param {number} opensInMillis
   * @returns {Promise<boolean>}
   */
  async allows(opensInMillis) {
    const room = await this.desk.get(eventPath(this.event, 'waiting-room')).catch(() => null);
    this.means = room ? movingMeans(room, opensInMillis) : '';
    if (!this.means) {
      return true;
    }
    await this.updateComplete;
    const dialog = /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
    dialog.returnValue = '';
    dialog.showModal();
    return new Promise((resolve) => {
      dialog.addEventListener('close', () => resolve(dialog.returnValue === 'yes'), { once: true });
    });
  }

  render() {
    return html`<dialog aria-labelledby="moving"><form method="dialog" class="stack"><h2 id="moving">${text('room.changesDraw')}</h2>
      <p>${this.means}</p>
      <div class="line"><button class="go" id="move-opening" value="yes">${text('room.moveAnyway')}</button>
        <button class="plain" id="keep-opening" autofocus>${text('room.keepOpening')}</button></div></form></dialog>`;
  }
}

customElements.define('draw-warning', DrawWarning);
