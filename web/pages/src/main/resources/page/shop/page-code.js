// @ts-check
import { html, nothing } from 'lit';
import { renderCode } from './page-doors.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');
const mapText = textsOf('map');

/**
 * Where a buyer types a code while the sale runs, or sees the one that is in use: of a presale that opens more seats,
 * or of the organiser's for other prices.
 * @param {import('./seat-page.js').SeatPage} page
 */
export function renderCodeBox(page) {
  const { sale, sells, terms, code, till } = page.shop;
  if (!sells || till.ordering) {
    return nothing;
  }
  if (code.taken) {
    return html`<p class="taken" id="taken">${text('codeTaken', { code: code.taken.code })}
      <button class="quiet" id="drop-code" @click=${() => page.dropCode()}>${text('dropCode')}</button></p>
      ${code.exceeded ? html`<p class="declined" role="status">${mapText('codeForFewer')}</p>` : nothing}`;
  }
  const running = sale.presales.some(({ channel, startsIn, endsIn }) => channel && startsIn <= 0 && endsIn > 0);
  return code.offered || (running && !terms.presaleCode && sale.state === 'on-sale')
    ? html`<details class="presale" @toggle=${(/** @type {any} */ { target }) => target.scrollIntoView({ block: 'nearest' })}>
        <summary>${text('haveCode')}</summary>${renderCode(page, text('useCode'))}</details>` : nothing;
}
