// @ts-check

/**
 * Where page-rest.js puts what it brings; null until it has come.
 * @type {{parts: (Pick<typeof import('./page-payment.js'), 'renderEnded' | 'renderPayment'>
 *   & Pick<typeof import('./page-ticket.js'), 'renderBought' | 'renderTicket'>) | null}}
 */
export const rest = { parts: null };
