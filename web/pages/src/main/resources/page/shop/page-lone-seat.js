// @ts-check
import { html, nothing } from 'lit';
import { loneSeat } from './lone-seats.js';
import { namesOf } from './map-words.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/**
 * Points out a seat that the selection would leave alone, if another selection is as good.
 * @param {import('./seat-page.js').SeatPage} page
 */
export function renderLone({ shop }) {
  const { chart } = shop;
  const lone = loneSeat(chart, shop.selected, shop.isFree);
  return lone ? html`<div class="hint" id="lone">${text('leftAlone', { place: namesOf(chart, [lone.alone]) })}
    <button class="quiet" @click=${() => [lone.instead, lone.alone].forEach((object) => shop.toggle(object))}>
      ${text('takeInsteadOf', { place: namesOf(chart, [lone.instead]) })}</button></div>` : nothing;
}
