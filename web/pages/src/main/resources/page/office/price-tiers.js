// @ts-check
import { html, nothing } from 'lit';
import { toInstant, toLocal } from './office-time.js';
import { textsOf } from './texts.js';

/** The tiers of the prices form. */

/**
 * @typedef {{quantity: string, from: string, until: string, after: string}} TypedTier `after` is a type's id in the form
 * @typedef {{id: string, key: string, name: string, tier: TypedTier}} TypedType
 */

const text = textsOf('office');

/**
 * @param {import('./price-list.js').Tier | undefined} tier
 * @param {string} zone
 * @returns {TypedTier}
 */
export function typedTier(tier, zone) {
  return { quantity: String(tier?.quantity ?? ''), from: toLocal(tier?.from, zone), until: toLocal(tier?.until, zone), after: tier?.after ?? '' };
}

/**
 * A tier as the API takes it.
 * @param {TypedTier} tier
 * @param {TypedType[]} earlier the types listed before its own
 * @param {string} zone
 */
export function tierBody({ quantity, from, until, after }, earlier, zone) {
  return { quantity: Number(quantity) || undefined, from: toInstant(from, zone) ?? undefined, until: toInstant(until, zone) ?? undefined, after: earlier.find(({ id }) => id === after)?.key };
}

/**
 * @param {TypedType[]} types
 * @param {import('./price-list.js').Availability[] | undefined} availability
 * @param {(at: number, tier: TypedTier) => void} edit
 */
export function renderTiers(types, availability, edit) {
  return html`<details id="tiers" ?open=${availability !== undefined}><summary>${text('tiers.title')}</summary><div class="stack tight">
    <p class="hint">${text('tiers.hint')}</p>
    <div class="scroll"><table><thead><tr><th scope="col">${text('tiers.type')}</th><th scope="col">${text('tiers.quantity')}</th><th scope="col">${text('tiers.after')}</th>
      <th scope="col">${text('tiers.from')}</th><th scope="col">${text('tiers.until')}</th></tr></thead>
      <tbody>${types.map((type, at) => renderTier(type, types.slice(0, at), availability?.find(({ ticketType }) => ticketType === type.id), (tier) => edit(at, tier)))}</tbody>
    </table></div></div></details>`;
}

/**
 * @param {TypedType} type
 * @param {TypedType[]} earlier
 * @param {import('./price-list.js').Availability | undefined} now
 * @param {(tier: TypedTier) => void} edit
 */
function renderTier({ name, tier }, earlier, now, edit) {
  const typed = (/** @type {keyof TypedTier} */ field) => (/** @type {{target: HTMLInputElement}} */ { target }) => edit({ ...tier, [field]: target.value });
  const time = (/** @type {'from' | 'until'} */ field) => html`<td><input type="datetime-local" name=${field} aria-label="${name}, ${text(`tiers.${field}`)}" .value=${tier[field]} @input=${typed(field)}></td>`;
  const left = now?.status === 'on-sale' && now.remaining !== undefined ? ` · ${text('tiers.left', { count: now.remaining })}` : '';
  return html`<tr><th scope="row">${name}${now ? html`<small class="paid">${text(`tierStatus.${now.status}`)}${left}</small>` : nothing}</th>
    <td><input type="number" name="quantity" min="1" max="100000000" aria-label="${name}, ${text('tiers.quantity')}" .value=${tier.quantity} @input=${typed('quantity')}></td>
    <td>${earlier.length === 0 ? nothing : html`<select name="after" aria-label="${name}, ${text('tiers.after')}" @change=${typed('after')}><option value=""></option>
      ${earlier.map((other) => html`<option value=${other.id} .selected=${other.id === tier.after}>${other.name}</option>`)}</select>`}</td>
    ${time('from')}${time('until')}</tr>`;
}
