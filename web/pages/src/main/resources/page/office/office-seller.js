// @ts-check
import { html, nothing } from 'lit';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('words');

const PATH = '/v1/seller';
/** @type {('name' | 'terms' | 'privacy' | 'imprint')[]} */
const FIELDS = ['name', 'terms', 'privacy', 'imprint'];
/** Only receipts have them. */
const NUMBERS = /** @type {const} */ (['taxNumber', 'vatNumber']);

/** Who sells, as buyers read it before they pay. */
export class OfficeSeller extends OfficePart {
  static properties = { seller: { state: true } };

  static styles = office;

  constructor() {
    super();
    /** @type {Record<string, string> | null} */
    this.seller = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(PATH), (/** @type {Record<string, string>} */ seller) => (this.seller = seller));
  }

  /** @param {SubmitEvent} submit */
  save(submit) {
    submit.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    return this.attempt(async () => {
      this.seller = await this.desk.put(PATH, Object.fromEntries([...FIELDS, 'contact', 'address', ...NUMBERS].map((field) => [field, String(form.get(field)).trim()])));
      this.say(text('seller.kept'));
    });
  }

  render() {
    const { seller } = this;
    return seller === null ? nothing : html`<form class="card stack work" @submit=${this.save}><div><h2>${text('seller.title')}</h2><p class="hint">${text('seller.hint')}</p></div>
      <div class="fields">${FIELDS.map((field) => html`<label>${text(`seller.${field}`)}
        <input name=${field} type=${field === 'name' ? 'text' : 'url'} maxlength=${field === 'name' ? 200 : 500} placeholder=${field === 'name' ? '' : 'https://'}
          .value=${seller[field] ?? ''}></label>`)}</div>
      <label>${text('seller.contact')} <input name="contact" maxlength="200" .value=${seller.contact ?? ''}></label>
      <p class="hint">${text('seller.receipts')}</p>
      <label>${text('seller.address')} <textarea name="address" rows="3" maxlength="400" .value=${seller.address ?? ''}></textarea></label>
      <div class="fields">${NUMBERS.map((field) => html`<label>${text(`seller.${field}`)} <input name=${field} maxlength="40" .value=${seller[field] ?? ''}></label>`)}</div>
      <div><button class="go" id="keep-seller" ?disabled=${this.busy}>${text('seller.keep')}</button></div></form>`;
  }
}

customElements.define('office-seller', OfficeSeller);
