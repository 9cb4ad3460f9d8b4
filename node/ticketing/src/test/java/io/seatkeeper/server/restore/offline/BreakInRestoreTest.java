package io.seatkeeper.server.restore.offline;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What a restore tells the operator about staff and announcements. The model test checks access.
 */
@Tag("integration")
class BreakInRestoreTest {
  @Started private RestoreFixture scene;

  @Test
  void shouldDropAndNameALaterAccount() throws Exception {
    scene.markRestorePoint();
    TestStaff intruder = joined("owner");

    assertThat(scene.restore(true).notices())
        .singleElement()
        .asString()
        .contains(intruder.mail(), "not restored");
    assertThat(logIn(intruder).code()).isEqualTo("LOGIN_FAILED");
  }

  @Test
  void shouldEndALockOut() throws Exception {
    TestStaff owner = joined("owner");
    scene.markRestorePoint();
    IntStream.range(0, 5).forEach(_ -> owner.logIn("a guess", null));

    scene.restore(true);

    assertThat(logIn(owner).status()).isEqualTo(200);
  }

  @Test
  void shouldTakeBackARaisedRoleAndKeepThePassword() throws Exception {
    TestStaff member = joined("door");
    scene.markRestorePoint();
    scene.send("PUT", "/v1/staff/" + member.id() + "/role", "{\"role\":\"owner\"}");

    assertThat(scene.restore(true).notices())
        .singleElement()
        .asString()
        .contains("lesser one: door");
    assertThat(logIn(member).json("role")).isEqualTo("door");
  }

  @Test
  void shouldRequireANewPasswordWhichCanBeSetSilentlyDuringTheQuarantine() throws Exception {
    TestStaff member = joined("owner");
    scene.markRestorePoint();
    resetPassword(member);

    assertThat(scene.restore(true).notices())
        .singleElement()
        .asString()
        .contains("must set a new password");
    assertThat(logIn(member).code()).isEqualTo("LOGIN_FAILED");
    assertThat(resetPassword(member).json("mailed")).isEqualTo(false);
    assertThat(logIn(member).status()).isEqualTo(200);
  }

  @Test
  void shouldKeepAccountsWhenTheRestorePointPrecedesGoingLive() throws Exception {
    TestStaff member = joined("owner");
    scene.markRestorePoint();
    scene.send("POST", "/v1/real-workspace", "{\"endTrial\":true}");
    assertThat(logIn(member).json("mode")).isEqualTo("live");

    scene.restore(true, ClusterRestore.OnLoss.ACCEPT);

    assertThat(logIn(member).json("mode")).isEqualTo("test");
  }

  @Test
  void shouldListALaterDateMessageAndCancellation() throws Exception {
    String show = "{\"startsAt\":\"2099-05-0%dT19:00:00Z\",\"timeZone\":\"UTC\"}";
    scene.send("PUT", scene.gala.path("/show"), show.formatted(1));
    scene.markRestorePoint();
    scene.send("PUT", scene.gala.path("/show"), show.formatted(8));
    scene.send(
        "POST", scene.gala.path("/messages"), "{\"subject\":\"Postponed\",\"text\":\"Sorry\"}");
    scene.send("PUT", scene.gala.path("/calling-off"), "{}");

    assertThat(String.join("\n", scene.restore(true).notices()))
        .containsSubsequence(
            "gala", "2099-05-08", "2099-05-01", "gala was cancelled", "'Postponed'");
  }

  @Test
  void shouldEndOnlyTheScannerCodesFromAfterTheRestorePoint() throws Exception {
    Object earlier = scannerCode("Main");
    scene.markRestorePoint();
    Object later = scannerCode("Side");

    scene.restore(true);

    assertThat(Stream.of(earlier, later, scannerCode("Side")))
        .map(code -> scene.server.post("/v1/door", JsonObject.of("pass", code).encode()).status())
        .containsExactly(200, 403, 200);
  }

  @Test
  void shouldEndALaterScannerCodeThatTheRecordOfIssuedCodesHasDropped() throws Exception {
    scene.markRestorePoint();
    Object first = scannerCode("Side");
    for (int more = 0; more < 1_000; more++) {
      scannerCode("Door " + more);
    }

    scene.restore(true);

    assertThat(Stream.of(first, scannerCode("Side")))
        .map(code -> scene.server.post("/v1/door", JsonObject.of("pass", code).encode()).status())
        .containsExactly(403, 200);
  }

  private Object scannerCode(String entrance) {
    return scene
        .send(
            "POST",
            "/v1/door-passes",
            JsonObject.of("events", List.of("gala"), "entrance", entrance).encode())
        .json("pass");
  }

  private TestStaff joined(String role) {
    TestStaff member = TestStaff.invite(scene.server, "staff@example.org", role);
    member.join();
    return member;
  }

  private TestServer.Response resetPassword(TestStaff member) {
    TestServer.Response link =
        scene.send("POST", "/v1/staff/" + member.id() + "/invitations", "{}");
    succeeded(
        scene.server.post(
            "/admin/password",
            member.newPassword().put("token", TestStaff.tokenIn(link.body())).encode(),
            null));
    return link;
  }

  private TestServer.Response logIn(TestStaff member) {
    return member.on(scene.server).logIn(TestStaff.PASSWORD, null);
  }
}
