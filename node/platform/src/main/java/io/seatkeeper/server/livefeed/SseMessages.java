package io.seatkeeper.server.livefeed;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.replication.CausalToken;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The feed's messages as server-sent events. Nothing in them needs escaping. */
final class SseMessages {
  /** The browser's reconnection delay. */
  private static final int RETRY_MILLIS = 1000;

  static final Buffer OPENING = buffer("retry: " + RETRY_MILLIS + "\n\n");
  static final Buffer HEARTBEAT = buffer("event: heartbeat\ndata: {}\n\n");
  static final Buffer RESYNC = buffer("event: resync\ndata: {}\n\n");

  private SseMessages() {}

  /** A heartbeat with the map's age, for a watcher that missed the earlier ones. */
  static Buffer heartbeat(long ageMillis) {
    return buffer("event: heartbeat\ndata: {\"ageMillis\":" + ageMillis + "}\n\n");
  }

  /** Tells a gateway that it has everything up to a version. Other clients see a comment. */
  static Buffer caughtUpMarker(long version) {
    return buffer(": told " + version + "\n\n");
  }

  static Buffer snapshotHead(EncodedSeatMap map) {
    return buffer("id: " + map.token() + "\nevent: snapshot\ndata: ");
  }

  /** The bytes that follow the shared part of a full map. */
  static Buffer snapshotTail(long ageMillis) {
    return Buffer.buffer(EncodedSeatMap.jsonSuffix(ageMillis)).appendString("\n\n");
  }

  /**
   * Encodes one event's changes, keeping only the last for each object.
   *
   * @param token the watcher's position after them
   * @param changes in order, at least one
   * @param statuses the names of all status codes
   * @param withStatuses whether to include those names, because watchers may not know them
   * @param ageMillis their maximum staleness; above 0 while the node catches up
   */
  static EncodedChanges encodeChanges(
      CausalToken token,
      Venue venue,
      List<Change> changes,
      List<String> statuses,
      boolean withStatuses,
      long ageMillis) {
    Map<Integer, ObjectChanged> last = new LinkedHashMap<>();
    boolean fenced = false;
    boolean ended = false;
    for (Change change : changes) {
      switch (change) {
        case ObjectChanged object -> last.put(object.object(), object);
        case OrderChanged order -> {
          // Orders are private to the buyer and the organiser.
        }
        case EventChanged event -> {
          fenced |= event.fact() == EventFact.FENCED;
          ended |= event.fact() == EventFact.DELETED;
          ended &= event.fact() != EventFact.BROUGHT_BACK;
        }
      }
    }
    long from = changes.getFirst().eventVersion() - 1;
    long version = changes.getLast().eventVersion();
    StringBuilder text = new StringBuilder(160 + 16 * last.size());
    text.append("id: ").append(token).append("\nevent: changes\ndata: {\"version\":");
    text.append(version).append(",\"from\":").append(from).append(",\"changes\":[");
    String comma = "";
    for (ObjectChanged object : last.values()) {
      if (venue.spotOf(object.object()) >= 0) {
        text.append(comma);
        appendChange(text, venue, object, statuses);
        comma = ",";
      }
    }
    text.append(']');
    if (withStatuses) {
      text.append(",\"statuses\":");
      EncodedSeatMap.appendStatuses(text, statuses);
    }
    if (fenced) {
      text.append(",\"fenced\":true");
    }
    if (ageMillis > 0) {
      text.append(",\"ageMillis\":").append(ageMillis);
    }
    return new EncodedChanges(from, version, ended, buffer(text.append("}\n\n").toString()));
  }

  static Buffer announcement(String name, byte[] json) {
    return buffer("event: " + name + "\ndata: ").appendBytes(json).appendString("\n\n");
  }

  private static void appendChange(
      StringBuilder text, Venue venue, ObjectChanged object, List<String> statuses) {
    int state = Math.max(0, statuses.indexOf(object.status()));
    state |= object.forSale() ? 0 : EventMapSnapshot.NOT_FOR_SALE;
    state |= object.blocked() ? EventMapSnapshot.BLOCKED : 0;
    text.append('[').append(venue.spotOf(object.object())).append(',').append(state);
    if (venue.areaOf(object.object()) >= 0) {
      text.append(',').append(object.areaHeld()).append(',').append(object.areaBooked());
    }
    text.append(']');
  }

  private static Buffer buffer(String text) {
    return Buffer.buffer(text.getBytes(US_ASCII));
  }
}
