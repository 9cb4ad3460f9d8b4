const MOST_ATTEMPTS = 3;

/** @type {Promise<void> | undefined} */
let loading;
let failures = 0;

/** A browser remembers a module that it could not load: only another address is asked for again. */
async function define(node, name) {
  for (let attempt = 1; !customElements.get(name); attempt++) {
    const address = new URL(`/map/1/${name}.js${failures ? `?again=${failures}` : ''}`, new URL(node, location.href));
    try {
      await import(/* @vite-ignore */ /* webpackIgnore: true */ address.href);
      return;
    } catch (cause) {
      failures++;
      if (attempt === MOST_ATTEMPTS) {
        throw new Error(`The map cannot be loaded from ${address.origin}.`, { cause });
      }
      await new Promise((resolve) => setTimeout(resolve, 500 * attempt));
    }
  }
}

export function loadMap(node) {
  loading ??= Promise.all(['seatkeeper-map', 'seatkeeper-list'].map((name) => define(node, name))).then(() => {}, (error) => {
    loading = undefined;
    throw error;
  });
  return loading;
}
