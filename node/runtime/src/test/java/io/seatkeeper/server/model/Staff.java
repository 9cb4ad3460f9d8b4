package io.seatkeeper.server.model;

import io.seatkeeper.server.http.TestStaff;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** A staff account from its invitation to its removal. */
final class Staff {
  private static final String ACCOUNT = " /v1/staff/{account}";

  private Staff() {}

  static void joinAndLeave(Run run) {
    String owner = run.node.workspaces.getFirst().owner();
    String mail = run.unique("staff") + "@example.org";
    int earlier = run.history.size();
    String id =
        run.change(owner, "POST /v1/staff", JsonObject.of("name", "Ada", "mail", mail))
            .getString("id");
    String link =
        run.change(owner, "POST" + ACCOUNT + "/invitations", new JsonObject(), id).getString("url");
    TestStaff member = new TestStaff(run.node.server(), id, mail, TestStaff.tokenIn(link));
    run.change(owner, "POST /admin/password", member.newPassword());
    Map<String, String> door = TestStaff.session(member.logIn(TestStaff.PASSWORD, null));
    run.routes.add("POST /admin/session");
    Fault.requireEqual("a new account has the least role", readOrders(run, door), 403);

    run.change(owner, "PUT" + ACCOUNT + "/role", JsonObject.of("role", "box-office"), id);
    Map<String, String> seller = TestStaff.session(member.logIn(TestStaff.PASSWORD, null));
    Fault.requireEqual(
        "a new role ends the old sessions",
        List.of(readOrders(run, door), readOrders(run, seller)),
        List.of(401, 200));

    run.change(owner, "DELETE" + ACCOUNT, null, id);
    Fault.requireEqual("a removed account has no access", readOrders(run, seller), 401);
    // Links are not stored, so no retry can return them again.
    run.history.subList(earlier, run.history.size()).clear();
  }

  private static int readOrders(Run run, Map<String, String> session) {
    return run.node.entry().send("GET", "/v1/orders", null, null, session).status();
  }
}
