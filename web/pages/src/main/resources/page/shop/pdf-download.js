// @ts-check
import { html, nothing } from 'lit';
import { isRefusal, withKey } from './link-key.js';
import { textsOf } from './texts.js';

const text = textsOf('common');

/** Browsers may ask where to save a file before they read it. */
const KEPT_MILLIS = 5 * 60_000;

/**
 * The control that gets a PDF. Buyers get a button, because a link that is opened in a new tab cannot send their key.
 * @param {string} href
 * @param {string} key empty for staff, whose link works by their session
 * @param {string} label
 * @param {{id?: string, look?: string}} names the control's id and class
 */
export function renderPdfControl(href, key, label, { id, look }) {
  return key
    ? html`<button type="button" id=${id ?? nothing} class=${look ?? nothing} @click=${() => download(href, key)}>${label}</button>`
    : html`<a id=${id ?? nothing} class=${look ?? nothing} href=${href} target="_blank" rel="noopener">${label}</a>`;
}

/** @param {string} href @param {string} key */
async function download(href, key) {
  const response = await fetch(...withKey(href, key)).catch(() => null);
  const pdf = response?.ok ? await response.blob().catch(() => null) : null;
  if (isRefusal(response) && response.status === 403) {
    // The key was withdrawn: loaded again, the page says how to get the new link.
    location.reload();
    return;
  }
  if (!pdf) {
    window.alert(text('downloadFailed'));
    return;
  }
  const name = /filename="([^"]+)"/.exec(response?.headers.get('content-disposition') ?? '')?.[1] ?? '';
  const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(pdf), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEPT_MILLIS);
}
