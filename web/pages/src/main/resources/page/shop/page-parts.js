// @ts-check

/**
 * Where page-rest.js puts what it brings; null until it has come.
 * @type {{parts: import('./page-rest.js').Parts | null}}
 */
export const rest = { parts: null };
