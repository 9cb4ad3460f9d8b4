package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.charts.drawing.VenueJson;
import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.state.events.EventMetadata;
import io.vertx.core.buffer.Buffer;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Caches the most recently requested venue documents for the map, plain and compressed. They are
 * immutable, and most requests are for the same few. Unlike a {@code BoundedCache}, it always keeps
 * the latest, or each buyer of a new on-sale could have the largest venue serialised again.
 */
final class VenueJsonCache {
  private static final int MAX_ENTRIES = 8;
  private static final int TAG_BYTES = 12;

  /** The cache may use 1/16 of the heap. The largest venues take 15 MB each. */
  private static final int HEAP_DIVISOR = 16;

  private final long maxBytes;
  private final Map<ChartKey, Document> entries = new LinkedHashMap<>(16, 0.75f, true);

  VenueJsonCache() {
    this(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
  }

  VenueJsonCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  record ChartKey(String workspace, String chart, int version) {}

  /**
   * A venue's JSON.
   *
   * @param tag the quoted ETag, derived from the content
   */
  record Document(Buffer plain, Buffer gzipped, String tag) {
    private long bytes() {
      return (long) plain.length() + gzipped.length();
    }
  }

  /** Returns the drawing that an event is pinned to. Can be slow; not for event loops. */
  Document get(EventMetadata metadata) {
    return get(
        new ChartKey(metadata.workspace(), metadata.chart(), metadata.chartVersion()),
        metadata.venue());
  }

  synchronized Document get(ChartKey chart, Venue venue) {
    Document document = entries.computeIfAbsent(chart, _ -> serialise(venue, chart.version));
    evictExcess();
    return document;
  }

  /** Evicts the least recently used entries, but always keeps one. */
  private void evictExcess() {
    long bytes = entries.values().stream().mapToLong(Document::bytes).sum();
    Iterator<Document> iterator = entries.values().iterator();
    while (entries.size() > 1 && (entries.size() > MAX_ENTRIES || bytes > maxBytes)) {
      bytes -= iterator.next().bytes();
      iterator.remove();
    }
  }

  synchronized int size() {
    return entries.size();
  }

  private static Document serialise(Venue venue, int version) {
    byte[] json = VenueJson.write(venue, version);
    byte[] hash = WorkspaceKeys.sha256().digest(json);
    return new Document(
        Buffer.buffer(json),
        Buffer.buffer(Gzip.compress(json)),
        '"' + HexFormat.of().formatHex(hash, 0, TAG_BYTES) + '"');
  }
}
