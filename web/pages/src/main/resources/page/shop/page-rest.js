// @ts-check
import { CardForm } from './card-form.js';
import { admissionStyle, renderDescription, renderGetTickets, renderPoster, renderTicketTypes } from './page-admission.js';
import { rest } from './page-parts.js';
import { renderEnded, renderPayment } from './page-payment.js';
import { restStyle } from './page-rest-style.js';
import { renderAcceptance } from './page-seller.js';
import { renderBought, renderTicket } from './page-ticket.js';
import './seatkeeper-list.js';

/** What the buyer's page does not need for the first choice: the lists of seats and of ticket types, the payment, the tickets. */
rest.parts = {
  CardForm, restStyle, renderAcceptance, renderBought, renderEnded, renderPayment, renderTicket,
  admissionStyle, renderDescription, renderGetTickets, renderPoster, renderTicketTypes,
};
