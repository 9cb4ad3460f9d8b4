// @ts-check
import { loadModule, sayLacking } from './patience.js';

/** A module that a page can begin without: it comes when the browser is idle, or when it is needed. */
export class LaterModule {
  /**
   * @param {string} file of a module that the build bundles by itself
   * @param {() => boolean} isThere
   * @param {() => void} came
   */
  constructor(file, isThere, came = () => {}) {
    this.address = new URL(file, import.meta.url);
    this.isThere = isThere;
    this.came = came;
    this.needed = false;
    /** @type {Promise<void> | undefined} */
    this.loading = undefined;
  }

  load() {
    return (this.loading ??= loadModule(this.address, this.isThere, () => this.failed()).then(() => {
      sayLacking(this, false);
      this.came();
    }));
  }

  /** Whether it is there. If not, it is asked for, and the page says so when that fails. */
  need() {
    this.needed = true;
    this.load();
    return this.isThere();
  }

  /** After an upgrade nodes do not have this release's modules: then the page is loaded again. A purchase outlasts that. */
  async failed() {
    if (this.needed) {
      sayLacking(this, true);
      const now = await fetch(location.href).then((response) => (response.ok ? response.text() : '')).catch(() => '');
      if (now && !now.includes(new URL('.', this.address).pathname)) {
        location.reload();
      }
    }
  }
}
