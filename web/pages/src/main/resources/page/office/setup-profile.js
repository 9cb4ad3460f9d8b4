// @ts-check
import { css, html, nothing } from 'lit';
import { countries } from './country-names.js';
import { OfficePart } from './office-part.js';
import './office-seller.js';
import { office } from './office-style.js';
import { storePicture } from './picture-scale.js';
import { text } from './setup-words.js';

const PATH = '/v1/profile';
const LOGO_WIDTH = 480;

/** The house's name and logo, and who sells. */
export class SetupProfile extends OfficePart {
  static properties = { profile: { state: true }, logo: { state: true } };

  static styles = [office, css`
    img { max-width: 200px; max-height: 72px; border-radius: 8px; background: #fff; }
    input[type='file'] { height: auto; padding: 9px 12px; }
  `];

  constructor() {
    super();
    /** @type {{name?: string, country?: string, logo?: string} | null} */
    this.profile = null;
    this.logo = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.desk.get(PATH), (/** @type {any} */ profile) => Object.assign(this, { profile, logo: profile.logo ?? '' }));
  }

  /** @param {{target: HTMLInputElement}} change */
  async choose({ target }) {
    this.logo = await storePicture(this, target.files?.[0], LOGO_WIDTH) ?? this.logo;
  }

  /** @param {Event} submit */
  save(submit) {
    submit.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    return this.attempt(async () => {
      this.profile = await this.desk.put(PATH, { name: String(form.get('name')).trim(), country: form.get('country'), logo: this.logo });
      this.say(text('saved'));
    });
  }

  render() {
    const { profile, logo } = this;
    return !profile ? nothing : html`<h1 class="unseen">${text('profile')}</h1><div class="columns">
      <form class="card stack work" @submit=${this.save}><div><h2>${text('profile')}</h2><p class="hint">${text('profileHint')}</p></div>
        <label>${text('houseName')} <input name="name" id="house-name" maxlength="200" .value=${profile.name ?? ''}></label>
        <label>${text('country')} <select name="country"><option value=""></option>
          ${countries().map(([code, called]) => html`<option value=${code} ?selected=${code === profile.country}>${called}</option>`)}</select></label>
        ${logo ? html`<div class="line"><img src="/v1/pictures/${logo}" alt=${text('logo')}>
          <button type="button" class="plain small" @click=${() => (this.logo = '')}>${text('removeLogo')}</button></div>` : nothing}
        <label>${text('logo')} <input id="logo" type="file" accept="image/*" @change=${this.choose}></label>
        <div><button class="go" id="save-profile" ?disabled=${this.busy}>${text('save')}</button></div></form>
      <office-seller .desk=${this.desk}></office-seller></div>`;
  }
}

customElements.define('setup-profile', SetupProfile);
