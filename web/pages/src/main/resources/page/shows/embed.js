// @ts-check

// Defines <seatkeeper-shop> on the organiser's website. This is a classic script, because a module would need CORS.
(() => {
  if (customElements.get('seatkeeper-shop')) {
    return;
  }
  const { origin } = new URL(/** @type {HTMLScriptElement} */ (document.currentScript).src);
  // Unlike a <style> element, this passes the host's Content-Security-Policy.
  const style = new CSSStyleSheet();
  style.replaceSync(':host(:not([hidden])) { display: block; width: 100%; }');

  /** The origins of this page and, in a website builder, of those that frame it. Browsers write a hidden one as "null". */
  function sites() {
    const above = Array.from(location.ancestorOrigins ?? []).filter((site) => site !== 'null');
    return new Set([window.origin, ...above].filter((site) => site !== origin));
  }

  class SeatkeeperShop extends HTMLElement {
    static get observedAttributes() {
      return ['event', 'run', 'lang', 'theme', 'code', 'source'];
    }

    constructor() {
      super();
      /** @type {HTMLIFrameElement | null} */
      this.frame = null;
      this.fallback = document.createElement('slot');
      this.root = this.attachShadow({ mode: 'open' });
      this.root.adoptedStyleSheets = [style];
      this.onMessage = this.onMessage.bind(this);
    }

    connectedCallback() {
      addEventListener('message', this.onMessage);
      this.load();
    }

    disconnectedCallback() {
      removeEventListener('message', this.onMessage);
      this.frame = null;
    }

    attributeChangedCallback() {
      if (this.frame && this.frame.src !== this.frameUrl()) {
        this.load();
      }
    }

    /** The link stays until the frame has links of its own. Nobody sees the browser's error page. */
    load() {
      this.frame = Object.assign(document.createElement('iframe'), { src: this.frameUrl() });
      this.frame.style.cssText = 'display: block; width: 100%; height: 0; border: 0; border-radius: 18px; visibility: hidden';
      this.root.replaceChildren(this.frame, this.fallback);
    }

    /** What differs between visitors goes into the fragment, so that caches can share the document. */
    frameUrl() {
      const event = this.getAttribute('event')?.trim();
      const query = this.parameters('run', 'lang');
      sites().forEach((site) => query.append('site', site));
      const options = this.parameters('theme', 'lang', 'code');
      for (const [name, value] of new URLSearchParams(location.search)) {
        // A plain `code` may be the site's own, for example from a login.
        if (value && /^(utm_\w+|ref|seatkeeper_code)$/.test(name)) {
          options.set(name.replace('seatkeeper_', ''), value);
        }
      }
      const source = this.getAttribute('source')?.trim() || location.hostname.replace(/^www\./, '');
      if (!options.has('ref') && !options.has('utm_source') && source) {
        options.set('ref', source);
      }
      return `${origin}${event ? `/e/${encodeURIComponent(event)}` : ''}/embed?${query}#${options}`;
    }

    /** @param {string[]} attributes */
    parameters(...attributes) {
      // Sites write their language with its region, such as de-CH.
      const valueOf = (/** @type {string} */ name) => (name === 'lang' ? this.lang.split(/[-_]/)[0].toLowerCase() : this.getAttribute(name) ?? '').trim();
      return new URLSearchParams(attributes.map((name) => [name, valueOf(name)]).filter(([, value]) => value));
    }

    /** @param {MessageEvent} message */
    onMessage({ source, origin: sender, data }) {
      const { frame } = this;
      if (!frame || source !== frame.contentWindow || sender !== origin) {
        return;
      }
      if (data?.type === 'seatkeeper:resize') {
        frame.title = data.title;
        frame.style.height = `${data.height}px`;
        frame.style.visibility = '';
        if (data.sells) {
          this.fallback.remove();
        }
      } else if (data?.type === 'seatkeeper:purchase') {
        this.dispatchEvent(new CustomEvent(data.type, { detail: data.purchase, bubbles: true, composed: true }));
      }
    }
  }

  customElements.define('seatkeeper-shop', SeatkeeperShop);
})();
