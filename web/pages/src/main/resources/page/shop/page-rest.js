// @ts-check
import { CardForm } from './card-form.js';
import './legal-links.js';
import { admissionStyle, renderDescription, renderGetTickets, renderPoster, renderTicketTypes } from './page-admission.js';
import { figuresStyle, renderFigures, renderProof, renderPulse } from './page-figures.js';
import { rest } from './page-parts.js';
import { renderEnded, renderPayment } from './page-payment.js';
import { restStyle } from './page-rest-style.js';
import { renderAcceptance } from './page-seller.js';
import { renderBought, renderTicket } from './page-ticket.js';
import './seatkeeper-list.js';
import { dialogStyle, renderDialog } from './show-dialog.js';

/**
 * What the buyer's page does not need for the first choice: the lists of seats and of ticket types, the payment, the tickets,
 * the event's description, the legal links, and the demo's figures.
 */
rest.parts = {
  CardForm, restStyle, renderAcceptance, renderBought, renderEnded, renderPayment, renderTicket,
  admissionStyle, renderDescription, renderGetTickets, renderPoster, renderTicketTypes,
  dialogStyle, renderDialog, figuresStyle, renderFigures, renderProof, renderPulse,
};
