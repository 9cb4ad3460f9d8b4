package io.seatkeeper.testbed.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request to the fake Stripe's API, with the body of its response.
 *
 * @param form the parameters of its query or body, in Stripe's notation with brackets
 */
public record FakeStripeCall(
    String method, String path, Map<String, String> form, Map<String, @Nullable Object> response) {
  static Map<String, String> parseForm(@Nullable String text) {
    Map<String, String> form = new LinkedHashMap<>();
    for (String field : text == null || text.isEmpty() ? new String[0] : text.split("&", -1)) {
      int equals = field.indexOf('=');
      form.put(
          URLDecoder.decode(field.substring(0, equals), UTF_8),
          URLDecoder.decode(field.substring(equals + 1), UTF_8));
    }
    return form;
  }
}
