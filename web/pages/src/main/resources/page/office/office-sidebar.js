// @ts-check
import { css, html, nothing } from 'lit';
import { icon, iconStyle } from './office-icons.js';
import { PARENTS, eventEntries, workspaceEntries } from './office-navigation.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

const MAX_COUNTED = 99;

/** The navigation: the workspace's pages, or one event's. */
export class OfficeSidebar extends OfficePart {
  static properties = { event: {}, page: {}, expanded: { state: true }, refunds: { state: true } };

  static styles = [office, iconStyle, css`
    ul { display: grid; gap: 2px; margin: 0; padding: 0; list-style: none; }
    li { position: relative; min-width: 0; }
    a { display: flex; gap: 10px; align-items: center; min-height: 38px; padding: 0 10px; border-radius: 9px; color: var(--text); font-size: 14.5px; font-weight: 500;
      text-decoration: none; white-space: nowrap; }
    a .icon, #all-events { color: var(--muted); }
    a:hover { background: var(--raised); }
    a[aria-current='page'] { background: color-mix(in srgb, var(--accent) 11%, transparent); }
    a[aria-current], a[aria-current] .icon { color: var(--accent); }
    :is(a, button):focus-visible { outline-offset: -2px; }
    li ul { margin: 2px 0 6px 19px; padding-left: 9px; border-left: 1px solid var(--line); }
    li li a { min-height: 32px; padding-right: 4px; color: var(--muted); font-size: 13.5px; font-weight: 480; }
    button { position: absolute; top: 0; right: 0; width: 30px; min-height: 38px; padding: 0; background: none; color: var(--muted); }
    button[aria-expanded='false'] .icon { rotate: -90deg; }
    #all-events { margin-bottom: 8px; }
    #refunds-due { margin-top: 14px; box-shadow: inset 0 0 0 1px var(--line); font-size: 13.5px; }
    .count { padding: 0 7px; border-radius: 99px; background: var(--warn); color: var(--page); font-size: 12px; font-weight: 700; }
    @media (pointer: coarse) { a, li li a, button { min-height: 44px; } button { width: 44px; } }
  `];

  constructor() {
    super();
    /** Empty outside an event. */
    this.event = '';
    this.page = '';
    /** The entry whose links are shown; null for that of the current page. @type {string | null} */
    this.expanded = null;
    /** The number of orders with a refund due and of payments without an order, as shown; empty for none. */
    this.refunds = '';
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('page') || changed.has('event')) {
      this.expanded = null;
      this.countRefunds();
    }
  }

  /** A failure keeps the last count: the page beside it reports outages. */
  countRefunds() {
    const paths = [`/v1/refunds-due?limit=${MAX_COUNTED}`, '/v1/unmatched-payments'];
    const read = () => Promise.all(paths.map((path) => this.desk.get(path).catch(() => null)));
    return this.latest(read, (/** @type {({items: unknown[], next?: string} | null)[]} */ [due, unmatched]) => {
      if (due) {
        const count = due.items.length + (unmatched?.items.length ?? 0);
        this.refunds = count === 0 ? '' : `${count}${due.next ? '+' : ''}`;
      }
    });
  }

  render() {
    const { event } = this;
    const role = this.desk.session?.role;
    return html`<nav aria-label=${event ? text('parts') : text('title')}>
      ${event ? html`<a id="all-events" href="#/events">${icon('back')}${text('allEvents')}</a>` : nothing}
      <ul>${(event ? eventEntries(role, event) : workspaceEntries(role)).map((entry) => this.renderEntry(entry))}</ul>
      ${event && this.refunds ? html`<a id="refunds-due" href="#/refunds">${text('place.refunds')}${this.renderCount(['refunds'])}</a>` : nothing}</nav>`;
  }

  /** @param {import('./office-navigation.js').Entry} entry */
  renderEntry({ name, label, href, pages, links }) {
    const current = PARENTS[this.page] ?? this.page;
    const inside = pages.includes(current);
    const open = this.expanded === null ? inside : this.expanded === name;
    return html`<li><a href=${href} aria-current=${name === current ? 'page' : inside ? 'true' : nothing}>${icon(name)}${label}${open ? nothing : this.renderCount(pages)}</a>
      ${links.length === 0 ? nothing : html`
        <button aria-label=${text('pagesOf', { section: label })} aria-expanded=${open} @click=${() => (this.expanded = open ? '' : name)}>${icon('expand')}</button>
        <ul ?hidden=${!open}>${links.map((link) => html`
          <li><a href=${link.href} aria-current=${link.page === current ? 'page' : nothing}>${link.label}${this.renderCount([link.page])}</a></li>`)}</ul>`}</li>`;
  }

  /** @param {string[]} pages */
  renderCount(pages) {
    return this.refunds && pages.includes('refunds') ? html`<span class="count" title=${text('place.refunds')}>${this.refunds}</span>` : nothing;
  }
}

customElements.define('office-sidebar', OfficeSidebar);
