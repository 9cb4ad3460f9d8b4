// @ts-check

/**
 * Tells the embedded frame that opened this tab when a payment begins and ends. An opener of another origin receives nothing.
 * @param {import('./shop.js').Shop} shop
 */
export function reportToOpener(shop) {
  /** @type {import('./order-document.js').Order | null} */
  let last = null;
  shop.addEventListener('change', () => {
    const paying = shop.till.asked ? shop.till.order : null;
    const named = paying ?? last;
    if (named && paying?.order !== last?.order) {
      window.opener?.postMessage({ type: 'seatkeeper:order', event: named.event, order: named.order, key: named.key }, location.origin);
    }
    last = paying;
  });
}
