import { LitElement, html, nothing } from 'lit';
import { textsOf } from './texts.js';
import { UnsavedWork } from './unsaved-work.js';

const text = textsOf('sell');

/**
 * A part of the box office: asks the node through the desk it is given, does one thing at a time,
 * and tells the visitor what came of it.
 */
export class OfficePart extends LitElement {
  /** @type {import('lit').PropertyDeclarations} */
  static properties = { desk: { attribute: false }, busy: { state: true } };

  constructor() {
    super();
    this.desk = null;
    this.busy = false;
  }

  createRenderRoot() {
    const root = super.createRenderRoot();
    this.unsaved = new UnsavedWork(root);
    return root;
  }

  /** Puts what a field has on the clipboard. */
  async copyField(selector) {
    const field = this.renderRoot.querySelector(selector);
    field.select();
    // Pages that came unencrypted have no clipboard, only the older way.
    const copied = (await navigator.clipboard?.writeText(field.value).then(() => true, () => false)) || document.execCommand('copy');
    this.say(text(copied ? 'copied' : 'notCopied'), copied ? 'good' : 'warn');
  }

  /**
   * Tells the visitor something; `undo` is offered as a button where it is given.
   * @param {string} words
   * @param {string} tone
   * @param {null | (() => unknown)} undo
   */
  say(words, tone = 'good', undo = null) {
    this.tell('say', { text: words, tone, undo });
  }

  /** What was begun here may end when something else is shown: it is told all the same. */
  tell(name, detail) {
    const from = this.isConnected ? this : document.querySelector('box-office');
    from?.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }

  /** Does something, one thing at a time, and says what was refused; undefined when it was. */
  async attempt(action) {
    if (this.busy) {
      return undefined;
    }
    this.busy = true;
    try {
      return await (this.unsaved ? this.unsaved.send(action) : action());
    } catch (error) {
      this.refused(error);
      return undefined;
    } finally {
      this.busy = false;
    }
  }

  /** Asks, and takes the answer unless something else has been asked for by then. */
  async latest(ask, take) {
    const asked = Symbol('asked');
    this.asked = asked;
    try {
      const answer = await ask();
      if (this.asked === asked) {
        take(answer);
      }
    } catch (error) {
      if (this.asked === asked && this.isConnected) {
        this.refused(error);
      }
    }
  }

  /**
   * The button below a list that has further pages.
   * @param {string} id
   * @param {boolean} more
   * @param {() => Promise<unknown>} load
   */
  renderMore(id, more, load) {
    return more ? html`<div><button class="plain" id=${id} ?disabled=${this.busy} @click=${() => this.attempt(load)}>${text('showMore')}</button></div>` : nothing;
  }

  refused(error) {
    if (error.status === undefined) {
      throw error;
    }
    // That the session is over is told by who asks for the key again.
    if (this.isConnected || error.status !== 401) {
      this.say(error.message, 'warn');
    }
  }

  /** Asks again and again, as long as the part is shown and somebody looks at it. */
  repeat(millis, action) {
    const round = async () => {
      if (!document.hidden) {
        await action().catch((error) => {
          if (error.status === undefined) {
            throw error;
          }
        });
      }
      if (this.isConnected) {
        this.rounds.set(action, setTimeout(round, millis));
      }
    };
    this.rounds ??= new Map();
    round();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.rounds?.forEach((timer) => clearTimeout(timer));
  }
}

/** A state in a word with a sign: never by colour alone. */
export function pill({ word, sign, tone }) {
  return html`<span class="pill ${tone}"><i aria-hidden="true">${sign}</i>${word}</span>`;
}
