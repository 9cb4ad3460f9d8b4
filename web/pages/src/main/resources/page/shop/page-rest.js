// @ts-check
import { CardForm } from './card-form.js';
import { dropAddress } from './mail-notice.js';
import { admissionStyle, renderDescription, renderGetTickets, renderPoster, renderTicketTypes } from './page-admission.js';
import { confirmationStyle } from './page-confirmation.js';
import { figuresStyle, renderContest, renderFigures, renderProof, renderPulse } from './page-figures.js';
import { footerStyle, renderFooter } from './page-footer.js';
import { heldStyle, renderHeld } from './page-held.js';
import { renderInterruption } from './page-interruption.js';
import { renderLapsed } from './page-lapsed.js';
import { renderLone } from './page-lone-seat.js';
import { reportToOpener } from './page-opener.js';
import { renderOrderStep, renderOrders } from './page-order.js';
import { rest } from './page-parts.js';
import { restStyle } from './page-rest-style.js';
import { renderBought } from './page-ticket.js';
import { renderJoin, renderJoinCategories, renderWaitingList, waitingListLinkStyle } from './page-waiting-list.js';
import './seatkeeper-list.js';
import { dialogStyle, renderDialog, renderThumbnail } from './show-dialog.js';

/**
 * What the buyer's page does not need for the first choice: the lists of seats and of ticket types, the held places, the payment,
 * the confirmation, the event's description, the footer, and the demo's figures.
 */
const parts = {
  styles: [heldStyle, restStyle, admissionStyle, confirmationStyle, footerStyle, figuresStyle, waitingListLinkStyle],
  CardForm, dropAddress, reportToOpener, renderBought, renderHeld, renderInterruption, renderLapsed, renderLone, renderOrderStep, renderOrders,
  renderDescription, renderGetTickets, renderPoster, renderTicketTypes, renderJoin, renderJoinCategories, renderWaitingList,
  dialogStyle, renderDialog, renderThumbnail, renderFooter, renderContest, renderFigures, renderProof, renderPulse,
};

/** @typedef {typeof parts} Parts */

rest.parts = parts;
