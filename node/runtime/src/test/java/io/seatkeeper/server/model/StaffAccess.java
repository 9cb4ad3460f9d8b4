package io.seatkeeper.server.model;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestStaff;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One person's link, password, second factor and session. They change one request at a time between
 * a scenario's steps, so they are open while it restarts, restores and goes live.
 */
final class StaffAccess {
  private static final List<String> ROLES = List.of("door", "box-office", "owner");

  private final Run run;
  private @Nullable Issuer issuer;
  private String id = "";
  private String mail = "";
  private int role;
  private boolean active;
  private String secret = "";
  private boolean totp;
  private String link = "";
  private long linkUntilMillis;
  private boolean linkValid;
  private Map<String, String> session = Map.of();
  private boolean sessionValid;

  /** Counts the changes of the password, of the second factor, and of an invitation's role. */
  private int changes;

  /** A key that issues links, and the key that can revoke it. */
  private record Issuer(String name, String key, String owner) {}

  /** The fields that a restore compares. */
  record Mark(String id, int role, boolean active, String link, int changes, String issuer) {}

  StaffAccess(Run run) {
    this.run = run;
  }

  Mark mark() {
    return new Mark(id, role, active, link, changes, issuer == null ? "" : issuer.name);
  }

  /** Has choices of its own, so that it does not change the other steps. */
  void step(Random random) {
    if (!run.fixture.staffAccess() || random.nextInt(3) > 0) {
      return;
    }
    Restoring.mark(run, "staff access");
    int choice = random.nextInt(10);
    if (issuer == null) {
      String name = run.unique("issuer");
      issuer =
          new Issuer(
              name,
              (String) send("POST", "/v1/keys", owner(), JsonObject.of("name", name)).json("key"),
              owner());
    } else if (!issuer.owner.equals(owner()) && (link.isEmpty() || id.isEmpty())) {
      // A test key issues nothing after going live.
      revokeIssuer();
    } else if (id.isEmpty()) {
      mail = run.unique("access") + "@example.org";
      id = (String) issue("/v1/staff", JsonObject.of("name", "Ada", "mail", mail)).json("id");
    } else if (choice == 0) {
      revokeIssuer();
    } else if (choice == 1) {
      role = (role + 1 + random.nextInt(2)) % ROLES.size();
      send("PUT", "/v1/staff/" + id + "/role", owner(), JsonObject.of("role", ROLES.get(role)));
      sessionValid = false;
      changes += active ? 0 : 1;
    } else if (!link.isEmpty() && (!active || choice < 6)) {
      useLink();
    } else if (!active || choice == 2 || (totp && choice < 6)) {
      reinvite(random.nextBoolean());
    } else {
      useAccount();
    }
    check();
  }

  private Response issue(String path, JsonObject body) {
    Response response = send("POST", path, Objects.requireNonNull(issuer).key, body);
    link = TestStaff.tokenIn(response.body());
    linkUntilMillis = now() + Duration.ofDays(7).toMillis();
    linkValid = true;
    return response;
  }

  private void reinvite(boolean reset) {
    issue("/v1/staff/" + id + "/invitations", JsonObject.of("resetSecondFactor", reset));
    if (reset) {
      active = false;
      loseSecondFactor();
      changes++;
    }
  }

  private void revokeIssuer() {
    if (issuer != null) {
      run.send("DELETE", "/v1/keys/" + issuer.name, issuer.owner, null, Map.of());
    }
    issuer = null;
    linkValid = false;
  }

  private void useLink() {
    boolean valid = linkValid && now() < linkUntilMillis;
    Response response =
        run.send("POST", "/admin/password", owner(), member().newPassword().encode(), Map.of());
    Fault.requireEqual(
        "a link works while its issuer does, unless a restore precedes it",
        response.status(),
        valid ? 200 : 410);
    link = "";
    if (valid) {
      active = true;
      sessionValid = false;
      changes++;
    }
  }

  private void useAccount() {
    if (sessionStatus() != 200) {
      Response login = member().logIn(TestStaff.PASSWORD, null);
      Fault.requireEqual(
          "a password is enough only without a second factor",
          login.status() == 200 ? "" : login.code(),
          totp ? "SECOND_FACTOR_NEEDED" : "");
      session = totp ? session : TestStaff.session(login);
      sessionValid = !totp;
    } else if (secret.isEmpty()) {
      secret =
          changeAccount(JsonObject.of("action", "begin-totp"))
              .getJsonObject("totpSecret")
              .getString("secret");
    } else if (!totp) {
      changeAccount(
          JsonObject.of(
              "action", "enable-totp", "code", TestStaff.totp(run.node.server(), secret)));
      totp = true;
      changes++;
      Fault.requireEqual("enabling the second factor keeps that session", sessionStatus(), 200);
    }
  }

  private JsonObject changeAccount(JsonObject body) {
    Response response =
        run.node
            .entry()
            .send(
                "POST",
                "/admin/account",
                null,
                body.put("password", TestStaff.PASSWORD).encode(),
                session);
    run.routes.add("POST /admin/account");
    run.log.add("  " + body.getString("action") + " -> " + response.status());
    Fault.require("people change their own account", response.status() == 200, response.body());
    return new JsonObject(response.body());
  }

  void restoredTo(Mark point) {
    sessionValid = false;
    linkValid &= link.equals(point.link);
    if (!mark().issuer.equals(point.issuer)) {
      issuer = null;
    }
    role = Math.min(role, point.role);
    if (!id.equals(point.id) || changes != point.changes) {
      active = false;
      linkValid = false;
      loseSecondFactor();
      if (!id.equals(point.id) || !point.active) {
        id = "";
        role = 0;
      }
    }
    run.node.server().awaitPersonalData();
    check();
  }

  private void loseSecondFactor() {
    secret = "";
    totp = false;
    sessionValid = false;
  }

  private void check() {
    Fault.requireEqual(
        "an account has the role, password and second factor of the ledger",
        Run.objects(run.read(owner(), "/v1/staff"), "items").stream()
            .filter(account -> account.getString("mail").equals(mail))
            .map(account -> Stream.of("role", "active", "totp").map(account::getValue).toList())
            .toList(),
        id.isEmpty() ? List.of() : List.of(List.<Object>of(ROLES.get(role), active, totp)));
    if (!sessionValid) {
      Fault.requireEqual("an ended session stays ended", sessionStatus(), 401);
    }
  }

  /** The node serves further scenarios. */
  void tearDown() {
    revokeIssuer();
    if (!id.isEmpty()) {
      run.send("DELETE", "/v1/staff/" + id, owner(), null, Map.of());
    }
  }

  private int sessionStatus() {
    return run.node.entry().send("GET", "/admin/account", null, null, session).status();
  }

  private Response send(String method, String path, String key, JsonObject body) {
    Response response = run.send(method, path, key, body.encode(), TestServer.freshKey());
    Fault.require("an owner manages access", response.status() < 300, response.body());
    return response;
  }

  private TestStaff member() {
    return new TestStaff(run.node.server(), id, mail, link);
  }

  private String owner() {
    return run.node.workspaces.getFirst().owner();
  }

  private long now() {
    return run.node.server().time().millis();
  }
}
