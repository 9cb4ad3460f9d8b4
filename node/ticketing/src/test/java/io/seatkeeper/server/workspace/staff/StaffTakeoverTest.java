package io.seatkeeper.server.workspace.staff;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.server.payment.PaymentSettings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ways to take over or lock a staff account. */
@Tag("integration")
class StaffTakeoverTest {
  @AutoClose private TestServer server;
  private TestStaff iris;
  private Map<String, String> session;

  @BeforeEach
  void start(@TempDir Path directory) {
    server = TestServer.startAdjustable(directory);
    server.awaitPersonalData();
    iris = TestStaff.invite(server, "iris@example.org", "owner");
    session = iris.join();
  }

  @Test
  void shouldEndALinkWithThePersonWhoIssuedIt() {
    Response invited = post("/v1/staff", JsonObject.of("name", "Max", "mail", "max@example.org"));

    succeeded(server.delete("/v1/staff/" + iris.id()));

    assertThat(setPassword(JsonObject.of("token", TestStaff.tokenIn(invited.body()))).code())
        .isEqualTo("LINK_INVALID");
  }

  @Test
  void shouldEndOnlyTheOtherSessionsWhenTotpIsEnabled() {
    Map<String, String> other = TestStaff.session(iris.logIn(TestStaff.PASSWORD, null));

    enableTotp(beginTotp());

    assertThat(List.of(status(session), status(other))).containsExactly(200, 401);
  }

  @Test
  void shouldNotAcceptRecoveryCodesAsBothFactors() {
    String secret = beginTotp();
    List<Object> codes = enableTotp(secret);
    server.advance(Duration.ofMinutes(1));

    succeeded(setPassword(JsonObject.of("mail", iris.mail(), "recoveryCode", codes.getFirst())));

    assertThat(iris.logIn(TestStaff.PASSWORD, (String) codes.getLast()).code())
        .isEqualTo("AUTHENTICATOR_NEEDED");
    assertThat(iris.logIn(TestStaff.PASSWORD, TestStaff.totp(server, secret)).status())
        .isEqualTo(200);
    assertThat(iris.logIn(TestStaff.PASSWORD, (String) codes.getLast()).status()).isEqualTo(200);
  }

  @Test
  void shouldKeepALinkValidAfterAGuessablePassword() {
    TestStaff max = TestStaff.invite(server, "max@example.org", "door");

    Response weak =
        server.post(
            "/admin/password",
            max.newPassword().put("password", "max@example.org1").encode(),
            null);

    assertThat(weak.code()).isEqualTo("PASSWORD_GUESSABLE");
    assertThat(status(max.join())).isEqualTo(200);
  }

  @Test
  void shouldCountGuessesAcrossSpellingsAndRestarts() {
    for (String name : List.of("iris", "IRIS", "ırıs", "İris", "iriſ")) {
      new TestStaff(server, "", name + "@example.org", "").logIn("a guess", null);
    }

    server.close();
    server = server.restarted(PaymentSettings.builtIn(server.time()));
    server.awaitPersonalData();

    assertThat(iris.on(server).logIn(TestStaff.PASSWORD, null).code())
        .isEqualTo("TOO_MANY_REQUESTS");
  }

  @Test
  void shouldEraseTheTestWorkspacesAccountsAfterGoingLive() {
    succeeded(server.post("/v1/real-workspace", "{\"endTrial\":true}"));

    server.advanceUntil(
        "the test session has ended", Duration.ofSeconds(5), () -> status(session) == 401);

    assertThat(server.personalData().read(PersonalDataView::all))
        .filteredOn(record -> record.key().equals(iris.id()))
        .extracting(PersonalDataRecord::workspace)
        .containsOnly("real");
  }

  @Test
  void shouldEndThePasswordAndTheSessionsWithTheSecondFactor() {
    enableTotp(beginTotp());
    server.advance(Duration.ofMinutes(1));

    Response reset =
        succeeded(
            server.post("/v1/staff/" + iris.id() + "/invitations", "{\"resetSecondFactor\":true}"));

    assertThat(iris.logIn(TestStaff.PASSWORD, null).status()).isEqualTo(401);
    assertThat(status(session)).isEqualTo(401);
    TestStaff again =
        new TestStaff(server, iris.id(), iris.mail(), TestStaff.tokenIn(reset.body()));
    assertThat(status(again.join())).isEqualTo(200);
  }

  private String beginTotp() {
    Response begun =
        post(
            "/admin/account",
            JsonObject.of("action", "begin-totp", "password", TestStaff.PASSWORD));
    return new JsonObject(begun.body()).getJsonObject("totpSecret").getString("secret");
  }

  private List<Object> enableTotp(String secret) {
    return post(
            "/admin/account",
            JsonObject.of(
                "action",
                "enable-totp",
                "password",
                TestStaff.PASSWORD,
                "code",
                TestStaff.totp(server, secret)))
        .list("recoveryCodes");
  }

  private Response post(String path, JsonObject body) {
    Map<String, String> headers = new HashMap<>(session);
    headers.putAll(TestServer.freshKey());
    return succeeded(server.send("POST", path, null, body.encode(), headers));
  }

  private Response setPassword(JsonObject proof) {
    return server.post("/admin/password", proof.put("password", TestStaff.PASSWORD).encode(), null);
  }

  private int status(Map<String, String> headers) {
    return server.send("GET", "/admin/session", null, null, headers).status();
  }
}
