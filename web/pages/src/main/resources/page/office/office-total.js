/** What is sold at the counter, as tickets, and what they cost. */

/**
 * How many tickets of each type, by category: `{category, type, quantity, most}`. All are of the first
 * type that their category offers, but for those that the clerk has given another one. Null when
 * something chosen has no price.
 */
export function counterTickets({ chart, prices, selected, otherTypes }) {
  const places = new Map();
  for (const [object, quantity] of selected) {
    const category = chart.categories[chart.category[object]];
    places.set(category, (places.get(category) ?? 0) + quantity);
  }
  const tickets = [];
  for (const [category, count] of places) {
    const [first, ...others] = prices.typesOf(category.key);
    if (!first) {
      return null;
    }
    let left = count;
    const reduced = others.map((type) => {
      const quantity = Math.min(left, otherTypes.get(nameOf(category, type)) ?? 0);
      left -= quantity;
      return { category, type, quantity };
    });
    const tiers = prices.inTiers(new Array(left).fill(first.key));
    for (const type of prices.ticketTypes.filter(({ key }) => key === first.key || tiers.includes(key))) {
      tickets.push({ category, type, quantity: tiers.filter((key) => key === type.key).length, most: 0 });
    }
    tickets.push(...reduced.map((ticket) => ({ ...ticket, most: ticket.quantity + left })));
  }
  return tickets;
}

/** Names a category's ticket type among the choice's other types. */
export function nameOf(category, type) {
  return `${category.key}\n${type.key}`;
}

/** What tickets cost, with the fees. */
export function counterTotal(prices, tickets) {
  return prices.sum(tickets.map(({ category, type, quantity }) =>
    ({ category: category.key, ticketType: type.key, quantity }))).total;
}
