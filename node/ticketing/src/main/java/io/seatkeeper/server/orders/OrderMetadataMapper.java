package io.seatkeeper.server.orders;

import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.text.OrderSource;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts an order's shop reference, metadata and source between the API's form and the engine's.
 */
public final class OrderMetadataMapper {
  private OrderMetadataMapper() {}

  /**
   * Converts the fields of a request.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when the metadata is too long
   */
  public static ShopNote toShopNote(
      @Nullable String reference,
      @Nullable Map<String, String> metadata,
      String basket,
      @Nullable Map<String, String> source) {
    String json = encode(Objects.requireNonNullElse(metadata, Map.of()));
    if (json.length() > Limits.METADATA_CHARACTERS) {
      throw Problem.of(
              ProblemCode.OUT_OF_RANGE,
              "The metadata has %d characters as JSON; the maximum is %d. Store the rest in your own database."
                  .formatted(json.length(), Limits.METADATA_CHARACTERS))
          .withPointer("/metadata")
          .toException();
    }
    return new ShopNote(
        Objects.requireNonNullElse(reference, ""),
        json,
        basket,
        OrderSource.sanitise(source).encode());
  }

  /** Metadata as JSON; empty for none. */
  public static String encode(Map<String, String> metadata) {
    return metadata.isEmpty() ? "" : new JsonObject(new LinkedHashMap<>(metadata)).encode();
  }

  public static Map<String, String> parseMetadata(ShopNote note) {
    Map<String, String> metadata = new LinkedHashMap<>();
    if (!note.metadata().isEmpty()) {
      new JsonObject(note.metadata())
          .forEach(pair -> metadata.put(pair.getKey(), String.valueOf(pair.getValue())));
    }
    return metadata;
  }
}
