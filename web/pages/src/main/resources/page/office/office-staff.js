// @ts-check
import { css, html, nothing } from 'lit';
import { language } from './language.js';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { renderQrCode, staffStyle, submitted } from './staff-parts.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{id: string, name: string, mail: string, role: string, active: boolean, totp: boolean, totpLost: boolean}} Member
 * @typedef {{url: string, picture: string, size: number, mailed: boolean, name: string}} Invitation
 */

const text = textsOf('staff');

/** The least role first. */
const ROLES = ['door', 'reader', 'box-office', 'owner'];

/** The staff accounts: invitations, roles and removal. */
export class OfficeStaff extends OfficePart {
  static properties = { members: { state: true }, invitation: { state: true }, pending: { state: true } };

  static styles = [office, staffStyle, css`
    ul { margin: 0; padding: 0; list-style: none; }
    li + li { margin-top: 12px; padding-top: 12px; border-top: 1px solid var(--line); }
    li select { width: auto; max-width: 100%; }
    b, .hint { overflow-wrap: anywhere; }
  `];

  constructor() {
    super();
    /** @type {Member[]} */
    this.members = [];
    /** @type {Invitation | null} */
    this.invitation = null;
    /** The change that waits for confirmation. @type {{member: Member, removes: boolean} | null} */
    this.pending = null;
  }

  connectedCallback() {
    super.connectedCallback();
    this.load();
  }

  load() {
    return this.latest(() => this.desk.get('/v1/staff'), (/** @type {{items: Member[]}} */ { items }) => (this.members = items));
  }

  /** @param {SubmitEvent} submit */
  invite(submit) {
    const person = submitted(submit);
    const form = /** @type {HTMLFormElement} */ (submit.target);
    return this.attempt(async () => {
      this.invitation = { ...await this.desk.post('/v1/staff', { ...person, language }), name: person.name };
      form.reset();
      await this.load();
    });
  }

  /**
   * @param {Member} member
   * @param {HTMLSelectElement} field
   */
  async setRole({ id, name }, field) {
    await this.attempt(async () => {
      await this.desk.put(`/v1/staff/${id}/role`, { role: field.value });
      this.say(text('roleSaved', { name }));
    });
    await this.load();
    field.value = this.members.find((member) => member.id === id)?.role ?? '';
  }

  get dialog() {
    return /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector('dialog'));
  }

  /**
   * @param {Member} member
   * @param {boolean} removes
   */
  async ask(member, removes) {
    this.pending = { member, removes };
    await this.updateComplete;
    this.dialog.showModal();
  }

  /**
   * @param {SubmitEvent} submit
   * @param {{member: Member, removes: boolean}} pending
   */
  confirm(submit, { member: { id, name }, removes }) {
    const resetSecondFactor = 'reset' in submitted(submit);
    this.dialog.close();
    return this.attempt(async () => {
      if (removes) {
        await this.desk.delete(`/v1/staff/${id}`);
        this.invitation = null;
        this.say(text('removed', { name }));
      } else {
        this.invitation = { ...await this.desk.post(`/v1/staff/${id}/invitations`, { resetSecondFactor }), name };
      }
      await this.load();
    });
  }

  render() {
    return html`<div class="stack"><div><h1>${text('title')}</h1><p class="hint">${text('hint')}</p></div>
      ${this.desk.session.account ? nothing : html`<p class="notice">${text('inviteYourself')}</p>`}
      <form class="card stack" @submit=${this.invite}><h2>${text('invite')}</h2><div class="fields">
          <label>${text('name')} <input id="name" name="name" required maxlength="200" autocomplete="off"></label>
          <label>${text('mail')} <input id="mail" name="mail" type="email" required maxlength="254" autocomplete="off"></label>
          <label>${text('role')} <select id="role" name="role">${ROLES.map((role) => html`<option value=${role}>${text(`roles.${role}`)}</option>`)}</select></label></div>
        <div><button class="go" id="invite" ?disabled=${this.busy}>${text('sendInvitation')}</button></div></form>
      <div role="status">${this.invitation ? this.renderInvitation(this.invitation) : nothing}</div>
      ${this.members.length > 0 ? html`<section class="card" aria-label=${text('title')}><ul id="members">${this.members.map((member) => this.renderMember(member))}</ul></section>` : nothing}
      <dialog aria-labelledby="asking" @close=${() => (this.pending = null)}>${this.pending ? this.renderQuestion(this.pending) : nothing}</dialog></div>`;
  }

  /** @param {Invitation} invitation */
  renderInvitation(invitation) {
    const { name, url, mailed } = invitation;
    return html`<section class="card stack" id="invitation"><h2>${text(mailed ? 'invitationMailed' : 'invitationNotMailed', { name })}</h2><p class="hint">${text('invitationHint')}</p>
      ${renderQrCode(invitation, text('invitationLink'))}
      <div class="line"><label class="grow">${text('invitationLink')} <input id="link" readonly .value=${url}></label>
        <button class="plain low" @click=${() => this.copyField('#link')}>${text('copy')}</button></div></section>`;
  }

  /** @param {Member} member */
  renderMember(member) {
    const { id, name, mail, role, active, totp, totpLost } = member;
    const own = id === this.desk.session.account;
    return html`<li class="line"><div class="grow"><div class="line"><b>${name}</b>
        ${active ? nothing : pill({ word: text('invited'), sign: '…', tone: '' })} ${totp && !totpLost ? pill({ word: text('totp'), sign: '✓', tone: 'good' }) : nothing}
        ${totpLost ? pill({ word: text('totpLost'), sign: '!', tone: 'warn' }) : nothing}</div><p class="hint">${mail}</p>
        ${totpLost ? html`<p class="hint">${text(own ? 'totpLostOwn' : 'totpLostMember')}</p>` : nothing}</div>
      <select aria-label="${name}, ${text('role')}" ?disabled=${own || this.busy} @change=${(/** @type {{target: HTMLSelectElement}} */ { target }) => this.setRole(member, target)}>
        ${ROLES.map((each) => html`<option value=${each} .selected=${each === role}>${text(`roles.${each}`)}</option>`)}</select>
      ${own ? nothing : html`<button class="plain small again" aria-label="${name}, ${text('newLink')}" @click=${() => this.ask(member, false)}>${text('newLink')}</button>
        <button class="plain small remove" aria-label="${name}, ${text('remove')}" @click=${() => this.ask(member, true)}>${text('remove')}</button>`}</li>`;
  }

  /** @param {{member: Member, removes: boolean}} pending */
  renderQuestion(pending) {
    const { member: { name, totp, totpLost }, removes } = pending;
    return html`<form class="stack" @submit=${(/** @type {SubmitEvent} */ submit) => this.confirm(submit, pending)}>
      <h2 id="asking">${text(removes ? 'removeSure' : 'newLinkSure', { name })}</h2><p>${text(removes ? 'removeMeans' : 'newLinkMeans')}</p>
      ${totp && !removes ? html`<label class="check"><input type="checkbox" name="reset" ?checked=${totpLost}> ${text('resetTotp')}</label>` : nothing}
      <div class="line"><button class=${removes ? 'stop' : 'go'} id="confirm">${text(removes ? 'removeNow' : 'sendInvitation')}</button>
        <button type="button" class="plain" autofocus @click=${() => this.dialog.close()}>${text('cancel')}</button></div></form>`;
  }
}

customElements.define('office-staff', OfficeStaff);
