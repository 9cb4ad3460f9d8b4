package io.seatkeeper.server.imports.guests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends lists to a node, as a shop's server does. */
final class BroughtLists {
  private BroughtLists() {}

  static Response send(TestShop shop, String method, String path, byte[] list) {
    TestServer server = shop.server();
    return server.sendBytes(
        method, shop.path(path), server.secretKey(), list, Map.of("Content-Type", "text/csv"));
  }

  /** Uploads a guest list whose lines are separated by {@code |}. */
  static Response importGuests(TestShop shop, String query, String list) {
    String path = "/guest-imports?" + query.replaceFirst("^&", "");
    return send(shop, "POST", path, list.replace('|', '\n').getBytes(StandardCharsets.UTF_8));
  }

  /** Null for none, and for the offer to change the columns that comes with any error. */
  static @Nullable JsonObject question(Response response) {
    JsonObject question = new JsonObject(response.body()).getJsonObject("question");
    return question == null || question.getString("code").equals("COLUMNS") ? null : question;
  }

  /** The question that a response must have. */
  static JsonObject asked(Response response) {
    return Objects.requireNonNull(question(response), response.body());
  }

  /** The query parameter that accepts a question's proposal. */
  static String answering(JsonObject question) {
    return answering(question.getString("option"), question.getString("proposal"));
  }

  static String answering(String option, String answer) {
    return "&" + option + "=" + URLEncoder.encode(answer, StandardCharsets.UTF_8);
  }

  /** Each as in {@code line 2: Write…}. */
  static List<String> faults(Response rejection) {
    assertThat(rejection.code()).isEqualTo("LIST_FAULTY");
    return rejection.list("faults").stream()
        .map(fault -> (Map<?, ?>) fault)
        .map(fault -> fault.get("place") + ": " + fault.get("message"))
        .toList();
  }
}
