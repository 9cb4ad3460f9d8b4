// @ts-check
import { LANGUAGES, language } from './language.js';
import { textsOf } from './texts.js';

const text = textsOf('common');

/** Where a visitor chooses the page's language. The node remembers it, and answers in it from then on. */
class LanguageChoice extends HTMLElement {
  connectedCallback() {
    const choice = document.createElement('select');
    choice.setAttribute('aria-label', text('language'));
    // The element stands in pages whose styles do not know it.
    choice.style.cssText = 'min-height: 44px; margin-left: -4px; padding: 0; border: 0; background: none; color: var(--muted);'
      + ' font: inherit; font-size: 14px; cursor: pointer;';
    choice.append(...Object.entries(LANGUAGES).map(([name, own]) => new Option(own, name, false, name === language)));
    for (const option of choice.options) {
      option.lang = option.value;
      option.style.cssText = 'background: var(--panel); color: var(--text);';
    }
    choice.addEventListener('change', () => {
      const url = new URL(location.href);
      url.searchParams.set('lang', choice.value);
      location.assign(url.href);
    });
    this.replaceChildren(choice);
  }
}

customElements.define('language-choice', LanguageChoice);
