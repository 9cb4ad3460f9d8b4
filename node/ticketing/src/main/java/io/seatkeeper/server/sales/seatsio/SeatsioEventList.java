package io.seatkeeper.server.sales.seatsio;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cellcalls.Binary;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Lists the events of all cells. */
final class SeatsioEventList {
  /** An event's channels can list all of its seats. */
  private static final int EVENTS_PER_CALL = 20;

  private final ShardRouter shards;
  private final Cells cells;
  private final SeatsioEvents events;
  private final CellCall<Query, Summaries> list;
  private final CellCall<Summaries, Binary> describe;

  /** An event in a list. Listing opens no archive. */
  @Json
  record EventSummary(
      int number, String workspace, String key, String chart, boolean archived, int cell) {}

  @Json
  record Query(String workspace) {}

  @Json
  record Summaries(List<EventSummary> events) {}

  SeatsioEventList(ShardRouter shards, Cells cells, SeatsioEvents events) {
    this.shards = shards;
    this.cells = cells;
    this.events = events;
    this.list = cells.define("seatsio-list", Query.class, Summaries.class, this::listLocal);
    this.describe =
        cells.define(
            "seatsio-describe",
            Summaries.class,
            Binary.class,
            query -> Binary.of(new JsonArray(describeLocal(query.events)).toBuffer().getBytes()));
  }

  /** The events of a workspace, by descending number. */
  List<EventSummary> all(String workspace) throws InterruptedException {
    // A moving event is on two shards for a moment.
    SortedMap<Integer, EventSummary> summaries = new TreeMap<>(Comparator.reverseOrder());
    for (Summaries cell : list.onAll(new Query(workspace))) {
      cell.events.forEach(event -> summaries.put(event.number, event));
    }
    return List.copyOf(summaries.values());
  }

  private Summaries listLocal(Query query) {
    events.catchUpAll();
    return new Summaries(
        shards.eventShards().stream()
            .flatMap(shard ->
                shard
                    .read(
                        view -> view.events(query.workspace).stream().map(this::summaryOf).toList())
                    .stream())
            .filter(event -> shards.hasEvent(event.key))
            .toList());
  }

  private EventSummary summaryOf(EventView event) {
    return new EventSummary(
        event.event(),
        event.workspace(),
        event.key(),
        event.chart(),
        event.archived(),
        cells.here());
  }

  /** The events in the Seats.io format, in the same order. */
  List<JsonObject> toJson(List<EventSummary> summaries) throws InterruptedException {
    if (!cells.hasEventsElsewhere()) {
      return describeLocal(summaries);
    }
    Map<EventSummary, JsonObject> jsonByEvent = new HashMap<>();
    for (List<EventSummary> ofCell :
        summaries.stream().collect(Collectors.groupingBy(EventSummary::cell)).values()) {
      int cell = ofCell.getFirst().cell;
      for (List<EventSummary> batch :
          ofCell.stream().gather(Gatherers.windowFixed(EVENTS_PER_CALL)).toList()) {
        JsonArray items =
            new JsonArray(Buffer.buffer(describe.on(cell, new Summaries(batch)).toBytes()));
        for (int i = 0; i < batch.size(); i++) {
          jsonByEvent.put(batch.get(i), items.getJsonObject(i));
        }
      }
    }
    return summaries.stream().map(event -> Objects.requireNonNull(jsonByEvent.get(event))).toList();
  }

  private List<JsonObject> describeLocal(List<EventSummary> summaries) {
    return summaries.stream()
        .map(event -> events.toJson(events.findByNativeKey(event.workspace, event.key)))
        .toList();
  }
}
