// @ts-check
import { html } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/**
 * One more, one less: a number of places.
 * @param {number} value
 * @param {number} most
 * @param {(value: number) => unknown} change
 * @param {boolean} small
 */
export function renderStepper(value, most, change, small) {
  return html`<div class="stepper ${small ? 'small' : ''}">
    <button aria-label=${text('fewer')} ?disabled=${value <= 1} @click=${() => change(value - 1)}>−</button>
    <output>${value}</output>
    <button aria-label=${text('more')} ?disabled=${value >= most} @click=${() => change(value + 1)}>+</button></div>`;
}
