// @ts-check
import { html, nothing } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/**
 * The line before a payment; nothing where there is none. Only what changes seldom is read aloud.
 * @param {import('./pay-line.js').Waiting} order
 */
export function renderPayLine({ paymentLine: line }) {
  if (!line) {
    return nothing;
  }
  const minutes = Math.round(line.waitSeconds / 60);
  const turn = !line.inTime ? text('payLineTooLong')
    : minutes === 0 ? text('payLineSoon') : text('payLineMinutes', { count: minutes });
  return html`<div class="hint" id="payline"><p role="status">${turn}</p>
    <p>${text('payLineAhead', { count: line.ahead })}</p></div>`;
}
