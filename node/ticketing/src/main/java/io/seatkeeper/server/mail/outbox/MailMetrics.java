package io.seatkeeper.server.mail.outbox;

import io.seatkeeper.server.metrics.MetricRegistry;

/** Metrics for emails to buyers. */
public final class MailMetrics {
  private MailMetrics() {}

  public static void register(
      MetricRegistry metricRegistry, OutboxSender outboxSender, OrderNotificationTask task) {
    metricRegistry.gauge(
        "mail.pending.changes",
        "Changes of orders whose emails are not in the outbox yet",
        task::uncheckedChanges);
    OutboxListing listing = outboxSender.listing();
    metricRegistry.gauge(
        "mail.waiting", "Emails in the outbox, on the sending node", listing::queuedCount);
    metricRegistry.gauge(
        "mail.waiting.seconds",
        "Age of the oldest unsent email that is not deferred",
        listing::oldestAgeSeconds);
    metricRegistry.gauge(
        "mail.put.off",
        "Emails deferred individually after a temporary rejection",
        listing::deferredCount);
    metricRegistry.gauge(
        "mail.throttled",
        "1 while the mail provider's quota or rate limit pauses the outbox",
        () -> outboxSender.isThrottled() ? 1 : 0);
    metricRegistry.counter(
        "mail.sent", "Emails accepted by the mail server", outboxSender::sentCount);
    metricRegistry.counter(
        "mail.refused",
        "Emails permanently rejected by the mail server",
        outboxSender::rejectedCount);
    metricRegistry.counter(
        "mail.too.many",
        "Emails dropped by the per-address or per-order rate limit",
        outboxSender::rateLimitedCount);
  }
}
