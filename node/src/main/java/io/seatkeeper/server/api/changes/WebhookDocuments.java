package io.seatkeeper.server.api.changes;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.changes.ChangeDocuments.WorkspaceChange;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Webhooks as the API takes and shows them. */
public final class WebhookDocuments {
  private WebhookDocuments() {}

  /** An address that is told of changes. */
  @Json
  @Says
  public record NewWebhook(
      @Says("Where changes are posted: https, or a host that the configuration names.")
          @Bounds(least = 1, most = 2000)
          String url,
      @Says(
              "Types such as order.paid, or order for all of orders. Left out: all but those of"
                  + " holds.")
          @Bounds(most = 64, each = 32)
          @Nullable List<String> types,
      @Says("The keys of the events whose changes it hears of. Left out: all.")
          @Bounds(most = 100, each = 129)
          @Nullable List<String> events,
      @Says("Whether nothing is sent for now. The changes wait.") @Nullable Boolean paused) {}

  /** A webhook, and how its deliveries go. */
  @Json
  @Answered
  public record Webhook(
      @Says("Its name.") String name,
      @Says("Where changes are posted.") String url,
      @Says("The types that it hears of; empty for all but those of holds.") List<String> types,
      @Says("The events that it hears of; empty for all.") List<String> events,
      @Says("Whether nothing is sent for now.") boolean paused,
      @Says("Checks the signatures, with any library for Standard Webhooks.") String secret,
      @Says(
              "Those that wait, the last that were given up, and the last that arrived; the newest"
                  + " first.")
          List<Delivery> deliveries) {}

  /** The webhooks of a workspace. */
  @Json
  @Answered
  public record WebhookList(@Says("By name.") List<Webhook> items) {}

  /** A change on its way to a webhook. */
  @Json
  @Answered(as = "WebhookDelivery")
  public record Delivery(
      WorkspaceChange change,
      @Says("Where it stands.") @Bounds(words = {"delivered", "waiting", "given-up"}) String state,
      @Says("How often it was sent.") int attempts,
      @Says("What the address answered last; 0 when it did not.") int status,
      @Says("Why it did not: address, connection, certificate or silence; otherwise empty.")
          String fault,
      @Says(value = "When it was sent last.", format = "date-time") String triedAt,
      @Says(value = "When it is sent next, while it waits.", format = "date-time")
          @Nullable String nextAt) {}

  /** A delivery to be made once more. */
  @Json
  @Says
  public record Redelivery(
      @Says(
              "The id of a change among the webhook's deliveries. Left out: a message of the type"
                  + " test, which is not kept.")
          @Bounds(least = 1, most = 64)
          @Nullable String change) {}
}
