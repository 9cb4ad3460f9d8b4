package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.server.metrics.MetricRegistry;

/** Metrics for emails to buyers. */
final class MailMetrics {
  private MailMetrics() {}

  static void watch(MetricRegistry metricRegistry, OutboxSender outboxSender) {
    OutboxListing listing = outboxSender.listing();
    metricRegistry.gauge(
        "mail.waiting", "Mails to buyers that wait, on the node that sends them", listing::waiting);
    metricRegistry.gauge(
        "mail.waiting.seconds",
        "How long the oldest of them has waited that the mail server has not refused",
        listing::waitingSeconds);
    metricRegistry.gauge(
        "mail.put.off",
        "Mails that wait because the mail server refuses them for now, each for itself",
        listing::deferred);
    metricRegistry.gauge(
        "mail.throttled",
        "1 while the mail provider's quota or rate limit pauses the outbox",
        () -> outboxSender.isThrottled() ? 1 : 0);
    metricRegistry.counter("mail.sent", "Mails that the mail server has taken", outboxSender::sent);
    metricRegistry.counter(
        "mail.refused",
        "Mails whose address the mail server refused for good",
        outboxSender::refused);
    metricRegistry.counter(
        "mail.too.many",
        "Mails that were dropped because too many went to their address, or about their order",
        outboxSender::tooMany);
  }
}
