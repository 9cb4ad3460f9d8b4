// @ts-check
import { css } from 'lit';

/** The page's own style; colours are the document's. */
export const style = css`
  :host { display: grid; grid-template-columns: minmax(0, 1fr) 372px; height: 100dvh; }
  * { box-sizing: border-box; }
  .house { position: relative; min-width: 0; min-height: 0; }
  seatkeeper-map { position: absolute; inset: 0; }
  seatkeeper-map.off { filter: grayscale(1); opacity: .3; }

  header::before { content: ''; position: absolute; inset: -22px -28px -34px; z-index: -1;
    background: linear-gradient(var(--page) 45%, transparent); opacity: .86; }
  header { position: absolute; z-index: 1; left: 28px; top: 22px; right: 28px; display: flex; gap: 16px;
    align-items: flex-start; pointer-events: none; }
  h1 { margin: 0; font-size: 25px; line-height: 1.15; font-weight: 680; letter-spacing: -.022em; text-wrap: balance;
    text-shadow: 0 1px 18px var(--page); }
  .venue { margin-bottom: 6px; }
  .venue a { flex: none; padding: 3px 0; color: var(--muted); font-weight: 400; pointer-events: auto; }
  .thumbnail { flex: none; width: 64px; height: 88px; }
  aside .header-image { border-radius: 0; }

  .tools { position: absolute; left: 24px; bottom: 56px; display: flex; flex-direction: column; overflow: hidden;
    border-radius: 12px; background: color-mix(in srgb, var(--panel) 96%, transparent); box-shadow: 0 0 0 1px var(--line); }
  .tools button { width: 44px; height: 44px; border: 0; background: none; color: var(--text); cursor: pointer;
    display: grid; place-items: center; }
  .tools button:hover { background: var(--raised); }
  .tools svg { width: 17px; height: 17px; stroke: currentColor; fill: none; stroke-width: 1.8; stroke-linecap: round;
    stroke-linejoin: round; }

  .legend { position: absolute; right: 24px; bottom: 56px; display: flex; flex-wrap: wrap; gap: 4px 18px; max-width: calc(100% - 108px);
    padding: 9px 16px; font-size: 12.5px; border-radius: 19px; color: var(--muted); background: color-mix(in srgb, var(--panel) 96%, transparent);
    box-shadow: 0 0 0 1px var(--line); }
  .legend span { white-space: nowrap; display: flex; align-items: center; gap: 7px; }
  .legend svg { width: 13px; height: 13px; }

  @media screen and (min-width: 861px) { seatkeeper-map { inset: max(var(--heading, 0px) - 28px, 26px) 0 44px; } }

  .legend.inline { display: none; }
  aside { display: flex; flex-direction: column; min-height: 0; background: var(--panel); box-shadow: -1px 0 0 var(--line); }
  .sheet { flex: 1; display: flex; flex-direction: column; min-height: 0; overflow-y: auto; scrollbar-width: thin; }
  .sheet > * { flex: none; }
  section { padding: 20px 24px; }
  section + section { border-top: 1px solid var(--line); }
  h2 { margin: 0 0 12px; font-size: 12px; font-weight: 600; letter-spacing: .08em; text-transform: uppercase;
    color: var(--muted); }
  .onward { display: flex; gap: 12px; align-items: center; padding: 12px 24px 16px; border-top: 1px solid var(--line); }
  .onward p { flex: 1; min-width: 0; margin: 0; }
  .onward b { display: block; font-size: 17px; font-weight: 680; font-variant-numeric: tabular-nums; }
  .onward small { display: block; color: var(--muted); font-size: 13px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .onward p + .go { flex: none; min-width: 128px; }
  .onward :is(#best, .order, .other) { padding: 0 10px; }

  .kinds { display: grid; gap: 2px; margin: 0 -12px; }
  .kinds button { display: grid; grid-template-columns: 12px 1fr auto; gap: 0 11px; align-items: center; text-align: left; min-height: 48px;
    padding: 4px 12px; border: 0; border-radius: 10px; background: none; color: var(--text); font: inherit; font-size: 15px; cursor: pointer; }
  .kinds button:hover { background: var(--raised); }
  .kinds button[aria-pressed='true'] { background: var(--raised); box-shadow: inset 0 0 0 1px var(--line-strong); }
  .kinds i { width: 11px; height: 11px; border-radius: 50%; }
  .kinds em { font-style: normal; font-weight: 600; font-variant-numeric: tabular-nums; }
  .kinds small { display: block; color: var(--muted); font-size: 13px; font-variant-numeric: tabular-nums; }
  .kinds .dear :is(span, em) { color: var(--muted); font-weight: 400; }
  .kinds .dear i { opacity: .4; }

  .stepper { display: flex; align-items: center; border-radius: 11px; background: var(--raised); }
  .stepper button { width: 44px; height: 44px; border: 0; background: none; color: var(--text); font-size: 19px; cursor: pointer;
    border-radius: 11px; }
  .stepper button:disabled { color: var(--faint); cursor: default; }
  .stepper output { min-width: 22px; text-align: center; font-weight: 650; font-variant-numeric: tabular-nums; }

  .go, .other { border: 0; border-radius: 11px; min-height: 48px; padding: 0 18px; font: inherit; font-weight: 640; cursor: pointer; }
  .go { flex: 1; background: var(--accent); color: var(--accent-text); }
  .go:hover { filter: brightness(1.06); }
  .quiet { min-height: 44px; padding: 0; border: 0; background: none; color: var(--muted); font: inherit; font-size: 14px; text-decoration: underline;
    text-underline-offset: 3px; cursor: pointer; }
  .quiet:hover { color: var(--text); }
  .quiet:disabled { opacity: .45; cursor: default; }
  .other { background: var(--raised); color: var(--text); white-space: nowrap; }
  .go:disabled, .other:disabled { opacity: .45; cursor: default; filter: none; }
  button:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }

  .mine { display: grid; gap: 8px; margin: 0 0 10px; padding: 0; list-style: none; }
  .mine li { display: grid; grid-template-columns: 4px 1fr auto; gap: 0 12px; align-items: center; padding: 5px 2px 5px 0;
    border-radius: 10px; background: var(--raised); overflow: hidden; }
  .mine li > i { align-self: stretch; margin: -5px 0; }
  .mine b { display: block; font-size: 14px; font-weight: 600; }
  .mine small { color: var(--muted); font-size: 12.5px; }
  .mine .drop { width: 44px; height: 44px; border: 0; border-radius: 8px; background: none; color: var(--muted); font-size: 19px;
    cursor: pointer; }
  .mine .drop:hover { color: var(--text); }
  .acts { display: flex; gap: 10px; }
  .mine .acts { align-items: center; gap: 2px; }
  .hint { color: var(--muted); font-size: 14px; margin: 0; }
  .hint + .mine { margin-top: 8px; }

  select, input { font: inherit; font-size: 14px; color: var(--text); background: var(--panel); border: 1px solid var(--line-strong);
    border-radius: 9px; height: 44px; padding: 0 9px; min-width: 0; }
  select:focus-visible, input:focus-visible, a:focus-visible, summary:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
  .pay label, .code label { font-size: 13px; color: var(--muted); }
  .declined { margin: 0 0 14px; padding: 10px 14px; border-radius: 11px; background: var(--raised); box-shadow: inset 3px 0 0 var(--warn);
    font-size: 13.5px; }
  .doors { position: absolute; left: 50%; top: 50%; transform: translate(-50%, -50%); width: min(430px, calc(100% - 32px)); padding: 26px 30px;
    border-radius: 18px; background: var(--tip); box-shadow: var(--shadow), 0 0 0 1px var(--line); text-align: center; }
  .doors p { margin: 0; color: var(--muted); font-size: 13.5px; text-wrap: balance; }
  .doors > b { display: block; margin: 4px 0 6px; font-size: 40px; line-height: 1.15; font-weight: 700; letter-spacing: -.03em;
    font-variant-numeric: tabular-nums; text-wrap: balance; }
  .doors .next { margin-top: 12px; }
  .code { display: grid; grid-template-columns: minmax(0, 1fr); gap: 7px; margin-top: 18px; padding-top: 16px; border-top: 1px solid var(--line); text-align: left; }
  .code input { flex: 1; height: 44px; font-size: 16px; text-transform: uppercase; }
  .code .go { flex: none; }
  .code + p { margin-top: 10px; }
  #refused:empty { display: none; }
  .code #refused { margin: 0; color: var(--warn); font-size: 14px; text-align: left; }
  .presale summary { display: flex; align-items: center; min-height: 44px; color: var(--muted); text-decoration: underline; text-underline-offset: 3px;
    cursor: pointer; }
  .taken { display: flex; flex-wrap: wrap; gap: 0 14px; align-items: center; margin: 0; font-size: 14px; }
  .presale .code { margin: 0 0 12px; padding: 0; border: 0; }
  .skip { position: absolute; z-index: 5; left: 50%; top: 12px; transform: translate(-50%, -80px); height: 44px; padding: 0 20px;
    border: 0; border-radius: 11px; background: var(--accent); color: var(--accent-text); font: inherit; font-weight: 640; }
  .skip:focus { transform: translate(-50%, 0); }
  .skip[hidden] { display: none; }
  .ear { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }

  .banner { position: absolute; z-index: 1; left: 28px; right: 28px; top: calc(var(--heading, 50px) + 28px); display: grid; justify-items: center;
    pointer-events: none; }
  .banner p { max-width: 600px; margin: 0; padding: 9px 16px; border-radius: 12px; background: var(--tip); color: var(--text); font-size: 13.5px;
    box-shadow: var(--shadow), 0 0 0 1px var(--line), inset 3px 0 0 var(--accent); text-wrap: balance; }
  .banner a { color: inherit; font-weight: 620; pointer-events: auto; }
  .banner p.warn { box-shadow: var(--shadow), 0 0 0 1px var(--line), inset 3px 0 0 var(--warn); }
  .turn { display: inline-block; width: 11px; height: 11px; margin-right: 9px; vertical-align: -1px; border-radius: 50%;
    border: 2px solid var(--muted); border-top-color: transparent; animation: turn 1.1s linear infinite; }
  @keyframes turn { to { transform: rotate(1turn); } }

  .ways { display: flex; gap: 10px; align-items: center; margin: 0 0 8px; }
  .ways select { height: 50px; max-width: 48%; text-overflow: ellipsis; }
  .switch { flex: 1; display: flex; gap: 4px; padding: 3px; border-radius: 12px; background: var(--raised); }
  .switch button { flex: 1; min-height: 44px; border: 0; border-radius: 9px; background: none; color: var(--muted); font: inherit;
    font-size: 14px; font-weight: 600; cursor: pointer; }
  .switch button[aria-pressed='true'] { background: var(--panel); color: var(--text); box-shadow: 0 0 0 1px var(--line); }
  .listing .choice { flex: 1 0 340px; display: flex; flex-direction: column; min-height: 0; }

  .told.offer { padding: 14px 16px; }
  .offer p { margin: 0 0 12px; }
  .offer .acts { flex-wrap: wrap; }
  @media (hover: none) { kbd { display: none; } }
  kbd { font: inherit; font-size: 12px; margin-left: 6px; padding: 1px 6px; border-radius: 5px; box-shadow: 0 0 0 1px currentColor; opacity: .8; }

  .told { position: absolute; z-index: 1; left: 50%; bottom: 108px; transform: translateX(-50%); width: max-content; max-width: min(460px, 86%);
    padding: 11px 18px; border-radius: 12px; background: var(--tip); box-shadow: var(--shadow), 0 0 0 1px var(--line); font-size: 14px; }
  .told.warn { box-shadow: var(--shadow), inset 3px 0 0 var(--warn); }
  .told.good { box-shadow: var(--shadow), inset 3px 0 0 var(--good); }
  .note { margin: auto 0 0; padding: 14px 24px; color: var(--faint); font-size: 12px; }
  .note.test { margin: 0; padding: 5px 4px; background: var(--raised); color: var(--text); text-align: center; }
  .inside { margin: 0; padding: 14px 24px 0; color: var(--muted); font-size: 14px; }
  .inside b { color: var(--text); font-size: 17px; font-variant-numeric: tabular-nums; }
  .fees { margin-bottom: 6px; font-size: 12.5px; }
  .wait b { color: var(--text); font-weight: 640; font-size: 17px; }
  .wait p { margin: 8px auto 0; max-width: 44ch; text-wrap: balance; }
  .wait .turn { display: block; margin: 0 auto 16px; width: 22px; height: 22px; }
  .wait { position: absolute; inset: 0; display: grid; place-items: center; color: var(--muted); text-align: center;
    padding: 40px; background: var(--map-ground); pointer-events: none; }

  /* The panel grows over the map, which keeps its size: what was tapped stays where it was. */
  @media screen and (max-width: 860px) {
    :host { --choosing: 268px; position: relative; display: block; }
    .house { height: calc(100% - var(--choosing)); }
    aside { position: absolute; z-index: 2; inset: auto 0 0; height: var(--choosing); border-radius: 16px 16px 0 0; box-shadow: 0 -1px 0 var(--line); }
    aside:not([data-shows~='house']) { height: auto; min-height: var(--choosing); max-height: 80%; box-shadow: var(--shadow), 0 -1px 0 var(--line); }
    aside.listing[data-shows~='house'] { height: 64%; }
    [data-state='holding'] .choice, [data-state='choosing'] h2, aside .header-image { display: none; }
    section { padding: 12px 16px; }
    /* Smaller letters have some phones zoom in. */
    select, input { font-size: 16px; }
    section + section { padding-top: 0; border-top: 0; }
    .onward { padding: 10px 16px 12px; }
    .inside { padding: 8px 16px 0; }
    main .legend { display: none; }
    .banner { left: 14px; right: 14px; top: calc(var(--heading, 46px) + 20px); }
    .house seatkeeper-map { top: max(var(--heading, 0px) + 14px, 62px); }
    .told { bottom: 18px; left: 14px; right: 66px; width: auto; max-width: none; transform: none; }
    .house:not([data-shows~='house']) .told { inset: 12px 12px auto; }
    .house:not([data-shows~='house']) .tools { display: none; }
    header { left: 16px; right: 16px; top: 14px; gap: 10px; }
    header::before { inset: -14px -16px -34px; }
    h1 { font-size: 19px; }
    .thumbnail { width: 48px; height: 68px; }
    .venue { font-size: 13px; }
    .sheet { border-radius: inherit; }
    .tools { left: auto; right: 14px; bottom: 14px; }
    .legend.inline { position: static; display: flex; flex-wrap: wrap; gap: 8px 16px; margin-top: 14px; padding: 0; border-radius: 0;
      background: none; box-shadow: none; max-width: none; }
  }
  @media print {
    .tools, .legend, .told, .banner, .onward, .skip, .acts, .drop, .presale, .choice .ways, form, footer { display: none !important; }
  }
  @media (prefers-reduced-motion: reduce) { *, *::before { transition: none !important; animation: none !important; } }
`;
