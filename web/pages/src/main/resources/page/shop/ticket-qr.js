// @ts-check
import { html } from 'lit';

/** A QR code is read only with this much white around it, in modules. */
const QUIET = 4;
const SIDE = 37 + 2 * QUIET;

/**
 * A ticket's QR code, black on white in every theme.
 * @param {{picture: string | null}} ticket
 * @param {string} label
 */
export function renderQrCode({ picture }, label) {
  return html`<svg viewBox="${-QUIET} ${-QUIET} ${SIDE} ${SIDE}" role="img" aria-label=${label} shape-rendering="crispEdges">
    <rect fill="#fff" x=${-QUIET} y=${-QUIET} width=${SIDE} height=${SIDE}></rect><path fill="#000" d=${picture}></path></svg>`;
}
