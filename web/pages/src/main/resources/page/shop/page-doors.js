import { html, nothing } from 'lit';
import { countdown } from './sale-clock.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/** What stands before the map until there is something to buy: the time until the sale opens, and the presale's door. */
export function renderDoors(page) {
  const { sale } = page.shop;
  const taken = page.soldOut && sale.early;
  if (sale.phase !== 'door' && !taken) {
    return nothing;
  }
  const { presale, nextPresale, opensInMillis } = sale;
  return html`<div class="doors" role="group" aria-label=${text('beforeTheSale')}>
    ${opensInMillis === null
      ? html`<b>${sale.state === 'draft' ? text('notOnSaleYet') : text('timeNotAnnounced')}</b>
          <p>${text('opensByItself')}</p>`
      : renderCountdown(sale, opensInMillis)}
    ${page.rivals > 0 ? html`<p class="next">${text('fansWithYou', { count: page.rivals })}</p>` : nothing}
    ${presale && !taken ? renderPresale(page, presale) : nothing}
    ${!presale && nextPresale ? html`<p class="next">${text('presaleBegins', { time: countdown(nextPresale.startsIn), at: sale.say(nextPresale.from) })}</p>` : nothing}
  </div>`;
}

function renderCountdown(sale, opensInMillis) {
  return html`<p>${text('doorsOpenIn')}</p>
    <b id="doors" role="timer" aria-live="off">${opensInMillis > 0 ? countdown(opensInMillis) : text('moment')}</b>
    <p>${sale.say(sale.known.onSaleAt)}</p>`;
}

function renderPresale(page, presale) {
  return page.shop.sells
    ? html`${renderCode(page, text('comeIn'))}<p>${text('presaleRuns', { time: countdown(presale.endsIn) })}</p>`
    : html`<p class="next">${text('presaleRunning')}</p>`;
}

/** Where somebody types a code, and hears at once why it is good for nothing. */
export function renderCode(page, go) {
  const enter = (event) => {
    event.preventDefault();
    page.enterCode(event.target.elements.code.value);
  };
  return html`<form class="code" @submit=${enter}>
    <label for="code">${page.shop.code.offered ? text('yourCode') : text('presaleCode')}</label>
    <p id="refused" role="alert">${page.codeRefused}</p>
    <div class="acts"><input id="code" name="code" required minlength="4" maxlength="64" autocomplete="off" autocapitalize="characters"
      aria-invalid=${page.codeRefused !== ''} aria-describedby="refused">
    <button class="go" id="presale">${go}</button></div></form>`;
}
