import { css, html, nothing } from 'lit';
import './counter-checkout.js';
import './seatkeeper-map.js';
import { namesOf } from './map-words.js';
import { OfficeChoice } from './office-choice.js';
import { eventPath } from './office-desk.js';
import { OfficeOverlay, channelSigns } from './office-overlay.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { renderTool } from './office-tool-panel.js';
import { OfficeTools } from './office-tools.js';
import { AREA } from './map-chart.js';
import { findOwnTill } from './own-till.js';
import { textsOf } from './texts.js';
import { TillDesk } from './till-desk.js';

const text = textsOf('office');

const PLAN_MILLIS = 8000;
const MOST_NAMED = 12;
const TOOLS = ['look', 'block', 'channel', 'sell', 'release'];

/** The map with the box office's tools: choose seats, then block, set aside, sell or release them. */
export class OfficeMap extends OfficePart {
  static properties = {
    event: {},
    evening: {},
    prices: { attribute: false },
    tool: { state: true },
    boxing: { state: true },
    chart: { state: true },
    plan: { state: true },
    looked: { state: true },
    till: { state: true },
    paying: { state: true },
    progress: { state: true },
  };

  static styles = [office, css`
    .both { display: grid; grid-template-columns: minmax(0, 1fr) 360px; gap: 16px; align-items: start; }
    .house { position: relative; height: calc(100dvh - 252px); min-height: 420px; border-radius: 16px; overflow: hidden; box-shadow: 0 0 0 1px var(--line); }
    seatkeeper-map, .over { position: absolute; inset: 0; }
    .over { width: 100%; height: 100%; pointer-events: none; }
    .catch { position: absolute; inset: 0; cursor: crosshair; touch-action: none; }
    .view { position: absolute; left: 14px; right: 14px; bottom: 14px; display: flex; flex-wrap: wrap; gap: 6px; pointer-events: none; }
    .view button { pointer-events: auto; min-height: 38px; min-width: 38px; padding: 0 12px; background: var(--panel); box-shadow: 0 0 0 1px var(--line); }
    .view button[aria-pressed='true'] { background: var(--accent); color: var(--accent-text); }
    .switch { display: flex; flex-wrap: wrap; gap: 3px; padding: 4px; border-radius: 12px; background: var(--raised); }
    .switch button { flex: 1 0 26%; min-height: 36px; padding: 0 6px; background: none; color: var(--muted); font-size: 13.5px; border-radius: 9px; }
    .switch button[aria-pressed='true'] { background: var(--panel); color: var(--text); box-shadow: 0 0 0 1px var(--line); }
    .chosen .fields { grid-template-columns: 1fr 1fr; gap: 10px; }
    .chosen { font-size: 14.5px; }
    #add-label { height: auto; max-height: 150px; field-sizing: content; padding: 9px 12px; resize: none; }
    .chosen p { color: var(--muted); font-size: 13px; overflow-wrap: anywhere; }
    .signs { display: grid; gap: 6px; margin: 0; padding: 0; list-style: none; font-size: 14px; }
    .signs li { display: flex; gap: 9px; align-items: center; }
    .signs svg { width: 22px; height: 22px; flex: none; }
    .signs em { font-style: normal; color: var(--muted); margin-left: auto; font-variant-numeric: tabular-nums; }
    @media (max-width: 940px) { .both { grid-template-columns: minmax(0, 1fr); } .house { height: 52dvh; min-height: 300px; } }
  `];

  constructor() {
    super();
    this.prices = null;
    this.tool = 'look';
    this.boxing = false;
    this.chart = null;
    this.plan = null;
    this.looked = null;
    this.till = null;
    /** The selection and the tool are fixed while an order is paid. */
    this.paying = false;
    this.progress = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.choice = new OfficeChoice(this.event);
    this.choice.addEventListener('change', () => this.requestUpdate());
    this.sale = new TillDesk(this.desk, this.event);
    this.tools = new OfficeTools(this.desk, this.event, (done, all) => (this.progress = { done, all }));
    this.repeat(PLAN_MILLIS, () => this.learnPlan());
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.overlay?.stop();
  }

  get map() {
    return this.renderRoot.querySelector('seatkeeper-map');
  }

  restyle() {
    this.map?.applyTheme();
  }

  async learnPlan() {
    this.plan = await this.desk.get(eventPath(this.event, 'plan'));
    this.signs = channelSigns(this.plan);
    this.overlay?.show(this.signs);
  }

  drawn({ detail }) {
    this.chart = detail.chart;
    this.desk.names.takeSeats(this.event, detail.chart);
    this.overlay = new OfficeOverlay(this.map, this.renderRoot.querySelector('.over'));
    this.overlay.show(this.signs ?? []);
  }

  /** A seat on the map: chosen or not, whatever its status. */
  picked(event) {
    event.preventDefault();
    const object = this.chart.indexOf(event.detail.label);
    if (this.tool === 'look') {
      this.choice.selected.clear();
      this.choice.toggleAll([object]);
      this.look(event.detail.label);
    } else if (!this.paying) {
      this.choice.toggleAll([object]);
    }
  }

  /** What the node knows of an object. */
  look(label) {
    return this.latest(() => this.desk.get(eventPath(this.event, 'objects', label)), (looked) => (this.looked = looked));
  }

  use(tool) {
    this.tool = tool;
    this.looked = null;
    this.noted = [];
    if (tool === 'sell') {
      this.latest(() => findOwnTill(this.desk), (till) => (this.till = till));
    }
  }

  /** Does something to what is chosen, one after the other, and chooses nothing afterwards. */
  act(action) {
    return this.attempt(async () => {
      try {
        await action();
        this.choice.clear();
      } finally {
        this.progress = null;
        await this.learnPlan();
      }
    });
  }

  // ---- the box ----

  pointOf(event) {
    const area = this.map.getBoundingClientRect();
    return [event.clientX - area.left, event.clientY - area.top];
  }

  boxBegun(event) {
    event.target.setPointerCapture(event.pointerId);
    this.corner = this.pointOf(event);
  }

  boxMoved(event) {
    if (this.corner) {
      this.overlay.stretch(boxOf(this.corner, this.pointOf(event)));
    }
  }

  boxEnded(event) {
    if (!this.corner) {
      return;
    }
    const { left, top, right, bottom } = boxOf(this.corner, this.pointOf(event));
    this.corner = null;
    this.overlay.stretch(null);
    const { camera } = this.map;
    const inside = this.choice.every((object) => {
      const [x, y] = camera.toScreen(this.chart.x[object], this.chart.y[object]);
      return this.chart.kind[object] !== AREA && x >= left && x <= right && y >= top && y <= bottom;
    });
    if (inside.length > 0 && !this.paying) {
      this.choice.toggleAll(inside);
    }
  }

  // ---- what is seen ----

  render() {
    return html`<div class="both">
      <div class="house">
        <seatkeeper-map event=${this.event} selectable .shop=${this.choice}
          @chart=${this.drawn} @pick=${this.picked} @failed=${({ detail }) => this.say(detail.message, 'warn')}></seatkeeper-map>
        <canvas class="over" aria-hidden="true"></canvas>
        ${this.boxing ? html`<div class="catch" @pointerdown=${this.boxBegun} @pointermove=${this.boxMoved} @pointerup=${this.boxEnded}></div>` : nothing}
        <div class="view" role="group" aria-label=${text('view')}>
          <button aria-label=${text('nearer')} @click=${() => this.map.zoom(1.7)}>+</button>
          <button aria-label=${text('farther')} @click=${() => this.map.zoom(1 / 1.7)}>−</button>
          <button @click=${() => this.map.fit()}>${text('wholeHouse')}</button>
          ${this.tool === 'look' ? nothing : html`<button id="box" aria-pressed=${this.boxing} @click=${() => (this.boxing = !this.boxing)}>${text('box')}</button>`}
        </div></div>
      <div class="card stack">
        <div class="switch" role="group" aria-label=${text('tools')}>${TOOLS.map((tool) => html`
          <button id="tool-${tool}" aria-pressed=${this.tool === tool} ?disabled=${this.paying} @click=${() => this.choose(tool)}>${text(`tool.${tool}`)}</button>`)}</div>
        ${this.chart ? this.renderPanel() : html`<p class="hint">${text('moment')}</p>`}
        ${this.progress ? html`<p role="status">${text('progress', { count: this.progress.done, all: this.progress.all })}</p>` : nothing}
      </div></div>`;
  }

  renderPanel() {
    if (this.tool !== 'sell') {
      return html`${this.tool === 'look' ? nothing : this.renderChosen()} ${renderTool(this)}`;
    }
    return html`<counter-checkout external .desk=${this.desk} .event=${this.event} .evening=${this.evening} .till=${this.till} .prices=${this.prices}
      .choice=${this.choice} .sale=${this.sale} @paying=${({ detail }) => (this.paying = detail)}>${this.renderChosen()}</counter-checkout>`;
  }

  choose(tool) {
    this.boxing = this.boxing && tool !== 'look';
    this.choice.clear();
    this.use(tool);
    this.tell('turn-to', tool);
  }

  renderChosen() {
    const { choice, chart } = this;
    return html`<div class="stack tight chosen">
      <div class="line ends"><b id="chosen">${text('chosen', { count: choice.size })}</b>
        ${choice.size > 0 ? html`<button class="plain small" id="clear" @click=${() => choice.clear()}>${text('chooseNone')}</button>` : nothing}</div>
      <p>${choice.size > 0 ? choice.size > MOST_NAMED ? `${namesOf(chart, [...choice.selected.keys()].slice(0, MOST_NAMED))} …` : namesOf(chart, choice.selected.keys()) : text('howToChoose')}</p>
      <div class="fields">
        <label>${text('addSection')} <select id="add-section" @change=${(event) => this.add(event, (object, at) => chart.section[object] === at)}>
          <option value="">${text('choose')}</option>${chart.sections.map(({ label }, at) => html`<option value=${at}>${label || text('noSection')}</option>`)}</select></label>
        <label>${text('addCategory')} <select id="add-category" @change=${(event) => this.add(event, (object, at) => chart.category[object] === at)}>
          <option value="">${text('choose')}</option>${chart.categories.map(({ label }, at) => html`<option value=${at}>${label}</option>`)}</select></label>
      </div>
      <form class="line" @submit=${this.addLabels}><label class="grow">${text('addLabels')} <textarea id="add-label" rows="1" spellcheck="false" placeholder=${text('labelsExample')}
        @keydown=${submitOnEnter}></textarea></label>
        <button class="plain low">${text('add')}</button></form></div>`;
  }

  add(event, belongs) {
    const at = Number(event.target.value);
    if (event.target.value !== '') {
      const { choice } = this;
      choice.toggleAll(choice.every((object) => belongs(object, at) && !choice.selected.has(object)));
    }
    event.target.value = '';
  }

  /** The node knows which object a label means, however it was typed. */
  addLabels(event) {
    event.preventDefault();
    const field = this.renderRoot.querySelector('#add-label');
    const lines = field.value.split('\n');
    return this.attempt(async () => {
      const { labels, unknown } = await this.desk.post(eventPath(this.event, 'labels'), { lines });
      if (unknown.length > 0) {
        this.say(text('noLabels', { labels: firstOf(unknown, 5), example: this.chart.labels[0] }), 'warn');
      }
      field.value = unknown.join('\n');
      const objects = labels.map((label) => this.chart.indexOf(label));
      if (objects.length > 0) {
        this.choice.choose(objects);
        this.map.focusOn(objects);
        // The card would stand where the seat is now, and the map is on its way to it.
        this.map.cursor = objects.at(-1);
      }
    });
  }
}

/** Names that fit into a sentence, and how many more there are. */
function firstOf(names, most) {
  const shown = names.slice(0, most).join(', ');
  return names.length > most ? text('andMore', { names: shown, count: names.length - most }) : shown;
}

/** A list has several lines, but Enter is for what one has typed. */
function submitOnEnter(event) {
  if (event.key === 'Enter' && !event.shiftKey && !event.isComposing) {
    event.preventDefault();
    event.target.form.requestSubmit();
  }
}

function boxOf([x1, y1], [x2, y2]) {
  return { left: Math.min(x1, x2), top: Math.min(y1, y2), right: Math.max(x1, x2), bottom: Math.max(y1, y2) };
}

customElements.define('office-map', OfficeMap);
