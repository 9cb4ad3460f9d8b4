package io.seatkeeper.systemtests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestStaff;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Instant;

/** Keys and staff accounts: a release issues them, and the current build must honour them. */
record Credentials(Api api, JsonObject held) {
  private static final String MAIL = "clerk@example.org";

  void issueKeys() {
    held.put("secondKey", addKey("shop-2"));
    held.put("revokedKey", addKey("old-shop"));
    api.delete("/v1/keys/old-shop");
  }

  private String addKey(String name) {
    return api.post("/v1/keys", "{'name':'%s','kind':'secret'}", name).getString("key");
  }

  void assertKeysWork() {
    assertThat(statusWith(held.getString("secondKey"))).isEqualTo(200);
    assertThat(statusWith(held.getString("revokedKey"))).isEqualTo(401);
  }

  private int statusWith(String key) {
    return api.withKey(key).send("GET", Season.GALA + "/orders", "").statusCode();
  }

  /** A clerk accepts an invitation and sets up a second factor. */
  void addClerk(Instant now) {
    String link =
        api.post("/v1/staff", "{'name':'Clerk','mail':'%s','role':'box-office'}", MAIL)
            .getString("url");
    Api browser = api.withKey(null);
    browser.post(
        "/admin/password",
        "{'password':'%s','token':'%s'}",
        TestStaff.PASSWORD,
        TestStaff.tokenIn(link));
    HttpResponse<byte[]> login = logIn("");
    Api clerk =
        browser
            .withHeader(
                "Cookie", login.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0])
            .withHeader("Seatkeeper-CSRF", Api.json(login).getString("csrf"));
    String secret =
        clerk
            .post("/admin/account", "{'action':'begin-totp','password':'%s'}", TestStaff.PASSWORD)
            .getJsonObject("totpSecret")
            .getString("secret");
    clerk.post(
        "/admin/account",
        "{'action':'enable-totp','password':'%s','code':'%s'}",
        TestStaff.PASSWORD,
        TestStaff.totp(secret, now));
    held.put("totpSecret", secret);
  }

  void assertClerkLogsIn(Instant now) {
    assertThat(logIn("").statusCode()).as("a login without the second factor").isEqualTo(401);
    String code = TestStaff.totp(held.getString("totpSecret"), now);
    assertThat(logIn(",'code':'" + code + "'").statusCode()).isEqualTo(200);
  }

  private HttpResponse<byte[]> logIn(String more) {
    return api.withKey(null)
        .send(
            "POST",
            "/admin/session",
            "{'mail':'%s','password':'%s'" + more + "}",
            MAIL,
            TestStaff.PASSWORD);
  }
}
