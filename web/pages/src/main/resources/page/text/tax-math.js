// @ts-check

/**
 * What buyers pay, and what of it is net, reckoned as the node does. Both pass the test vectors in tax.json.
 *
 * @typedef {{percent: string, reason?: string}} Rate
 * @typedef {{included: boolean, name?: string, tickets: Rate, fees?: Rate, ticketTypes?: (Rate & {ticketType: string})[]}} Taxes
 */

const WHOLE = 100_000n;

/**
 * Thousandths of a percent: 8.875 % is 8875.
 * @param {string} percent
 */
function thousandths(percent) {
  const [whole, fraction = ''] = percent.split('.');
  return BigInt(whole + fraction.padEnd(3, '0'));
}

/**
 * The nearest whole number to a fraction that is not below 0.
 * @param {bigint} over
 * @param {bigint} under
 */
const nearest = (over, under) => Number((2n * over + under) / (2n * under));

/**
 * A net amount with its tax.
 * @param {number} net in minor units
 * @param {string} percent
 */
export const grossOf = (net, percent) => nearest(BigInt(net) * (WHOLE + thousandths(percent)), WHOLE);

/**
 * An amount without its tax.
 * @param {number} gross in minor units
 * @param {string} percent
 */
export const netOf = (gross, percent) => nearest(BigInt(gross) * WHOLE, WHOLE + thousandths(percent));

/**
 * The rate of a ticket type.
 * @param {Taxes} taxes
 * @param {string} ticketType
 */
export const rateOf = (taxes, ticketType) => taxes.ticketTypes?.find((type) => type.ticketType === ticketType) ?? taxes.tickets;

/** @param {Taxes} taxes */
export const feeRateOf = (taxes) => taxes.fees ?? taxes.tickets;

/**
 * Whether the tax comes on top of the prices that people read.
 * @param {Taxes | null | undefined} taxes
 * @returns {taxes is Taxes}
 */
export const isOnTop = (taxes) => taxes?.included === false;

/**
 * The tax of some amounts by rate, the highest first, as the receipt lists it. Where prices have their tax in them, it is
 * reckoned once for each rate.
 * @param {(Rate & {each: number, quantity: number})[]} charges
 * @param {boolean} included
 */
export function taxesIn(charges, included) {
  /** @type {Map<string, {percent: string, reason: string, net: number, gross: number}>} */
  const sums = new Map();
  for (const { percent: typed, reason = '', each, quantity } of charges) {
    // "7" and "7.0" are one rate.
    const percent = String(Number(typed));
    const key = `${percent} ${reason}`;
    const { net, gross } = sums.get(key) ?? { net: 0, gross: 0 };
    sums.set(key, { percent, reason, net: net + netOf(each, percent) * quantity, gross: gross + each * quantity });
  }
  return [...sums.values()]
    .sort((one, other) => Number(other.percent) - Number(one.percent) || (one.reason < other.reason ? -1 : 1))
    .map(({ percent, net, gross }) => ({ percent, tax: gross - (included ? netOf(gross, percent) : net) }));
}
