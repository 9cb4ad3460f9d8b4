// @ts-check
import { textsOf } from './texts.js';
import { typeDialog } from './type-choice.js';

const text = textsOf('map');

const STYLE = new CSSStyleSheet();
STYLE.replaceSync(`
dialog { box-sizing: border-box; width: min(340px, 92vw); padding: 18px; border: 1px solid var(--s-line); border-radius: 14px;
  background: var(--s-panel); color: var(--s-text); font: 16px/1.4 var(--font, sans-serif); }
dialog::backdrop { background: #0008; }
dialog h2 { margin: 0 0 6px; font-size: 1em; }
dialog button { display: flex; justify-content: space-between; align-items: center; gap: 12px; width: 100%; min-height: 48px; margin-top: 8px;
  padding: 0 14px; border: 1px solid var(--s-muted); border-radius: 10px; background: none; color: inherit; font: inherit; cursor: pointer; }
dialog button:disabled { border-color: var(--s-line); color: var(--s-muted); cursor: default; }
dialog button:focus-visible { outline: 3px solid var(--s-accent); }
dialog button[value=""] { justify-content: center; border: 0; }
`);

/**
 * Asks for a place's ticket type.
 * @param {import('./type-choice.js').TypedMap} map
 * @param {string} place
 * @param {import('./type-choice.js').Offered[]} types
 * @param {(type: string) => void} then
 */
function ask(map, place, types, then) {
  const root = /** @type {ShadowRoot} */ (map.shadowRoot);
  const made = (/** @type {string} */ tag, /** @type {object} */ values) => Object.assign(document.createElement(tag), values);
  const dialog = document.createElement('dialog');
  const button = (/** @type {string} */ value, /** @type {boolean} */ disabled, /** @type {string[]} */ ...words) => {
    const element = made('button', { value, disabled, onclick: () => dialog.close(value) });
    element.append(...words.map((textContent) => made('span', { textContent })));
    return element;
  };
  dialog.setAttribute('aria-labelledby', 'asked');
  dialog.append(
    made('h2', { id: 'asked', textContent: text('whichType', { place }) }),
    ...types.map(({ key, name, price, left }) => button(key, !left, name, left ? price : text('typeLimit'))),
    button('', false, text('noType')),
  );
  // The map under it would take these for gestures.
  ['pointerdown', 'pointermove', 'pointerup', 'keydown', 'wheel'].forEach((name) => dialog.addEventListener(name, (event) => event.stopPropagation()));
  dialog.addEventListener('close', () => {
    dialog.remove();
    if (dialog.returnValue) {
      then(dialog.returnValue);
    }
  });
  root.adoptedStyleSheets = [...new Set([...root.adoptedStyleSheets, STYLE])];
  root.append(dialog);
  dialog.showModal();
}

typeDialog.ask = ask;
