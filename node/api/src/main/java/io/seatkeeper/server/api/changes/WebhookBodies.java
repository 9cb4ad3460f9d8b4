package io.seatkeeper.server.api.changes;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.changes.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Webhooks as the API takes and shows them. */
public final class WebhookBodies {
  private WebhookBodies() {}

  /** An address that is told of changes. */
  @Json
  @ApiDoc
  public record NewWebhook(
      @ApiDoc("Where changes are posted: https, or a host that the configuration names.")
          @FieldLimits(least = 1, most = 2000)
          String url,
      @ApiDoc(
              "Types such as order.paid, or order for all of orders. Left out: all but those of"
                  + " holds.")
          @FieldLimits(most = 64, each = 32)
          @Nullable List<String> types,
      @ApiDoc("The keys of the events whose changes it hears of. Left out: all.")
          @FieldLimits(most = 100, each = 129)
          @Nullable List<String> events,
      @ApiDoc("Whether nothing is sent for now. The changes wait.") @Nullable Boolean paused) {}

  /** A webhook, and how its deliveries go. */
  @Json
  @ResponseSchema
  public record Webhook(
      @ApiDoc("Its name.") String name,
      @ApiDoc("Where changes are posted.") String url,
      @ApiDoc("The types that it hears of; empty for all but those of holds.") List<String> types,
      @ApiDoc("The events that it hears of; empty for all.") List<String> events,
      @ApiDoc("Whether nothing is sent for now.") boolean paused,
      @ApiDoc("Checks the signatures, with any library for Standard Webhooks.") String secret,
      @ApiDoc(
              "Those that wait, the last that were given up, and the last that arrived; the newest"
                  + " first.")
          List<Delivery> deliveries) {}

  /** The webhooks of a workspace. */
  @Json
  @ResponseSchema
  public record WebhookList(@ApiDoc("By name.") List<Webhook> items) {}

  /** A change on its way to a webhook. */
  @Json
  @ResponseSchema(as = "WebhookDelivery")
  public record Delivery(
      WorkspaceChange change,
      @ApiDoc("Where it stands.") @FieldLimits(words = {"delivered", "waiting", "given-up"})
          String state,
      @ApiDoc("How often it was sent.") int attempts,
      @ApiDoc("What the address answered last; 0 when it did not.") int status,
      @ApiDoc("Why it did not: address, connection, certificate or silence; otherwise empty.")
          String fault,
      @ApiDoc(value = "When it was sent last.", format = "date-time") String triedAt,
      @ApiDoc(value = "When it is sent next, while it waits.", format = "date-time")
          @Nullable String nextAt) {}

  /** A delivery to be made once more. */
  @Json
  @ApiDoc
  public record Redelivery(
      @ApiDoc(
              "The id of a change among the webhook's deliveries. Left out: a message of the type"
                  + " test, which is not kept.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String change) {}
}
