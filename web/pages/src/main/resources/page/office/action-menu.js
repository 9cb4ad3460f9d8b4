// @ts-check
import { css, html } from 'lit';

/** A button that discloses rare or dangerous actions. */

export const menuStyle = css`
  .menu { position: relative; flex: none; }
  .menu > summary { list-style: none; background: var(--panel); box-shadow: inset 0 0 0 1px color-mix(in srgb, var(--muted) 45%, transparent); }
  .menu > summary::-webkit-details-marker { display: none; }
  .menu > summary::after { content: ''; width: 6px; height: 6px; margin-top: -3px; border: solid currentColor; border-width: 0 1.5px 1.5px 0; rotate: 45deg; }
  /* Covers the page, so that a click anywhere else closes the menu. */
  .menu[open] > summary::before { content: ''; position: fixed; inset: 0; z-index: 6; cursor: default; }
  .menu > summary:hover { filter: none; }
  .menu > div { position: absolute; z-index: 7; top: calc(100% + 6px); right: 0; display: grid; width: max-content; min-width: 210px; max-width: 86vw; padding: 6px;
    border-radius: 12px; background: var(--panel); box-shadow: var(--shadow), 0 0 0 1px var(--line); }
  .menu > div > :is(a, button) { display: flex; align-items: center; justify-content: start; min-height: 42px; padding: 0 12px; border-radius: 8px; background: none;
    color: var(--text); font-size: 14.5px; font-weight: 520; text-align: left; text-decoration: none; white-space: normal; }
  .menu > div > :is(a, button):hover { background: var(--raised); filter: none; }
  .menu > div > .danger { color: var(--warn); }
  .menu hr { margin: 6px 0; border: 0; border-top: 1px solid var(--line); }
`;

/**
 * The menu opens to the left, so it belongs at the right end of a row.
 * @param {string} id of the button
 * @param {string} label
 * @param {unknown} items links and buttons; destructive ones have the class `danger`
 */
export function actionMenu(id, label, items) {
  return html`<details class="menu" @keydown=${(/** @type {KeyboardEvent} */ key) => key.key === 'Escape' && close(key)} @focusout=${closeIfLeft}>
    <summary class="button small" id=${id}>${label}</summary><div @click=${{ handleEvent: close, capture: true }}>${items}</div></details>`;
}

/**
 * Runs before the item's action, so that a dialog returns the focus to the menu's button.
 * @param {Event} event
 */
function close({ currentTarget }) {
  const menu = /** @type {HTMLDetailsElement} */ (/** @type {Element} */ (currentTarget).closest('details'));
  menu.querySelector('summary')?.focus();
  menu.open = false;
}

/** @param {FocusEvent} event */
function closeIfLeft({ currentTarget, relatedTarget }) {
  const menu = /** @type {HTMLDetailsElement} */ (currentTarget);
  // Safari gives a clicked button no focus: it goes to an ancestor with tabindex -1.
  if (relatedTarget instanceof HTMLElement && relatedTarget.tabIndex >= 0 && !menu.contains(relatedTarget)) {
    menu.open = false;
  }
}
