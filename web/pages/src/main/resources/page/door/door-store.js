// @ts-check

/** What a phone keeps of the door it stands at: it goes on after a reload without a network. */

const NAME = 'seatkeeper-door';
const KEPT = 'kept';

/** @typedef {(store: IDBObjectStore) => IDBRequest} Wish */

export class DoorStore {
  constructor() {
    /** @type {Promise<IDBDatabase> | null} */
    this.opened = null;
  }

  open() {
    this.opened ??= new Promise((resolve, reject) => {
      const request = indexedDB.open(NAME, 1);
      request.onupgradeneeded = () => request.result.createObjectStore(KEPT);
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
    return this.opened;
  }

  /**
   * @param {IDBTransactionMode} mode
   * @param {Wish} wish
   * @param {IDBTransactionDurability} durability
   * @returns {Promise<any>}
   */
  async ask(mode, wish, durability = 'relaxed') {
    const transaction = (await this.open()).transaction(KEPT, mode, { durability });
    const request = wish(transaction.objectStore(KEPT));
    return new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    });
  }

  /** Something by its name; undefined for nothing. @param {string} name */
  read(name) {
    return this.ask('readonly', (store) => store.get(name));
  }

  /** All whose names begin so, in the order of their names. @param {string} beginning @returns {Promise<any[]>} */
  all(beginning) {
    return this.ask('readonly', (store) => store.getAll(IDBKeyRange.bound(beginning, `${beginning}\uffff`)));
  }

  /** Keeps something, also when the phone's battery is taken out a moment later. @param {string} name @param {unknown} value */
  keep(name, value) {
    return this.ask('readwrite', (store) => store.put(value, name), 'strict');
  }

  /** Keeps what the node can tell again: all of it or nothing. @param {[string, unknown][]} values by name */
  keepAll(values) {
    return this.ask('readwrite', (store) => values.map(([name, value]) => store.put(value, name))[0]);
  }

  /**
   * Replaces everything with one value, in a single transaction, because the page may be closed at any moment.
   * @param {string} name
   * @param {unknown} value
   */
  keepOnly(name, value) {
    return this.ask('readwrite', (store) => {
      store.clear();
      return store.put(value, name);
    }, 'strict');
  }
}
