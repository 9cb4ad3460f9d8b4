// @ts-check
import { html, svg } from 'lit';
import { number } from './formats.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/**
 * How a sale goes, for those who watch a demonstration: the box office has these figures of every sale.
 * @param {{sums: import('./map-counts.js').Count, beats: number[]}} page
 */
export function renderFigures({ sums: { free, held, booked, off }, beats }) {
  const total = Math.max(1, free + held + booked + off);
  return html`<section class="figures">
    <div class="left"><b>${number(free)}</b><span>${text('ofLeft', { count: total })}</span></div>
    <div class="bar" role="img" aria-label=${text('figures', { free, held, booked })}>
      <i class="free" .style=${`width:${(100 * free) / total}%`}></i><i class="held" .style=${`width:${(100 * held) / total}%`}></i></div>
    <div class="parts"><span><b>${number(held)}</b> ${text('heldNow')}</span><span><b>${number(booked)}</b> ${text('soldNow')}</span></div>
    ${renderBeats(beats)}
  </section>`;
}

/** @param {number[]} beats */
function renderBeats(beats) {
  const top = Math.max(5, ...beats);
  const last = beats.length - 1;
  return html`
    <svg class="beat" viewBox="0 0 ${beats.length * 5} 44" preserveAspectRatio="none" aria-hidden="true">
      ${beats.map((sold, at) => {
        const height = Math.max(1, (sold / top) * 43);
        return svg`<rect class=${at === last ? 'now' : ''} x=${at * 5} y=${44 - height} width="3.4" height=${height} rx="1"/>`;
      })}</svg>
    <div class="rate"><span>${text('lastMinute')}</span><span>${text('soldASecond', { count: beats[last] })}</span></div>`;
}
