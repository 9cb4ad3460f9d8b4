// @ts-check

/** The languages that the pages speak, as each calls itself. */
export const LANGUAGES = { en: 'English', de: 'Deutsch', fr: 'Français', es: 'Español', it: 'Italiano' };

/**
 * What the files of texts have brought, by part, and their language. They put it here by themselves: so it makes no difference which modules
 * come in one file.
 * @type {{ language?: string, parts: Record<string, Record<string, string | Record<string, string>>> }}
 */
export const brought = (/** @type {any} */ (globalThis)[Symbol.for('seatkeeper.texts')] ??= { parts: {} });

/**
 * What this page speaks: the language of its texts, else what its document says of itself, else the first of the visitor's languages that
 * there is.
 */
export let language = brought.language ?? languageAt(globalThis.document?.documentElement);

/**
 * Speaks a language from now on, and so does all that comes into the page later.
 * @param {string} name
 */
export function settle(name) {
  language = name;
  brought.language = name;
}

/**
 * Speaks the language of the place where an element stands, unless the page speaks one already.
 * @param {Element} element
 */
export function speakAsAround(element) {
  settle(brought.language ?? languageAt(element));
}

/** @param {Element | undefined} element */
function languageAt(element) {
  const names = [said(element), ...navigator.languages].map((name) => name.slice(0, 2).toLowerCase());
  return names.find((name) => name in LANGUAGES) ?? 'en';
}

/**
 * The `lang` of the nearest element that has one, out of shadow roots, too.
 * @param {Element | undefined} element
 * @returns {string}
 */
function said(element) {
  if (!element) {
    return '';
  }
  const root = element.getRootNode();
  return element.closest('[lang]')?.getAttribute('lang') || (root instanceof ShadowRoot ? said(root.host) : '');
}
