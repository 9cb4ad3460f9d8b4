// @ts-check
import { css } from 'lit';
import { placesStyle } from './places-style.js';

/** How the payment, the poster and a printout look. It comes with them, after the page's own style. */
export const restStyle = css`
  ${placesStyle}
  .lines { display: grid; gap: 6px; margin: 0 0 12px; padding: 0; list-style: none; font-size: 14px; }
  .lines li { display: flex; justify-content: space-between; gap: 12px; }
  .lines small { display: block; color: var(--muted); font-size: 12.5px; }
  .lines em { font-style: normal; font-variant-numeric: tabular-nums; }
  .pay { display: grid; gap: 10px; margin-bottom: 16px; }
  .pay input { height: 44px; font-size: 16px; letter-spacing: .04em; font-variant-numeric: tabular-nums; }
  .pay .ways label { display: flex; gap: 10px; align-items: center; min-height: 44px; padding: 0 14px; border-radius: 10px; font-size: 15px;
    color: var(--text); box-shadow: inset 0 0 0 1px var(--line); cursor: pointer; }
  .pay .ways label:has(:checked) { box-shadow: inset 0 0 0 2px var(--accent); }
  .pay .ways input { width: 18px; height: 18px; margin: 0; accent-color: var(--accent); }
  .pay select { font-size: 16px; }
  .pay .tick { display: flex; gap: 10px; align-items: center; min-height: 44px; font-size: 14px; color: var(--text); }
  .pay .tick input { flex: none; width: 24px; height: 24px; margin: 0; accent-color: var(--accent); }
  .onward:has(.accept) { flex-wrap: wrap; gap: 8px; }
  .onward .accept { flex: 0 0 100%; white-space: normal; }
  .accept a, #seller a { color: var(--text); }
  .pay details { font-size: 12.5px; color: var(--muted); }
  .pay summary { cursor: pointer; }
  .pay ul { margin: 8px 0 0; padding: 0; list-style: none; display: grid; gap: 3px; }
  .pay code { font: 12px ui-monospace, monospace; color: var(--text); }
  .ended { padding: 14px 18px; border-radius: 14px; background: var(--raised); box-shadow: inset 3px 0 0 var(--warn); }
  .ended + .lines { margin-top: 14px; }
  .ended b { color: var(--warn); font-weight: 640; }
  .ended p { margin: 5px 0 0; font-size: 14px; }
  :is(.ended, .bought, #interruption) a { color: var(--text); }
  #interruption a { display: flex; align-items: center; min-height: 44px; padding: 0 8px; }
  .bought { margin: 8px 0 0; color: var(--muted); font-size: 14px; }
  a.go { display: grid; place-items: center; text-decoration: none; white-space: nowrap; }
  .onward .other { line-height: 1.2; white-space: normal; }
  .ways legend { padding: 0 0 8px; font-size: 13px; color: var(--muted); }
  .choice seatkeeper-list { flex: 1; }
  .ways { padding: 0; border: 0; }
  .thumbnail button { display: block; width: 100%; height: 100%; padding: 0; border: 0; background: none; cursor: zoom-in; pointer-events: auto; }
  .thumbnail img { display: block; max-width: 100%; max-height: 100%; margin: 0 auto; border-radius: 6px; }
  @media print {
    :host { display: block; height: auto; }
    .house { display: flex; flex-direction: column; }
    header { position: static; order: -1; }
    header::before { content: none; }
    .house seatkeeper-map { position: relative; inset: 0; margin: 0 auto; width: calc(var(--screen-width) * 1px); height: calc(var(--screen-height) * 1px);
      zoom: min(680 / var(--screen-width), 600 / var(--screen-height)); }
    aside { box-shadow: none; }
    .house:has(.tools.dark) seatkeeper-map { filter: invert(1) hue-rotate(180deg); }
  }
`;
