// @ts-check
import { html } from 'lit';

/**
 * The little Markdown that people type: headings, lists, bold, italics and links. Everything else stays text.
 * The node's class Markdown passes the same test vectors, markdown.json.
 */

const MARK = /\[([^\]\n]+)\]\(((?:https?:\/\/|mailto:)[^\s)]+)\)|(\*\*?)([^\s*](?:[^*\n]*[^\s*])?)\3|\b(https?:\/\/[^\s<>]*[^\s<>.,;:!?)"'’”]|www\.[^\s<>]*[^\s<>.,;:!?)"'’”])|[\p{L}\p{N}]\*(?!\*)/gu;
const HEADING = /^#{1,3} +/;
const ITEM = /^[-*] +/;

/** @param {string} marked */
export function renderMarked(marked) {
  /** @type {{kind: string, lines: string[]}[]} */
  const blocks = [];
  for (const line of marked.split(/\r?\n/)) {
    const kind = line.trim() === '' ? 'gap' : HEADING.test(line) ? 'heading' : ITEM.test(line) ? 'list' : 'text';
    const last = blocks.at(-1);
    if (last?.kind === kind && kind !== 'heading') {
      last.lines.push(line);
    } else {
      blocks.push({ kind, lines: [line] });
    }
  }
  return blocks.filter(({ kind }) => kind !== 'gap').map(({ kind, lines }) => {
    if (kind === 'list') {
      return html`<ul>${lines.map((line) => html`<li>${renderWords(line.replace(ITEM, ''))}</li>`)}</ul>`;
    }
    return kind === 'heading' ? html`<h2>${renderWords(lines[0].replace(HEADING, ''))}</h2>` : html`<p>${renderWords(lines.join('\n'))}</p>`;
  });
}

/**
 * @param {string} words
 * @returns {unknown[]}
 */
function renderWords(words) {
  const parts = [];
  let end = 0;
  for (const found of words.matchAll(MARK)) {
    const [all, name, address, stars, stressed, bare] = found;
    parts.push(words.slice(end, found.index));
    end = found.index + all.length;
    if (stars) {
      parts.push(stars === '**' ? html`<b>${renderWords(stressed)}</b>` : html`<i>${renderWords(stressed)}</i>`);
    } else if (address || bare) {
      parts.push(html`<a href=${address ?? bare.replace(/^www\./, 'https://www.')} rel="noopener" target="_blank">${name ?? bare}</a>`);
    } else {
      // One asterisk inside a word is text, as in "Besucher*innen" or "2*3".
      parts.push(all);
    }
  }
  return [...parts, words.slice(end)];
}
