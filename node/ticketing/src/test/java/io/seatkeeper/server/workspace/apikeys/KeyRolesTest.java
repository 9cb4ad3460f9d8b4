package io.seatkeeper.server.workspace.apikeys;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secret keys that are for something, and rejected elsewhere. */
class KeyRolesTest {
  private static final String PRICES =
      "{\"currency\":\"\",\"feePerTicket\":0,\"feePerOrder\":0,"
          + "\"ticketTypes\":[],\"prices\":[]}";

  @Started private static TestServer server;
  private static Map<String, String> keys;

  @BeforeAll
  static void start() {
    server.createEvent("show");
    keys =
        Map.of(
            "owner", server.secretKey(),
            "box-office", add("till-2", "box-office"),
            "door", add("gate", "door"),
            "reader", add("accountant", "reader"));
  }

  private static String add(String name, String role) {
    Response added =
        server.post("/v1/keys", "{\"name\":\"%s\",\"role\":\"%s\"}".formatted(name, role));
    assertThat(added.status()).as(added.body()).isEqualTo(201);
    return added.json("key").toString();
  }

  private static Response ask(String role, String method, String path, String body) {
    return server.send(
        method,
        path,
        keys.get(role),
        body.isEmpty() ? null : body,
        Map.of("Idempotency-Key", role));
  }

  @ParameterizedTest
  @CsvSource({"owner,200", "box-office,200", "reader,200", "door,403"})
  void shouldShowOrdersOnlyToPermittedRoles(String role, int status) {
    assertThat(ask(role, "GET", "/v1/events/show/orders", "").status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"owner,200", "box-office,200", "reader,403", "door,403"})
  void shouldShowCodesOnlyToPermittedRoles(String role, int status) {
    assertThat(ask(role, "GET", "/v1/events/show/codes", "").status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"box-office,201", "reader,403", "door,403"})
  void shouldLetOnlyPermittedRolesSell(String role, int status) {
    String booking = "{\"order\":\"%s\",\"objects\":[\"Stalls-A-1\"]}".formatted("counter-" + role);

    assertThat(ask(role, "POST", "/v1/events/show/bookings", booking).status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"owner,200", "box-office,403", "reader,403", "door,403"})
  void shouldLetOnlyPermittedRolesSetPrices(String role, int status) {
    Response answer = ask(role, "PUT", "/v1/events/show/prices", PRICES);

    assertThat(answer.status()).as(answer.body()).isEqualTo(status);
  }

  @Test
  void shouldReportTheRoleOfAKey() {
    assertThat(ask("box-office", "DELETE", "/v1/keys/public", "").code())
        .isEqualTo("ROLE_TOO_SMALL");
    assertThat(server.get("/v1/keys").body())
        .contains("\"name\":\"till-2\"", "\"role\":\"box-office\"");
  }

  @Test
  void shouldLetNoPublicKeyHaveARole() {
    String wish = "{\"name\":\"page\",\"kind\":\"public\",\"role\":\"door\"}";

    assertThat(server.post("/v1/keys", wish).code()).isEqualTo("VALUE_INVALID");
  }
}
