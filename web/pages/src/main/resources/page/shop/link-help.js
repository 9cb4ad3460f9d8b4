// @ts-check
import { html } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('common');

/** How to get the current link of an order or a ticket. @param {boolean} mails whether buyers get mail */
export function renderLinkHelp(mails) {
  return mails
    ? html`<p class="find">${text('useNewestLink')} <a href="/orders">${text('findOrder')}</a></p>`
    : html`<p class="find">${text('askForLink')}</p>`;
}
