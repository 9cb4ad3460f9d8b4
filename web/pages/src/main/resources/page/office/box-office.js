import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import './cluster-view.js';
import './language-choice.js';
import './office-account.js';
import './office-books.js';
import './office-event.js';
import './office-events.js';
import './office-find.js';
import './office-keys.js';
import './office-webhooks.js';
import './office-texts.js';
import './office-login.js';
import './office-new-event.js';
import './office-password.js';
import './office-payments.js';
import './office-refunds.js';
import './office-restore.js';
import './office-signing-keys.js';
import './office-search.js';
import './office-shift.js';
import './office-sidebar.js';
import './office-staff.js';
import './setup-card-test.js';
import './setup-connections.js';
import './office-appearance.js';
import './setup-profile.js';
import './setup-real.js';
import { LaterModule } from './later-module.js';
import { OfficeDesk } from './office-desk.js';
import { icon, iconStyle } from './office-icons.js';
import { WIDE_SCREEN, layout } from './office-layout.js';
import { homeOf, isReadOnly } from './office-navigation.js';
import { OfficePart } from './office-part.js';
import { placeHere } from './office-places.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';
import { dropUnsavedWork, hasUnsavedWork } from './unsaved-work.js';

const text = textsOf('office');
const SAID_MILLIS = 7000;
const UNDO_MILLIS = 20_000;
/** Room for what is said at the bottom. */
const TOLD_PIXELS = 96;

const DRAWING_TABLE = new LaterModule('drawing-table.js', () => customElements.get('drawing-table') !== undefined);

/** The box office: who is logged in, where they are, and what there is to say. */
export class BoxOffice extends OfficePart {
  static properties = {
    session: { state: true },
    known: { state: true },
    ended: { state: true },
    place: { state: true },
    said: { state: true },
    keepsTesting: { state: true },
  };

  static styles = [office, iconStyle, layout];

  constructor() {
    super();
    this.desk = new OfficeDesk((why) => this.loggedOut(why));
    this.session = null;
    this.known = false;
    /** Why the last session is over, unless it was logged out of. */
    this.ended = '';
    this.said = null;
    this.place = placeHere();
    /** Where somebody wanted to go who was asked about unsaved work. */
    this.wanted = '';
    this.moved = ({ oldURL }) => (hasUnsavedWork() ? this.askToLeave(oldURL) : this.go(placeHere()));
    this.leaving = (event) => hasUnsavedWork() && event.preventDefault();
    this.resized = () => this.requestUpdate();
    this.addEventListener('redirect', ({ detail }) => this.redirect(detail));
    this.addEventListener('attention-changed', () => this.renderRoot.querySelector('office-sidebar')?.countRefunds());
    this.addEventListener('logged-in', ({ detail }) => this.loggedIn(detail));
    this.addEventListener('password-set', ({ detail }) => this.passwordSet(detail));
    this.addEventListener('say', ({ detail }) => this.show(detail));
    this.addEventListener('turn-to', () => this.leaveUnsaid());
  }

  async connectedCallback() {
    super.connectedCallback();
    addEventListener('hashchange', this.moved);
    addEventListener('beforeunload', this.leaving);
    WIDE_SCREEN.addEventListener('change', this.resized);
    forgetLanguageInLink();
    this.session = await this.desk.resume();
    this.known = true;
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    removeEventListener('hashchange', this.moved);
    removeEventListener('beforeunload', this.leaving);
    WIDE_SCREEN.removeEventListener('change', this.resized);
    this.bar?.disconnect();
  }

  /** What gets the focus must not end up under the bar at the top, which is higher where it wraps, or under what is said. */
  updated() {
    const header = this.renderRoot.querySelector('header');
    if (header && !this.bar) {
      const { style } = document.documentElement;
      style.scrollPaddingBottom = `${TOLD_PIXELS}px`;
      this.bar = new ResizeObserver(() => (style.scrollPaddingTop = `${header.offsetHeight + 12}px`));
      this.bar.observe(header);
    }
  }

  loggedOut(why = text('sessionOver')) {
    this.session = null;
    this.said = null;
    this.ended = why;
  }

  /** The new password logs its owner in, whoever was logged in before. */
  passwordSet(login) {
    this.desk.forget();
    history.replaceState(null, '', '#/');
    Object.assign(this, { login, session: null, ended: '', place: placeHere() });
  }

  loggedIn(session) {
    this.login = null;
    this.keepsTesting = false;
    this.session = session;
    this.ended = '';
  }

  async logOut() {
    await this.desk.logOut();
    this.session = null;
    location.hash = '';
  }

  /** Stays where somebody has typed, until they say that it may go. */
  askToLeave(here) {
    this.wanted = location.hash;
    history.replaceState(null, '', here);
    this.renderRoot.querySelector('#unsaved').showModal();
  }

  leave() {
    dropUnsavedWork();
    location.hash = this.wanted;
  }

  /** Goes somewhere, and has those who listen begin there. */
  async go(place) {
    const other = place.view !== this.place.view || place.event !== this.place.event || place.tab !== this.place.tab;
    this.place = place;
    this.drawer?.close();
    if (this.said?.at !== location.hash) {
      this.leaveUnsaid();
    }
    if (other) {
      await this.updateComplete;
      this.renderRoot.querySelector('main')?.focus();
      scrollTo(0, 0);
    }
  }

  /** Replaces the address, unless a newer one is about to be shown. */
  redirect(hash) {
    if (JSON.stringify(placeHere()) === JSON.stringify(this.place)) {
      history.replaceState(null, '', hash);
      this.place = placeHere();
    }
  }

  get drawer() {
    return this.renderRoot.querySelector('#drawer');
  }

  get view() {
    const { view } = this.place;
    const role = this.session?.role;
    return !view || (role === 'door' && !['event', 'account'].includes(view)) ? homeOf(role) : view;
  }

  /** The key of the open event, or an empty string. */
  get event() {
    return this.view === 'event' ? this.place.event : '';
  }

  /** What was said of something else is of no use any more, unless it can be undone. */
  leaveUnsaid() {
    if (!this.said?.undo) {
      this.said = null;
    }
  }

  show({ text: words, tone, undo = null }) {
    this.said = { words, tone, undo, at: location.hash };
    clearTimeout(this.saying);
    this.saying = setTimeout(() => (this.said = null), undo ? UNDO_MILLIS : SAID_MILLIS);
  }

  async undo() {
    const { undo } = this.said;
    this.said = null;
    await this.attempt(undo);
  }

  restyle() {
    const root = document.documentElement;
    const dark = getComputedStyle(root).getPropertyValue('--dark').trim() === '1';
    root.dataset.theme = dark ? 'light' : 'dark';
    restyleWithin(this.renderRoot);
    this.requestUpdate();
  }

  render() {
    if (!this.known) {
      return nothing;
    }
    const drawing = this.session && this.view === 'house';
    const navigates = this.session && this.session.role !== 'door' && this.view !== 'password';
    const docked = WIDE_SCREEN.matches && !drawing;
    return html`
      ${this.session ? html`<button class="skip go" @click=${() => this.renderRoot.querySelector('main').focus()}>${text('skip')}</button>` : nothing}
      ${navigates ? this.renderSide(docked) : nothing}
      <div class="frame">${this.renderHeader(navigates, docked)}
        <main tabindex="-1" aria-label=${text('title')} class=${drawing ? 'drawing' : ''}>${this.renderMain()}</main>
        ${navigates ? nothing : html`<footer>${this.renderPreferences()}</footer>`}</div>
      <dialog id="unsaved" aria-labelledby="leaving"><form method="dialog" class="stack"><h2 id="leaving">${text('unsaved')}</h2>
        <div class="line"><button class="go" id="stay" autofocus>${text('stay')}</button><button class="plain" id="leave-unsaved" @click=${this.leave}>${text('leave')}</button></div></form></dialog>
      <div aria-live="polite" role="status">${this.said?.tone === 'warn' ? nothing : this.renderTold()}</div>
      <div role="alert">${this.said?.tone === 'warn' ? this.renderTold() : nothing}</div>`;
  }

  renderMain() {
    const { session, place } = this;
    if (place.view === 'password') {
      return html`<office-password .desk=${this.desk} .token=${place.about}></office-password>`;
    }
    if (!session) {
      return html`<office-login .desk=${this.desk} .why=${this.ended} .login=${this.login}></office-login>`;
    }
    if (session.goneLive && !this.keepsTesting) {
      return html`<section class="card stack" id="gone-live"><h1>${text('goneLive')}</h1><p>${text('goneLiveMeans')}</p>
        <div class="line"><button class="go" id="to-live" @click=${this.logOut}>${text('toLive')}</button>
          <button class="plain" id="keep-testing" @click=${() => (this.keepsTesting = true)}>${text('keepTesting')}</button></div></section>`;
    }
    const readOnly = isReadOnly(session.role, this.event ? place.tab : this.view);
    return html`${this.renderRestore()}${readOnly ? html`<p class="notice" id="read-only">${text('readOnly')}</p>` : nothing}${this.renderView()}`;
  }

  renderSide(docked) {
    const { event } = this;
    const side = html`<div class="side"><div class="line ends">${renderBrand()}
        ${docked ? nothing : html`<button id="close-drawer" aria-label=${text('closeMenu')} autofocus @click=${() => this.drawer.close()}>✕</button>`}</div>
      <office-sidebar .desk=${this.desk} .event=${event} .page=${event ? this.place.tab : this.view}></office-sidebar>${this.renderPreferences()}</div>`;
    const closeIfDone = (click) => (click.target === this.drawer || click.composedPath().some(({ href }) => href)) && this.drawer.close();
    return docked ? html`<aside aria-label=${text('menu')}>${side}</aside>` : html`<dialog id="drawer" aria-label=${text('menu')} @click=${closeIfDone}>${side}</dialog>`;
  }

  renderPreferences() {
    return html`<div class="who"><language-choice></language-choice>
      <button aria-label=${text('lightOrDark')} title=${text('lightOrDark')} @click=${this.restyle}><span aria-hidden="true">◐</span></button>
      ${this.session?.account ? html`<a class="button" id="account" href="/admin#/account">${text('account')}</a>` : nothing}
      ${this.session ? html`<button id="log-out" @click=${this.logOut}>${text('logOut')}</button>` : nothing}</div>`;
  }

  renderHeader(navigates, docked) {
    const { session } = this;
    return html`<header>
      ${navigates && !docked ? html`<button id="open-drawer" aria-label=${text('menu')} aria-haspopup="dialog" @click=${() => this.drawer.showModal()}>${icon('menu')}</button>` : nothing}
      ${navigates ? html`<office-search .desk=${this.desk} .event=${this.event}></office-search>` : renderBrand()}
      ${session?.mode === 'test' ? html`<a class="mode" href=${session.role === 'owner' ? '/admin#/real' : nothing}>${text('trial')}</a>` : nothing}</header>`;
  }

  renderRestore() {
    const { role } = this.session;
    const { view } = this.place;
    return role === 'door' || view === 'house' ? nothing
      : html`<office-restore .desk=${this.desk} .open=${view === 'restore'} .owner=${role === 'owner'}></office-restore>
        ${role === 'owner' && view !== 'keys' ? html`<office-signing-keys .desk=${this.desk}></office-signing-keys>` : nothing}`;
  }

  renderView() {
    const { event, tab, about } = this.place;
    switch (this.view) {
      case 'shift':
        return html`<office-shift .desk=${this.desk}></office-shift>`;
      case 'new':
        return html`<office-new-event .desk=${this.desk} .way=${event} .chart=${event ? tab : ''}></office-new-event>`;
      case 'cluster':
        return html`<cluster-view .desk=${this.desk}></cluster-view>`;
      case 'payments':
        return html`<office-payments .desk=${this.desk}></office-payments>`;
      case 'refunds':
        return html`<office-refunds .desk=${this.desk}></office-refunds>`;
      case 'restore':
        return nothing;
      case 'staff':
        return html`<office-staff .desk=${this.desk}></office-staff>`;
      case 'account':
        return html`<office-account .desk=${this.desk}></office-account>`;
      case 'keys':
        return html`<office-keys .desk=${this.desk}></office-keys>`;
      case 'webhooks':
        return html`<office-webhooks .desk=${this.desk}></office-webhooks>`;
      case 'texts':
        return html`<office-texts .desk=${this.desk}></office-texts>`;
      case 'find':
        return html`<office-find .desk=${this.desk}></office-find>`;
      case 'books':
        return html`<office-books .desk=${this.desk}></office-books>`;
      case 'appearance':
        return html`<office-appearance .desk=${this.desk}></office-appearance>`;
      case 'profile':
        return html`<setup-profile .desk=${this.desk}></setup-profile>`;
      case 'connections':
        return html`<setup-connections .desk=${this.desk}></setup-connections>`;
      case 'cards':
        return html`<setup-card-test .desk=${this.desk}><slot name="card" slot="card"></slot></setup-card-test>`;
      case 'real':
        return html`<setup-real .desk=${this.desk} ?now=${event === 'now'}></setup-real>`;
      case 'house':
        // Only who draws loads what one draws with.
        DRAWING_TABLE.need();
        return html`${keyed(event, html`<drawing-table .desk=${this.desk} .chart=${event} .event=${tab}></drawing-table>`)}`;
      case 'event':
        // Another event begins anew: nothing chosen, written or asked of one may reach the other.
        return html`${keyed(event, html`<office-event .desk=${this.desk} .event=${event} .tab=${tab} .about=${about}></office-event>`)}`;
      default:
        return html`<office-events .desk=${this.desk}></office-events>`;
    }
  }

  renderTold() {
    const { said } = this;
    return said ? html`<div class="told ${said.tone}"><span>${said.words}</span>
      ${said.undo ? html`<button class="small plain" id="undo" @click=${this.undo}>${text('undo')}</button>` : nothing}</div>` : nothing;
  }
}

function renderBrand() {
  return html`<a class="brand" href="/admin#/"><svg viewBox="0 0 32 32" aria-hidden="true"><rect width="32" height="32" rx="8" fill="var(--accent)"/>
    <path d="M9 8v9h14V8M9 17v7M23 17v7M9 20h14" fill="none" stroke="var(--accent-text)" stroke-width="2.6" stroke-linecap="round"/></svg>${text('title')}</a>`;
}

/** Maps and plots are pictures, wherever they are: they have to be drawn in the new colours. */
function restyleWithin(root) {
  for (const part of root.querySelectorAll('*')) {
    part.restyle?.();
    if (part.shadowRoot) {
      restyleWithin(part.shadowRoot);
    }
  }
}

/** The node remembers the language. Links within the box office do not name it, and would load the page again. */
function forgetLanguageInLink() {
  if (new URLSearchParams(location.search).has('lang')) {
    history.replaceState(null, '', location.pathname + location.hash);
  }
}

customElements.define('box-office', BoxOffice);
