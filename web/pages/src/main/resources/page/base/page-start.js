// @ts-check

/**
 * The node writes this into each document, so it imports nothing. It asks for the page's data while the modules come, and
 * loads the page again when they do not.
 */

const FIRST_MILLIS = 500;
const MOST_DOUBLINGS = 6;
/** Whoever takes an answer has a way to ask again. */
const TRY_MILLIS = 10_000;

/** The page's element, which the node has told its names. */
const page = document.querySelector('[event]');

/** @param {string} attribute */
const named = (attribute) => encodeURIComponent(page?.getAttribute(attribute) ?? '');

/** The key of an order or a ticket. Earlier links have it in the query, which every reload would send. */
function takeKey() {
  const link = new URL(location.href);
  const early = link.searchParams.get('key');
  if (early !== null) {
    link.searchParams.delete('key');
    link.hash = [`key=${encodeURIComponent(early)}`, link.hash.slice(1)].filter(Boolean).join('&');
    history.replaceState(history.state, '', link);
  }
  // A browser does not load a link that differs only in its fragment, as a reissued one does.
  addEventListener('hashchange', () => location.reload());
  return new URLSearchParams(link.hash.slice(1)).get('key');
}

// During an upgrade the key stays in the query: the modules, or the next reload, may come from an older node.
const key = location.pathname.startsWith('/o/') && document.querySelector('meta[name="key-header"]') ? takeKey() : null;

/** Shows a draft. Unlike a query, a cookie stays out of access logs, and the live feed sends it too. */
const PREVIEW_COOKIE = `seatkeeper-preview-${named('event')}=`;

/** Moves a preview link's token into cookies, and loads the page again with them. */
function openPreview() {
  const [, token] = /^#preview=([\w.-]{1,60})$/.exec(location.hash) ?? [];
  if (token) {
    for (const folder of [`/e/${named('event')}`, `/v1/events/${named('event')}`, '/v1/pictures']) {
      document.cookie = `${PREVIEW_COOKIE}${token}; Path=${folder}; SameSite=Lax${location.protocol === 'https:' ? '; Secure' : ''}`;
    }
    history.replaceState(null, '', location.pathname + location.search);
    location.reload();
  }
}

openPreview();
addEventListener('hashchange', openPreview);

/** What each page reads first, below its event's path; early-answers.js hands it out. @type {Record<string, string[]>} */
const FIRST = {
  'seat-page': ['/chart', '/overview'],
  'waiting-line': ['/line'],
  'order-page': [...(key ? [`/orders/${named('order')}`, `/orders/${named('order')}/tickets?after=0`] : []), '/overview'],
};

/** @param {string} address */
function ask(address) {
  // The time is for the answer's beginning only: a large house takes longer on a slow network.
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), TRY_MILLIS);
  /** @type {Record<string, string>} */
  const headers = key && address.includes('/orders/') ? { 'seatkeeper-order-key': encodeURIComponent(key) } : {};
  return fetch(address, { headers, signal: late.signal }).then((response) => ({ response, at: performance.now() }), () => null)
    .finally(() => clearTimeout(timer));
}

/** A sandboxed frame may not read cookies. */
function hasPreview() {
  try {
    return document.cookie.includes(PREVIEW_COOKIE);
  } catch {
    return false;
  }
}

const hadPreview = hasPreview();
const early = new Map((FIRST[page?.localName ?? ''] ?? []).map((path) => {
  const { href } = new URL(`/v1/events/${named('event')}${path}`, location.href);
  return [href, ask(href)];
}));
/** @type {any} */ (globalThis)[Symbol.for('seatkeeper.early')] = early;

// An order of a draft comes with that cookie, too late for the request about its event.
Promise.all(early.values()).then(() => !hadPreview && hasPreview() && location.reload());

// A browser's first date and first price take it longer than drawing a house. It has the time now.
setTimeout(() => {
  const { lang } = document.documentElement;
  new Date().toLocaleString(lang, { dateStyle: 'full', timeStyle: 'short', timeZone: 'UTC' });
  (1).toLocaleString(lang, { style: 'currency', currency: 'EUR' });
});

/** The network has failed, or a node of another release has answered. The tries are counted over reloads. */
async function loadAgain() {
  document.getElementById('seatkeeper-lacks')?.removeAttribute('hidden');
  for (let tries = history.state?.tries ?? 0; ; tries++) {
    await new Promise((resolve) => {
      setTimeout(resolve, FIRST_MILLIS * 2 ** Math.min(tries, MOST_DOUBLINGS) * (1 + Math.random() / 2));
    });
    if ((await ask(location.href))?.response.ok) {
      history.replaceState({ tries: tries + 1 }, '');
      location.reload();
      return;
    }
  }
}

document.getElementById('entry')?.addEventListener('error', loadAgain);
document.getElementById('entry')?.addEventListener('load', () => history.state?.tries && history.replaceState(null, ''));

export {};
