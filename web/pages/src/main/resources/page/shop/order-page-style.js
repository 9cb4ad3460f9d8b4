// @ts-check
import { css } from 'lit';
import { placesStyle } from './places-style.js';
import { venueStyle } from './venue-look.js';

/** The style of an order's page; colours are the document's. */
export const style = [placesStyle, venueStyle, css`
  :host { display: grid; min-height: 100dvh; place-items: start center; padding: clamp(16px, 8vh, 88px) 16px; }
  * { box-sizing: border-box; }
  main { width: min(520px, 100%); padding: 30px 34px; border-radius: 18px; background: var(--panel);
    box-shadow: var(--shadow), 0 0 0 1px var(--line); }
  p { margin: 0; }
  h1 { margin: 2px 0 18px; font-size: 27px; line-height: 1.2; letter-spacing: -.02em; font-weight: 680; }
  .header-image, .venue { margin-bottom: 14px; }
  .places { margin: 0 0 22px; }
  .event, .when { color: var(--muted); font-size: 14px; }
  .state { margin-bottom: 20px; padding: 14px 18px; border-radius: 12px; background: var(--raised); }
  .state.good { box-shadow: inset 3px 0 0 var(--good); }
  .state.warn { box-shadow: inset 3px 0 0 var(--warn); }
  .state b { font-weight: 650; }
  .state.good b { color: var(--good); }
  .state.warn b { color: var(--warn); }
  /* On a phone, the first ticket's code fits above the fold. */
  @media screen and (max-width: 480px) { .state.paid { margin-bottom: 10px; padding: 6px 14px; } .state.paid p { display: none; } h1:has(+ .paid) { margin-bottom: 8px; font-size: 20px; } }
  @media screen and (max-width: 480px) { main:has(.paid) .venue { display: none; } main:has(.paid) .header-image { height: 44px; margin: -8px 0 8px; } }
  #when { margin: -10px 0 16px; }
  .called-off { margin: 0 0 16px; overflow-wrap: anywhere; white-space: pre-line; }
  .state p { margin-top: 3px; font-size: 14px; color: var(--muted); }
  .lines { display: grid; gap: 8px; margin: 0 0 14px; padding: 0; list-style: none; }
  .lines li { display: flex; justify-content: space-between; gap: 12px; }
  .lines small { display: block; color: var(--muted); font-size: 13px; }
  em, dd { font-style: normal; font-variant-numeric: tabular-nums; }
  .sum { display: grid; grid-template-columns: 1fr auto; gap: 4px 12px; margin: 0 0 18px; padding-top: 12px;
    border-top: 1px solid var(--line); color: var(--muted); }
  .sum dd { margin: 0; text-align: right; }
  .sum b { color: var(--text); }
  a { color: var(--text); }
  a:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
  #back-to-checkout { display: block; margin-bottom: 20px; padding: 12px; border-radius: 12px; background: var(--accent); color: var(--accent-text); font-weight: 650; text-align: center; text-decoration: none; }
  .link a { display: inline-block; padding: 6px 0; }
  .when { margin-bottom: 12px; }
  .find { margin: 12px 0; }
  @media (max-width: 480px) {
    :host { padding: 8px; }
    main { padding: 20px 12px; }
  }
  #second, #owed, #deposit { margin-bottom: 16px; }
  .pay { display: grid; gap: 10px; margin: 0 0 22px; }
  .pay:focus { outline: 0; }
  .pay label, .pay details { font-size: 13px; color: var(--muted); }
  .pay input { height: 44px; padding: 0 12px; border: 1px solid var(--line); border-radius: 10px; background: var(--raised);
    color: var(--text); font: inherit; font-size: 16px; font-variant-numeric: tabular-nums; }
  .pay ul { display: grid; gap: 3px; margin: 8px 0 0; padding: 0; list-style: none; }
  .pay button { min-height: 46px; border: 0; border-radius: 11px; background: var(--accent); color: var(--accent-text); font: inherit;
    font-weight: 650; cursor: pointer; }
  .pay button:disabled { opacity: .6; cursor: progress; }
  .pay :focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
  .pay .failure { padding: 10px 14px; border-radius: 11px; background: var(--raised); box-shadow: inset 3px 0 0 var(--warn); }
`];
