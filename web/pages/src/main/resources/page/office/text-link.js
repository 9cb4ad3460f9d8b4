// @ts-check
import { html } from 'lit';

/**
 * A sentence with a link on the words between its brackets: "Look at [the nodes]."
 * @param {string} sentence
 * @param {string} href
 */
export function linked(sentence, href) {
  const [before, words, after] = sentence.split(/[[\]]/);
  return html`${before}<a href=${href}>${words}</a>${after}`;
}
