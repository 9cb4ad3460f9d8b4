// @ts-check
import { LitElement, css } from 'lit';

/** Shows the HTML of an email that the server has rendered. Its links lead nowhere. */
export class MailPreview extends LitElement {
  static properties = { html: { attribute: false } };

  static styles = css`
    :host { display: block; overflow: auto; border-radius: 12px; color-scheme: light; }
    a { text-decoration: underline; }
  `;

  constructor() {
    super();
    this.html = '';
  }

  render() {
    // The security policy forbids style attributes, but lets a script set styles. Typed text has its quotes escaped.
    const email = new DOMParser().parseFromString(this.html.replaceAll(' style="', ' data-style="'), 'text/html');
    const body = document.createElement('div');
    body.dataset.style = email.body.dataset.style;
    body.append(...email.body.childNodes);
    for (const element of /** @type {HTMLElement[]} */ ([body, ...body.querySelectorAll('*')])) {
      element.style.cssText = element.dataset.style ?? '';
      element.removeAttribute('href');
    }
    body.querySelector('h1')?.setAttribute('role', 'none');
    return body;
  }
}

customElements.define('mail-preview', MailPreview);
