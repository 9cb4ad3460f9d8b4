package io.seatkeeper.server.payment.stripe;

import io.avaje.json.JsonException;
import io.seatkeeper.server.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Stripe JSON object, read field by field: an event has the shape of the API version it was
 * created for, which may differ from ours.
 */
record StripeFields(Map<?, ?> fields) {
  /**
   * Parses a JSON object.
   *
   * @throws IllegalArgumentException if the text is not one
   */
  static StripeFields parse(byte[] text) {
    try {
      if (Json.lenientType(Object.class).fromJson(text) instanceof Map<?, ?> fields) {
        return new StripeFields(fields);
      }
    } catch (JsonException | IllegalStateException e) {
      throw new IllegalArgumentException("not valid JSON", e);
    }
    throw new IllegalArgumentException("not a JSON object");
  }

  /** The text of a field; empty where it has none. */
  String text(String name) {
    return fields.get(name) instanceof String text ? text : "";
  }

  /** The ID in a field that holds either an ID or the expanded object. */
  String objectId(String name) {
    return has(name) && text(name).isEmpty() ? object(name).text("id") : text(name);
  }

  /** A whole number; null where it has none. */
  @Nullable Long number(String name) {
    return fields.get(name) instanceof Number number ? number.longValue() : null;
  }

  boolean isTrue(String name) {
    return Boolean.TRUE.equals(fields.get(name));
  }

  /** The object in a field; an empty one if it is absent. */
  StripeFields object(String name) {
    return new StripeFields(fields.get(name) instanceof Map<?, ?> inner ? inner : Map.of());
  }

  boolean has(String name) {
    return fields.get(name) != null;
  }

  /** The objects of a list. */
  List<StripeFields> objects(String name) {
    List<StripeFields> result = new ArrayList<>();
    for (Object item : fields.get(name) instanceof List<?> items ? items : List.of()) {
      if (item instanceof Map<?, ?> inner) {
        result.add(new StripeFields(inner));
      }
    }
    return result;
  }
}
