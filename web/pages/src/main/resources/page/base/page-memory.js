// @ts-check
/**
 * What was kept where the browser refused it: shared by all that is on the page.
 * @type {Record<'sessionStorage' | 'localStorage', Map<string, string>>}
 */
const ON_PAGE = { sessionStorage: new Map(), localStorage: new Map() };

/**
 * Texts that a page keeps in one of the browser's storages. A browser that blocks cookies refuses them, and so does
 * one without room: then they last as long as the page is open.
 */
export class PageMemory {
  /** @param {'sessionStorage' | 'localStorage'} storage `sessionStorage`, for a tab, or `localStorage`, for a browser */
  constructor(storage) {
    this.storage = storage;
    this.onPage = ON_PAGE[storage];
  }

  /** Whether the browser keeps anything. */
  get works() {
    const name = 'seatkeeper:try';
    return this.attempt((storage) => {
      storage.setItem(name, '');
      storage.removeItem(name);
      return true;
    }) ?? false;
  }

  /**
   * A text by its name; null for none.
   * @param {string} name
   */
  read(name) {
    return this.onPage.get(name) ?? this.attempt((storage) => storage.getItem(name));
  }

  /**
   * Keeps a text; answers whether it outlasts a reload.
   * @param {string} name
   * @param {string} text
   */
  write(name, text) {
    const lasts = this.attempt((storage) => {
      storage.setItem(name, text);
      return true;
    }) ?? false;
    if (lasts) {
      this.onPage.delete(name);
    } else {
      this.remove(name);
      this.onPage.set(name, text);
    }
    return lasts;
  }

  /** @param {string} name */
  remove(name) {
    this.onPage.delete(name);
    this.attempt((storage) => storage.removeItem(name));
  }

  /**
   * Some browsers throw where others have no storage at all.
   * @template T
   * @param {(storage: Storage) => T} action
   * @returns {T | null}
   */
  attempt(action) {
    try {
      return action(globalThis[this.storage]);
    } catch {
      return null;
    }
  }
}

/**
 * What a text holds as JSON; nothing where somebody has spoilt it.
 * @param {string | null} text
 */
export function parsed(text) {
  try {
    return JSON.parse(/** @type {string} */ (text)) ?? {};
  } catch {
    return {};
  }
}
