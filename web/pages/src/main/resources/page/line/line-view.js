// @ts-check
import './language-choice.js';
import { priceFrom } from './line-words.js';
import { textsOf } from './texts.js';

const text = textsOf('line');

/** The elements of the line's page: made once, so that nothing moves and the focus stays where it is. */

const FRAME = `
<main>
  <header><p class="room" id="room"></p><h1 id="event"></h1></header>
  <section id="message" class="card" role="status" hidden><h2></h2><p></p></section>
  <section class="card" aria-labelledby="title">
    <h2 id="title" tabindex="-1"></h2>
    <p class="main"><b id="figure">…</b> <span id="label"></span></p>
    <div class="way" aria-hidden="true"><i></i></div>
    <p id="text"></p>
    <div id="register" hidden></div>
    <dl><div><dt></dt><dd></dd></div><div><dt></dt><dd></dd></div></dl>
    <div class="acts">
      <button id="go" class="go" hidden></button>
      <button id="tickets" class="other" hidden></button>
      <button id="waiting-list" class="go" hidden></button>
    </div>
    <div id="linked" hidden>
      <p></p>
      <button id="take" class="other"></button>
    </div>
  </section>
  <section id="stock" hidden><h2></h2><ul></ul></section>
  <section id="keep">
    <p id="kept" hidden></p>
    <p id="onward" hidden></p>
    <button id="notify" class="other" hidden></button>
    <details id="device" hidden>
      <summary></summary>
      <p id="secrecy"></p>
      <div class="acts"><input id="link" readonly aria-describedby="secrecy"><button id="copy" class="other"></button></div>
    </details>
    <details id="proof" hidden>
      <summary></summary>
      <p></p>
      <code id="check" tabindex="0"></code>
    </details>
    <button id="presale" class="quiet" hidden></button>
    <button id="leave" class="quiet" hidden></button>
    <div id="leaving" role="group" aria-labelledby="sure" hidden>
      <p id="sure"></p>
      <div class="acts"><button id="stay" class="go"></button><button id="leave-now" class="other"></button></div>
    </div>
    <language-choice></language-choice>
  </section>
</main>
<p id="trouble" role="status"></p>
<div id="ear" class="ear" role="status"></div>`;

/** What never changes, by the selectors of its elements. */
const LABELS = () => ({
  '#room': text('room'),
  '#title': text('moment'),
  '#tickets': text('seeTickets'),
  '#waiting-list': text('joinWaitingList'),
  '#linked p': text('otherPlace'),
  '#take': text('useOtherPlace'),
  '#stock h2': text('whatIsLeft'),
  '#kept': text('placeIsKept'),
  '#notify': text('tellMe'),
  '#device summary': text('otherDevice'),
  '#secrecy': text('secrecy'),
  '#copy': text('copy'),
  '#proof summary': text('checkTheDraw'),
  '#proof p': text('howToCheck'),
  '#presale': text('haveCode'),
  '#leave': text('leave'),
  '#sure': text('leaveSure'),
  '#stay': text('stay'),
  '#leave-now': text('leaveNow'),
  '#message h2': text('fromOrganiser'),
});

/** With more letters a figure is written smaller: a countdown of days. */
const LONG = 9;
/** A screen reader hears of a changed place at most so often. */
const SPOKEN_MILLIS = 30_000;

export class LineView {
  /** @param {HTMLElement} root */
  constructor(root) {
    root.innerHTML = FRAME;
    this.root = root;
    Object.entries(LABELS()).forEach(([selector, label]) => this.write(selector, label));
    this.find('#link').setAttribute('aria-label', text('linkWithPlace'));
    this.spoken = { title: '', text: '', at: 0 };
  }

  /**
   * An element by its selector.
   * @param {string} selector
   * @returns {HTMLElement}
   */
  find(selector) {
    const found = this.root.querySelector(selector);
    if (!(found instanceof HTMLElement)) {
      throw new Error(`The line's page has no ${selector}.`);
    }
    return found;
  }

  /**
   * Writes a text where it has changed.
   * @param {string} selector
   * @param {string} said
   */
  write(selector, said) {
    const element = this.find(selector);
    if (element.textContent !== said) {
      element.textContent = said;
    }
  }

  /** @param {import('./line-words.js').Words} words */
  show({ title, figure, label, more, facts }) {
    this.write('#title', title);
    this.write('#figure', figure);
    this.find('#figure').classList.toggle('long', figure.length > LONG);
    this.find('.main').hidden = figure === '';
    this.write('#label', label);
    this.write('#text', more);
    facts.forEach(([name, value], at) => {
      this.write(`dl div:nth-child(${at + 1}) dt`, name);
      this.write(`dl div:nth-child(${at + 1}) dd`, value);
    });
  }

  /**
   * Tells a screen reader at once when something else goes on, and of the place now and then.
   * @param {import('./line-words.js').Words} words
   */
  speak({ title, figure, label, more, counts }) {
    const now = performance.now();
    const said = `${title}. ${counts ? `${figure} ${label}. ` : ''}${more}`;
    if (title !== this.spoken.title || (said !== this.spoken.text && now - this.spoken.at > SPOKEN_MILLIS)) {
      this.spoken = { title, text: said, at: now };
      this.write('#ear', said);
    }
  }

  /**
   * Shows a button with a text, or hides it.
   * @param {string} selector
   * @param {string | boolean} said what it says, or whether it is there
   */
  offer(selector, said) {
    this.find(selector).hidden = !said;
    if (typeof said === 'string') {
      this.write(selector, said);
    }
  }

  /**
   * How much of the way to the front is behind the visitor.
   * @param {number | null} share from 0 to 1; null while there is no place
   */
  showWay(share) {
    this.find('.way').classList.toggle('none', share === null);
    if (share === null) {
      return;
    }
    this.find('.way i').style.transform = `scaleX(${share.toFixed(3)})`;
  }

  /** @param {import('./line-news.js').Line} line */
  showStock({ left, currency }) {
    const list = this.find('#stock ul');
    while (list.children.length > left.length) {
      list.lastElementChild?.remove();
    }
    left.forEach(({ category, price, priceWithFees = price, free }, at) => {
      const row = list.children[at] ?? list.appendChild(rowOfStock());
      const texts = [category, priceFrom(priceWithFees, currency), free > 0 ? text('someLeft', { count: free }) : text('noneLeft')];
      texts.forEach((said, part) => {
        if (row.children[part].textContent !== said) {
          row.children[part].textContent = said;
        }
      });
    });
    this.find('#stock').hidden = left.length === 0;
  }
}

function rowOfStock() {
  const row = document.createElement('li');
  row.append(...['span', 'small', 'b'].map((name) => document.createElement(name)));
  return row;
}
