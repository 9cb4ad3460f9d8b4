import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import './office-history.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { seatHolder } from './seat-holder.js';
import { statusWords } from './seat-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

/** One seat: its state, and everything that ever happened to it. */
export class OfficeSeat extends OfficePart {
  static properties = {
    event: {},
    about: {},
    zone: {},
    seat: { state: true },
    changed: { state: true },
    missing: { state: true },
  };

  static styles = [office, css`
    #holder b { font-size: 17px; overflow-wrap: anywhere; }
    .facts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr)); gap: 16px; }
  `];

  constructor() {
    super();
    this.about = '';
    this.changed = 0;
    this.forget();
  }

  forget() {
    this.seat = null;
    this.missing = false;
  }

  willUpdate(changed) {
    if (changed.has('about')) {
      this.forget();
      if (this.about) {
        this.load();
      }
    }
  }

  load() {
    const asked = eventPath(this.event, 'objects', this.about);
    const withHolder = async (seat) => ({ ...seat, holder: await seatHolder(this.desk, this.event, seat) });
    return this.latest(() => this.desk.names.learnSeats(this.event).then(() => this.desk.get(asked)).then(withHolder).catch(unlessUnknown), (seat) => {
      this.seat = seat;
      this.missing = seat === null;
      this.changed += 1;
    });
  }

  /** Takes the seat from whom it is shown to belong to: it may have been paid for since. */
  async release() {
    const { label, status, order } = this.seat;
    const [path, body] = status === 'held'
      ? ['status-changes', { objects: [label], status: 'free', allowedPrevious: ['held'] }]
      : ['releases', { objects: [label], order }];
    await this.attempt(async () => {
      await this.desk.post(eventPath(this.event, path), body);
      this.say(text('seat.released', { label: this.desk.names.seat(label) }));
    });
    if (this.seat?.label === label) {
      await this.load();
    }
  }

  find(event) {
    event.preventDefault();
    const label = this.renderRoot.querySelector('#label').value.trim();
    location.hash = `#/event/${encodeURIComponent(this.event)}/seat/${encodeURIComponent(label)}`;
  }

  render() {
    return html`<div class="stack">
      <form class="card line" @submit=${this.find}>
        <label class="grow">${text('seat.byLabel')} <input id="label" required maxlength="200" autocomplete="off" spellcheck="false" placeholder="S-A-12" .value=${this.about}></label>
        <button class="go low" id="find">${text('seat.find')}</button></form>
      ${this.missing ? html`<p class="notice warn">${text('seat.unknown', { label: this.about })}</p>` : nothing}
      ${this.about ? nothing : html`<office-history .desk=${this.desk} .event=${this.event} .zone=${this.zone}></office-history>`}
      ${this.seat ? this.renderSeat() : this.about && !this.missing ? html`<p class="hint">${text('moment')}</p>` : nothing}</div>`;
  }

  renderSeat() {
    const { seat } = this;
    const key = encodeURIComponent(this.event);
    const order = seat.order ?? seat.keptByOrder;
    const orderPath = order && `#/event/${key}/orders/${encodeURIComponent(order)}`;
    const taken = seat.status === 'held' || seat.status === 'booked';
    return html`<section class="card stack" id="seat"><h2>${this.desk.names.seat(seat.label)}</h2>
        ${seat.holder ? html`<p class="notice" id="holder">${text('seat.holder')} <b>${seat.holder}</b></p>` : nothing}
        <div class="facts"><dl><dt>${text('seat.status')}</dt><dd>${statusWords(seat)}</dd>
            ${seat.section ? html`<dt>${text('seat.section')}</dt><dd>${seat.section}</dd>` : nothing}<dt>${text('seat.category')}</dt><dd>${this.desk.names.category(seat.category)}</dd>
            ${seat.accessible ? html`<dt>${text('seat.place')}</dt><dd>${text('seat.forWheelchair')}</dd>` : nothing}
            ${seat.companion ? html`<dt>${text('seat.place')}</dt><dd>${text('seat.forCompanion')}</dd>` : nothing}
            ${seat.restrictedView ? html`<dt>${text('seat.view')}</dt><dd>${text('seat.restricted')}</dd>` : nothing}</dl>
          <dl>${order ? html`<dt>${text('seat.order')}</dt><dd><a href=${orderPath}><code>${order}</code></a></dd>` : nothing}
            ${seat.token ? html`<dt>${text('seat.heldBy')}</dt><dd><code>${seat.token}</code></dd>` : nothing}
            <dt>${text('seat.channel')}</dt><dd>${seat.channel || text('seat.noChannel')}</dd>
            <dt>${text('seat.blocked')}</dt><dd>${seat.blocked ? seat.blockReason : text('seat.notBlocked')}</dd></dl></div>
        ${seat.keptByOrder ? html`<div class="line"><a class="button" id="to-order" href=${orderPath}>${text('seat.toOrder')}</a>
          <p class="hint">${text('seat.keptByOrder')}</p></div>` : taken ? html`<div><button class="stop" id="release" ?disabled=${this.busy} @click=${this.release}>${text('seat.release', { label: this.desk.names.seat(seat.label) })}</button></div>` : nothing}</section>
      <office-history .desk=${this.desk} .event=${this.event} .zone=${this.zone} object=${seat.label} .after=${this.changed}></office-history>`;
  }
}

/** Nothing, where the house has no such seat; everything else is a failure. */
function unlessUnknown(error) {
  if (error.status === 404) {
    return null;
  }
  throw error;
}

customElements.define('office-seat', OfficeSeat);
