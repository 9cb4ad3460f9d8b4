// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('office');
const SITES = '/v1/embed-sites';

/** @param {string} value */
function escape(value) {
  return value.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** The node cannot encode every international domain as browsers do. @param {string} typed */
function toAscii(typed) {
  try {
    return /[^ -~]/.test(typed) ? new URL(typed.includes('://') ? typed : `https://${typed}`).href : typed;
  } catch {
    return typed;
  }
}

/** The allowed websites, and the snippet for them with its preview. */
export class OfficeEmbed extends OfficePart {
  static properties = {
    event: {},
    listed: { type: Boolean },
    sites: { state: true },
    invalid: { state: true },
    content: { state: true },
    theme: { state: true },
    code: { state: true },
  };

  static styles = [office, css`
    .layout { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(400px, 100%), 1fr)); gap: 16px 24px; align-items: start; }
    ul { margin: 0; padding: 0; list-style: none; }
    li { overflow-wrap: anywhere; }
    textarea.code { height: auto; padding: 10px 12px; field-sizing: content; resize: none; }
  `];

  constructor() {
    super();
    this.event = '';
    this.listed = false;
    /** Null until they are loaded. @type {string[] | null} */
    this.sites = null;
    this.invalid = false;
    this.content = 'event';
    this.theme = 'light';
    this.code = '';
    /** The event's page at the address that buyers use. */
    this.url = '';
    /** Empty if the event has no other dates. */
    this.run = '';
  }

  connectedCallback() {
    super.connectedCallback();
    if (!customElements.get('seatkeeper-shop')) {
      document.head.append(Object.assign(document.createElement('script'), { src: '/embed.js' }));
    }
    const paths = [SITES, eventPath(this.event, 'link'), eventPath(this.event, 'run')];
    this.latest(() => Promise.all(paths.map((path) => this.desk.get(path))),
      (/** @type {[{sites: string[]}, {url: string}, {key: string, dates: object[]}]} */ [{ sites }, { url }, run]) =>
        Object.assign(this, { sites, url, run: run.dates.length > 1 ? run.key : '' }));
  }

  /** Rereads the list, which a colleague may have changed. @param {(sites: string[]) => string[]} change */
  async changeSites(change) {
    const { sites } = await this.desk.get(SITES);
    this.sites = (await this.desk.put(SITES, { sites: change(sites) })).sites;
  }

  /** @param {Event} submit */
  addSite(submit) {
    submit.preventDefault();
    const input = /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#site'));
    this.invalid = false;
    return this.attempt(() => this.changeSites((sites) => [...sites, toAscii(input.value.trim())]).then(() => {
      input.form?.reset();
      this.say(text('embed.added'));
    }, (error) => {
      this.invalid = error.problem?.pointer?.startsWith('/sites/') === true;
      if (!this.invalid) {
        throw error;
      }
    }));
  }

  /** @param {string} site */
  removeSite(site) {
    return this.attempt(async () => {
      await this.changeSites((sites) => sites.filter((other) => other !== site));
      this.say(text('embed.removed'), 'good', () => this.changeSites((sites) => [...sites, site]));
    });
  }

  /** The element's attributes; empty for a default. */
  get options() {
    const { content, theme } = this;
    return { event: content === 'event' ? this.event : '', run: content === 'run' ? this.run : '', theme: theme === 'light' ? '' : theme, code: this.code.trim() };
  }

  get snippet() {
    const { options } = this;
    const link = new URL(options.event ? this.url : '/', this.url);
    if (options.event && options.code) {
      link.searchParams.set('code', options.code);
    }
    const attributes = Object.entries(options).map(([name, value]) => value && ` ${name}="${escape(value)}"`).join('');
    return [`<script async src="${link.origin}/embed.js"></script>`, `<seatkeeper-shop${attributes}>`,
      `  <a href="${escape(link.href)}">${escape(text('embed.linkText'))}</a>`, '</seatkeeper-shop>'].join('\n');
  }

  render() {
    const { event, run, theme, code } = this.options;
    return this.sites ? html`<div class="layout"><div class="stack">${this.renderSites(this.sites)}${this.renderSnippet()}</div>
      <section class="stack tight"><h2 class="kicker">${text('embed.preview')}</h2>
        <seatkeeper-shop event=${event} run=${run} theme=${theme} code=${code}></seatkeeper-shop></section></div>` : nothing;
  }

  /** @param {string[]} sites */
  renderSites(sites) {
    const owner = this.desk.session.role === 'owner';
    return html`<section class="card stack"><div><h2>${text('embed.sites')}</h2><p class="hint">${text('embed.sitesHint')}</p></div>
      ${sites.length === 0 ? html`<p class="notice" id="no-sites">${text('embed.noSites')}</p>` : html`<ul class="stack tight" id="sites">${sites.map((site, at) => html`
        <li class="line"><b class="grow" id="site-${at}">${site.replace('https://', '')}</b>
          <button class="plain small" aria-describedby="site-${at}" ?hidden=${!owner} ?disabled=${this.busy} @click=${() => this.removeSite(site)}>${text('embed.remove')}</button></li>`)}</ul>`}
      ${owner ? html`<form class="line" @submit=${this.addSite}><label class="grow">${text('embed.site')}
          <input id="site" required inputmode="url" placeholder="example.org" autocapitalize="off" spellcheck="false" aria-invalid=${this.invalid}></label>
        <button class="plain low" id="add-site" ?disabled=${this.busy}>${text('embed.add')}</button></form>` : html`<p class="hint">${text('embed.ownerOnly')}</p>`}
      ${this.invalid ? html`<p class="notice warn" role="alert">${text('embed.invalid')}</p>` : nothing}</section>`;
  }

  renderSnippet() {
    const set = (/** @type {{target: HTMLInputElement}} */ { target }) => Object.assign(this, { [target.id]: target.value });
    const contents = this.run ? ['event', 'run', 'all'] : ['event', 'all'];
    return html`<section class="card stack"><div><h2 id="snippet-title">${text('embed.snippet')}</h2><p class="hint">${text('embed.snippetHint')}</p></div>
      <div class="fields">
        <label>${text('embed.show')}<select id="content" @change=${set}>${contents.map((name) => html`<option value=${name}>${text(`embed.content.${name}`)}</option>`)}</select></label>
        <label>${text('embed.background')}<select id="theme" @change=${set}>
          ${['light', 'dark', 'auto'].map((name) => html`<option value=${name}>${text(`embed.theme.${name}`)}</option>`)}</select></label></div>
      <label>${text('embed.code')}<input id="code" autocomplete="off" spellcheck="false" @change=${set}><small>${text('embed.codeHint')}</small></label>
      ${this.content === 'event' || this.listed ? nothing : html`<p class="notice warn">${text('embed.unlisted')}</p>`}
      <textarea class="code" id="snippet" rows="6" readonly aria-labelledby="snippet-title" .value=${this.snippet}></textarea>
      <div><button class="go" id="copy-snippet" @click=${() => this.copyField('#snippet')}>${text('embed.copy')}</button></div></section>`;
  }
}

customElements.define('office-embed', OfficeEmbed);
