// @ts-check
import { css, html, nothing } from 'lit';
import { requirementsOf } from './event-path.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { renderMeter, salesStyle } from './overview-sales.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** @typedef {{seller?: {name?: string, address?: string}, offered: {way: string}[], mails: boolean, taxed: boolean}} Setup */

/** The steps that lead to an event's first real sale. */
export class OverviewChecklist extends OfficePart {
  static properties = { event: {}, dated: {}, priced: {}, draft: {}, setup: { state: true } };

  static styles = [office, salesStyle, css`
    ul { margin: 0; padding: 0; list-style: none; }
    .step { min-height: 36px; font-size: 14.5px; font-weight: 560; text-decoration: none; }
    .step i { width: 20px; height: 20px; font-size: 11px; box-shadow: inset 0 0 0 1px var(--line-strong); }
    .done { color: var(--muted); font-weight: 400; }
    .done i { box-shadow: none; }
  `];

  constructor() {
    super();
    this.event = '';
    this.dated = false;
    this.priced = false;
    this.draft = false;
    /** @type {Setup | null} */
    this.setup = null;
  }

  connectedCallback() {
    super.connectedCallback();
    const paths = [eventPath(this.event, 'payment-ways'), eventPath(this.event, 'taxes'), '/v1/mails/reminder'];
    this.latest(() => Promise.all(paths.map((path) => this.desk.get(path))), (/** @type {any[]} */ [{ seller, offered }, { taxes }, { sends }]) => {
      this.setup = { seller, offered, mails: sends, taxed: Boolean(taxes) };
    });
  }

  /** @param {Setup} setup */
  steps({ seller, offered, mails, taxed }) {
    const { dated, priced, draft } = this;
    const live = this.desk.session?.mode === 'live';
    // Test cards stop working in live mode, so payments come after going live.
    const payable = offered.some(({ way }) => live || way !== 'card');
    const required = requirementsOf({ dated, priced, real: true, seller, payable, mails });
    return [
      ...required.filter(({ what }) => what !== 'payment'),
      ...priced ? [{ what: 'tax', step: 'prices', met: taxed, place: eventPlace(this.event, 'prices', 'payment') }] : [],
      { what: 'live', step: '', met: live, place: '#/real' },
      ...required.filter(({ what }) => what === 'payment'),
      { what: 'sale', step: 'sale', met: !draft, place: undefined },
    ];
  }

  render() {
    const steps = this.setup ? this.steps(this.setup) : [];
    const done = steps.filter(({ met }) => met).length;
    return steps.length === 0 ? nothing : html`<section class="card stack tight" id="checklist">
      <div><h2>${text('checklist.title')}</h2><p class="hint">${text('checklist.progress', { done, all: steps.length })}</p>${renderMeter(done, steps.length)}</div>
      <ul>${steps.map(({ what, step, place, met }) => html`<li><a class="step ${met ? 'done' : ''}" href=${place ?? eventPlace(this.event, step)}>
        ${met ? html`<i role="img" aria-label=${text('stepDone')}>✓</i>` : html`<i></i>`}${text(`mend.${what}`)}</a></li>`)}</ul></section>`;
  }
}

customElements.define('overview-checklist', OverviewChecklist);
