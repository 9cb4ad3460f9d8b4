// @ts-check
import { css } from 'lit';

export const waitingListStyle = css`
  :host { display: grid; min-height: 100dvh; place-items: start center; padding: clamp(12px, 5vh, 64px) 12px; box-sizing: border-box; }
  * { box-sizing: border-box; }
  main, section, form, fieldset { display: grid; gap: 14px; min-width: 0; }
  main { width: min(480px, 100%); }
  section { padding: 20px; border-radius: 16px; background: var(--panel); box-shadow: 0 0 0 1px var(--line); }
  h1, h2, p, ul, fieldset { margin: 0; }
  h1 { font-size: 26px; line-height: 1.2; overflow-wrap: anywhere; }
  h2 { font-size: 20px; }
  p { overflow-wrap: anywhere; }
  ul { padding-left: 20px; font-weight: 600; }
  a { color: var(--text); }
  .quiet { color: var(--muted); font-size: 15px; }
  .position { font-size: 48px; line-height: 1; font-weight: 700; font-variant-numeric: tabular-nums; }
  [role=alert] { color: var(--warn); }
  fieldset { gap: 0; padding: 0; border: 0; }
  label { display: grid; gap: 6px; }
  label.check { display: flex; gap: 10px; align-items: center; min-height: 44px; }
  label.check input { flex: none; width: 22px; height: 22px; accent-color: var(--accent); }
  input[type=email], select { width: 100%; min-height: 48px; padding: 0 12px; border: 1px solid var(--line-strong); border-radius: 10px; background: var(--raised); color: inherit; font: inherit; }
  button { min-height: 48px; padding: 0 18px; border: 1px solid var(--line-strong); border-radius: 11px; background: none; color: inherit; font: inherit; font-weight: 620; cursor: pointer; }
  button.go { border: 0; background: var(--accent); color: var(--accent-text); }
  button:disabled { opacity: .6; }
  summary { display: flex; align-items: center; min-height: 44px; color: var(--muted); text-decoration: underline; cursor: pointer; }
  details button { width: 100%; margin-top: 10px; }
  :focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
`;
