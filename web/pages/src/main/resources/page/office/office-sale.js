import { css, html, nothing } from 'lit';
import './draw-warning.js';
import './office-room-hint.js';
import './office-warm-up.js';
import './sale-warning.js';
import { renderLacks } from './event-path.js';
import { eventPath } from './office-desk.js';
import { OfficePart, pill } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { isZone, ownZone, toInstant, toLocal, zoneOf, zones } from './office-time.js';
import { lasting, saleWords, stateOf, when } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

const NEW_WINDOW = { channel: '', code: '', begins: '', ends: '' };

/** When an event goes on sale, and to whom before. */
export class OfficeSale extends OfficePart {
  static properties = {
    event: {},
    evening: {},
    lacks: { attribute: false },
    sale: { attribute: false },
    show: { attribute: false },
    zone: { state: true },
    opens: { state: true },
    windows: { state: true },
    edited: { state: true },
    notes: { state: true },
  };

  static styles = [office, css`
    .window { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(190px, 100%), 1fr)); gap: 12px; align-items: end; padding: 16px;
      border-radius: 12px; background: color-mix(in srgb, var(--raised) 60%, transparent); }
    fieldset { border: 0; margin: 0; padding: 0; min-width: 0; }
    legend { padding: 0 0 8px; font-weight: 640; }
    .now { display: flex; flex-wrap: wrap; gap: 8px 16px; align-items: center; }
  `];

  constructor() {
    super();
    this.sale = null;
    this.show = null;
    this.zone = ownZone();
    this.opens = '';
    this.windows = [];
    this.edited = false;
    this.notes = [];
  }

  /** Takes over what is announced, as long as nobody is writing. */
  willUpdate(changed) {
    const before = changed.get('sale');
    const news = changed.has('sale') && this.sale && !this.edited
      && JSON.stringify(announced(before)) !== JSON.stringify(announced(this.sale));
    if (news) {
      this.zone = zoneOf(this.sale, this.show);
      this.opens = toLocal(this.sale.onSaleAt, this.zone);
      this.windows = this.sale.presales.map(({ channel, from, until }) =>
        ({ channel, code: '', begins: toLocal(from, this.zone), ends: toLocal(until, this.zone) }));
    }
  }

  edit(change) {
    this.edited = true;
    Object.assign(this, change);
  }

  editWindow(at, change) {
    this.edit({ windows: this.windows.map((one, index) => (index === at ? { ...one, ...change } : one)) });
  }

  async announce(event) {
    event.preventDefault();
    if (!isZone(this.zone)) {
      this.say(text('sale.noZone', { zone: this.zone }), 'warn');
      return;
    }
    if (this.sale.state === 'draft' && !await this.isWanted()) {
      return;
    }
    if (!await this.suitsDraw(this.opens ? Date.parse(toInstant(this.opens, this.zone)) - Date.now() : Infinity)) {
      return;
    }
    await this.attempt(async () => {
      const sale = await this.desk.put(eventPath(this.event, 'sale', 'schedule'), {
        onSaleAt: toInstant(this.opens, this.zone),
        timeZone: this.zone,
        presales: this.windows.map(({ channel, code, begins, ends }) => ({
          channel: channel.trim(),
          ...(code.trim() ? { code: code.trim() } : {}),
          from: toInstant(begins, this.zone),
          until: toInstant(ends, this.zone),
        })),
      });
      this.edited = false;
      this.take(sale);
      this.say(sale.onSaleAt ? text('sale.announced', { time: when(sale.onSaleAt, this.zone), zone: this.zone }) : text('sale.noTime'));
    });
  }

  turn(state, said) {
    return this.attempt(async () => {
      this.take(await this.desk.put(eventPath(this.event, 'sale', 'state'), { state }));
      if (state === 'on-sale' && !this.edited) {
        location.hash = eventPlace(this.event, 'live');
      }
      this.say(said);
    });
  }

  take(sale) {
    this.notes = sale.notes ?? [];
    this.tell('changed', { sale });
  }

  /** Whether it is to go on sale with what it lacks. */
  isWanted() {
    return this.renderRoot.querySelector('sale-warning').allows(this.lacks, this.evening);
  }

  /** Whether it is to open then, with what that does to a waiting room's draw. */
  suitsDraw(opensInMillis) {
    return this.sale.opened || this.renderRoot.querySelector('draw-warning').allows(opensInMillis);
  }

  async open() {
    if (await this.isWanted() && await this.suitsDraw(0)) {
      await this.turn('on-sale', text('sale.opened'));
    }
  }

  render() {
    const { sale } = this;
    if (!sale) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    const state = saleWords(stateOf(sale));
    return html`<div class="stack">
      <section class="card stack tight"><div class="now"><h2>${text('sale.now')}</h2> ${pill(state)}
          ${sale.opensInMillis ? html`<span>${text('sale.opensIn', { time: lasting(sale.opensInMillis) })}</span>` : nothing}</div>
        <p class="hint">${state.says}</p>
        ${this.renderRunning()}
        ${sale.state === 'scheduled' ? html`<office-warm-up .desk=${this.desk} .event=${this.event}></office-warm-up>` : nothing}
        ${sale.state === 'scheduled' ? html`<office-room-hint .desk=${this.desk} .event=${this.event}></office-room-hint>` : nothing}
        ${this.notes.map((note) => html`<p class="notice warn">${note}</p>`)}
        ${this.lacks.length > 0 ? html`<div class="notice warn" id="lacks">${renderLacks(this.lacks, this.event)}</div>` : nothing}
        <div class="line">
          ${['draft', 'scheduled'].includes(sale.state) ? html`<button class="go" id="open" ?disabled=${this.busy}
            @click=${this.open}>${text('sale.openNow')}</button>` : nothing}
          ${sale.state === 'scheduled' ? html`<button class="plain" id="withdraw" ?disabled=${this.busy}
            @click=${() => this.turn('draft', text('sale.withdrawn'))}>${text('sale.withdraw')}</button>` : nothing}
        </div></section>
      ${sale.state === 'closed' ? nothing : this.renderSchedule()}
      <sale-warning .event=${this.event}></sale-warning>
      <draw-warning .desk=${this.desk} .event=${this.event}></draw-warning>
    </div>`;
  }

  renderRunning() {
    const { presales } = this.sale;
    return presales.length === 0 ? nothing : html`<ul>${presales.map((presale) => html`<li>${presaleWords(presale)}</li>`)}</ul>`;
  }

  renderSchedule() {
    const { windows } = this;
    const draft = this.sale.state === 'draft';
    return html`<form class="card stack work" @submit=${this.announce}>
      <h2>${text('sale.announcement')}</h2>
      <div class="fields">
        <label>${text('sale.opensAt')} <small>${text('sale.opensAtHint')}</small>
          <input id="opens" type="datetime-local" .value=${this.opens} ?disabled=${this.sale.opened}
            @input=${(event) => this.edit({ opens: event.target.value })}></label>
        <label>${text('sale.zone')} <small>${text('sale.zoneHint')}</small>
          <input id="zone" list="zones" required autocomplete="off" spellcheck="false" .value=${this.zone}
            @input=${(event) => this.edit({ zone: event.target.value })}>
          <datalist id="zones">${zones().map((zone) => html`<option value=${zone}></option>`)}</datalist></label>
      </div>
      ${this.opens && isZone(this.zone) ? html`<p class="hint">${text('sale.inUtc', { time: when(toInstant(this.opens, this.zone), 'UTC') })}</p>` : nothing}
      ${windows.map((window, at) => this.renderWindow(window, at))}
      ${windows.length > 0 && this.sale.presales.length > 0 ? html`<p class="hint">${text('sale.codesHint')}</p>` : nothing}
      <div class="line"><button class="go" id="announce" ?disabled=${this.busy}>${draft ? text('sale.announce') : text('save')}</button>
        <button type="button" class="plain" id="add-window" @click=${() => this.edit({ windows: [...windows, { ...NEW_WINDOW }] })}>${text('sale.addPresale')}</button></div>
    </form>`;
  }

  renderWindow({ channel, code, begins, ends }, at) {
    const change = (name) => (event) => this.editWindow(at, { [name]: event.target.value });
    const number = at + 1;
    const hasCode = this.sale.presales.some((presale) => presale.channel === channel.trim());
    return html`<fieldset class="window"><legend class="unseen">${text('sale.presaleNumber', { number })}</legend>
      <label>${text('sale.code', { number })} <small>${text('sale.codeHint')}</small>
        <input ?required=${!hasCode} placeholder=${hasCode ? text('sale.codeStays') : ''} minlength="4" maxlength="64" autocomplete="off" spellcheck="false"
          .value=${code} @input=${change('code')}></label>
      <label>${text('sale.channel')} <small>${text('sale.channelHint')}</small><input maxlength="64" autocomplete="off" .value=${channel} @input=${change('channel')}></label>
      <label>${text('sale.from')} <input type="datetime-local" required .value=${begins} @input=${change('begins')}></label>
      <label>${text('sale.until')} <input type="datetime-local" required .value=${ends} @input=${change('ends')}></label>
      <button type="button" class="plain" aria-label=${text('sale.removePresale', { number })}
        @click=${() => this.edit({ windows: this.windows.filter((_, index) => index !== at) })}>${text('sale.remove')}</button></fieldset>`;
  }
}

/** Where a presale stands, in a sentence. */
function presaleWords({ channel, running, startsInMillis, endsInMillis }) {
  const presale = channel ? text('sale.presaleOf', { channel }) : text('sale.presale');
  if (running) {
    return text('sale.presaleRuns', { presale, time: lasting(endsInMillis) });
  }
  return startsInMillis > 0 ? text('sale.presaleBegins', { presale, time: lasting(startsInMillis) }) : text('sale.presaleOver', { presale });
}

/** What somebody can change of a sale; the rest moves with time. */
function announced(sale) {
  return sale && [sale.onSaleAt, sale.timeZone, sale.presales.map(({ channel, from, until }) => [channel, from, until])];
}

customElements.define('office-sale', OfficeSale);
