// @ts-check

/**
 * Where page-rest.js puts what it brings; null until it has come.
 * @type {{parts: (Pick<typeof import('./page-payment.js'), 'renderEnded' | 'renderPayment'>
 *   & Pick<typeof import('./page-ticket.js'), 'renderBought' | 'renderTicket'>
 *   & typeof import('./page-admission.js') & Pick<typeof import('./page-seller.js'), 'renderAcceptance'>
 *   & typeof import('./page-figures.js') & typeof import('./show-dialog.js')
 *   & typeof import('./page-rest-style.js') & Pick<typeof import('./card-form.js'), 'CardForm'>) | null}}
 */
export const rest = { parts: null };
