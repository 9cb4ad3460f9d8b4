// @ts-check
import { textsOf } from './texts.js';

/** Calls somebody who is away: by the tab's title and icon, and by a notification where that was allowed. */

const text = textsOf('line');

const ICON = '/page/icon-called.svg';
const AGAIN_MILLIS = 1000;
/** A page that nobody has touched for so long may have nobody before it. */
const ALONE_MILLIS = 600_000;

/** Whether the browser can be asked to let the page notify; that is done only when a button was pressed. */
export function mayAsk() {
  return isSecureContext && 'Notification' in globalThis && Notification.permission === 'default';
}

/** @param {string} event the event's name */
export function callVisitor(event) {
  if (!document.hidden) {
    notify(event);
    return;
  }
  const title = `● ${text('yourTurn')}`;
  const icon = document.querySelector('link[rel=icon]');
  const iconBefore = icon?.getAttribute('href') ?? '';
  let titleBefore = document.title;
  // The shop, which loads meanwhile, writes its own title.
  const write = () => {
    if (document.title !== title) {
      titleBefore = document.title;
      document.title = title;
    }
  };
  write();
  icon?.setAttribute('href', ICON);
  const timer = setInterval(write, AGAIN_MILLIS);
  const notification = notify(event);
  document.addEventListener('visibilitychange', () => {
    clearInterval(timer);
    document.title = titleBefore;
    icon?.setAttribute('href', iconBefore);
    notification?.close();
  }, { once: true });
}

/** Knows whether somebody is there: a page that is shown may have been left alone. */
export class Presence {
  /**
   * @param {() => void} back is told when somebody is there again
   * @param {AbortSignal} signal
   */
  constructor(back, signal) {
    this.lastMillis = Date.now();
    const seen = () => {
      const wasAway = Date.now() - this.lastMillis >= ALONE_MILLIS;
      this.lastMillis = Date.now();
      if (wasAway) {
        back();
      }
    };
    for (const sign of ['visibilitychange', 'pointerdown', 'pointermove', 'keydown', 'scroll', 'focusin']) {
      document.addEventListener(sign, seen, { signal, passive: true });
    }
  }

  get isThere() {
    return !document.hidden && Date.now() - this.lastMillis < ALONE_MILLIS;
  }
}

/** Resolves once somebody looks at the page. @returns {Promise<void>} */
export function seen() {
  return new Promise((resolve) => {
    const look = () => {
      if (!document.hidden) {
        document.removeEventListener('visibilitychange', look);
        resolve();
      }
    };
    document.addEventListener('visibilitychange', look);
    look();
  });
}

/** @param {string} event */
function notify(event) {
  if (!('Notification' in globalThis) || Notification.permission !== 'granted') {
    return null;
  }
  try {
    const notification = new Notification(text('yourTurn'), { body: text('chooseSeatsOf', { event }), icon: ICON, tag: 'seatkeeper-turn' });
    notification.addEventListener('click', () => window.focus());
    return notification;
  } catch {
    // Some phones only let service workers notify.
    return null;
  }
}
