package io.seatkeeper.server.problem;

/**
 * The reasons for which the HTTP layer rejects a request; the engine's own reasons are the names of
 * {@link io.seatkeeper.core.outcome.Rejection}. The names are part of the API and never change.
 */
public enum ProblemCode {
  PATH_UNKNOWN(404, "This path does not exist."),
  PATH_MALFORMED(400, "The path cannot be decoded."),
  METHOD_NOT_ALLOWED(405, "The path does not support this method."),
  QUERY_UNKNOWN(400, "The query has an unknown parameter."),
  QUERY_REPEATED(400, "The query has a duplicate parameter."),
  QUERY_INVALID(400, "A query parameter has an invalid value."),
  REQUEST_MALFORMED(400, "The request is not valid HTTP."),
  REQUEST_LINE_TOO_LONG(414, "The request line is too long."),
  HEADERS_TOO_LARGE(431, "The request's headers are too large."),
  EXPECTATION_UNKNOWN(417, "The Expect header has an unsupported value."),

  KEY_MISSING(401, "The request needs a key."),
  KEY_MALFORMED(401, "The Authorization header does not contain a key."),
  KEY_UNKNOWN(401, "The key is not recognised."),
  SECRET_KEY_NEEDED(403, "The request needs the secret key."),
  ROLE_TOO_SMALL(403, "The key's role does not allow this."),
  KEY_OF_ANOTHER_WORKSPACE(403, "The key and the event belong to different workspaces."),
  KEY_MODE_MIXED(403, "Test and live keys cannot be mixed."),
  KEY_OF_LINE(403, "The key is only valid for the waiting room."),
  SESSION_UNKNOWN(401, "The session has ended."),
  CSRF_TOKEN_WRONG(403, "A write in a session needs the session's CSRF token."),
  ORIGIN_FOREIGN(403, "The request comes from another site's page."),
  HTTPS_REQUIRED(403, "Secret keys, sessions and passwords must be sent over HTTPS."),
  TEST_MODE_ONLY(403, "This is only available in test workspaces."),

  IDEMPOTENCY_KEY_MISSING(400, "A request that changes something needs an idempotency key."),
  IDEMPOTENCY_KEY_INVALID(400, "The idempotency key is invalid."),
  CONTENT_TYPE_UNSUPPORTED(415, "The body must be JSON."),
  CONTENT_ENCODING_UNSUPPORTED(415, "The body's content encoding is not supported here."),
  BODY_TOO_LARGE(413, "The body is too large."),
  BODY_UNEXPECTED(400, "The request does not accept a body."),
  BODY_INCOMPLETE(400, "The body did not arrive completely."),
  BODY_SLOW(408, "The body took too long to arrive."),

  BODY_EMPTY(400, "The body is empty."),
  JSON_MALFORMED(400, "The body is not valid JSON."),
  JSON_NOT_UTF8(400, "The body is not UTF-8."),
  TRAILING_CONTENT(400, "There is trailing content after the JSON document."),
  FIELD_UNKNOWN(400, "The body has an unknown field."),
  FIELD_REPEATED(400, "The body has a duplicate field."),
  FIELD_MISSING(400, "The body is missing a required field."),
  TYPE_WRONG(400, "A value in the body has the wrong type."),
  OUT_OF_RANGE(400, "A value in the body is out of range."),
  TOO_DEEP(400, "The body is nested too deeply."),
  VALUE_INVALID(400, "A value in the body is invalid."),
  FIELDS_IN_CONFLICT(400, "The body has mutually exclusive fields."),

  BUYER_SIGNATURE_INVALID(403, "The buyer's pseudonym is not signed by the shop."),
  HOLD_TOKEN_INVALID(400, "The hold token was not issued here."),
  DOOR_PASS_INVALID(403, "The scanner token was not issued here."),
  DOOR_PASS_OVER(403, "The scanner token is no longer valid."),
  HOLD_TOKEN_NEEDED(403, "A request with a public key needs a hold token."),
  PUZZLE_NOT_SOLVED(400, "The proof of work for the queue is not solved."),
  REGISTRATION_NEEDED(403, "Only registered people can join this queue."),
  REGISTRATION_NOT_OFFERED(409, "This registration method is not offered."),
  DRAW_CLOSING(409, "The queue's draw is about to close."),
  HOLD_TOKEN_UNUSED(409, "The hold token has not been used for a hold yet."),
  CAUSAL_TOKEN_INVALID(400, "The causal token cannot be read."),
  CAUSAL_TOKEN_FOREIGN(409, "The causal token belongs to another history."),
  CURSOR_FOREIGN(409, "The cursor belongs to another history."),
  WEBHOOK_UNKNOWN(404, "There is no such webhook, or no such delivery."),
  BASKET_UNKNOWN(404, "There is no such basket."),
  ORDER_KEY_NEEDED(403, "Access to an order needs the order's key."),
  TICKET_UNKNOWN(404, "The order has no such ticket."),
  TICKETS_NOT_READY(409, "There are no tickets, or they are not ready yet."),
  RECEIPT_NOT_READY(409, "There is no receipt, or it is not ready yet."),
  MAIL_NOT_POSSIBLE(409, "The email cannot be sent."),
  ONLINE_BOOKING_CLOSED(410, "Online booking for the event has closed."),
  CHECKOUT_INCOMPLETE(409, "The buyer has not given all that the checkout requires."),
  MESSAGE_LIMIT_REACHED(409, "The event has reached its limit of messages."),
  LOGIN_FAILED(401, "The email address, password or code is wrong."),
  SECOND_FACTOR_NEEDED(401, "The account requires a code from its authenticator app."),
  AUTHENTICATOR_NEEDED(403, "Recovery codes cannot stand in for both factors."),
  AUTHENTICATOR_LOST(403, "The account's second factor was lost in a restore."),
  PASSWORD_GUESSABLE(400, "The password is too easy to guess."),
  LINK_INVALID(410, "The link has expired or was already used."),
  STAFF_UNKNOWN(404, "There is no such staff account."),
  STAFF_EXISTS(409, "A staff account with this email address exists."),
  STAFF_ACCOUNT_NEEDED(403, "The request needs the session of a staff account."),
  CODE_UNKNOWN(404, "The event has no such promo code."),
  CODE_NOT_YET(409, "The promo code is not valid yet."),
  CODE_ENDED(409, "The promo code is no longer valid."),
  CODE_FOR_FEWER_TICKETS(409, "The order has more tickets than the promo code allows."),
  TICKET_TYPE_NEEDS_CODE(403, "The ticket type needs a promo code."),
  ORDER_NEEDED(403, "Tickets that have a price must be ordered and paid for."),
  NO_PAYMENT_PROVIDER(409, "No payment provider is configured."),
  PAYMENT_ELSEWHERE(409, "The payment provider has no such payment."),
  CARD_DECLINED(402, "The card was declined."),
  PAYMENT_DISPUTED(409, "The payment is disputed by the buyer's bank."),
  ORDER_ENDS_SOON(409, "Too little time is left to pay."),
  PAYMENT_LINE_TOO_LONG(409, "The order would expire before its payment could start."),
  REFUND_UNDER_WAY(409, "The provider has not completed the refund yet."),
  REFUND_PERIOD_ENDED(409, "The payment method's refund period has ended."),
  REFUND_REJECTED(409, "The payment provider rejected the refund."),
  WEBHOOK_INVALID(400, "The message does not come from the payment provider."),
  PROVIDER_REFUSES(409, "The payment provider rejects the shop's requests."),
  PROVIDER_SILENT(504, "The payment provider did not respond."),
  RESALE_NOT_OFFERED(409, "The event does not allow this at the moment."),
  TICKET_USED(409, "The ticket has been scanned."),
  TRANSFER_UNKNOWN(404, "There is no such transfer."),
  TRANSFER_PENDING(409, "The ticket has been sent to somebody."),
  ENTRY_UNKNOWN(404, "There is no such waiting list entry."),
  TILL_UNKNOWN(404, "There is no such till."),
  TILL_CLOSED(409, "The till is closed."),
  TILL_OPEN(409, "A till is open."),
  SHOW_TO_COME(409, "The event has not taken place yet."),
  SET_IN_CONFIGURATION(409, "This is set in the configuration file."),
  REAL_WORKSPACE_NEEDED(403, "A test key cannot change what affects live sales."),
  REAL_WORKSPACE_EXISTS(409, "A live workspace already exists."),
  NODE_UNKNOWN(404, "There is no such node."),
  SHARD_UNKNOWN(404, "There is no such shard."),
  CLUSTER_REFUSED(409, "The cluster cannot do this at the moment."),
  CHART_FAULTY(422, "The drawing has errors."),
  LIST_FAULTY(422, "The list has errors."),
  DRAWING_CHANGED(412, "Somebody else has saved the drawing."),
  REVISION_MISSING(428, "A change needs the revision that it is based on."),

  TOO_MANY_REQUESTS(429, "Too many requests."),
  OVERLOADED(503, "The node is overloaded."),
  UNAVAILABLE(503, "The node is unavailable."),
  MEMORY_LOW(503, "The node has too little memory for new events and imports."),
  QUARANTINED(503, "The cluster was restored and has not been promoted yet."),
  EVENT_CHANGE_PENDING(409, "A change of the event from after a restore point awaits a decision."),
  NOT_CAUGHT_UP(503, "The node has not caught up with what the caller has seen."),
  CELL_UNAVAILABLE(503, "A cell that the request needs cannot be reached."),
  NOT_ACROSS_CELLS(409, "The operation is not supported across cells."),
  OUTCOME_UNKNOWN(504, "The request may or may not have been executed."),
  REQUEST_TOO_LARGE(413, "The request is too large for the log."),
  INTERNAL_ERROR(500, "The node had an internal error.");

  private final int status;
  private final String title;

  ProblemCode(int status, String title) {
    this.status = status;
    this.title = title;
  }

  public int status() {
    return status;
  }

  public String title() {
    return title;
  }
}
