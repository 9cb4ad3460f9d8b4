// @ts-check
/** The attributes of the elements as properties: frameworks set these, and pages do before an element is defined. */

/**
 * How a property's value stands in its attribute.
 * @typedef {{read(text: string | null): unknown, write(value: any): string | null}} Form
 */

/** @type {Form} */
export const TEXT = { read: (text) => text ?? '', write: (value) => (value ? String(value) : null) };

/** Templates give an attribute without a value as an empty text. @type {Form} */
export const FLAG = { read: (text) => text !== null, write: (value) => (value || value === '' ? '' : null) };

/** Words with blanks between them. @type {Form} */
export const WORDS = { read: (text) => text?.match(/\S+/g) ?? [], write: (value) => TEXT.write([value ?? []].flat().join(' ')) };

/** Labels may have blanks and commas. @type {Form} */
export const LABELS = {
  read: (text) => (text?.startsWith('[') ? JSON.parse(text) : text?.split(',').map((label) => label.trim()) ?? []),
  write: (value) => (Array.isArray(value) ? JSON.stringify(value) : TEXT.write(value)),
};

/** Numbers by keys: `child:2 senior:4`. @type {Form} */
export const COUNTS = {
  read: (text) => Object.fromEntries([...(text ?? '').matchAll(/([^\s,]+):(\d+)/g)].map(([, key, count]) => [key, Number(count)])),
  write: (value) => TEXT.write(value && typeof value === 'object' ? Object.entries(value).map((pair) => pair.join(':')).join(' ') : value),
};

/**
 * Gives an element's class a property for each of some attributes: `publicKey` for `public-key`.
 * @param {{prototype: HTMLElement}} kind
 * @param {Record<string, Form>} forms by the attributes' names
 */
export function reflect(kind, forms) {
  for (const [attribute, { read, write }] of Object.entries(forms)) {
    Object.defineProperty(kind.prototype, attribute.replace(/-(\w)/g, (_, letter) => letter.toUpperCase()), {
      /** @this {HTMLElement} */
      get() {
        return read(this.getAttribute(attribute));
      },
      /** @this {HTMLElement} */
      set(value) {
        const text = write(value);
        if (text === null) {
          this.removeAttribute(attribute);
        } else {
          this.setAttribute(attribute, text);
        }
      },
    });
  }
}

/**
 * Takes up what a page has set on an element before it was defined: those values hide the class's own properties.
 * @param {HTMLElement} element
 */
export function takeEarlyValues(element) {
  const values = /** @type {Record<string, unknown>} */ (/** @type {unknown} */ (element));
  for (const [name, value] of Object.entries(element)) {
    if (Object.getOwnPropertyDescriptor(Object.getPrototypeOf(element), name)?.set) {
      delete values[name];
      values[name] = value;
    }
  }
}
