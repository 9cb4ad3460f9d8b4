// @ts-check

/** Forms of the class `work` in which somebody has typed since they were saved. @type {Set<Element>} */
const typedIn = new Set();

/** @type {WeakMap<Element, Promise<unknown>>} */
const sending = new WeakMap();

/** Follows the forms of one part of the box office. */
export class UnsavedWork {
  /** @param {EventTarget} root the part's shadow root: `submit` does not leave it */
  constructor(root) {
    /** @type {Element | null} */
    this.submitted = null;
    root.addEventListener('input', ({ target }) => {
      const form = /** @type {Element} */ (target).closest('form.work');
      if (form) {
        typedIn.add(form);
      }
    });
    root.addEventListener('submit', ({ target }) => (this.submitted = /** @type {Element} */ (target)), { capture: true });
  }

  /**
   * Does what follows from the form that was submitted last: its work is saved unless that fails.
   * @template T
   * @param {() => Promise<T>} action
   */
  async send(action) {
    const form = this.submitted;
    this.submitted = null;
    if (!form || !typedIn.delete(form)) {
      return action();
    }
    const sent = action();
    sending.set(form, sent.catch(() => typedIn.add(form)));
    return sent;
  }
}

/** For changes that fire no `input` event, such as a removed row. @param {Element} form */
export function markUnsaved(form) {
  typedIn.add(form);
}

export function hasUnsavedWork() {
  for (const form of typedIn) {
    if (!form.isConnected) {
      typedIn.delete(form);
    }
  }
  return typedIn.size > 0;
}

export function dropUnsavedWork() {
  typedIn.clear();
}

/** Submits the changed forms one after the other, and stops at the first that fails. Returns whether all were saved. */
export async function saveUnsavedWork() {
  for (const form of [...typedIn].filter(({ isConnected }) => isConnected)) {
    /** @type {HTMLFormElement} */ (form).requestSubmit();
    await sending.get(form);
    if (typedIn.has(form)) {
      break;
    }
  }
  return !hasUnsavedWork();
}
