// @ts-check

/** Scanners type faster; a person who pauses begins anew. */
const PAUSE_MILLIS = 2000;

/** Less is a seat's number, or somebody leaning on the keyboard. */
const LEAST_DIGITS = 20;

/** What the keys of the digits write without shift on a French keyboard. */
const FRENCH = 'à&é"\'(-è_ç';

/**
 * Hears scanners that type what they read and press Enter, whatever the keyboard's layout.
 * @param {(text: string) => void} found
 * @param {(text: string) => boolean} isImported whether a text is a barcode from another system, which may have letters
 * @param {AbortSignal} signal ends it
 */
export function hearScanner(found, isImported, signal) {
  let typed = '';
  let digits = '';
  let typedAt = 0;
  document.addEventListener('keydown', (event) => {
    // When the key was pressed: a busy phone may hear of it late.
    const { timeStamp } = event;
    [digits, typed] = timeStamp - typedAt > PAUSE_MILLIS ? ['', ''] : [digits, typed];
    typedAt = timeStamp;
    if (event.key === 'Enter' || event.key === 'Tab') {
      const code = [typed, digits].find(isImported) ?? (digits.length >= LEAST_DIGITS ? digits : '');
      if (code) {
        event.preventDefault();
        event.stopPropagation();
        found(code);
      }
      [digits, typed] = ['', ''];
    } else {
      typed += event.key?.length === 1 ? event.key : '';
      digits += digitOf(event);
    }
  }, { capture: true, signal });
}

/** The digit of a key; empty for others. @param {KeyboardEvent} event */
function digitOf({ code, key }) {
  const known = /^(?:Digit|Numpad)(\d)$/.exec(code ?? '');
  if (known) {
    return known[1];
  }
  if (/^\d$/.test(key)) {
    return key;
  }
  const french = key.length === 1 ? FRENCH.indexOf(key) : -1;
  return french < 0 ? '' : String(french);
}
