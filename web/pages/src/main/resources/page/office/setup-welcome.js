// @ts-check
import { css, html, nothing } from 'lit';
import { countries } from './country-names.js';
import { LANGUAGES, language } from './language.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { text } from './setup-words.js';
import { likelyCountry } from './start-currency.js';

/** What a first start asks: the language, the country, the name of the house, and whether it is a trial. */
export class SetupWelcome extends OfficePart {
  static styles = [office, css`
    form { max-width: 640px; margin: 0 auto; padding: 28px; }
    h2 { font-size: 24px; }
    fieldset { display: grid; gap: 10px; margin: 0; padding: 0; border: 0; }
    legend { margin-bottom: 6px; padding: 0; }
    fieldset label.check { align-items: start; padding: 14px; border-radius: 12px; box-shadow: inset 0 0 0 1px var(--line-strong); cursor: pointer; }
    fieldset label.check:has(:checked) { box-shadow: inset 0 0 0 2px var(--accent); }
    fieldset small { display: block; color: var(--muted); font-size: 13.5px; }
  `];

  /** @param {Event} submit */
  begin(submit) {
    submit.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    const name = String(form.get('name')).trim();
    return this.attempt(async () => {
      const seller = await this.desk.get('/v1/seller');
      await this.desk.put('/v1/seller', { ...seller, name: seller.name || name });
      await this.desk.put('/v1/profile', { ...await this.desk.get('/v1/profile'), name, country: form.get('country') });
      location.hash = form.get('kind') === 'real' ? '#/real/now' : '#/new';
    });
  }

  render() {
    const country = likelyCountry(navigator.languages);
    const kind = (/** @type {string} */ value, /** @type {string} */ title, /** @type {string} */ means) => html`<label class="check">
      <input type="radio" name="kind" id=${value} value=${value} ?checked=${value === 'trial'}><span><b>${title}</b><small>${means}</small></span></label>`;
    return html`<form class="card stack" @submit=${this.begin}><div><h2>${text('welcome')}</h2><p class="hint">${text('welcomeHint')}</p></div>
      <div class="fields"><label>${text('language')} <select id="language" @change=${(/** @type {any} */ { target }) => location.assign(`/admin?lang=${target.value}`)}>
          ${Object.entries(LANGUAGES).map(([name, own]) => html`<option value=${name} lang=${name} ?selected=${name === language}>${own}</option>`)}</select></label>
        <label>${text('country')} <select name="country" id="country">
          ${countries().map(([code, called]) => html`<option value=${code} ?selected=${code === country}>${called}</option>`)}</select></label></div>
      <label>${text('houseName')} <input name="name" id="house-name" required maxlength="200" autocomplete="organization"></label>
      ${this.desk.session.mode === 'live' ? nothing : html`<fieldset><legend class="label">${text('kind')}</legend>
        ${kind('trial', text('trial'), text('trialMeans'))} ${kind('real', text('real'), text('realMeans'))}</fieldset>`}
      <div><button class="go" id="begin" ?disabled=${this.busy}>${text('begin')}</button></div></form>`;
  }
}

customElements.define('setup-welcome', SetupWelcome);
