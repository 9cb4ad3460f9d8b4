package io.seatkeeper.server.orders.checkout;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutQuestion;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.state.documents.DocumentEndpoint;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Endpoints for an event's checkout settings, which anyone can read. */
public final class CheckoutEndpoints {
  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9_-]+");

  private final EventDirectory events;
  private final TimeSource time;
  private final DocumentStore<CheckoutSettings> store;

  CheckoutEndpoints(EventDirectory events, TimeSource time, DocumentStore<CheckoutSettings> store) {
    this.events = events;
    this.time = time;
    this.store = store;
  }

  List<Route> routes() {
    return new DocumentEndpoint<>(
            events,
            store,
            this::validateSettings,
            (_, event, document) ->
                ApiResponse.json(200, document.record().withDefaultsOf(event.mode())),
            time)
        .routes("/v1/events/{event}/checkout", RouteAccess.OPEN, CheckoutSettings.class);
  }

  /** Returns the settings to store. */
  public CheckoutSettings validateSettings(EventMetadata event, CheckoutSettings settings) {
    if (Boolean.TRUE.equals(settings.ticketList()) && !hasOnlyAreas(event.venue())) {
      throw Problems.invalidValue(
          "/ticketList", "The ticket list needs a seating chart that has only standing areas.");
    }
    Set<String> keys = new HashSet<>();
    for (CheckoutQuestion question : settings.questionsAsked()) {
      validateQuestion(question, "/questions/" + keys.size(), keys);
    }
    Boolean before = store.get(event.workspace(), event.key()).record().shortReceiptNumbers();
    Boolean after = settings.shortReceiptNumbers();
    if (after != null && after != Boolean.TRUE.equals(before) && hasReceipts(event)) {
      throw Problems.invalidValue(
          "/shortReceiptNumbers",
          "Receipts were already issued, and keep their numbers. Omit this field.");
    }
    return after == null ? settings.withShortReceiptNumbers(before) : settings;
  }

  private static boolean hasOnlyAreas(Venue venue) {
    return IntStream.range(0, venue.objectCount())
        .allMatch(object -> venue.areaOf(object) >= 0 || venue.object(object).isRemoved());
  }

  private static boolean hasReceipts(EventMetadata event) {
    return event
        .shard()
        .read(view -> view.orders(event.number()).stream().anyMatch(OrderView::wasCaptured));
  }

  private static void validateQuestion(CheckoutQuestion question, String place, Set<String> keys) {
    if (!KEY.matcher(question.key()).matches() || !keys.add(question.key())) {
      throw Problems.invalidValue(
          place + "/key", "Give each question its own key of letters, digits, _ and -.");
    }
    if (question.label().isBlank()) {
      throw Problems.invalidValue(place + "/label", "Enter the question.");
    }
    List<String> options = Objects.requireNonNullElse(question.options(), List.of());
    if (question.type().equals("choice") == options.isEmpty()
        || options.stream().anyMatch(String::isBlank)) {
      throw Problems.invalidValue(
          place + "/options",
          "A choice needs options that are not blank. Other questions have none.");
    }
  }
}
