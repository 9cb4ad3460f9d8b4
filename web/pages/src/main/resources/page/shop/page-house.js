import { html, nothing, svg } from 'lit';
import { withSource } from './link-source.js';
import './show-about.js';
import { namesOf } from './map-words.js';
import { renderDoors } from './page-doors.js';
import { rest } from './page-parts.js';
import { textsOf } from './texts.js';
import { renderHeaderImage, renderVenue } from './venue-look.js';

const text = textsOf('shop');
const mapText = textsOf('map');

/** What lies over the map: title, age, tools, legend, and what there is to say. */
export function renderHouse(page) {
  return html`
    ${page.known ? nothing : renderWaiting(page)}
    ${page.admission ? renderHeaderImage() : nothing}
    <header>
      ${page.about?.show.picture && !page.admission ? html`<div class="thumbnail">${rest.parts?.renderThumbnail(page)}</div>` : nothing}
      <div>${renderVenue(hasListing(page) ? html`<a id="all-events" href=${withSource('/')}>${text('allEvents')}</a>` : '')}<h1>${page.title}</h1><show-about .event=${page.event} .house=${page.admission ? '' : page.chart?.name ?? ''} ?brief=${page.admission} @about=${({ detail }) => page.takeAbout(detail)}
        .later=${page.rest} .closed=${page.known && page.shop.sale.state === 'closed'} @called-off=${() => (page.calledOff = true)}></show-about></div>
      ${page.rivals > 0 ? page.needRest()?.renderPulse(page) : nothing}
    </header>
    <div class="banner" role="status">${page.known ? renderBanner(page) : nothing}</div>
    ${page.known && !page.admission ? html`${renderTools(page)} ${page.calledOff ? nothing : renderLegend('')}` : nothing}
    ${page.known ? html`${renderDoors(page)} ${page.rivals > 0 ? page.needRest()?.renderProof(page) : nothing}` : nothing}
    ${page.admission ? page.needRest()?.renderPoster(page) : nothing}
    ${renderTold(page)}`;
}

/** Whether the public list has any event. An empty one leads to the box office's login. */
function hasListing({ about, shop }) {
  return about?.otherDates || (about?.show.listed && shop.sale.state !== 'draft' && !(Date.parse(about.show.startsAt) < Date.now()));
}

function renderWaiting({ failure, wait, offline }) {
  if (failure) {
    return html`<div class="wait" role="status"><div><b>${failure}</b></div></div>`;
  }
  if (!wait && !offline) {
    // The map shows the house's outline meanwhile.
    return html`<div class="ear" role="status">${text('openingTheHouse')}</div>`;
  }
  const [title, more] = offline
    ? [text('offline'), text('mapComesByItself')]
    : wait.reason === 'busy'
      ? [text('manyPeople'), text('keepOpen', { count: secondsOf(wait) })]
      : [text('boxOfficeAway'), text('triesAgain', { count: secondsOf(wait) })];
  return html`<div class="wait" role="status"><div><i class="turn"></i><b>${title}</b><p>${more}</p></div></div>`;
}

function secondsOf({ millis }) {
  return Math.max(1, Math.ceil(millis / 1000));
}

/** The one thing that everybody on the page should know now. */
function renderBanner({ fenced, wait, offline, stale, age, soldOut, counts, shop, calledOff, about, paymentDown }) {
  if (fenced) {
    return html`<p class="warn"><b>${text('salesStopped')}</b> ${text('mayNotChange')}</p>`;
  }
  if (wait) {
    return html`<p><i class="turn"></i><b>${wait.reason === 'busy' ? text('veryBusy') : text('noAnswer')}</b>
      ${text('sentAgain', { count: secondsOf(wait) })}</p>`;
  }
  if (offline || stale) {
    return html`<p class="warn"><i class="turn"></i><b>${offline ? text('offlineNow') : text('reconnectingNow')}</b>
      ${Number.isFinite(age) ? mapAge(age) : ''} ${text('catchesUp')}</p>`;
  }
  // The title says it, with the organiser's own words.
  if (calledOff) {
    return nothing;
  }
  if (shop.sale.state === 'paused') {
    return html`<p class="warn"><b>${text('salePaused')}</b> ${text('whileItIsPaused')}</p>`;
  }
  if (shop.sale.state === 'closed') {
    return html`<p><b>${mapText('saleClosed')}</b> ${text('ticketsStayValid')}</p>`;
  }
  if (shop.closed) {
    return html`<p id="booking-closed"><b>${mapText('bookingClosed')}</b> ${about?.seller?.contact}</p>`;
  }
  if (soldOut && about?.waitingList && !shop.sale.early) {
    return shop.state === 'looking' ? html`<p><b>${text('soldOut')}</b></p>` : nothing;
  }
  if (soldOut && shop.till.paid.length === 0) {
    const held = counts.reduce((sum, count) => sum + count.held, 0);
    return html`<p><b>${shop.sale.early ? text('presaleTaken') : text('soldOut')}</b>
      ${held > 0 ? text('onlyHeld', { count: held }) : ''} ${text('seatsLightUp')}</p>`;
  }
  return paymentDown ? html`<p class="warn" id="payment-down">${text('paymentDown')}</p>` : nothing;
}

function mapAge(age) {
  const seconds = Math.max(1, Math.round(age / 1000));
  return seconds < 90 ? text('mapOfSeconds', { count: seconds }) : text('mapOfMinutes', { count: Math.round(seconds / 60) });
}

function renderTools(page) {
  const dark = getComputedStyle(page).getPropertyValue('--dark').trim() === '1';
  const tool = (label, action, path) => html`
    <button aria-label=${label} title=${label} @click=${action}>
      <svg viewBox="0 0 18 18" aria-hidden="true">${path}</svg></button>`;
  return html`<div class="tools ${dark ? 'dark' : ''}" role="group" aria-label=${text('view')}>
    ${tool(text('nearer'), () => page.map.zoom(1.7), svg`<path d="M9 3v12M3 9h12"/>`)}
    ${tool(text('farther'), () => page.map.zoom(1 / 1.7), svg`<path d="M3 9h12"/>`)}
    ${tool(text('wholeHouse'), () => page.map.fit(), svg`<path d="M3 7V3h4M11 3h4v4M15 11v4h-4M7 15H3v-4"/>`)}
    ${tool(dark ? text('light') : text('dark'), () => page.restyle(dark ? 'light' : 'dark'),
      svg`<path d="M14.5 10.6A6 6 0 0 1 7.4 3.5a6 6 0 1 0 7.1 7.1z"/>`)}
  </div>`;
}

/** What the shapes mean; each differs by more than its colour. */
export function renderLegend(where) {
  const sign = (label, drawing) =>
    html`<span><svg viewBox="0 0 14 14" aria-hidden="true">${drawing}</svg>${label}</span>`;
  return html`<div class="legend ${where}">
    ${sign(mapText('free'), svg`<circle cx="7" cy="7" r="5.6" fill="var(--muted)"/>`)}
    ${sign(text('wheelchair'), svg`<rect x="1.8" y="1.8" width="10.4" height="10.4" rx="3" fill="var(--muted)"/>`)}
    ${sign(text('held'), svg`<circle cx="7" cy="7" r="4.8" fill="none" stroke="var(--muted)" stroke-width="1.7"/>`)}
    ${sign(mapText('sold'), svg`<circle cx="7" cy="7" r="2.9" fill="var(--faint)"/>`)}
    ${sign(mapText('notForSale'), svg`<path d="M4 4l6 6M10 4l-6 6" stroke="var(--faint)" stroke-width="1.6" stroke-linecap="round"/>`)}
    ${sign(text('yours'), svg`<circle cx="7" cy="7" r="6" fill="var(--mine)"/><path d="M4.4 7.2l1.9 2 3.4-4"
      fill="none" stroke="var(--panel)" stroke-width="1.6" stroke-linecap="round"/>`)}
  </div>`;
}

/** What was just said; an offer of other seats stays until it is answered. */
function renderTold(page) {
  const { said } = page;
  if (page.shop?.offer && page.chart) {
    return renderOffer(page);
  }
  if (page.shop?.interruption && page.needRest()) {
    return rest.parts.renderInterruption(page);
  }
  if (page.shop?.lapsed && page.chart && rest.parts) {
    return rest.parts.renderLapsed(page);
  }
  return said ? html`<div class="told ${said.tone}">${said.text}</div>` : nothing;
}

function renderOffer(page) {
  const { offer } = page.shop;
  const names = (objects) => namesOf(page.chart, objects);
  return html`<div class="told warn offer" role="group" aria-label=${text('seatsInstead')}>
    <p>${mapText('goneInstead', { count: offer.gone.length, gone: names(offer.gone), other: names(offer.take) })}</p>
    <div class="acts">
      <button class="go" id="take" @click=${() => page.takeOffer()}>${offer.hold ? text('holdOffer', { count: offer.take.length }) : text('takeOffer', { count: offer.take.length })} <kbd>T</kbd></button>
      <button class="other" id="refuse" @click=${() => page.refuseOffer()}>${text('noThanks')}</button>
    </div></div>`;
}
