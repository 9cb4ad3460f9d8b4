// @ts-check
import { css, html, nothing, svg } from 'lit';
import { number } from './formats.js';
import { textsOf } from './texts.js';

/** @typedef {import('./seat-page.js').SeatPage} Page */

const text = textsOf('shop');

export const figuresStyle = css`
  .contest { margin: 0; padding: 18px 24px 0; }
  @media screen and (max-width: 860px) { .contest { padding: 12px 16px 0; } }
  .pulse { margin-left: auto; display: flex; align-items: center; gap: 8px; padding: 7px 13px 7px 11px; white-space: nowrap;
    border-radius: 99px; background: color-mix(in srgb, var(--panel) 96%, transparent);
    box-shadow: 0 0 0 1px var(--line); font-size: 12.5px; color: var(--muted); font-variant-numeric: tabular-nums; }
  .pulse b { color: var(--text); font-weight: 600; }
  .pulse i { width: 8px; height: 8px; border-radius: 50%; background: var(--good); box-shadow: 0 0 10px var(--good); }
  .pulse.lost i { background: var(--warn); box-shadow: none; border-radius: 2px; }
  #proof { position: absolute; left: 84px; bottom: 56px; padding: 9px 16px; font-size: 12.5px; border-radius: 99px; color: var(--muted);
    background: color-mix(in srgb, var(--panel) 96%, transparent); box-shadow: 0 0 0 1px var(--line); }
  #proof b { margin-left: 6px; color: var(--text); font-variant-numeric: tabular-nums; }
  #proof.broken { color: var(--warn); box-shadow: 0 0 0 2px var(--warn); }
  @media (max-width: 1300px) { #proof { bottom: 128px; } }
  .left { display: flex; align-items: baseline; gap: 9px; }
  .left b { font-size: 44px; line-height: 1; font-weight: 700; letter-spacing: -.035em; font-variant-numeric: tabular-nums; }
  .left span { color: var(--muted); }
  .bar { display: flex; height: 7px; margin: 16px 0 10px; border-radius: 4px; overflow: hidden; background: var(--raised); }
  .bar i { transition: width .4s; }
  .bar .free { background: linear-gradient(90deg, var(--accent), color-mix(in srgb, var(--accent) 65%, #fff)); }
  .bar .held { background: repeating-linear-gradient(115deg, var(--accent) 0 2px, transparent 2px 5px); }
  .parts { display: flex; justify-content: space-between; font-size: 13px; color: var(--muted);
    font-variant-numeric: tabular-nums; }
  .parts b { color: var(--text); font-weight: 600; }
  .beat { display: block; width: 100%; height: 44px; margin-top: 16px; }
  .beat rect { fill: var(--accent); opacity: .82; }
  .beat rect.now { opacity: 1; }
  .rate { display: flex; justify-content: space-between; margin-top: 5px; font-size: 12px; color: var(--faint);
    font-variant-numeric: tabular-nums; }
  @media screen and (max-width: 860px) { #proof { left: 14px; bottom: 14px; } }
`;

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

/** The node's own count of seats sold twice. @param {Page} page */
export function renderProof({ shop }) {
  return shop.terms.soldTwice !== null
    ? html`<footer id="proof" class=${shop.terms.soldTwice > 0 ? 'broken' : ''}>${text('soldTwice')} <b>${number(shop.terms.soldTwice)}</b></footer>`
    : nothing;
}

/** The map's connection and age. @param {Page} page */
export function renderPulse({ age, live, fenced, stale, offline }) {
  const known = Number.isFinite(age);
  const seconds = Math.max(1, Math.round(age / 1000));
  const old = age < 950 ? text('newMap') : seconds < 90 ? text('oldMap', { count: seconds }) : text('olderMap', { count: Math.round(seconds / 60) });
  const away = known ? text('reconnecting') : text('connecting');
  const well = live && !stale && !offline;
  const word = fenced ? text('stopped') : offline ? text('away') : well ? text('live') : away;
  return html`<div class="pulse ${well && !fenced ? '' : 'lost'}"
    title=${text('howOld')}><i></i><b>${word}</b>${known ? html`<span>${old}</span>` : nothing}</div>`;
}

/** A demonstration is a contest until it is won. @param {Page} page */
export function renderContest(page) {
  const told = { count: page.rivals };
  return html`<h2 class="contest">${page.shop.till.paid.length > 0 ? text('youWon', told) : text('winTwoSeats', told)}</h2>`;
}
