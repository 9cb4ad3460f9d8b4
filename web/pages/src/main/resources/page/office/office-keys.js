import { css, html, nothing } from 'lit';
import { WishOnce } from './office-desk.js';
import { OfficePart, pill } from './office-part.js';
import './office-signing-keys.js';
import { office } from './office-style.js';
import { when } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

const EVERY_MILLIS = 10_000;
/** What secret keys can be for besides everything. */
const ROLES = ['box-office', 'door', 'reader'];
const NAME = '[a-z0-9][a-z0-9\\-]{0,31}';

/** All keys of the workspace: one is added, one is revoked, or one takes another's place, in this order. */
export class OfficeKeys extends OfficePart {
  static properties = {
    keys: { state: true },
    replaced: { state: true },
    added: { state: true },
    leaving: { state: true },
  };

  static styles = [office, css`
    h1:focus { outline: none; }
    h3 { margin: 0; font-size: 15px; font-weight: 640; }
    ul { margin: 0; padding: 0 0 0 20px; display: grid; gap: 4px; }
    .keys { list-style: none; padding: 0; gap: 0; }
    .keys li { padding: 12px 0; border-bottom: 1px solid var(--line); }
    .keys li:first-child { padding-top: 0; }
    .keys li:last-child { padding-bottom: 0; border-bottom: 0; }
    b { overflow-wrap: anywhere; }
    textarea { height: auto; field-sizing: content; padding: 10px 12px; resize: none; font: 14px/1.5 ui-monospace, monospace; overflow-wrap: anywhere; }
    .steps { list-style: none; margin: 0; padding: 0; display: grid; gap: 20px; }
    .steps > li { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; }
    .steps > li > :not(.step) { margin-left: 40px; }
    @media (max-width: 640px) { .steps > li > :not(.step) { margin-left: 0; } }
  `];

  constructor() {
    super();
    this.keys = null;
    /** The key whose place a new one takes, the new one with its text, and the one that is to be revoked. */
    this.replaced = null;
    this.added = null;
    this.leaving = null;
    this.adding = new WishOnce();
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  load() {
    return this.latest(() => this.desk.get('/v1/keys'), ({ items }) => (this.keys = items));
  }

  async focusOn(selector) {
    await this.updateComplete;
    this.renderRoot.querySelector(selector)?.focus();
  }

  replace(key) {
    this.replaced = key;
    return this.focusOn('#name');
  }

  /** Nothing is being replaced, and no new key is shown any more. */
  end() {
    this.replaced = null;
    this.added = null;
    return this.focusOn('h1');
  }

  async add(event) {
    event.preventDefault();
    const field = (id) => this.renderRoot.querySelector(`#${id}`).value;
    const [kind, role] = this.replaced ? [this.replaced.kind, this.replaced.role] : field('kind').split(' ');
    const wish = { name: field('name').trim(), kind, ...(role ? { role } : {}) };
    const added = await this.attempt(() => this.adding.ask(wish, (key) => this.desk.post('/v1/keys', wish, key)));
    if (added) {
      this.added = added;
      this.load();
    }
    await this.focusOn(added ? '#new-key' : '#name');
  }

  async consider(key) {
    this.leaving = key;
    await this.updateComplete;
    this.renderRoot.querySelector('dialog').showModal();
  }

  keep() {
    this.renderRoot.querySelector('dialog').close();
  }

  async revoke() {
    const { name, current } = this.leaving;
    this.keep();
    const revoked = await this.attempt(() => this.desk.delete(`/v1/keys/${encodeURIComponent(name)}`).then(() => true, goneAlready));
    if (revoked && current) {
      this.desk.end(text('keys.ownRevoked', { name }));
    } else if (revoked) {
      this.replaced = this.replaced?.name === name ? null : this.replaced;
      this.say(text('keys.revoked', { name }));
      this.load();
      await this.focusOn('h1');
    }
  }

  render() {
    return html`<div class="stack"><div><h1 tabindex="-1">${text('keys.title')}</h1>
        <p class="hint">${text('keys.hint')}</p></div>
      <section class="card" aria-label=${text('keys.title')}>${this.keys === null ? html`<p class="hint">${text('moment')}</p>`
        : html`<ul class="keys">${this.keys.map((key) => this.renderKey(key))}</ul>`}</section>
      ${this.replaced ? this.renderReplacing() : html`<section class="card stack">
        ${this.added ? html`<h2>${text('keys.new')}</h2>${this.renderAdded()}`
          : html`<h2>${text('keys.add')}</h2>${this.renderForm()}`}</section>`}
      <office-signing-keys open .desk=${this.desk}></office-signing-keys>
      <dialog aria-labelledby="revoking">${this.leaving ? this.renderRevoking(this.leaving) : nothing}</dialog></div>`;
  }

  renderKey(key) {
    const { name, kind, added, current, role } = key;
    const only = role === 'owner' && this.keys.filter((one) => one.role === 'owner').length === 1;
    const since = added ? text(`keys.since.${kind}`, { time: when(added) }) : text(`keys.sinceStart.${kind}`);
    return html`<li class="line" id="key-${name}"><div class="grow"><div class="line"><b>${name}</b>
          ${current ? pill({ word: text('keys.inUse'), sign: '●', tone: 'good' }) : nothing}</div>
        ${ROLES.includes(role) ? html`<p>${text(`keys.role.${role}`)}</p>` : nothing}
        <p class="hint">${only ? text('keys.only', { since }) : since}</p></div>
      <div class="line"><button class="plain small" aria-label=${text('keys.replaceNamed', { name })} ?disabled=${this.busy || this.added !== null} @click=${() => this.replace(key)}>${text('keys.replace')}</button>
      ${only ? nothing : html`<button class="plain small" aria-label=${text('keys.revokeNamed', { name })} ?disabled=${this.busy} @click=${() => this.consider(key)}>${text('keys.revoke')}</button>`}</div></li>`;
  }

  renderForm() {
    const { replaced } = this;
    return html`<form class="stack" @submit=${this.add}><div class="fields">
        <label>${text('keys.name')} <small>${text('keys.nameHint')}</small><input id="name" required maxlength="32" pattern=${NAME} title=${text('keys.nameForm')}
          autocomplete="off" autocapitalize="none" spellcheck="false" .value=${replaced ? nameAfter(replaced.name, this.keys) : ''}></label>
        ${replaced ? nothing : html`<label>${text('keys.kind')} <select id="kind"><option value="secret owner">${text('keys.secret')}</option>
          ${ROLES.map((role) => html`<option value="secret ${role}">${text(`keys.role.${role}`)}</option>`)}
          <option value="public">${text('keys.public')}</option></select></label>`}</div>
      <div><button class="go" id="add" ?disabled=${this.busy}>${text('keys.addIt')}</button></div></form>`;
  }

  renderAdded() {
    const { name, key } = this.added;
    return html`<label>${name} <textarea id="new-key" readonly rows="2" autocomplete="off" spellcheck="false" aria-describedby="once" .value=${key}></textarea></label>
      <p class="notice" id="once">${text('keys.once')}</p>
      <div class="line"><button class="go" id="copy" @click=${() => this.copyField('#new-key')}>${text('copy')}</button>
        ${this.replaced ? nothing : html`<button class="plain" id="done" @click=${this.end}>${text('keys.haveIt')}</button>`}</div>`;
  }

  renderReplacing() {
    const { replaced, added } = this;
    const secret = replaced.kind === 'secret';
    const step = (number, title, done) => html`<div class="step ${done ? 'done' : ''}"><i aria-hidden="true">${done ? '✓' : number}</i><h3>${title}</h3></div>`;
    return html`<section class="card stack" id="replacing" aria-labelledby="replaces">
      <div class="line ends"><h2 id="replaces">${text('keys.replaceNamed', { name: replaced.name })}</h2><button class="plain small" id="leave" ?disabled=${this.busy} @click=${this.end}>${text('keys.leave')}</button></div>
      <ol class="steps">
        <li>${step(1, text('keys.addNew'), added)} ${added ? nothing : this.renderForm()}</li>
        <li>${step(2, text(secret ? 'keys.toShop' : 'keys.toPages'))}
          ${added ? this.renderAdded() : nothing}
          <p class="hint">${text('keys.bothValid')}</p></li>
        <li>${step(3, text('keys.revokeNamed', { name: replaced.name }))}
          <p class="hint">${text(secret ? 'keys.onceShopWorks' : 'keys.oncePagesWork')}</p>
          ${added ? html`<div><button class="stop" id="revoke-old" ?disabled=${this.busy} @click=${() => this.consider(replaced)}>${text('keys.revokeOld', { name: replaced.name })}</button></div>` : nothing}</li>
      </ol></section>`;
  }

  renderRevoking({ name, kind, current }) {
    return html`<div class="stack"><h2 id="revoking">${text('keys.revoking', { name })}</h2>
      ${kind === 'secret' ? html`<p>${text('keys.ends')}</p>
        <ul><li>${text('keys.endsRequests')}</li><li>${text('keys.endsSessions')}</li><li>${text('keys.endsSignatures')}</li></ul>`
        : html`<p>${text('keys.endsPages')}</p>`}
      <p>${text('keys.forGood')}</p>
      ${current ? html`<p class="notice warn" id="own">${text('keys.own')}</p>` : nothing}
      <div class="line"><button class="stop" id="revoke" @click=${this.revoke}>${text('keys.revokeIt')}</button>
        <button class="plain" autofocus @click=${this.keep}>${text('keys.keepIt')}</button></div></div>`;
  }
}

/** Somebody else has revoked the key, or it was done when nobody answered. */
function goneAlready(error) {
  if (error.code !== 'KEY_NAME_UNKNOWN') {
    throw error;
  }
  return true;
}

/** A free name for the key that takes another's place: shop, shop-2, shop-3. */
function nameAfter(name, keys) {
  const [, base, last = '1'] = /^(.+?)(?:-(\d{1,3}))?$/.exec(name);
  let next = Number(last) + 1;
  const named = () => `${base.slice(0, 27)}-${next}`;
  while (keys.some((key) => key.name === named())) {
    next += 1;
  }
  return named();
}

customElements.define('office-keys', OfficeKeys);
