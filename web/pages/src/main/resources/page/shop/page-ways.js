// @ts-check
import { html, nothing } from 'lit';
import { methodsFor } from './card-form.js';
import { inZone } from './sale-clock.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/** @typedef {import('./way-choice.js').WayChoice} WayChoice */

/** @type {Record<string, (told: {time: string}) => string>} */
const MEANS = {
  transfer: (told) => text('transferMeans', told),
  counter: (told) => text('counterMeans', told),
};

/**
 * The ways to pay an order, where there is more than one, and what the chosen one means.
 * @param {{till: {ways: WayChoice, order: {total: number} | null}, busy: boolean, tell(): void}} shop
 */
export function renderWays(shop) {
  const { till: { ways }, busy } = shop;
  const { offered, chosen, timeZone, seller } = ways;
  const choose = (/** @type {string} */ way) => () => {
    ways.wanted = way;
    shop.tell();
  };
  if (offered?.length === 0) {
    return html`<p class="declined" role="status">${text('noWay')} ${seller.contact}</p>`;
  }
  const total = shop.till.order?.total ?? 0;
  const time = chosen.until ? inZone(chosen.until, timeZone, { dateStyle: 'long', timeStyle: 'short' }) : '';
  return html`${(offered ?? []).length > 1 ? html`<fieldset class="ways"><legend>${text('howToPay')}</legend>${offered?.map(({ way, methods }) => html`
      <label><input type="radio" name="way" value=${way} .checked=${way === chosen.way} ?disabled=${busy} @change=${choose(way)}> ${[text(`way.${way}`), ...methodsFor({ way, methods }, total).map(({ name }) => name)].join(', ')}</label>`)}</fieldset>` : nothing}
    ${MEANS[chosen.way] ? html`<p class="hint" id="way-means">${MEANS[chosen.way]({ time })}</p>` : nothing}`;
}
