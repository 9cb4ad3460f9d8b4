package io.seatkeeper.testbed.stripe;

import io.vertx.core.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A response of the fake Stripe: a status and an object to serialise as JSON. */
record FakeStripeResponse(int status, Map<String, @Nullable Object> body) {

  static FakeStripeResponse ok(Map<String, @Nullable Object> body) {
    return new FakeStripeResponse(200, body);
  }

  /** A page of a list, or of a search's results. */
  static FakeStripeResponse page(String kind, String url, boolean hasMore, List<?> data) {
    Map<String, @Nullable Object> page = new LinkedHashMap<>();
    page.put("object", kind);
    page.put("url", url);
    page.put("has_more", hasMore);
    page.put("data", data);
    return ok(page);
  }

  /** A list that fits on one page. */
  static FakeStripeResponse list(List<?> data) {
    return page("list", "/v1", false, data);
  }

  /** A rejection as Stripe words it; some carry the payment as it is now. */
  static FakeStripeResponse error(
      int status, String type, String code, @Nullable Map<String, @Nullable Object> intent) {
    Map<String, @Nullable Object> error = new LinkedHashMap<>();
    error.put("type", type);
    if (!code.isEmpty()) {
      error.put("code", code);
    }
    error.put("message", code.isEmpty() ? type : code);
    if (intent != null) {
      error.put("payment_intent", intent);
    }
    return new FakeStripeResponse(status, Map.of("error", error));
  }

  /** Empty unless it is an error with a code. */
  String errorCode() {
    return body.get("error") instanceof Map<?, ?> error && error.get("code") instanceof String code
        ? code
        : "";
  }

  /** The body as it is sent, with {@code null} for what is not there, as Stripe does. */
  byte[] json() {
    return Json.encodeToBuffer(body).getBytes();
  }

  static FakeStripeResponse invalidRequest(String code) {
    return error(400, "invalid_request_error", code, null);
  }

  /** The rejection of a request whose payment methods the account cannot all take. */
  static FakeStripeResponse inactiveMethod() {
    Map<String, String> error =
        Map.of(
            "type", "invalid_request_error",
            "code", "payment_intent_invalid_parameter",
            "param", "payment_method_types",
            "message", "A payment method type is not activated.");
    return new FakeStripeResponse(400, Map.of("error", error));
  }
}
