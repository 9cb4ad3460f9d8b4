package io.seatkeeper.server.wire;

/** What an owner sets. The last request ends test mode, so nothing can follow it. */
final class SetupSampleRequests {
  private SetupSampleRequests() {}

  static void each(RoomSampleRequests.Change change) {
    String path = "/v1/connections";
    change.add("GET", "/v1/profile", null);
    change.add(
        "PUT",
        "/v1/profile",
        """
        {"name":"Old Harbour Theatre","country":"CH"}
        """);
    change.add("GET", path, null);
    change.add("GET", "/v1/payment-methods", null);
    change.add("PUT", "/v1/payment-methods", "{\"methods\":[]}");
    change.add(
        "POST",
        path + "/mail/tests",
        """
        {"to":"office@example.org","language":"de"}
        """);
    change.add(
        "POST",
        path + "/cards/tests",
        """
        {"currency":"EUR","amount":100,"card":"4242424242424242"}
        """);
    change.add(
        "PUT",
        path + "/address",
        """
        {"address":"https://tickets.example","certificate":false}
        """);
    change.add(
        "PUT",
        path + "/mail",
        """
        {"host":"127.0.0.1","port":9,"security":"none","user":"tickets","password":"secret",
         "from":"tickets@example.org","fromName":"Theatre","replyTo":"office@example.org"}
        """);
    change.add("DELETE", path + "/mail", null);
    change.add(
        "PUT",
        path + "/cards",
        """
        {"secret":"sk_test_1","publishable":"pk_test_1","webhook":"whsec_1"}
        """);
    change.add("DELETE", path + "/cards", null);
    change.add("POST", "/v1/real-workspace", "{\"endTrial\":true}");
  }
}
