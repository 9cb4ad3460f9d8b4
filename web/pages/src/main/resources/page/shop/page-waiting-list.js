// @ts-check
import { html } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/** The main button of a sold-out event that has a waiting list. @param {import('./seat-page.js').SeatPage} page */
export function renderJoin({ event }) {
  return html`<a class="go" id="join-waiting-list" href="/e/${encodeURIComponent(event)}/waiting-list">${text('joinWaitingList')}</a>`;
}

export function renderWaitingList() {
  return html`<section><h2>${text('waitingList')}</h2><p class="hint">${text('waitingListMeans')}</p></section>`;
}
