// @ts-check
import { html, nothing } from 'lit';
import { reasonWords } from './door-words.js';
import { textsOf } from './texts.js';

/** @typedef {import('./door-page.js').DoorPage} Page */

const text = textsOf('door');

/** The last verdict: by colour, sign and word, large enough to be read at arm's length. @param {Page} page */
export function renderVerdict(page) {
  const { verdict, goingOut } = page;
  if (!verdict) {
    return html`<section id="verdict" class="none" role="status"><p>${text('hold')}</p></section>`;
  }
  const { good, label, type, name } = verdict;
  const word = !good ? text('no') : goingOut ? text('mayGo') : text('yes');
  return html`<section id="verdict" class=${good ? 'yes' : 'no'} role="alert">
    <p class="word"><i aria-hidden="true">${good ? '✓' : '✕'}</i> ${word}</p>
    <p class="why">${reasonWords(verdict)}</p>
    <p class="place">${label}</p>
    <p>${[type, name].filter(Boolean).join(' · ')}</p>
    <div class="acts">${renderActs(page, verdict)}</div></section>`;
}

/** @param {Page} page @param {import('./door-verdict.js').Verdict} verdict */
function renderActs(page, { good, event, ticket }) {
  if (!event || !ticket) {
    return nothing;
  }
  if (!good) {
    return html`<button id="anyway" @click=${() => page.pass(event, [ticket], true)}>${page.goingOut ? text('letOutAnyway') : text('letInAnyway')}</button>`;
  }
  const more = event.places.ofHolder(ticket).filter((place) => event.scans.history(place).inside === page.goingOut);
  return html`
    ${more.length > 0 && page.done ? html`<button id="all" @click=${() => page.pass(event, more, false)}>${page.goingOut
      ? text('moreOut', { count: more.length }) : text('moreIn', { count: more.length })}</button>` : nothing}
    ${page.done ? html`<button id="undo" @click=${() => page.undo()}>${text('undo')}</button>` : nothing}`;
}
