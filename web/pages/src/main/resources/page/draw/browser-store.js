// @ts-check

/** What a browser keeps of drawings: changes that are not saved yet, and pictures to trace. */

const NAME = 'seatkeeper-drawings';
const KEPT = 'kept';

/** @type {Promise<IDBDatabase> | undefined} */
let opened;

/** @returns {Promise<IDBDatabase>} */
function open() {
  opened ??= new Promise((resolve, reject) => {
    const request = indexedDB.open(NAME, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(KEPT);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  return opened;
}

/**
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => IDBRequest} wish
 * @returns {Promise<any>}
 */
async function ask(mode, wish) {
  const transaction = (await open()).transaction(KEPT, mode);
  const request = wish(transaction.objectStore(KEPT));
  // A page that is being closed does not come to commit by itself.
  transaction.commit();
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(request.result);
    transaction.onerror = () => reject(request.error ?? transaction.error);
    transaction.onabort = () => reject(transaction.error);
  });
}

/** Something by its name; undefined for nothing, also where the browser keeps nothing. @param {string} name */
export const read = (name) => ask('readonly', (store) => store.get(name)).catch(() => undefined);

/** Keeps something; answers whether it outlasts a reload. @param {string} name @param {unknown} value */
export const keep = (name, value) => ask('readwrite', (store) => store.put(value, name)).then(() => true, () => false);

/** @param {string} name */
export const forget = (name) => ask('readwrite', (store) => store.delete(name)).then(() => true, () => false);
