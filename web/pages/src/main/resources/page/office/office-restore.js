// @ts-check
import { css, html, nothing } from 'lit';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { money, number, when } from './office-words.js';
import { text } from './setup-words.js';

const PATH = '/v1/restore';
const SHOWN = 200;
/** Applying a whole on-sale takes longer than other requests. */
const PATIENCE_MILLIS = 300_000;

/** @typedef {{quarantined: boolean, pending: number, restorePoint?: string, backupEnd?: string}} Status */
/** @typedef {{event: string, order: string, change: string, taken: string[], returned: string[], total?: number, currency?: string, digits?: number}} Sale */
/** @typedef {{event: string, order: string, reason: string}} Conflict */
/** @typedef {{startsAt?: string, doorsAt?: string, endsAt?: string, timeZone?: string, place?: {name: string, street?: string, town?: string}}} Details */
/** @typedef {{label: string, restored: number, later: number}} Capacity */
/** @typedef {{event: string, change: string, restored?: Details, later?: Details, capacities?: Capacity[]}} EventChange */
/** @typedef {{event: string, change: string, reason: string}} EventConflict */
/** @typedef {{items: Sale[], eventChanges?: EventChange[]}} Pending */
/** @typedef {{question: string, button: string, action: () => Promise<void>}} Confirmation */

/**
 * @param {string} change date or venue
 * @param {Details} details
 * @param {Details} other those with which they are compared
 */
function describe(change, { startsAt, doorsAt, endsAt, timeZone, place }, other) {
  // The doors and the end move with the start, so they are news only if it has stayed.
  const sameStart = startsAt === other.startsAt;
  const facts = change === 'date' ? [
    when(startsAt, timeZone),
    sameStart && doorsAt && doorsAt !== other.doorsAt && text('restore.doors', { time: when(doorsAt, timeZone) }),
    sameStart && endsAt && endsAt !== other.endsAt && text('restore.ends', { time: when(endsAt, timeZone) }),
  ] : [place?.name, place?.street, place?.town];
  return facts.filter(Boolean).join(', ') || '–';
}

/** After a restore: a notice on every page, and on its own page the later changes and the promotion. */
export class OfficeRestore extends OfficePart {
  static properties = {
    open: { type: Boolean },
    owner: { type: Boolean },
    status: { state: true },
    sales: { state: true },
    conflicts: { state: true },
    eventChanges: { state: true },
    eventConflicts: { state: true },
    confirmation: { state: true },
  };

  static styles = [office, css`
    :host { display: contents; }
    #restore-notice { margin-bottom: 18px; }
    #restore { max-width: 920px; }
    ul { list-style: none; margin: 0; padding: 0; }
    li { padding: 10px 0; border-top: 1px solid var(--line); }
    li p { margin: 0; overflow-wrap: anywhere; }
    li .grow { flex-basis: 260px; }
  `];

  constructor() {
    super();
    this.open = false;
    this.owner = false;
    /** @type {Status | null} */
    this.status = null;
    /** @type {Sale[]} */
    this.sales = [];
    /** @type {Conflict[]} */
    this.conflicts = [];
    /** @type {EventChange[]} */
    this.eventChanges = [];
    /** @type {EventConflict[]} */
    this.eventConflicts = [];
    /** @type {Confirmation | null} */
    this.confirmation = null;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('open') && (this.open || !this.status)) {
      this.load();
    }
  }

  /** Only the page itself reports a failure: other pages have their own errors to show. */
  async load() {
    const ask = () => Promise.all([this.desk.get(PATH), this.open ? this.desk.get(`${PATH}/later-sales?limit=${SHOWN}`) : { items: [] }])
      .then((both) => this.desk.names.learnOf([...both[1].items, ...both[1].eventChanges ?? []]).then(() => both));
    await this.latest(ask, (/** @type {[Status, Pending]} */ [status, { items, eventChanges }]) => {
      this.status = status;
      this.sales = items;
      this.eventChanges = eventChanges ?? [];
    });
  }

  /** @param {Error & {status?: number}} error */
  refused(error) {
    if (this.open || error.status === undefined) {
      super.refused(error);
    }
  }

  /**
   * @param {'apply' | 'discard'} decision
   * @param {{event?: string, orders?: string[], changes?: string[]}} [chosen] none for all
   */
  async decide(decision, chosen) {
    await this.attempt(async () => {
      const body = { decision, ...chosen };
      const { decided, conflicts, eventConflicts = [] } = await this.desk.ask('POST', `${PATH}/reconciliations`, body, undefined, { patienceMillis: PATIENCE_MILLIS });
      this.conflicts = conflicts;
      this.eventConflicts = eventConflicts;
      const blocked = conflicts.length + eventConflicts.length > 0;
      const done = chosen?.changes ? 'restore.event.done' : `restore.done.${decision}`;
      this.say(text(blocked ? 'restore.conflicts' : done, { done: number(decided) }), blocked ? 'warn' : 'good');
      await this.load();
    });
  }

  async promote() {
    await this.attempt(async () => {
      this.status = await this.desk.post(`${PATH}/promotion`, {});
      this.say(text('restore.promoted'));
    });
  }

  /** @param {Confirmation} confirmation */
  async confirm(confirmation) {
    this.confirmation = confirmation;
    await this.updateComplete;
    this.renderRoot.querySelector('dialog')?.showModal();
  }

  render() {
    const { status } = this;
    if (!status) {
      return nothing;
    }
    if (this.open) {
      return this.renderPage(status);
    }
    return status.quarantined || status.pending > 0 ? html`<div class="notice warn" id="restore-notice" role="status">
      ${status.quarantined ? html`<strong>${text('restore.quarantined')}</strong>` : nothing}
      <span>${status.pending > 0 ? text('restore.pending', { pending: number(status.pending) }) : nothing}
        <a href="/admin#/restore">${text('restore.review')}</a></span></div>` : nothing;
  }

  /** @param {Status} status */
  renderPage({ quarantined, pending, restorePoint, backupEnd }) {
    const promote = () => this.confirm({ question: text('restore.promoteAsk'), button: text('restore.promote'), action: () => this.promote() });
    return html`<div class="stack" id="restore"><h1>${text('restore.title')}</h1>
      <p>${restorePoint ? text('restore.point', { point: when(restorePoint), end: when(backupEnd) }) : text('restore.never')}</p>
      ${this.eventChanges.length > 0 ? html`<section class="card stack" id="event-changes"><h2>${text('restore.events')}</h2>
        <p class="hint">${text('restore.eventsHint')}</p><ul>${this.eventChanges.map((each) => this.renderEventChange(each))}</ul></section>` : nothing}
      ${restorePoint ? this.renderSales(Math.max(0, pending - this.eventChanges.length)) : nothing}
      ${quarantined ? html`<section class="card stack"><h2>${text('restore.quarantine')}</h2>
        <p>${text('restore.quarantined')} ${text('restore.promoteHint')}</p>
        ${this.owner ? html`<div><button class=${pending > 0 ? 'plain' : 'go'} id="promote" ?disabled=${this.busy} @click=${promote}>${text('restore.promote')}</button></div>` : nothing}
      </section>` : nothing}
      ${this.renderConfirmation()}</div>`;
  }

  /** @param {number} pending */
  renderSales(pending) {
    const applyAll = () => (this.eventChanges.length === 0 ? this.decide('apply')
      : this.confirm({ question: text('restore.applyAllAsk'), button: text('restore.applyAll'), action: () => this.decide('apply') }));
    return html`<section class="card stack"><div class="line ends"><h2>${text('restore.sales')}</h2>
        ${pending > 0 && this.owner ? html`<button class="go" id="apply-all" ?disabled=${this.busy} @click=${applyAll}>${text('restore.applyAll')}</button>` : nothing}</div>
      ${pending === 0 ? html`<p>${text('restore.none')}</p>` : html`<p class="hint">${text('restore.hint')}
          ${pending > this.sales.length ? text('restore.more', { shown: number(this.sales.length), total: number(pending) }) : ''}</p>
        <ul>${this.sales.map((sale) => this.renderSale(sale))}</ul>`}</section>`;
  }

  /** @param {Sale} sale */
  renderSale(sale) {
    const { event, order, change, taken, returned, total, currency, digits } = sale;
    const conflict = this.conflicts.find((each) => each.event === event && each.order === order);
    const seats = [...taken.map((label) => `+ ${label}`), ...returned.map((label) => `− ${label}`)].join(', ');
    const chosen = { event, orders: [order] };
    const discard = () => this.confirm({ question: text('restore.discardAsk', { order }), button: text('restore.discard'), action: () => this.decide('discard', chosen) });
    return html`<li class="line"><div class="grow">
        <p><strong>${text(`restore.change.${change}`)}</strong> <code>${order}</code>${total === undefined ? '' : ` · ${money(total, currency ?? '', digits ?? 0)}`}</p>
        <p class="hint">${this.desk.names.of(event)}${seats ? ` · ${seats}` : ''}</p>
        ${conflict ? html`<p class="notice warn" lang="en">${conflict.reason}</p>` : nothing}</div>
      ${this.owner ? html`<button class="plain apply" ?disabled=${this.busy} @click=${() => this.decide('apply', chosen)}>${text('restore.apply')}</button>
        <button class="plain discard" ?disabled=${this.busy} @click=${discard}>${text('restore.discard')}</button>` : nothing}</li>`;
  }

  /** @param {EventChange} pending */
  renderEventChange({ event, change, restored, later, capacities = [] }) {
    const conflict = this.eventConflicts.find((each) => each.event === event && each.change === change);
    const names = { change: text(`restore.event.${change}`), event: this.desk.names.of(event) };
    const ask = (/** @type {'apply' | 'discard'} */ decision) => () => this.confirm({
      question: text(`restore.event.ask.${decision}`, names),
      button: text(`restore.${decision}`),
      action: () => this.decide(decision, { event, changes: [change] }),
    });
    return html`<li class="line"><div class="grow">
        <p><strong>${names.change}</strong> · ${names.event}</p>
        ${restored && later ? html`<p class="hint">${describe(change, restored, later)} → ${describe(change, later, restored)}</p>` : nothing}
        ${capacities.map((area) => html`<p class="hint">${area.label}: ${number(area.restored)} → ${number(area.later)}</p>`)}
        ${conflict ? html`<p class="notice warn" lang="en">${conflict.reason}</p>` : nothing}</div>
      ${this.owner ? html`<button class="plain apply" ?disabled=${this.busy} @click=${ask('apply')}>${text('restore.apply')}</button>
        <button class="plain discard" ?disabled=${this.busy} @click=${ask('discard')}>${text('restore.discard')}</button>` : nothing}</li>`;
  }

  renderConfirmation() {
    const { confirmation } = this;
    return confirmation ? html`<dialog aria-labelledby="question"><form method="dialog" class="stack"><p id="question">${confirmation.question}</p>
      <div class="line"><button class="stop" id="confirm" @click=${confirmation.action}>${confirmation.button}</button>
        <button class="plain" autofocus>${text('restore.cancel')}</button></div></form></dialog>` : nothing;
  }
}

customElements.define('office-restore', OfficeRestore);
