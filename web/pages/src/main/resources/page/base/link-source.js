// @ts-check

/** The campaign parameters in the page's URL, if it has any. They travel from link to link, so they need no cookie. */
export function linkSource() {
  const found = [...new URLSearchParams(location.search)].filter(([name, value]) => /^(utm_\w+|ref)$/.test(name) && value && value.length <= 500);
  return found.length > 0 ? Object.fromEntries(found) : undefined;
}

/** A link that passes them on. @param {string} path */
export const withSource = (path) => (linkSource() ? `${path}?${new URLSearchParams(linkSource())}` : path);
