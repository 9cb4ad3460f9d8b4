// @ts-check
import { html, nothing } from 'lit';
import { countries } from './country-names.js';
import { OfficePart } from './office-part.js';
import './office-seller.js';
import { office } from './office-style.js';
import { text } from './setup-words.js';

const PATH = '/v1/profile';

/** The venue's name, and who sells. */
export class SetupProfile extends OfficePart {
  static properties = { profile: { state: true } };

  static styles = office;

  constructor() {
    super();
    /** @type {{name?: string, country?: string, logo?: string} | null} */
    this.profile = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(PATH), (/** @type {any} */ profile) => (this.profile = profile));
  }

  /** @param {Event} submit */
  save(submit) {
    submit.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    return this.attempt(async () => {
      this.profile = await this.desk.put(PATH, { name: String(form.get('name')).trim(), country: form.get('country'), logo: this.profile?.logo });
      this.say(text('saved'));
    });
  }

  render() {
    const { profile } = this;
    return !profile ? nothing : html`<div class="stack"><h1>${text('profile')}</h1><div class="columns">
      <form class="card stack work" @submit=${this.save}><p class="hint">${text('profileHint')}</p>
        <label>${text('houseName')} <input name="name" id="house-name" maxlength="200" .value=${profile.name ?? ''}></label>
        <label>${text('country')} <select name="country"><option value=""></option>
          ${countries().map(([code, called]) => html`<option value=${code} ?selected=${code === profile.country}>${called}</option>`)}</select></label>
        ${this.desk.session.role === 'owner' ? html`<a href="#/appearance">${text('appearance.link')}</a>` : nothing}
        <div><button class="go" id="save-profile" ?disabled=${this.busy}>${text('save')}</button></div></form>
      <office-seller .desk=${this.desk}></office-seller></div></div>`;
  }
}

customElements.define('setup-profile', SetupProfile);
