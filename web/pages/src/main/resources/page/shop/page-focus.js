// @ts-check

/** Where a purchase goes on, what comes first first. */
const NEXT = ['#pay', '#checkout', '#book', '#again', '#get-tickets', '.onward a.order', '#best', '#join-waiting-list'];

/** @typedef {{element: HTMLElement | null, visible: boolean}} Pressed */

/** Has somebody who pressed a button that is gone, or was disabled, stand before the next one. */
export class PageFocus {
  /** @param {import('lit').LitElement} page */
  constructor(page) {
    this.page = page;
    /** What had the focus when the shop became busy; null while it is not. @type {Pressed | null} */
    this.pressed = null;
  }

  get element() {
    return /** @type {HTMLElement | null} */ (this.page.shadowRoot?.activeElement ?? null);
  }

  /** @returns {Pressed} */
  now() {
    const { element } = this;
    return { element, visible: element?.matches(':focus-visible') ?? false };
  }

  /** @param {boolean} busy */
  follow(busy) {
    const { pressed } = this;
    this.pressed = busy ? pressed ?? this.now() : null;
    if (pressed && !busy) {
      this.goOn(pressed);
    }
  }

  /** @param {Pressed} pressed */
  async goOn({ element, visible }) {
    await this.page.updateComplete;
    if (element && !this.element) {
      const next = element.isConnected ? element : NEXT.map((selector) => this.all(selector).at(-1)).find((found) => found);
      next?.focus({ preventScroll: !visible });
    }
  }

  /** Gives it to an element once that is shown. @param {string} selector */
  async moveTo(selector) {
    await this.page.updateComplete;
    this.all(selector)[0]?.focus();
  }

  /** @param {string} selector */
  all(selector) {
    return /** @type {HTMLElement[]} */ ([...this.page.renderRoot.querySelectorAll(selector)]);
  }
}
