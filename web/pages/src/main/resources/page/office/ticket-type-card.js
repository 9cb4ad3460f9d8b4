// @ts-check
import { css, html, nothing } from 'lit';
import { timeAt } from './formats.js';
import { pill } from './office-part.js';
import { money } from './office-words.js';
import { isOnTop } from './tax-math.js';
import { textsOf } from './texts.js';

/** @import { Category, Field, PriceForm, TypeFields } from './price-form.js' */
/** @import { Availability } from './price-list.js' */
/** @typedef {{target: HTMLInputElement}} Input */

const text = textsOf('office');
const startText = textsOf('start');

/** @type {Record<string, string>} */
const SIGNS = { 'on-sale': '●', upcoming: '◷' };

export const ticketTypeStyle = css`
  .type { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 2px 14px; align-items: start; padding-block: 16px 10px; }
  .basics { grid-column: 1 / -1; display: grid; grid-template-columns: repeat(auto-fit, minmax(126px, 1fr)); gap: 0 14px; }
  .basics label { grid-row: span 3; grid-template-rows: subgrid; align-items: end; margin-bottom: 4px; }
  ::placeholder { font-weight: 400; color: var(--muted); }
  .basics .name { grid-column: span 2; }
  .name input { font-weight: 640; }
  .category { overflow-wrap: anywhere; }
  .category i { display: inline-block; width: 9px; height: 9px; margin-right: 6px; border-radius: 50%; }
  .amount { position: relative; }
  .amount input { padding-right: 46px; font-variant-numeric: tabular-nums; }
  .amount span { position: absolute; right: 12px; top: 0; line-height: 42px; font-weight: 400; pointer-events: none; }
  .type summary { padding: 7px 0; border-radius: 6px; font-size: 13.5px; font-weight: 600; cursor: pointer; overflow-wrap: anywhere; }
  .type summary span { margin-left: 8px; font-weight: 400; color: var(--muted); }
  .type details > div { padding: 6px 0 10px; }
  @media (max-width: 800px) { .type { grid-template-columns: minmax(0, 1fr); } .type summary span { display: block; margin: 0; } }
`;

/**
 * The card of a ticket type. Its fields write to `type`; the page renders again on each `input` event.
 * @param {PriceForm} form
 * @param {TypeFields} type
 * @param {{categories: Category[], availability?: Availability, remove: () => void}} options
 */
export function renderTicketType(form, type, { categories, availability, remove }) {
  const { name } = type;
  const nameLabel = text('sortName', { count: form.types.indexOf(type) + 1 });
  return html`<div class="card type" role="group" aria-label=${name || nothing}><div class="basics">
      <label class="name">${text('types.name')} <input name="type-name" aria-label=${nameLabel} required maxlength="128" autocomplete="off" .value=${name}
        @input=${(/** @type {Input} */ { target }) => (type.name = target.value)}></label>
      ${categories.map((category) => renderPrice(form, type, category, categories.length === 1))}
      <label>${text('tiers.quantity')} <input type="number" name="quantity" min="1" max="100000000" aria-label="${name}, ${text('tiers.quantity')}"
        placeholder=${startText('noLimit')} .value=${type.quantity} @input=${(/** @type {Input} */ { target }) => (type.quantity = target.value)}></label></div>
    ${renderConditions(form, type)}
    <div class="line ends">${availability ? renderStatus(availability) : nothing}
      ${form.types.length > 1 ? html`<button type="button" class="plain small" aria-label=${text('removeSort', { name })} @click=${remove}>${text('types.remove')}</button>` : nothing}</div></div>`;
}

/**
 * An amount's input with its currency, and with the gross amount if tax is added.
 * @param {PriceForm} form
 * @param {import('lit').TemplateResult} input
 * @param {Field<number> | undefined} field
 * @param {TypeFields} [type]
 */
export function renderAmount(form, input, field, type) {
  const gross = isOnTop(form.context.taxes) && field?.text.trim() ? form.gross(field, type) : Number.NaN;
  return html`<span class="amount">${input}<span aria-hidden="true">${form.currency}</span></span>
    ${Number.isNaN(gross) ? nothing : html`<small>${text('buyerPays', { price: money(gross, form.currency, form.digits) })}</small>`}`;
}

/**
 * @param {PriceForm} form
 * @param {TypeFields} type
 * @param {Category} category
 * @param {boolean} alone whether the event has no other category
 */
function renderPrice(form, type, { key, label, color }, alone) {
  const field = type.amounts.get(key);
  const title = alone ? startText('tierPrice') : label || key;
  const input = html`<input name="price" inputmode="decimal" autocomplete="off" aria-label="${title}, ${type.name}" placeholder=${text('types.notSold')}
    .value=${field?.text ?? ''} @input=${(/** @type {Input} */ { target }) => type.amounts.set(key, { text: target.value })}>`;
  return html`<label><span class="category">${alone ? nothing : html`<i .style=${`background:${color || 'var(--muted)'}`}></i>`}${title}</span>
    ${renderAmount(form, input, field, type)}</label>`;
}

/** @param {Availability} availability */
function renderStatus({ status, remaining }) {
  const onSale = status === 'on-sale';
  const left = onSale && remaining !== undefined ? ` · ${text('tiers.left', { count: remaining })}` : '';
  return pill({ word: text(`tierStatus.${status}`) + left, sign: SIGNS[status] ?? '■', tone: onSale ? 'good' : 'quiet' });
}

/**
 * @param {PriceForm} form
 * @param {TypeFields} type
 */
function renderConditions(form, type) {
  const earlier = form.types.slice(0, form.types.indexOf(type));
  const time = (/** @type {'from' | 'until'} */ field) => html`<label>${text(`tiers.${field}`)} <input type="datetime-local" name=${field}
    aria-label="${type.name}, ${text(`tiers.${field}`)}" .value=${type[field].text} @input=${(/** @type {Input} */ { target }) => (type[field] = { text: target.value })}
    @invalid=${(/** @type {Input} */ { target }) => target.closest('details')?.setAttribute('open', '')}></label>`;
  return html`<details><summary>${text('types.conditions')} <span>${summaryOf(form, type)}</span></summary><div class="stack tight">
    <div class="fields">${earlier.length === 0 ? nothing : html`<label>${text('tiers.after')} <select name="after" aria-label="${type.name}, ${text('tiers.after')}"
        @input=${(/** @type {{target: HTMLSelectElement}} */ { target }) => (type.after = earlier[target.selectedIndex - 1])}>
        <option .selected=${!type.after}>–</option>${earlier.map((other) => html`<option .selected=${other === type.after}>${other.name}</option>`)}</select></label>`}
      ${time('from')}${time('until')}</div>
    <label class="check"><input type="checkbox" name="needs-code" .checked=${type.needsCode}
      @input=${(/** @type {Input} */ { target }) => (type.needsCode = target.checked)}> ${text('onlyWithCode')}</label>
    ${type.quantity ? html`<p class="hint">${text('tiers.hint')}</p>` : nothing}</div></details>`;
}

/**
 * @param {PriceForm} form
 * @param {TypeFields} type
 */
function summaryOf(form, type) {
  const time = (/** @type {'from' | 'until'} */ field) => {
    const instant = form.instant(type[field]);
    return instant && `${text(`tiers.${field}`)} ${timeAt(instant, form.context.zone, { dateStyle: 'medium', timeStyle: 'short' })}`;
  };
  return [type.after && `${text('tiers.after')} ${type.after.name}`, time('from'), time('until'), type.needsCode && text('onlyWithCode')].filter(Boolean).join(' · ');
}
