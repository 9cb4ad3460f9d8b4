// @ts-check
/**
 * Lit as the pages import it: what changes on a page goes on changing when a browser has translated it.
 *
 * A translator puts elements of its own in the place of texts. Lit writes into the text that it once made,
 * and removes all up to the next thing of its template: both may be gone by then. Here a new text is a new
 * node, and behind each value stands a comment, which translators leave alone.
 */
import { html as plainHtml, svg as plainSvg } from 'lit/index.js';
import { Directive, directive } from 'lit-html/directive.js';

export * from 'lit/index.js';

const END = '<?>';

const text = directive(class extends Directive {
  /** @param {string | number} value */
  render(value) {
    if (value !== this.value) {
      this.node = document.createTextNode(/** @type {string} */ (value));
      /** @type {string | number | undefined} */
      this.value = value;
    }
    return this.node;
  }
});

/**
 * @param {unknown} value
 * @returns {unknown}
 */
function lasting(value) {
  if (Array.isArray(value)) {
    return value.map(lasting);
  }
  return (typeof value === 'string' && value !== '') || typeof value === 'number' ? text(value) : value;
}

/**
 * A template's strings with the comments, and which of its values are between tags, not in one.
 * @param {TemplateStringsArray} strings
 */
function prepare(strings) {
  let inTag = false;
  const between = strings.slice(0, -1).map((string) => {
    const [opened, closed] = [string.lastIndexOf('<'), string.lastIndexOf('>')];
    inTag = opened === closed ? inTag : opened > closed;
    return !inTag;
  });
  const ended = strings.map((string, at) => (between[at - 1] ? END + string : string));
  return { strings: Object.assign(ended, { raw: ended }), between };
}

/**
 * @template R
 * @param {(strings: TemplateStringsArray, ...values: unknown[]) => R} plain
 * @returns {(strings: TemplateStringsArray, ...values: unknown[]) => R}
 */
function lastingTemplates(plain) {
  const known = new WeakMap();
  return (strings, ...values) => {
    if (!known.has(strings)) {
      known.set(strings, prepare(strings));
    }
    const template = known.get(strings);
    return plain(template.strings, ...values.map((value, at) => (template.between[at] ? lasting(value) : value)));
  };
}

export const html = lastingTemplates(plainHtml);
export const svg = lastingTemplates(plainSvg);
