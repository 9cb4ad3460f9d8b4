package io.seatkeeper.server.workspace.staff;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Invitations, passwords, second factors and recovery codes. */
class StaffAccountTest {
  private static final String OTHER_PASSWORD = "another long password";

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    server = smtp.adjustableServerIn(directory);
  }

  @BeforeEach
  void resetRateLimits() {
    server.advance(Duration.ofMinutes(2));
  }

  private static Response setPassword(JsonObject proof) {
    return server.post("/admin/password", proof.put("password", OTHER_PASSWORD).encode(), null);
  }

  private static String mailedToken(TestStaff member, String subject) {
    Predicate<TestMailServer.Received> wanted = letter -> letter.subject().contains(subject);
    Until.holds("the email has come", () -> smtp.emailsTo(member.mail()).stream().anyMatch(wanted));
    return TestStaff.tokenIn(
        smtp.emailsTo(member.mail()).stream().filter(wanted).toList().getLast().text("text/plain"));
  }

  private static int status(Map<String, String> session) {
    return server.send("GET", "/admin/account", null, null, session).status();
  }

  private static JsonObject change(Map<String, String> session, JsonObject body) {
    return new JsonObject(
        succeeded(
                server.send(
                    "POST",
                    "/admin/account",
                    null,
                    body.put("password", TestStaff.PASSWORD).encode(),
                    session))
            .body());
  }

  private static String code(String secret) {
    return TestStaff.totp(server, secret);
  }

  /** Returns the secret, once the code that confirmed it has expired. */
  private static String enableTotp(TestStaff member) {
    Map<String, String> session = member.join();
    String secret =
        change(session, JsonObject.of("action", "begin-totp"))
            .getJsonObject("totpSecret")
            .getString("secret");
    change(session, JsonObject.of("action", "enable-totp", "code", code(secret)));
    server.advance(Duration.ofMinutes(1));
    return secret;
  }

  @Test
  void shouldLogInAlthoughTheAccountChangesWhileThePasswordIsChecked() {
    TestStaff member = TestStaff.invite(server, "twice@example.org", "door");
    Map<String, String> session = member.join();
    String secret =
        change(session, JsonObject.of("action", "begin-totp"))
            .getJsonObject("totpSecret")
            .getString("secret");
    JsonArray codes =
        change(session, JsonObject.of("action", "enable-totp", "code", code(secret)))
            .getJsonArray("recoveryCodes");

    List<CompletableFuture<Response>> logins =
        IntStream.range(0, 2)
            .mapToObj(at ->
                CompletableFuture.supplyAsync(
                    () -> member.logIn(TestStaff.PASSWORD, codes.getString(at)),
                    Thread::startVirtualThread))
            .toList();

    assertThat(logins).map(login -> login.join().status()).containsOnly(200);
  }

  @Test
  void shouldAcceptAnEmailedInvitationOnce() {
    String token = mailedToken(TestStaff.invite(server, "once@example.org", "door"), "invitation");

    succeeded(setPassword(JsonObject.of("token", token)));

    assertThat(setPassword(JsonObject.of("token", token)).code()).isEqualTo("LINK_INVALID");
  }

  @Test
  void shouldNotAcceptAnInvitationAfterAWeek() {
    TestStaff member = TestStaff.invite(server, "late@example.org", "door");

    server.advance(Duration.ofDays(7));

    assertThat(setPassword(member.newPassword()).code()).isEqualTo("LINK_INVALID");
  }

  @Test
  void shouldEndSessionsAndTheOldPasswordOnAReset() {
    TestStaff member = TestStaff.invite(server, "reset@example.org", "door");
    Map<String, String> session = member.join();
    assertThat(status(session)).isEqualTo(200);

    succeeded(server.post("/admin/password-resets", "{\"mail\":\"Reset@example.org\"}", null));
    succeeded(setPassword(JsonObject.of("token", mailedToken(member, "Reset"))));

    assertThat(status(session)).isEqualTo(401);
    assertThat(member.logIn(TestStaff.PASSWORD, null).code()).isEqualTo("LOGIN_FAILED");
    assertThat(member.logIn(OTHER_PASSWORD, null).status()).isEqualTo(200);
  }

  @Test
  void shouldRateLimitWrongPasswords() {
    TestStaff member = TestStaff.invite(server, "guessed@example.org", "door");
    member.join();

    IntStream.range(0, 5).forEach(guess -> member.logIn("guess " + guess, null));

    assertThat(member.logIn(TestStaff.PASSWORD, null).code()).isEqualTo("TOO_MANY_REQUESTS");
  }

  @Test
  void shouldRequireAFreshCodeOnceTotpIsOn() {
    TestStaff member = TestStaff.invite(server, "totp@example.org", "box-office");
    String code = code(enableTotp(member));

    assertThat(member.logIn(TestStaff.PASSWORD, null).code()).isEqualTo("SECOND_FACTOR_NEEDED");
    assertThat(member.logIn(TestStaff.PASSWORD, code).status()).isEqualTo(200);
    assertThat(member.logIn(TestStaff.PASSWORD, code).code()).isEqualTo("LOGIN_FAILED");
  }

  @Test
  void shouldLockCodesAfterFiveWrongOnes() {
    TestStaff member = TestStaff.invite(server, "locked@example.org", "box-office");
    String secret = enableTotp(member);

    IntStream.range(0, 5).forEach(_ -> member.logIn(TestStaff.PASSWORD, "wrong"));

    assertThat(member.logIn(TestStaff.PASSWORD, code(secret)).code())
        .isEqualTo("TOO_MANY_REQUESTS");
  }

  @Test
  void shouldLetAnOwnerUseEachRecoveryCodeOnce() {
    TestStaff owner = TestStaff.invite(server, "owner@example.org", "owner");
    Object code = succeeded(setPassword(owner.newPassword())).list("recoveryCodes").getFirst();
    JsonObject proof = JsonObject.of("mail", owner.mail(), "recoveryCode", code);

    succeeded(setPassword(proof));

    assertThat(setPassword(proof).code()).isEqualTo("LOGIN_FAILED");
  }

  @Test
  void shouldKeepAnAccountWhenABuyerWithItsAddressIsErased() {
    TestStaff member = TestStaff.invite(server, "both@example.org", "door");
    member.join();

    succeeded(server.post("/v1/people/removal", "{\"mail\":\"both@example.org\"}"));

    assertThat(member.logIn(TestStaff.PASSWORD, null).status()).isEqualTo(200);
  }
}
