package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.charts.details.ChartDetails.Box;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.events.EventMetadata;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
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

  private static final Pattern STATUS = Pattern.compile("[A-Za-z0-9_-]{1,32}");

  /**
   * One object of a change.
   *
   * @param party the number of people in a box, which is one object; otherwise 0
   */
  record Target(
      EventMetadata event,
      int object,
      int quantity,
      int party,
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
   * @param override the status that the path stands for; empty when the body says it
   */
  static SeatsioStatusChange of(Exchange exchange, SeatsioRequest request, String override) {
    String type = request.text("type");
    if (List.of("OVERRIDE_SEASON_STATUS", "USE_SEASON_STATUS").contains(type)) {
      throw SeatsioRequest.rejection(
          "Seatkeeper has no seasons: book the same objects in several events with one request.");
    }
    if (!List.of("", "CHANGE_STATUS_TO", "RELEASE").contains(type)) {
      throw SeatsioRequest.rejection("type must be CHANGE_STATUS_TO or RELEASE.");
    }
    request.rejectUnsupported("It has no seasons.", "season");
    request.rejectUnsupported("It has no resale in this API.", "resaleListingId");
    String outer =
        !override.isEmpty() ? override : type.equals("RELEASE") ? "free" : request.text("status");
    if (outer.isEmpty()) {
      throw SeatsioRequest.rejection("Set status, or set type to RELEASE.");
    }
    if (outer.equals("held") || !STATUS.matcher(outer).matches()) {
      throw SeatsioRequest.rejection(
          "A status must be up to 32 letters, digits, _ and -, and not held, which is reserved.");
    }
    String status = toEngineStatus(outer);
    if (status.equals("resale")) {
      throw SeatsioRequest.rejection(
          "Seatkeeper has no resale. Release the objects to sell them again.");
    }
    HoldToken token =
        request.has("holdToken") ? verifyAsIssued(exchange, request.text("holdToken")) : null;
    if (status.equals("held") && token == null) {
      throw SeatsioRequest.rejection("A holdToken is required to hold objects.");
    }
    List<String> channels = request.texts("channelKeys");
    boolean every = request.flag("ignoreChannels");
    return new SeatsioStatusChange(
        status,
        token,
        request.text("orderId"),
        request.flag("keepExtraData"),
        new ChannelAccess(
            every,
            channels.stream()
                .filter(key ->
                    !key.equals(SeatsioChannels.NO_CHANNEL)
                        && !key.equals(SeatsioInventory.NOT_FOR_SALE))
                .toList(),
            Caller.ORGANISER,
            !every && !channels.isEmpty() && !channels.contains(SeatsioChannels.NO_CHANNEL)),
        toEngineStatus(request.texts("allowedPreviousStatuses")),
        toEngineStatus(request.texts("rejectedPreviousStatuses")));
  }

  /**
   * Keeps the deadline in the issuing cell's time, because notes rebuild the token's text from it.
   */
  private static HoldToken verifyAsIssued(Exchange exchange, String text) {
    var _ = exchange.verifyHoldToken(text);
    return exchange.credential().tokens().verify(text);
  }

  private static String toEngineStatus(String status) {
    return status.equals(SeatsioObjectMapper.HELD) ? "held" : status;
  }

  private static List<String> toEngineStatus(List<String> statuses) {
    return statuses.stream().map(SeatsioStatusChange::toEngineStatus).toList();
  }

  boolean isHold() {
    return status.equals("held");
  }

  /** Rejects the change of an object that has a status, unless the previous statuses allow it. */
  void requirePreviousStatus(String previous, String label) {
    if ((!allowedPrevious.isEmpty() && !allowedPrevious.contains(previous))
        || rejectedPrevious.contains(previous)) {
      throw Problem.of(Rejection.STATUS_NOT_ALLOWED, label).toException();
    }
  }

  /** Whether its channels include one; empty for the objects without a channel. */
  boolean allowsChannel(String channel) {
    return channel.isEmpty()
        ? access.includesGeneral()
        : access.everyChannel() || access.channels().contains(channel);
  }

  /** Its channels at some events. Ignoring channels must not open places that are not for sale. */
  ChannelAccess channelAccessFor(List<EventMetadata> events) {
    if (!access.everyChannel()
        || events.stream()
            .noneMatch(event ->
                SeatsioEvents.readState(
                    event, (_, view) -> view.hasChannel(SeatsioInventory.NOT_FOR_SALE)))) {
      return access;
    }
    return new ChannelAccess(
        false,
        events.stream()
            .flatMap(event -> SeatsioInventory.of(event).channels().stream())
            .distinct()
            .toList());
  }

  long tokenNumber() {
    return token == null ? 0 : token.lease().token();
  }

  SeatsioStatusChange withHoldToken(HoldToken holder) {
    return new SeatsioStatusChange(
        status, holder, orderId, keepsExtraData, access, List.of(), List.of());
  }

  /** The objects that a call names, in an event. */
  List<Target> parseTargets(
      EventMetadata event, SeatsioChartObjects chart, SeatsioRequest request) {
    request.rejectUnsupported(
        "Send it to the route of one event, without objects.", "bestAvailable");
    List<Target> targets = new ArrayList<>();
    for (Object item : request.items("objects")) {
      SeatsioRequest itemRequest =
          item instanceof String label
              ? new SeatsioRequest(JsonObject.of("objectId", label))
              : SeatsioRequest.of("Each of objects", item);
      int object = SeatsioInventory.indexOf(event.venue(), itemRequest.text("objectId"));
      int quantity = itemRequest.number("quantity", 1);
      if (quantity < 1 || quantity > event.venue().object(object).capacity()) {
        throw Problem.of(Rejection.QUANTITY_INVALID, itemRequest.text("objectId")).toException();
      }
      Box box = chart.occupancyLimits(event.venue().object(object));
      if (box != null && !status.equals("free") && quantity < box.minOccupancy()) {
        throw SeatsioRequest.rejection(
            "%s is for one party of %d to %d. Set quantity."
                .formatted(box.label(), box.minOccupancy(), box.maxOccupancy()));
      }
      targets.add(
          new Target(
              event,
              object,
              box == null ? quantity : 1,
              box == null || status.equals("free") ? 0 : quantity,
              itemRequest.text("ticketType"),
              itemRequest.object("extraData"),
              this));
    }
    return targets;
  }
}
