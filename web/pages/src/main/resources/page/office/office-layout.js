// @ts-check
import { css } from 'lit';

/** Narrower screens get the sidebar as a drawer. */
export const WIDE_SCREEN = matchMedia('(min-width: 1120px)');

/** The frame around every page of the box office. */
export const layout = css`
  #read-only { margin-bottom: 16px; }
  .frame { min-height: 100dvh; display: grid; grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr); }
  aside ~ .frame { margin-left: 236px; }
  aside { position: fixed; z-index: 5; inset: 0 auto 0 0; width: 236px; background: var(--panel); box-shadow: 1px 0 0 var(--line); }
  #drawer { width: 300px; max-width: 86vw; height: 100dvh; max-height: none; margin: 0; padding: 0; border-radius: 0; }
  .side { display: flex; flex-direction: column; gap: 6px; height: 100%; padding: 0 10px 10px; overflow-y: auto; scrollbar-width: thin; }
  .side .brand { min-height: 58px; padding: 0 9px; }
  .side .who { margin-top: auto; padding: 10px 0 0 10px; }
  .brand { display: flex; gap: 10px; align-items: center; font-weight: 680; letter-spacing: -.015em; color: var(--text); text-decoration: none; }
  .brand svg { width: 22px; height: 22px; }
  .who { display: flex; flex-wrap: wrap; gap: 0 16px; align-items: center; }
  .who :is(button, .button) { min-width: 24px; padding: 0; background: none; color: var(--muted); font-size: 14px; font-weight: 400; }
  .who select { width: auto; }
  header { position: sticky; top: 0; z-index: 4; display: flex; gap: 12px; align-items: center; min-height: 58px; padding: 7px 26px; background: var(--panel);
    box-shadow: 0 1px 0 var(--line); }
  #open-drawer, #close-drawer { flex: none; width: 44px; padding: 0; background: none; }
  #open-drawer { margin-inline: -10px -6px; }
  .mode { flex: none; margin-left: auto; padding: 3px 9px; border-radius: 6px; font-size: 12.5px; font-weight: 650; color: var(--warn);
    box-shadow: inset 0 0 0 1px currentColor; text-decoration: none; }
  main, footer { width: 100%; max-width: 1480px; min-width: 0; margin: 0 auto; padding: 24px 26px 52px; }
  main[tabindex]:focus-visible { outline: none; }
  main.drawing { position: relative; max-width: none; padding: 0; }
  #gone-live { max-width: 560px; margin: 6vh auto 0; }
  .told { position: fixed; z-index: 9; left: 50%; bottom: 26px; transform: translateX(-50%); display: flex; gap: 16px; align-items: center;
    width: max-content; max-width: min(640px, 92vw); padding: 12px 14px 12px 20px; border-radius: 14px; background: var(--tip); font-size: 14.5px;
    box-shadow: var(--shadow), 0 0 0 1px var(--line), inset 3px 0 0 var(--good); }
  .told.warn { box-shadow: var(--shadow), 0 0 0 1px var(--line), inset 3px 0 0 var(--warn); }
  .told button { min-height: 36px; }
  .skip { position: fixed; left: 50%; top: 8px; transform: translate(-50%, -90px); z-index: 6; }
  .skip:focus { transform: translate(-50%, 0); }
  @media (max-width: 900px) {
    header { gap: 8px; min-height: 52px; padding: 4px 14px; }
    main, footer { padding: 14px 14px 96px; }
    .mode { padding-inline: 6px; font-size: 11.5px; }
  }
  @media print { header, aside, footer, .told, .skip { display: none; } main { padding: 0; } .frame, aside ~ .frame { display: block; margin: 0; } }
`;
