package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Event;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Seats.io client edits channels and the for-sale configuration. The native API must report each
 * change.
 */
final class SeatsioInventoryChanges {
  private static final String SEATSIO = "/seatsio/events/{event}";
  private static final String CHANNEL = SEATSIO + "/channels/{channel}";

  private SeatsioInventoryChanges() {}

  static void channels(Run run) {
    run.eventOnSale()
        .ifPresent(event -> {
          String owner = event.workspace.owner();
          String key = run.unique("partner");
          String other = run.unique("press");
          run.change(
              owner,
              "POST " + SEATSIO + "/channels",
              JsonObject.of("key", key, "name", key, "objects", List.of("B-1")),
              event.key);
          run.change(owner, "POST " + CHANNEL + "/objects", objects("B-2"), event.key, key);
          run.change(owner, "DELETE " + CHANNEL + "/objects", objects("B-1"), event.key, key);
          require(run, event, "channel", "", key);
          run.change(owner, "POST " + CHANNEL, objects("B-1"), event.key, key);
          require(run, event, "channel", key, "");
          run.rejected(owner, "POST " + SEATSIO + "/actions/book", objects("B-1"), event.key);
          run.change(
              owner,
              "POST " + SEATSIO + "/channels/replace",
              JsonObject.of(
                  "channels", List.of(objects("B-2").put("key", other).put("name", other))),
              event.key);
          require(run, event, "channel", "", other);
          run.change(owner, "DELETE " + CHANNEL, null, event.key, other);
          require(run, event, "channel", "", "");
        });
  }

  static void forSale(Run run) {
    run.eventOnSale()
        .ifPresent(event -> {
          String owner = event.workspace.owner();
          String action = "POST " + SEATSIO + "/actions/";
          // A restore may stop halfway, so the seats that the ledger sells stay on sale
          // throughout.
          Stream<String> sold =
              IntStream.rangeClosed(1, Ledger.SEATS).mapToObj(seat -> "A-" + seat);
          run.change(
              owner,
              action + "mark-as-for-sale",
              JsonObject.of(
                  "objects",
                  Stream.concat(sold, Stream.of("B-1", "C-1", "C-2", "D-1", Fixture.FLOOR))
                      .toList()),
              event.key);
          require(run, event, "forSale", "true", "false");
          run.change(owner, action + "mark-as-not-for-sale", objects("B-1"), event.key);
          require(run, event, "forSale", "false", "true");
          run.change(
              owner,
              action + "edit-for-sale-config",
              JsonObject.of("notForSale", List.of(JsonObject.of("object", "B-2"))),
              event.key);
          run.change(
              owner,
              "POST /seatsio/events/actions/edit-for-sale-config",
              JsonObject.of(
                  "events",
                  JsonObject.of(
                      event.key,
                      JsonObject.of("forSale", List.of(JsonObject.of("object", "B-1"))))));
          require(run, event, "forSale", "true", "false");
          run.change(owner, action + "mark-everything-as-for-sale", null, event.key);
          require(run, event, "forSale", "true", "true");
        });
  }

  private static JsonObject objects(String label) {
    return JsonObject.of("objects", List.of(label));
  }

  /** Checks a field of the seats B-1 and B-2. */
  private static void require(Run run, Event event, String field, String first, String second) {
    Fault.requireEqual(
        "the native API reports the " + field + " that a Seats.io call has set",
        Stream.of("B-1", "B-2")
            .map(label ->
                run.read(event.workspace.owner(), "/v1/events/" + event.key + "/objects/" + label)
                    .getValue(field, "")
                    .toString())
            .toList(),
        List.of(first, second));
  }
}
