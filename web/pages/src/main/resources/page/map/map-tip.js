// @ts-check
import { sign } from './map-signs.js';
import { textsOf } from './texts.js';

const text = textsOf('map');

/** The small card beside the pointer or the keyboard's cursor that tells what is there. */
export class Tip {
  /** @param {HTMLElement} card */
  constructor(card) {
    this.card = card;
  }

  hide() {
    this.card.style.opacity = '0';
  }

  /**
   * Shows what an object is, above or below a point.
   * @param {import('./map-words.js').Told} told what describe of map-words.js says
   * @param {number} x
   * @param {number} y
   * @param {number} reach
   * @param {{width: number}} room
   */
  show(told, x, y, reach, room) {
    const title = document.createElement('b');
    title.textContent = told.place;
    const dot = document.createElement('i');
    dot.style.background = told.color;
    const line = document.createElement('span');
    line.append(
      dot,
      [
        told.category,
        told.price,
        told.people > 1 ? text('forPeople', { count: told.people }) : '',
        told.sort,
      ].filter(Boolean).join(' · '),
    );
    const status = document.createElement('span');
    status.append(sign(told.sign, told.color), told.status);
    this.card.replaceChildren(title, line, status);
    const { offsetWidth: width, offsetHeight: height } = this.card;
    const left = Math.min(room.width - width - 8, Math.max(8, x - width / 2));
    const above = y - height - reach;
    this.card.style.transform = `translate(${left}px, ${above < 8 ? y + reach : above}px)`;
    this.card.style.opacity = '1';
  }
}
