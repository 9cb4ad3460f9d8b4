package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.problem.Problem;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One status change requested by a shop.
 *
 * @param status the engine's word for it
 * @param token null for none
 */
record SeatsioStatusChange(
    String status,
    @Nullable HoldToken token,
    String orderId,
    boolean keepsExtraData,
    ChannelAccess access,
    List<String> allowedPrevious,
    List<String> rejectedPrevious) {

  /** What it is about. */
  record Target(
      EventMetadata event,
      int object,
      int quantity,
      String ticketType,
      @Nullable JsonObject extraData,
      SeatsioStatusChange change) {
    boolean isArea() {
      return event.venue().areaOf(object) >= 0;
    }

    String label() {
      return event.venue().object(object).label();
    }
  }

  /**
   * @param fixed the status that the path stands for; empty when the body says it
   */
  static SeatsioStatusChange of(Exchange exchange, SeatsioRequest request, String fixed) {
    String type = request.text("type");
    if (!List.of("", "CHANGE_STATUS_TO", "RELEASE").contains(type)) {
      throw SeatsioRequest.refusal(
          "Seatkeeper has no seasons: book the same objects in several events with one request.");
    }
    String status =
        inner(!fixed.isEmpty() ? fixed : type.equals("RELEASE") ? "free" : request.text("status"));
    if (status.equals("resale")) {
      throw SeatsioRequest.refusal(
          "Seatkeeper has no resale. Release the objects to sell them again.");
    }
    HoldToken token =
        request.has("holdToken") ? exchange.holdToken(request.text("holdToken")) : null;
    if (status.equals("held") && token == null) {
      throw SeatsioRequest.refusal("A holdToken is required to hold objects.");
    }
    List<String> channels =
        request.texts("channelKeys").stream().filter(key -> !key.equals("NO_CHANNEL")).toList();
    return new SeatsioStatusChange(
        status,
        token,
        request.text("orderId"),
        request.flag("keepExtraData"),
        new ChannelAccess(request.flag("ignoreChannels"), channels),
        inner(request.texts("allowedPreviousStatuses")),
        inner(request.texts("rejectedPreviousStatuses")));
  }

  private static String inner(String status) {
    return status.equals(SeatsioObjectMapper.HELD) ? "held" : status;
  }

  private static List<String> inner(List<String> statuses) {
    return statuses.stream().map(SeatsioStatusChange::inner).toList();
  }

  boolean holds() {
    return status.equals("held");
  }

  long tokenNumber() {
    return token == null ? 0 : token.lease().token();
  }

  /** The same change of what a token holds. */
  SeatsioStatusChange heldBy(HoldToken holder) {
    return new SeatsioStatusChange(
        status, holder, orderId, keepsExtraData, access, List.of(), List.of());
  }

  /** The objects that a call names, in an event. */
  List<Target> targets(EventMetadata event, SeatsioRequest request) {
    List<Target> targets = new ArrayList<>();
    for (Object item : request.items("objects")) {
      SeatsioRequest named =
          item instanceof String label
              ? new SeatsioRequest(JsonObject.of("objectId", label))
              : SeatsioRequest.of("Each of objects", item);
      int object = event.venue().indexOf(named.text("objectId"));
      if (object < 0) {
        throw SeatsioRequest.refusal(Rejection.OBJECT_UNKNOWN.explain(named.text("objectId")));
      }
      int quantity = named.number("quantity", 1);
      if (quantity < 1 || quantity > event.venue().object(object).capacity()) {
        throw Problem.of(Rejection.QUANTITY_INVALID, named.text("objectId")).thrown();
      }
      targets.add(
          new Target(
              event, object, quantity, named.text("ticketType"), named.object("extraData"), this));
    }
    return targets;
  }
}
