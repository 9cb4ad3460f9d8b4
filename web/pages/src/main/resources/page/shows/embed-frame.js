// @ts-check
import { PurchaseWatcher } from './embed-purchases.js';

/** The embedded frame. Its Content-Security-Policy has already decided who its parent may be. */

const main = /** @type {HTMLElement} */ (document.querySelector('main'));
/** All but the theme are passed on to the event's page. */
const options = new URLSearchParams(location.hash.slice(1));
const theme = options.get('theme');
options.delete('theme');
if (theme !== 'auto') {
  document.documentElement.dataset.theme = theme === 'dark' ? 'dark' : 'light';
}

function reportHeight() {
  const sells = main.querySelector('a') !== null;
  parent.postMessage({ type: 'seatkeeper:resize', height: Math.ceil(document.body.getBoundingClientRect().height), title: document.title, sells }, '*');
}

function prepareLinks() {
  for (const link of main.querySelectorAll('a')) {
    if (link.closest('nav')) {
      link.addEventListener('click', (click) => showPage(click, new URLSearchParams(link.search)));
    } else {
      // Pop-up blockers leave links alone. The checkout needs its opener to report the order.
      Object.assign(link, { search: String(options), target: '_blank', rel: 'opener' });
      link.setAttribute('aria-describedby', 'new-tab');
    }
  }
}

/**
 * Searches or turns the page in place, because a navigation would forget the watched orders.
 * @param {Event} event
 * @param {URLSearchParams} query
 */
async function showPage(event, query) {
  event.preventDefault();
  const url = new URL(location.href);
  query.forEach((value, name) => url.searchParams.set(name, value));
  const html = await fetch(url).then((response) => (response.ok ? response.text() : '')).catch(() => '');
  const content = new DOMParser().parseFromString(html, 'text/html').querySelector('main');
  document.getElementById('failed')?.toggleAttribute('hidden', content !== null);
  if (content) {
    main.replaceChildren(...content.childNodes);
    prepareLinks();
    main.focus({ preventScroll: true });
    main.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }
}

const watcher = new PurchaseWatcher((purchase) => parent.postMessage({ type: 'seatkeeper:purchase', purchase }, '*'));
addEventListener('message', ({ origin, data }) => origin === location.origin && data?.type === 'seatkeeper:order' && watcher.watch(data));
document.addEventListener('visibilitychange', () => document.hidden || watcher.checkNow());
main.addEventListener('submit', (submit) => showPage(submit, new URLSearchParams({ search: main.querySelector('input')?.value ?? '' })));
prepareLinks();
// Browsers do not run observers in a frame that is still hidden.
reportHeight();
new ResizeObserver(reportHeight).observe(document.body);
