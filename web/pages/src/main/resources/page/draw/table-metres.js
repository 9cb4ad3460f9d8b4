// @ts-check

/** @typedef {import('./table-painter.js').Ink} Ink */
/** @typedef {import('./table-painter.js').View} View */

const METRE = 100;
const LEAST_GAP = 22;

/**
 * Lines on the floor that tell how large things are, and how long one of their squares is.
 * @param {CanvasRenderingContext2D} pen
 * @param {View} view
 * @param {Ink} ink
 */
export function paintMetres(pen, { scale, x, y, width, height, ratio }, ink) {
  const metres = [1, 5, 10, 50, 100].find((count) => count * METRE * scale >= LEAST_GAP * ratio) ?? 500;
  const gap = metres * METRE * scale;
  pen.fillStyle = ink.muted;
  pen.globalAlpha = 0.09;
  for (let left = x % gap; left < width; left += gap) {
    pen.fillRect(Math.round(left), 0, ratio, height);
  }
  for (let top = y % gap; top < height; top += gap) {
    pen.fillRect(0, Math.round(top), width, ratio);
  }
  pen.globalAlpha = 1;
  const right = width - 14 * ratio;
  const bottom = height - 16 * ratio;
  pen.fillRect(right - gap, bottom, gap, 1.5 * ratio);
  pen.fillRect(right - gap, bottom - 5 * ratio, 1.5 * ratio, 6 * ratio);
  pen.fillRect(right - 1.5 * ratio, bottom - 5 * ratio, 1.5 * ratio, 6 * ratio);
  pen.font = `500 ${11 * ratio}px ${ink.font}`;
  pen.textAlign = 'right';
  pen.textBaseline = 'alphabetic';
  pen.fillText(`${metres} m`, right, bottom - 8 * ratio);
}
