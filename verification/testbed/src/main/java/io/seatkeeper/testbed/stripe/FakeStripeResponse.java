package io.seatkeeper.testbed.stripe;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A response of the fake Stripe: a status and an object to serialise as JSON. */
record FakeStripeResponse(int status, Map<String, @Nullable Object> body) {
  private static final JsonFactory JSON = new JsonFactory();

  static FakeStripeResponse ok(Map<String, @Nullable Object> body) {
    return new FakeStripeResponse(200, body);
  }

  /** A rejection as Stripe words it; some carry the payment as it is now. */
  static FakeStripeResponse error(
      int status, String type, String code, @Nullable Map<String, @Nullable Object> intent) {
    Map<String, @Nullable Object> error = new LinkedHashMap<>();
    error.put("type", type);
    error.put("code", code);
    error.put("message", code);
    if (intent != null) {
      error.put("payment_intent", intent);
    }
    return new FakeStripeResponse(status, Map.of("error", error));
  }

  /** The body as it is sent, with {@code null} for what is not there, as Stripe does. */
  byte[] json() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(bytes)) {
      write(json, body);
    }
    return bytes.toByteArray();
  }

  private static void write(JsonGenerator json, @Nullable Object value) throws IOException {
    switch (value) {
      case Map<?, ?> fields -> {
        json.writeStartObject();
        for (Map.Entry<?, ?> field : fields.entrySet()) {
          json.writeFieldName(String.valueOf(field.getKey()));
          write(json, field.getValue());
        }
        json.writeEndObject();
      }
      case List<?> items -> {
        json.writeStartArray();
        for (Object item : items) {
          write(json, item);
        }
        json.writeEndArray();
      }
      case null, default -> json.writeObject(value);
    }
  }

  static FakeStripeResponse invalidRequest(String code) {
    return error(400, "invalid_request_error", code, null);
  }
}
