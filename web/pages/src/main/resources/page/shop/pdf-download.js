// @ts-check
import { withKey } from './link-key.js';
import { textsOf } from './texts.js';

const text = textsOf('common');

/** Browsers may ask where to save a file before they read it. */
const KEPT_MILLIS = 5 * 60_000;

/**
 * The click listener of a link to a PDF. A link cannot send a header, so the file is fetched and then saved.
 * @param {string} key empty for staff, whose link works by their session
 */
export const downloadWith = (key) => async (/** @type {MouseEvent} */ click) => {
  if (!key) {
    return;
  }
  click.preventDefault();
  const { href } = /** @type {HTMLAnchorElement} */ (click.currentTarget);
  const response = await fetch(...withKey(href, key)).catch(() => null);
  const pdf = response?.ok ? await response.blob().catch(() => null) : null;
  if (!pdf) {
    window.alert(text('downloadFailed'));
    return;
  }
  const name = /filename="([^"]+)"/.exec(response?.headers.get('content-disposition') ?? '')?.[1] ?? '';
  const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(pdf), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEPT_MILLIS);
};
