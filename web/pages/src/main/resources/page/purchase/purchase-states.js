// @ts-check

/**
 * The states of a purchase. A state is not stored: it follows from what is chosen, held and ordered. So a page that has
 * looked these up again, after a reload or in a second tab, is in the same state.
 *
 * @typedef {'looking' | 'choosing' | 'holding' | 'paying' | 'waiting' | 'paid' | 'tooLate'} State
 * @typedef {'house' | 'prices' | 'basket' | 'payment' | 'tickets' | 'ending'} Part what a page shows; the `house` fills a phone's screen
 * @typedef {'hold' | 'checkOut' | 'pay' | 'giveUp'} Step what a buyer asks of the node; to `hold` is also to give back
 */

/** @type {Record<State, {shows: Part[], may: Step[], next: State[]}>} */
export const STATES = {
  // A retried purchase brings its places and its order at once.
  looking: { shows: ['house', 'prices'], may: ['hold'], next: ['choosing', 'holding', 'paying'] },
  choosing: { shows: ['house', 'prices', 'basket'], may: ['hold', 'checkOut', 'pay'], next: ['looking', 'holding', 'paying', 'paid'] },
  holding: { shows: ['prices', 'basket'], may: ['hold', 'checkOut', 'pay'], next: ['looking', 'choosing', 'paying', 'paid'] },
  paying: { shows: ['payment'], may: ['pay', 'giveUp'], next: ['looking', 'choosing', 'holding', 'waiting', 'paid', 'tooLate'] },
  // For the bank: the buyer has paid, and nobody has said yet what came of it.
  waiting: { shows: ['payment'], may: ['pay', 'giveUp'], next: ['looking', 'choosing', 'holding', 'paying', 'paid', 'tooLate'] },
  paid: { shows: ['tickets'], may: ['hold'], next: ['looking', 'choosing', 'holding'] },
  // The order has ended unpaid.
  tooLate: { shows: ['ending'], may: ['hold'], next: ['looking', 'choosing', 'holding', 'paid'] },
};

/**
 * @param {{selected: Map<number, number>, held: Map<number, number>}} basket
 * @param {{order: object | null, open: boolean, asked: boolean, showsPaid: boolean}} till
 * @returns {State}
 */
export function stateOf({ selected, held }, { order, open, asked, showsPaid }) {
  if (open) {
    return asked ? 'waiting' : 'paying';
  }
  if (order) {
    return 'tooLate';
  }
  if (selected.size > 0) {
    return 'choosing';
  }
  if (held.size > 0) {
    return 'holding';
  }
  return showsPaid ? 'paid' : 'looking';
}
