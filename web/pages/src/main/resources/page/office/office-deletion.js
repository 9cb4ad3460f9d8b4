import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { bringBack } from './office-deleted.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { money } from './office-words.js';
import { listed } from './formats.js';
import { textsOf } from './texts.js';

const text = textsOf('office');

/** The way to delete an event: says what is in it first, and asks whether it is over when tickets are paid for. */
export class OfficeDeletion extends OfficePart {
  static properties = { event: {}, evening: {}, figures: { attribute: false } };

  static styles = office;

  constructor() {
    super();
    this.figures = null;
  }

  get dialog() {
    return this.renderRoot.querySelector('dialog');
  }

  remove(over) {
    this.dialog.close();
    return this.attempt(async () => {
      await this.desk.delete(`${eventPath(this.event)}${over ? '?over=true' : ''}`);
      this.tell('changed', { known: null });
      const { event, evening } = this;
      this.say(text('deleted', { event: evening }), 'good', () => this.attempt(() => bringBack(this, event, evening)));
    });
  }

  /** Amounts of one kind in every currency that has some. */
  amounts(kind) {
    const moneys = this.figures ? [this.figures.money, ...(this.figures.otherMoney ?? [])] : [];
    return listed(moneys.filter((each) => each[kind] > 0)
      .map((each) => money(each[kind], each.currency, each.currencyDigits)));
  }

  render() {
    const paid = this.amounts('captured');
    const selling = this.figures?.booked > 0 && this.figures.onSale > 0;
    const due = ['open', 'authorised', 'refundDue'].map((kind) => this.amounts(kind)).some(Boolean);
    return html`<section class="card line ends"><div><h2>${text('delete')}</h2>
        <p class="hint">${text('deleteHint')}</p></div>
      <button class="stop" id="delete" ?disabled=${this.busy || !this.figures} @click=${() => this.dialog.showModal()}>${text('deleteAsk')}</button></section>
      <dialog aria-labelledby="deleting"><div class="stack"><h2 id="deleting">${text('deleteSure', { event: this.evening })}</h2>
        <p id="inside">${text('soldSeats', { count: this.figures?.sold ?? 0 })} ${paid ? text('paidByBuyers', { money: paid }) : text('noMoney')}</p>
        ${due ? html`<p class="notice warn">${text('unsettled')}</p>` : nothing}
        ${selling && !due ? html`<p class="notice warn">${text('deleteSelling')}</p>` : nothing}
        ${paid && !due ? html`<p>${text('deletePaid')}</p>` : nothing}
        <div class="line">${due || selling ? nothing : paid
          ? html`<button class="stop" id="delete-over" @click=${() => this.remove(true)}>${text('deleteOver')}</button>`
          : html`<button class="stop" id="delete-now" @click=${() => this.remove(false)}>${text('deleteNow')}</button>`}
          <button class="plain" autofocus @click=${() => this.dialog.close()}>${text('keep')}</button></div></div></dialog>`;
  }
}

customElements.define('office-deletion', OfficeDeletion);
