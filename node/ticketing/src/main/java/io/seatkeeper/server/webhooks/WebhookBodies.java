package io.seatkeeper.server.webhooks;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of webhooks. */
public final class WebhookBodies {
  private WebhookBodies() {}

  @Json
  @ApiDoc
  public record NewWebhook(
      @ApiDoc(
              "The URL that changes are posted to. Must use https, unless the configuration lists"
                  + " the host.")
          @FieldLimits(min = 1, max = 2000)
          String url,
      @ApiDoc(
              "Change types such as order.paid, or order for all order changes. Defaults to all"
                  + " types except holds.")
          @FieldLimits(max = 64, maxItemLength = 32)
          @Nullable List<String> types,
      @ApiDoc("The keys of the events to receive changes for. Defaults to all events.")
          @FieldLimits(max = 100, maxItemLength = 129)
          @Nullable List<String> events,
      @ApiDoc("Whether delivery is paused. Changes are queued in the meantime.")
          @Nullable Boolean paused) {}

  @Json
  @ResponseSchema
  public record Webhook(
      @ApiDoc("The webhook's name.") String name,
      @ApiDoc("The URL that changes are posted to.") String url,
      @ApiDoc("The subscribed change types; empty for all except holds.") List<String> types,
      @ApiDoc("The subscribed events; empty for all.") List<String> events,
      @ApiDoc("Whether delivery is paused.") boolean paused,
      @ApiDoc(
              "The signing secret. Verify signatures with any Standard Webhooks library. Empty"
                  + " after a restore without the sealing keys, until it is rotated.")
          String secret,
      @ApiDoc(
              value = "During a rotation: when the previous secret stops signing.",
              format = "date-time")
          @Nullable String previousSecretExpiresAt,
      @ApiDoc(
              "Pending deliveries, and the most recent abandoned and successful ones, newest"
                  + " first.")
          List<Delivery> deliveries) {}

  @Json
  @ResponseSchema
  public record WebhookList(@ApiDoc("The webhooks, sorted by name.") List<Webhook> items) {}

  @Json
  @ResponseSchema(schemaName = "WebhookDelivery")
  public record Delivery(
      WorkspaceChange change,
      @ApiDoc("The delivery state.") @FieldLimits(allowed = {"delivered", "waiting", "given-up"})
          String state,
      @ApiDoc("The number of delivery attempts.") int attempts,
      @ApiDoc("The HTTP status of the last attempt; 0 if there was no response.") int status,
      @ApiDoc(
              "Why there was no response: address, connection, certificate or silence; otherwise"
                  + " empty.")
          String fault,
      @ApiDoc(value = "The time of the last attempt.", format = "date-time") String triedAt,
      @ApiDoc(
              value = "The time of the next attempt, while the delivery is pending.",
              format = "date-time")
          @Nullable String nextAt) {}

  @Json
  @ApiDoc
  public record SecretRotation(
      @ApiDoc(
              "For how many hours deliveries are also signed with the previous secret. Defaults to"
                  + " 24; 0 revokes it at once.")
          @FieldLimits(max = 168)
          @Nullable Integer overlapHours) {}

  @Json
  @ResponseSchema
  public record RotatedSecret(
      @ApiDoc("The new signing secret.") String secret,
      @ApiDoc(value = "When the previous secret stops signing.", format = "date-time")
          String previousSecretExpiresAt) {}

  @Json
  @ApiDoc
  public record Redelivery(
      @ApiDoc(
              "The id of a change among the webhook's deliveries. If omitted, sends a message of"
                  + " type test, which is not stored.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String change) {}
}
