// @ts-check
import { CardForm } from './card-form.js';
import { rest } from './page-parts.js';
import { renderEnded, renderPayment } from './page-payment.js';
import { restStyle } from './page-rest-style.js';
import { renderBought, renderTicket } from './page-ticket.js';
import './seatkeeper-list.js';

/** What the buyer's page does not need for the first choice: the list of seats, the payment, the tickets. */
rest.parts = { CardForm, restStyle, renderBought, renderEnded, renderPayment, renderTicket };
