package io.seatkeeper.server.api.mails;

import io.seatkeeper.server.metrics.Meters;

/** Meters of the mails to buyers. */
final class MailMeters {
  private MailMeters() {}

  static void watch(Meters meters, Postman postman) {
    meters.gauge(
        "mail.waiting", "Mails to buyers that wait, on the node that sends them", postman::waiting);
    meters.gauge(
        "mail.waiting.seconds",
        "How long the oldest of them has waited that the mail server has not refused",
        postman::waitingSeconds);
    meters.gauge(
        "mail.put.off",
        "Mails that wait because the mail server refuses them for now, each for itself",
        postman::putOff);
    meters.counter("mail.sent", "Mails that the mail server has taken", postman::sent);
    meters.counter(
        "mail.refused", "Mails whose address the mail server refused for good", postman::refused);
    meters.counter(
        "mail.too.many",
        "Mails that were dropped because too many went to their address, or about their order",
        postman::tooMany);
  }
}
