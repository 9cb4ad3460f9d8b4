// @ts-check
import { css } from 'lit';
import { placesStyle } from './places-style.js';

/** How the payment and the tickets look. It comes with them, after the page's own style. */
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
  .ended b { color: var(--warn); font-weight: 640; }
  .ended p { margin: 5px 0 0; font-size: 14px; }
  :is(.ended, .bought) a { color: var(--text); }
  .bought { margin: 8px 0 0; color: var(--muted); font-size: 14px; }
  .ticket { padding: 20px 22px 18px; border-radius: 16px; background: var(--raised); box-shadow: inset 0 4px 0 var(--good), 0 0 0 1px var(--line); }
  .ticket + .ticket { margin-top: 14px; }
  .ticket .done { margin: 0; color: var(--good); font-weight: 650; }
  .ticket .due { color: var(--warn); }
  .ticket h2 { margin: 2px 0 16px; font-size: 23px; line-height: 1.2; font-weight: 680; letter-spacing: -.015em; text-transform: none; color: var(--text);
    text-wrap: balance; }
  .ticket > p:not(.done) { margin: 14px 0 0; color: var(--muted); font-size: 14px; }
`;
