package io.seatkeeper.server.livefeed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.replication.CausalToken;
import io.vertx.core.buffer.Buffer;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event's full map as one JSON document, encoded once and sent to everyone.
 *
 * <p>Only {@code ageMillis}, its last field, differs between responses. Safe for concurrent use.
 */
public final class EncodedSeatMap {
  private final int event;
  private final long version;
  private final CausalToken token;
  private final List<String> statuses;
  private final byte[] prefix;
  private final Buffer prefixBuffer;
  private @Nullable PrecompressedGzip gzip;

  EncodedSeatMap(EventMapSnapshot snapshot, CausalToken token) {
    this.event = snapshot.event();
    this.version = snapshot.version();
    this.token = token;
    this.statuses = snapshot.statuses();
    this.prefix = encodePrefix(snapshot, token).getBytes(US_ASCII);
    this.prefixBuffer = Buffer.buffer(prefix);
  }

  /** The event's number. */
  public int event() {
    return event;
  }

  /** The event's version that the map shows. */
  public long version() {
    return version;
  }

  /** The point in the shard's history that the map was copied at. */
  public CausalToken token() {
    return token;
  }

  /** Names of the status codes, from 0. */
  public List<String> statuses() {
    return statuses;
  }

  /** The entity tag; weak, because the age differs. */
  public String etag() {
    return "W/\"" + token + '"';
  }

  /** Whether an {@code If-None-Match} header names this map. */
  public boolean matchesEtag(@Nullable String ifNoneMatch) {
    if (ifNoneMatch == null) {
      return false;
    }
    String opaque = '"' + token.toString() + '"';
    for (String tag : ifNoneMatch.split(",", -1)) {
      String candidate = tag.strip();
      if (candidate.equals("*") || candidate.equals(opaque) || candidate.equals("W/" + opaque)) {
        return true;
      }
    }
    return false;
  }

  public byte[] json(long ageMillis) {
    byte[] end = jsonSuffix(ageMillis);
    byte[] json = new byte[prefix.length + end.length];
    System.arraycopy(prefix, 0, json, 0, prefix.length);
    System.arraycopy(end, 0, json, prefix.length, end.length);
    return json;
  }

  /**
   * The JSON document, compressed; the first call takes milliseconds and is not for event loops.
   */
  public byte[] gzip(long ageMillis) {
    return compressedPrefix().withSuffix(jsonSuffix(ageMillis));
  }

  /** All of the document but its end, shared by everyone it is written to. */
  Buffer jsonPrefix() {
    return prefixBuffer;
  }

  /** The document's end. */
  static byte[] jsonSuffix(long ageMillis) {
    return ("\"ageMillis\":" + ageMillis + '}').getBytes(US_ASCII);
  }

  private synchronized PrecompressedGzip compressedPrefix() {
    PrecompressedGzip cachedPrefix = gzip;
    if (cachedPrefix == null) {
      cachedPrefix = new PrecompressedGzip(prefix);
      gzip = cachedPrefix;
    }
    return cachedPrefix;
  }

  /** Keys, statuses and tokens have only characters that need no escaping in JSON. */
  private static String encodePrefix(EventMapSnapshot snapshot, CausalToken token) {
    String objects = new String(Base64.getEncoder().encode(snapshot.objects()), ISO_8859_1);
    StringBuilder json = new StringBuilder(objects.length() + 40 * snapshot.areas().length + 512);
    json.append("{\"event\":\"").append(snapshot.key());
    json.append("\",\"version\":").append(snapshot.version());
    json.append(",\"chartVersion\":").append(snapshot.chartVersion());
    json.append(",\"token\":\"").append(token);
    json.append("\",\"fenced\":").append(snapshot.fenced());
    json.append(",\"statuses\":");
    appendStatuses(json, snapshot.statuses());
    json.append(",\"objects\":\"").append(objects);
    json.append("\",\"areas\":{");
    int[] areas = snapshot.areas();
    for (int i = 0; i < areas.length; i += 4) {
      int capacity = areas[i + 1];
      int heldCount = areas[i + 2];
      int bookedCount = areas[i + 3];
      json.append(i == 0 ? "\"" : ",\"").append(areas[i]);
      json.append("\":{\"capacity\":").append(capacity);
      json.append(",\"held\":").append(heldCount);
      json.append(",\"booked\":").append(bookedCount);
      json.append(",\"free\":").append(capacity - heldCount - bookedCount).append('}');
    }
    return json.append("},").toString();
  }

  static void appendStatuses(StringBuilder json, List<String> statuses) {
    json.append('[');
    for (int code = 0; code < statuses.size(); code++) {
      json.append(code == 0 ? "\"" : ",\"").append(statuses.get(code)).append('"');
    }
    json.append(']');
  }
}
