package io.seatkeeper.server.wire;

import io.seatkeeper.server.api.setup.SetupBodies;
import io.seatkeeper.server.api.shows.EventDetailsBodies;

/** What an owner sets. The last request ends the trial, so nothing can follow it. */
final class SetupSkeletons {
  private SetupSkeletons() {}

  static void each(RoomSkeletons.Change change) {
    String path = "/v1/connections";
    change.add("GET", "/v1/profile", null, null);
    change.add(
        "PUT",
        "/v1/profile",
        """
        {"name":"Old Harbour Theatre","country":"CH"}
        """,
        EventDetailsBodies.Profile.class);
    change.add("GET", path, null, null);
    change.add(
        "POST",
        path + "/mail/tests",
        """
        {"to":"office@example.org","language":"de"}
        """,
        SetupBodies.TestMail.class);
    change.add(
        "POST",
        path + "/cards/tests",
        """
        {"currency":"EUR","amount":100,"card":"4242424242424242"}
        """,
        SetupBodies.TestPayment.class);
    change.add(
        "PUT",
        path + "/address",
        """
        {"address":"https://tickets.example","certificate":false}
        """,
        SetupBodies.WebAddress.class);
    change.add(
        "PUT",
        path + "/mail",
        """
        {"host":"127.0.0.1","port":9,"security":"none","user":"tickets","password":"secret",
         "from":"tickets@example.org","fromName":"Theatre","replyTo":"office@example.org"}
        """,
        SetupBodies.MailAccount.class);
    change.add("DELETE", path + "/mail", null, null);
    change.add(
        "PUT",
        path + "/cards",
        """
        {"secret":"sk_test_1","publishable":"pk_test_1","webhook":"whsec_1"}
        """,
        SetupBodies.CardKeys.class);
    change.add("DELETE", path + "/cards", null, null);
    change.add("POST", "/v1/real-workspace", "{\"endTrial\":true}", SetupBodies.RealStart.class);
  }
}
