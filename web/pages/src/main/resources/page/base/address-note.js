// @ts-check
/**
 * Takes what a link says behind its # under a name out of the page's address, where others would see it.
 * @param {string} name
 * @returns {string | null} null where it says nothing
 */
export function takeNote(name) {
  const notes = location.hash.slice(1).split('&');
  const found = notes.find((note) => note.startsWith(`${name}=`));
  if (found === undefined) {
    return null;
  }
  const rest = notes.filter((note) => note !== found).join('&');
  history.replaceState(history.state, '', location.pathname + location.search + (rest ? `#${rest}` : ''));
  return new URLSearchParams(found).get(name);
}
