// @ts-check
import { html } from 'lit';
import { countdown } from './sale-clock.js';

/**
 * The time that is left for something.
 * @param {import('./shop.js').Shop} shop
 * @param {string} what
 * @param {string} late says the same in its last minute
 */
export function renderClock(shop, what, late) {
  const left = shop.remainingMillis;
  const seconds = Math.ceil(left / 1000);
  const round = 2 * Math.PI * 18;
  const part = Math.min(1, left / shop.lease.wholeMillis);
  return html`<div class="clock ${seconds < 60 ? 'late' : ''}">
    <svg viewBox="0 0 42 42" aria-hidden="true"><circle cx="21" cy="21" r="18"/><circle cx="21" cy="21" r="18"
      stroke-dasharray=${round} stroke-dashoffset=${round * (1 - part)}/></svg>
    <div><b id="countdown">${countdown(left)}</b><small>${seconds < 60 ? late : what}</small></div></div>`;
}
