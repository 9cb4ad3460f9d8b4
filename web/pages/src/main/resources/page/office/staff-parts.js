// @ts-check
import { css, html, svg } from 'lit';
import { textsOf } from './texts.js';

/** What the pages about staff accounts share. */

const text = textsOf('staff');

export const QUIET_ZONE = 4;
export const MIN_PASSWORD = 12;

export const staffStyle = css`
  .qr { width: 200px; height: 200px; border-radius: 8px; background: #fff; }
  .codes { display: grid; grid-template-columns: repeat(auto-fit, minmax(170px, 1fr)); gap: 6px 18px; margin: 0; padding: 0; list-style: none; }
`;

/**
 * @param {{picture: string, size: number}} code
 * @param {string} label
 */
export function renderQrCode({ picture, size }, label) {
  const side = size + 2 * QUIET_ZONE;
  return html`<svg class="qr" viewBox="${-QUIET_ZONE} ${-QUIET_ZONE} ${side} ${side}" role="img" aria-label=${label} shape-rendering="crispEdges">${svg`<path d=${picture} fill="#000"/>`}</svg>`;
}

/** @param {string[]} codes */
export function renderRecoveryCodes(codes) {
  return html`<h2>${text('recoveryCodes')}</h2><p class="notice">${text('recoveryCodesHint')}</p>
    <ul class="codes" id="recovery-codes">${codes.map((code) => html`<li><code>${code}</code></li>`)}</ul>`;
}

export function renderNewPassword() {
  return html`<label>${text('newPassword')} <small>${text('passwordRule', { count: MIN_PASSWORD })}</small>
    <input id="new-password" name="newPassword" type="password" required minlength=${MIN_PASSWORD} maxlength="200" autocomplete="new-password"></label>`;
}

/**
 * The filled fields of a submitted form.
 * @param {SubmitEvent} submit
 * @returns {Record<string, string>}
 */
export function submitted(submit) {
  submit.preventDefault();
  return Object.fromEntries([...new FormData(/** @type {HTMLFormElement} */ (submit.target))].filter(([, value]) => value !== '').map(([name, value]) => [name, String(value)]));
}
