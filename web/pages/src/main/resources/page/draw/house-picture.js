// @ts-check
import { LitElement, css, html, nothing, svg } from 'lit';
import { marksOf } from './house-marks.js';

/** @import { Outline, Point } from './house-marks.js' */

/** How much of the way to the next seat a dot takes. */
const DOT = 0.74;
/** In a picture with more seats nobody could read the names of rows. */
const MOST_NAMED_SEATS = 2500;

/** A drawing as a still picture: `<house-picture .drawing label="The house">`, as large as its box. */
export class HousePicture extends LitElement {
  static properties = { drawing: { attribute: false }, label: {}, small: { type: Boolean } };

  static styles = css`
    :host { display: block; min-width: 0; }
    svg { display: block; width: 100%; height: 100%; overflow: visible; }
    path { fill: none; stroke-linecap: round; }
    .wheelchairs { stroke-linecap: square; }
    text { fill: var(--muted); font-family: var(--font); font-weight: 600; text-anchor: middle; dominant-baseline: central; }
    polygon { stroke-linejoin: round; }
    .stage { fill: var(--stage-top); stroke: var(--stage-top); }
    .stage + text { fill: var(--stage-text); letter-spacing: .12em; text-transform: uppercase; }
    .table { fill: var(--raised); stroke: var(--line-strong); }
    .scenery { fill: none; stroke: var(--line-strong); }
    .area { fill-opacity: .22; }
    .row { text-anchor: end; }
    .area + text { fill: var(--text); }
  `;

  constructor() {
    super();
    /** @type {Parameters<typeof marksOf>[0] | null} */
    this.drawing = null;
    this.label = '';
    /** Whether it is too small for words. */
    this.small = false;
  }

  render() {
    if (!this.drawing) {
      return nothing;
    }
    const marks = marksOf(this.drawing);
    const { left, top, width, height } = marks.box;
    const seats = [...marks.dots.values()].reduce((sum, { length }) => sum + length, 0);
    const size = Math.max(0.62 * marks.gap, width / 38);
    return html`<svg viewBox="${left} ${top} ${width} ${height}" role=${this.label ? 'img' : nothing} aria-label=${this.label || nothing}
      aria-hidden=${this.label ? nothing : 'true'}>
      ${marks.outlines.map((outline) => this.renderOutline(outline, size, marks.gap))}
      ${[...marks.dots].map(([color, dots]) => svg`<path d=${pathOf(dots.filter(({ wheelchair }) => !wheelchair))} stroke=${color} stroke-width=${DOT * marks.gap}/>
        <path class="wheelchairs" d=${pathOf(dots.filter(({ wheelchair }) => wheelchair))} stroke=${color} stroke-width=${DOT * marks.gap}/>`)}
      ${this.small || seats > MOST_NAMED_SEATS ? nothing
        : marks.names.map(({ x, y, text }) => svg`<text class="row" x=${x} y=${y} .style=${`font-size:${Math.min(0.65 * marks.gap, size)}px`}>${text}</text>`)}</svg>`;
  }

  /**
   * @param {Outline} outline
   * @param {number} size
   * @param {number} gap
   */
  renderOutline({ kind, corners, color, text, round }, size, gap) {
    const line = gap * (kind === 'stage' ? 0.45 : kind === 'area' ? 0.14 : 0.08);
    const middle = { x: mean(corners.map(({ x }) => x)), y: mean(corners.map(({ y }) => y)) };
    const shape = round
      ? svg`<circle class=${kind} stroke-width=${line} cx=${middle.x} cy=${middle.y} r=${Math.hypot(corners[1].x - corners[0].x, corners[1].y - corners[0].y) / 2}/>`
      : svg`<polygon class=${kind} stroke-width=${line} points=${corners.map(({ x, y }) => `${x},${y}`).join(' ')} fill=${color || nothing} stroke=${color || nothing}/>`;
    return svg`${shape}${text && !this.small ? svg`<text x=${middle.x} y=${middle.y} .style=${`font-size:${size}px`}>${text}</text>` : nothing}`;
  }
}

/**
 * Points as lines without length: their round ends are the dots.
 * @param {Point[]} dots
 */
function pathOf(dots) {
  return dots.map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}h0`).join('');
}

/** @param {number[]} values */
function mean(values) {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

customElements.define('house-picture', HousePicture);
