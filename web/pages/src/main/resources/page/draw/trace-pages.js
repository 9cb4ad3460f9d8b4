// @ts-check
import { css, html } from 'lit';
import { text } from './draw-words.js';
import { TablePart, table } from './table-part.js';

const WIDTH = 240;

/** The pages of a PDF, of which one is the plan. It fires `page-chosen` with its number. */
export class TracePages extends TablePart {
  static properties = { plan: { attribute: false } };

  static styles = [...table, css`
    :host { display: grid; gap: 8px; }
    .pages { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 8px; max-height: 420px; overflow-y: auto; }
    button { display: grid; justify-items: center; align-content: end; gap: 6px; padding: 8px; }
    canvas { max-width: 100%; max-height: 130px; background: #fff; }
  `];

  constructor() {
    super();
    /** @type {import('./trace-pdf.js').PdfPlan | null} */
    this.plan = null;
  }

  /** Paints one page after the other, as long as nobody has chosen. */
  async firstUpdated() {
    for (const [at, canvas] of [...this.renderRoot.querySelectorAll('canvas')].entries()) {
      if (this.isConnected) {
        await this.plan?.paint(canvas, at + 1, (width) => WIDTH / width).catch(() => {});
      }
    }
  }

  render() {
    const pages = Array.from({ length: this.plan?.pages ?? 0 }, (_, at) => at + 1);
    return html`<p class="hint" id="which">${text('whichPage')}</p><div class="pages" role="group" aria-labelledby="which">${pages.map((page) => html`<button id="page-${page}"
      @click=${() => this.dispatchEvent(new CustomEvent('page-chosen', { detail: page }))}><canvas width="1" height="1"></canvas>${text('page', { number: page })}</button>`)}</div>`;
  }
}

customElements.define('trace-pages', TracePages);
