// @ts-check
import { css, html, nothing } from 'lit';
import './category-panel.js';
import './corner-panel.js';
import './editor-event.js';
import './fault-list.js';
import './house-canvas.js';
import './house-choice.js';
import './house-panel.js';
import './seat-panel.js';
import './table-tools.js';
import './thing-panel.js';
import './trace-panel.js';
import { text } from './draw-words.js';
import { DrawingState } from './drawing-state.js';
import { hasCorners, partsOf } from './house-corners.js';
import { calledOf, faultsOf, overlapsOf, refusedFaults } from './house-faults.js';
import { HouseKeeper } from './house-keeper.js';
import { emptyHouse, placesIn } from './house-model.js';
import { textOfHouse } from './house-text.js';
import { OfficePart } from './office-part.js';
import { icon } from './table-icons.js';
import { command } from './table-keys.js';
import { table } from './table-part.js';

const FAULTS_MILLIS = 250;
/** Signs of whether the node has what is drawn, beside the words. */
const SIGNS = { saved: '✓', changed: '•', saving: '…', failed: '!', overtaken: '!' };

/** The drawing table: draws a house, or corrects one that was imported, and saves it by itself. */
export class DrawingTable extends OfficePart {
  static properties = {
    chart: {},
    event: {},
    state: { state: true },
    keeping: { state: true },
    trace: { state: true },
    heard: { state: true },
    failure: { state: true },
  };

  static styles = [...table, css`
    :host { position: absolute; inset: 0; overflow: clip; display: grid; grid-template: auto minmax(0, 1fr) / auto minmax(0, 1fr) 320px; background: var(--map-ground); }
    .bar editor-event { flex: 0 0 100%; min-width: 0; }
    .bar { grid-column: 1 / -1; display: flex; flex-wrap: wrap; gap: 8px; align-items: center; padding: 8px 14px; background: var(--panel); border-bottom: 1px solid var(--line); z-index: 1; }
    .bar input { field-sizing: content; width: auto; min-width: 120px; max-width: min(420px, 100%); text-overflow: ellipsis; font-size: 16px; font-weight: 640; background: none; border-color: transparent; }
    .bar input:is(:hover, :focus) { background: var(--raised); }
    .title { flex: 1; min-width: 0; display: flex; flex-wrap: wrap; gap: 0 10px; align-items: center; }
    .keeping { display: inline-flex; gap: 6px; align-items: center; min-width: 0; padding-left: 10px; color: var(--muted); font-size: 13px; }
    .keeping i { font-style: normal; font-weight: 700; color: var(--good); }
    .keeping.failed, .keeping.overtaken, .keeping.failed i, .keeping.overtaken i { color: var(--warn); }
    table-tools { flex-direction: column; padding: 8px 6px; background: var(--panel); border-right: 1px solid var(--line); overflow-y: auto; scrollbar-width: none; }
    .floor { position: relative; min-width: 0; min-height: 0; }
    house-canvas { position: absolute; inset: 0; }
    aside { overflow-y: auto; background: var(--panel); border-left: 1px solid var(--line); scrollbar-width: thin; }
    .view { position: absolute; left: 12px; bottom: 12px; display: flex; gap: 5px; }
    .view button { background: var(--panel); box-shadow: 0 0 0 1px var(--line); }
    #overlaps { position: absolute; right: 12px; top: 12px; background: var(--panel); box-shadow: 0 0 0 1.5px var(--warn); }
    .tip { position: absolute; top: 12px; left: 50%; transform: translateX(-50%); width: max-content; max-width: 90%; padding: 7px 14px; border-radius: 99px;
      background: var(--tip); font-size: 13px; box-shadow: 0 0 0 1px var(--line); pointer-events: none; }
    .start { position: absolute; inset: 0; display: grid; place-content: center; justify-items: center; gap: 6px; padding: 20px; text-align: center; pointer-events: none; color: var(--muted); }
    .start b { color: var(--text); font-size: 19px; }
    @media (max-width: 860px) {
      :host { grid-template: auto auto minmax(0, 1fr) minmax(0, 42%) / minmax(0, 1fr); }
      table-tools { flex-direction: row; border-right: 0; border-bottom: 1px solid var(--line); padding: 4px 8px; overflow-x: auto; }
      aside { border-left: 0; border-top: 1px solid var(--line); }
      .bar { padding: 6px 10px; }
      .bar input { height: 30px; min-height: 0; }
    }
  `];

  constructor() {
    super();
    this.chart = '';
    /** The event from which the editor was opened, if any. */
    this.event = '';
    /** @type {DrawingState | null} */
    this.state = null;
    /** @type {HouseKeeper | null} */
    this.keeper = null;
    /** @type {import('./house-keeper.js').Keeping} */
    this.keeping = { kind: 'saved', why: '' };
    /** @type {import('./trace-picture.js').TracePicture | null} */
    this.trace = null;
    /** What a screen reader is told. */
    this.heard = '';
    this.failure = '';
    this.leaves = () => this.keeper?.leave();
    this.asks = (/** @type {BeforeUnloadEvent} */ event) => this.keeper?.house && !this.keeper.isKept && !this.keeper.memory.works && event.preventDefault();
    this.types = (/** @type {KeyboardEvent} */ event) => this.typed(event);
  }

  connectedCallback() {
    super.connectedCallback();
    addEventListener('pagehide', this.leaves);
    addEventListener('beforeunload', this.asks);
    // On the window: a button that is gone once it was pressed leaves the focus nowhere.
    addEventListener('keydown', this.types);
  }

  firstUpdated() {
    this.open();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    removeEventListener('pagehide', this.leaves);
    removeEventListener('beforeunload', this.asks);
    removeEventListener('keydown', this.types);
    clearTimeout(this.checking);
    this.keeper?.close();
  }

  /** @returns {import('./house-canvas.js').HouseCanvas} */
  get canvas() {
    return /** @type {any} */ (this.renderRoot.querySelector('house-canvas'));
  }

  /** @returns {import('./editor-event.js').EditorEvent | null} */
  get eventBar() {
    return this.renderRoot.querySelector('editor-event');
  }

  async open() {
    const keeper = new HouseKeeper(this.desk, this.chart);
    this.keeper = keeper;
    keeper.addEventListener('change', () => (this.keeping = keeper.keeping));
    try {
      this.draw(await keeper.open() ?? emptyHouse(nameOf(this.chart), { floor: text('firstFloor'), category: text('firstCategory') }));
    } catch (error) {
      this.failure = /** @type {Error} */ (error).message;
    }
  }

  /** Begins with a house, as it is. @param {import('./house-model.js').House} house */
  draw(house) {
    const state = new DrawingState(house);
    state.addEventListener('edit', () => {
      this.keeper?.changed(state.house);
      this.eventBar?.clearRejection();
      clearTimeout(this.checking);
      this.checking = setTimeout(() => this.check(), FAULTS_MILLIS);
    });
    state.addEventListener('change', () => this.hear());
    state.addEventListener('paste', () => this.canvas.showChosen());
    this.state = state;
    this.check();
  }

  /** Finds the faults, some time after a change: never while something is dragged. */
  check() {
    if (this.state) {
      this.state.faults = faultsOf(this.state.house);
      this.state.tell();
    }
  }

  /** Says what is chosen, for those who do not see it. */
  hear() {
    const state = /** @type {DrawingState} */ (this.state);
    const opened = state.openedThing;
    const [thing] = state.chosenThings;
    if (opened && state.seats.size === 1) {
      const [at] = state.seats;
      const { name } = partsOf(opened)[at];
      this.heard = hasCorners(opened) ? text('hearCorner', { name }) : text('hearSeat', { name });
    } else if (state.chosen.size === 1) {
      this.heard = text('hearThing', { type: text(`type.${thing.type}`), name: calledOf(thing), count: placesIn(thing) });
    } else {
      this.heard = state.chosen.size > 1 ? text('things', { count: state.chosen.size }) : '';
    }
    this.requestUpdate();
  }

  /** @param {KeyboardEvent} event */
  typed(event) {
    const [target] = event.composedPath();
    const types = target instanceof HTMLElement && target.matches('input, select, textarea');
    if (event.key === 'c' && !getSelection()?.isCollapsed) {
      return;
    }
    if (this.state && (event.ctrlKey || event.metaKey) && !event.altKey && !types && command(this.state, event)) {
      event.preventDefault();
    }
  }

  /** Shows where a fault is. @param {import('./house-faults.js').Fault} fault */
  async lead({ code, floor, id, seats }) {
    const { state } = this;
    if (state) {
      if (state.floor !== floor) {
        state.goTo(floor);
      }
      state.choose([id]);
      // An overlap is usually fixed by moving the whole block.
      if (seats.length > 0 && code !== 'overlap') {
        state.open(id);
        state.chooseSeats(seats);
      }
      await this.updateComplete;
      this.canvas.lookAt(id, seats);
    }
  }

  /** Makes the drawing the chart's next version, and returns to its event or goes on to a new one. */
  async sell() {
    const { state, keeper } = this;
    if (!state || !keeper) {
      return;
    }
    await keeper.save();
    if (this.keeping.kind === 'overtaken') {
      this.say(text('keeping.overtaken'), 'warn');
      return;
    }
    const { house } = state;
    const file = new File([textOfHouse(house)], 'house.json', { type: 'application/json' });
    try {
      const chart = await this.desk.upload(`/v1/charts/${encodeURIComponent(this.chart)}`, file);
      if (this.eventBar) {
        await this.eventBar.switchTo(chart.version);
        return;
      }
      location.hash = `#/new/house/${encodeURIComponent(this.chart)}`;
      this.say(text('onSale', { name: chart.name || this.chart, count: chart.seats }));
    } catch (error) {
      const refusal = /** @type {any} */ (error);
      this.refused(refusal);
      state.faults = refusedFaults(house, refusal.faults ?? []).concat(overlapsOf(house));
      state.tell();
    }
  }

  render() {
    const { state } = this;
    if (this.failure) {
      return html`<p class="notice warn start">${this.failure}</p>`;
    }
    if (!state) {
      return html`<p class="start">${text('opening')}</p>`;
    }
    const { kind, why } = this.keeping;
    const empty = state.things.length === 0 && !this.trace && state.tool === 'choose';
    return html`<h1 class="unseen">${state.house.name}</h1><div class="bar">
      ${this.event ? html`<editor-event .desk=${this.desk} .chart=${this.chart} .event=${this.event}></editor-event>` : nothing}<div class="title">
        <input id="house-name" aria-label=${text('houseName')} .value=${state.house.name} placeholder=${nameOf(this.chart)} maxlength="200" autocomplete="off"
          @change=${(/** @type {any} */ { target }) => this.rename(target)}>
        <span class="keeping ${kind}" id="keeping" role="status"><i aria-hidden="true">${SIGNS[kind]}</i>${text(`keeping.${kind}`, { why })}</span></div>
        <button class="plain icon" id="undo" aria-label=${text('undo')} title="${text('undo')} (Ctrl+Z)" ?disabled=${!state.history.canUndo} @click=${() => state.undo()}>${icon('undo')}</button>
        <button class="plain icon" id="redo" aria-label=${text('redo')} title="${text('redo')} (Ctrl+Y)" ?disabled=${!state.history.canRedo} @click=${() => state.redo()}>${icon('redo')}</button>
        <button class="go" id="sell" @click=${() => this.attempt(() => this.sell())} ?disabled=${this.busy}>${text('sell')}</button></div>
      <table-tools role="toolbar" aria-label=${text('tools')} .state=${state} @taken=${() => this.canvas.paper.focus()}></table-tools>
      <div class="floor">
        <house-canvas .state=${state} .trace=${this.trace} @measured=${(/** @type {CustomEvent} */ { detail }) => this.measured(detail)}></house-canvas>
        ${empty ? html`<p class="start"><b>${text('start')}</b><span>${text('startHint')}</span></p>` : nothing}
        ${state.tool === 'choose' ? this.renderOverlaps(state) : html`<p class="tip">${text(`tip.${state.tool}`)}</p>`}
        <div class="view"><button class="icon" aria-label=${text('smaller')} @click=${() => this.canvas.zoom(1 / 1.4)}>−</button>
          <button class="icon" aria-label=${text('larger')} @click=${() => this.canvas.zoom(1.4)}>+</button>
          <button id="fit" @click=${() => this.canvas.fit()}>${text('fit')}</button></div>
        <p class="unseen" aria-live="polite" id="heard">${this.heard}</p>
      </div>
      <aside aria-label=${text('properties')} @lead=${(/** @type {CustomEvent} */ { detail }) => this.lead(detail)}>
        ${kind === 'overtaken' ? html`<house-choice .keeper=${this.keeper} .state=${state} @taken=${(/** @type {CustomEvent} */ { detail }) => this.draw(detail)}></house-choice>` : nothing}
        ${state.openedThing && hasCorners(state.openedThing) ? html`<corner-panel .state=${state} @taken=${() => this.canvas.paper.focus()}></corner-panel>`
          : state.opened ? html`<seat-panel .state=${state}></seat-panel>` : html`<thing-panel .state=${state}></thing-panel>`}
        <category-panel .state=${state}></category-panel>
        <fault-list .state=${state}></fault-list>
        <house-panel .state=${state} @taken=${() => this.canvas.paper.focus()}
          @brought=${(/** @type {CustomEvent} */ { detail }) => this.bring(detail)}></house-panel>
        <trace-panel .state=${state} .keeper=${this.keeper} .canvas=${() => this.canvas} @traced=${(/** @type {CustomEvent} */ { detail }) => (this.trace = detail)}></trace-panel>
      </aside>`;
  }

  /** The list of errors is often scrolled out of view. Each click shows the next overlap. @param {DrawingState} state */
  renderOverlaps({ faults, chosen }) {
    const overlaps = faults.filter(({ code }) => code === 'overlap');
    const count = overlaps.reduce((sum, { seats }) => sum + seats.length, 0);
    const next = overlaps[overlaps.findLastIndex(({ id }) => chosen.has(id)) + 1] ?? overlaps[0];
    return next ? html`<button id="overlaps" @click=${() => this.lead(next)}>${text('showOverlaps', { count })}</button>` : nothing;
  }

  /** A house is never without a name. @param {HTMLInputElement} field */
  rename(field) {
    const { state } = this;
    const name = field.value.trim();
    if (state && name) {
      state.edit({ ...state.house, name });
    } else if (state) {
      field.value = state.house.name;
    }
  }

  /** A house from a file: it can be undone. @param {import('./house-model.js').House} house */
  bring(house) {
    this.state?.edit(house);
    this.canvas.fit();
  }

  /** @param {import('./house-model.js').Point[]} line */
  measured(line) {
    this.canvas.maker.measured = line;
    /** @type {any} */ (this.renderRoot.querySelector('trace-panel')).measured(line);
  }
}

/** What a chart is called before it has a name: `old-theatre` is "Old theatre". @param {string} chart */
const nameOf = (chart) => chart.replace(/[-_]+/g, ' ').replace(/^./, (letter) => letter.toUpperCase());

customElements.define('drawing-table', DrawingTable);
