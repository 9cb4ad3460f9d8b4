// @ts-check
import { css, html, nothing } from 'lit';
import { text } from './draw-words.js';
import { wholeTurn } from './house-edits.js';
import { TablePart, numberField, table } from './table-part.js';
import './trace-pages.js';
import { MOST_MEGABYTES, NoPlan, PdfPlan, isPdf } from './trace-pdf.js';
import { TracePicture } from './trace-picture.js';
import { isSvg, pixelsOf } from './trace-svg.js';

const METRE = 100;
/** Pixels around a picture that was just laid, for its handle and the tip above. */
const ROOM = 90;

/** The picture below the floor that one draws after. */
export class TracePanel extends TablePart {
  static properties = { ...TablePart.properties, keeper: { attribute: false }, canvas: { attribute: false }, picture: { state: true }, line: { state: true }, plan: { state: true }, busy: { state: true }, refusal: { state: true } };

  static styles = [...table, css`
    input[type='file'] { position: absolute; width: 1px; height: 1px; opacity: 0; }
    label.button { display: inline-flex; min-height: 36px; font-size: 13.5px; color: var(--text); border-radius: 9px; padding: 0 12px; }
    input[type='file']:focus-visible + label.button { outline: 2px solid var(--accent); outline-offset: 2px; }
    input[type='range'] { height: 24px; padding: 0; accent-color: var(--accent); }
  `];

  constructor() {
    super();
    /** @type {import('./house-keeper.js').HouseKeeper | null} */
    this.keeper = null;
    /** @type {() => import('./house-canvas.js').HouseCanvas} */
    this.canvas = () => { throw new Error('The panel was given no canvas.'); };
    /** @type {TracePicture | null} */
    this.picture = null;
    /** A line that was drawn on the picture, whose true length is asked for. @type {import('./house-model.js').Point[] | null} */
    this.line = null;
    /** A PDF with several pages, of which one is to be chosen. @type {PdfPlan | null} */
    this.plan = null;
    this.fileName = '';
    this.busy = false;
    this.refusal = '';
    this.floor = -1;
  }

  get name() {
    return `${this.keeper?.name}:picture:${this.state?.floor}`;
  }

  /** Each floor has a picture of its own. */
  async updated() {
    if (this.state && this.floor !== this.state.floor) {
      const { floor } = this.state;
      this.floor = floor;
      const picture = await TracePicture.kept(this.name);
      if (this.floor === floor) {
        this.show(picture);
        this.takeBrought();
      }
    }
  }

  /** Lays the picture that somebody has brought instead of a seat list. */
  takeBrought() {
    const desk = this.keeper?.desk;
    if (desk?.toTrace?.chart === this.keeper?.chart) {
      const { file } = desk.toTrace;
      desk.toTrace = null;
      // The floor knows its size after the next frame.
      requestAnimationFrame(() => requestAnimationFrame(() => this.open(file)));
    }
  }

  /** @param {TracePicture | null} picture */
  show(picture) {
    this.picture = picture;
    this.dispatchEvent(new CustomEvent('traced', { detail: picture }));
    this.canvas().wake();
    if (!picture && this.state?.tool === 'picture') {
      this.state.take('choose');
    }
    this.requestUpdate();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.letPlanGo();
  }

  letPlanGo() {
    this.plan?.close();
    this.plan = null;
  }

  /** @param {Event} event */
  take({ target }) {
    const field = /** @type {HTMLInputElement} */ (target);
    const [file] = field.files ?? [];
    field.value = '';
    return file && this.open(file);
  }

  /** @param {File} file */
  open(file) {
    return this.attempt(file.name, async () => (isPdf(file) ? this.openPlan(file) : this.lay(isSvg(file) ? await pixelsOf(file) : file)));
  }

  /** @param {string} name of the file @param {() => Promise<void>} action */
  async attempt(name, action) {
    this.refusal = '';
    this.busy = true;
    try {
      await action();
    } catch (error) {
      this.letPlanGo();
      this.refusal = error instanceof NoPlan ? text(`noPlan.${error.message}`, { name, count: MOST_MEGABYTES }) : text('noPicture', { name });
    }
    this.busy = false;
  }

  /** @param {File} file */
  async openPlan(file) {
    const plan = await PdfPlan.open(file);
    this.fileName = file.name;
    this.plan = plan;
    if (plan.pages === 1) {
      await this.layPage(1);
    }
  }

  /** @param {number} page */
  async layPage(page) {
    const { plan } = this;
    if (plan) {
      await this.lay(await plan.picture(page));
      this.letPlanGo();
    }
  }

  /** Lays a picture below what one sees of the floor. @param {Blob} blob */
  async lay(blob) {
    const { camera } = this.canvas();
    const [left, top] = camera.toWorld(ROOM, ROOM);
    const [right, bottom] = camera.toWorld(camera.width - ROOM, camera.height - ROOM);
    const { name } = this;
    const picture = await TracePicture.from(name, blob, { left, top, right, bottom });
    if (name === this.name) {
      this.show(picture);
      this.unlock();
    }
  }

  /** Lets somebody move and turn the picture: else it does not get in the way. */
  unlock() {
    this.state?.take('picture');
    this.canvas().paper.focus();
  }

  removePicture() {
    this.picture?.remove();
    this.show(null);
  }

  /** @param {import('./house-model.js').Point[]} line */
  async measured(line) {
    this.line = line;
    await this.updateComplete;
    /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#true-length')).focus();
  }

  /** @param {SubmitEvent} event */
  async scale(event) {
    event.preventDefault();
    const metres = /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#true-length')).valueAsNumber;
    if (this.picture && this.line && metres > 0) {
      await this.picture.scale(this.line, metres * METRE);
      this.line = null;
      this.canvas().maker.measured = [];
      this.canvas().wake();
    }
  }

  render() {
    const { picture, line } = this;
    return html`<section class="part" aria-label=${text('picture')}><h2>${text('picture')}</h2>
      ${picture ? html`
        <label>${text('opacity')}<input type="range" id="opacity" min="0.05" max="1" step="0.05" .value=${String(picture.kept.opacity)}
          @input=${(/** @type {any} */ { target }) => { picture.fade(Number(target.value)); this.canvas().wake(); }}></label>
        ${line ? html`<form class="pair" @submit=${this.scale}><label>${text('trueLength')}<input id="true-length" type="number" min="0.01" max="1000" step="0.01" required></label>
          <button class="go" id="scale">${text('scale')}</button></form>` : nothing}
        <div class="pair">${numberField(text('turn'), picture.frame.turn ?? 0, (turn) => this.canvas().lay((frame) => ({ ...frame, turn: wholeTurn(turn) })), { id: 'turn-picture', least: -360, most: 360, step: 0.1 })}
          ${this.state?.tool === 'picture' ? html`<button id="lock-picture" @click=${() => this.state?.take('choose')}>${text('lockPicture')}</button>`
            : html`<button id="move-picture" @click=${this.unlock}>${text('movePicture')}</button>`}</div>
        <div class="row"><button id="measure" @click=${() => this.state?.take('measure')}>${text('measure')}</button>
          <button id="remove-picture" @click=${this.removePicture}>${text('remove')}</button></div>`
        : this.busy ? html`<p class="hint" role="status">${text('opening')}</p>`
        : this.plan ? html`<trace-pages .plan=${this.plan} @page-chosen=${(/** @type {CustomEvent} */ { detail }) => this.attempt(this.fileName, () => this.layPage(detail))}></trace-pages>
          <button id="no-page" @click=${this.letPlanGo}>${text('otherFile')}</button>`
        : html`<p class="hint">${text('pictureHint')}</p>
          <div><input type="file" id="picture" accept="image/png,image/jpeg,image/webp,image/svg+xml,application/pdf" @change=${this.take}><label class="button" for="picture">${text('choosePicture')}</label></div>`}
      ${this.refusal ? html`<p class="notice warn" role="alert">${this.refusal}</p>` : nothing}</section>`;
  }
}

customElements.define('trace-panel', TracePanel);
