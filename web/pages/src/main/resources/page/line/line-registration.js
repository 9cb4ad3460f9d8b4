// @ts-check
import { textsOf } from './texts.js';

const text = textsOf('line');

/** What tells the ways apart. @type {Record<string, () => {label: string, go: string, type: string, autocomplete: string}>} */
const WAYS = {
  mail: () => ({ label: text('yourMail'), go: text('sendLink'), type: 'email', autocomplete: 'email' }),
  phone: () => ({ label: text('yourPhone'), go: text('sendLink'), type: 'tel', autocomplete: 'tel' }),
  code: () => ({ label: text('yourCode'), go: text('useCode'), type: 'text', autocomplete: 'off' }),
};

/** @type {Record<string, () => string>} */
const WRONG = { mail: () => text('wrongMail'), phone: () => text('wrongPhone'), code: () => text('wrongCode') };

/** The forms with which somebody registers for a line: one for each way that the organiser offers. */
export class LineRegistration {
  /**
   * @param {HTMLElement} root
   * @param {import('./line-desk.js').LineDesk} desk
   * @param {(registration: string) => void} registered
   */
  constructor(root, desk, registered) {
    this.root = root;
    this.desk = desk;
    this.registered = registered;
    this.offered = '';
  }

  /** @param {string[]} ways none for somebody who need not register */
  offer(ways) {
    this.root.hidden = ways.length === 0;
    if (this.offered !== ways.join()) {
      this.offered = ways.join();
      this.root.replaceChildren(...ways.filter((way) => way in WAYS).map((way) => this.formOf(way)));
    }
  }

  /** @param {string} way */
  formOf(way) {
    const { label, go, type, autocomplete } = WAYS[way]();
    const make = (/** @type {string} */ name, /** @type {object} */ properties) => Object.assign(document.createElement(name), properties);
    const input = /** @type {HTMLInputElement} */ (make('input', { id: `by-${way}`, type, autocomplete, required: true }));
    const button = make('button', { className: 'other', textContent: go });
    const said = make('p', { role: 'status' });
    const row = make('div', { className: 'acts' });
    row.append(input, button);
    const form = make('form', {});
    form.append(make('label', { htmlFor: input.id, textContent: label }), row, said);
    form.addEventListener('submit', async (event) => {
      event.preventDefault();
      said.textContent = text('moment');
      said.textContent = await this.send(way, input.value.trim());
    });
    return form;
  }

  /**
   * Answers what the visitor is told.
   * @param {string} way
   * @param {string} typed
   */
  async send(way, typed) {
    const shop = new URLSearchParams(location.search).get('shop');
    const { answer, code, passing } = await this.desk.register({ [way]: typed, language: document.documentElement.lang, ...(shop ? { shop } : {}) });
    if (answer?.registration) {
      this.registered(answer.registration);
      return '';
    }
    if (answer) {
      return text('linkSent', { to: typed });
    }
    return passing || code === 'REGISTRATION_NOT_OFFERED' || code === 'MAIL_NOT_POSSIBLE' ? text('registerLater') : WRONG[way]();
  }
}
