package io.seatkeeper.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import io.vertx.core.json.JsonObject;
import java.security.InvalidKeyException;
import java.time.Instant;
import java.util.Map;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;
import org.jspecify.annotations.Nullable;

/** A person who was invited to a test server's staff. */
public record TestStaff(TestServer server, String id, String mail, String token) {
  public static final String PASSWORD = "correct horse battery";

  public static TestStaff invite(TestServer server, String mail, String role) {
    TestServer.Response invited =
        server.post("/v1/staff", JsonObject.of("name", "Ada", "mail", mail, "role", role).encode());
    assertThat(invited.status()).as(invited.body()).isEqualTo(201);
    return new TestStaff(
        server,
        String.valueOf(invited.json("id")),
        mail,
        tokenIn(String.valueOf(invited.json("url"))));
  }

  /** The token of the password link in a text. */
  public static String tokenIn(String text) {
    return text.replaceFirst("(?s).*#password=(\\w+).*", "$1");
  }

  /** The headers of a browser that got this response to its login. */
  public static Map<String, String> session(TestServer.Response login) {
    assertThat(login.status()).as(login.body()).isEqualTo(200);
    return Map.of(
        "Cookie",
        login.header("set-cookie").split(";", 2)[0],
        "Seatkeeper-CSRF",
        String.valueOf(login.json("csrf")));
  }

  /** The code that an authenticator app shows now. */
  public static String totp(TestServer server, String secret) {
    return totp(secret, server.time().instant());
  }

  /** The code that an authenticator app shows at a time. */
  public static String totp(String secret, Instant at) {
    try {
      return new TimeBasedOneTimePasswordGenerator()
          .generateOneTimePasswordString(new SecretKeySpec(Base32.decode(secret), "HmacSHA1"), at);
    } catch (InvalidKeyException e) {
      throw new AssertionError(e);
    }
  }

  /** The same person on a restarted or restored server. */
  public TestStaff on(TestServer other) {
    return new TestStaff(other, id, mail, token);
  }

  public JsonObject newPassword() {
    return JsonObject.of("token", token, "password", PASSWORD);
  }

  /** Accepts the invitation, and returns the headers of a new session. */
  public Map<String, String> join() {
    server.post("/admin/password", newPassword().encode(), null);
    return session(logIn(PASSWORD, null));
  }

  public TestServer.Response logIn(String password, @Nullable String code) {
    JsonObject login = JsonObject.of("mail", mail, "password", password);
    return server.post(
        "/admin/session", (code == null ? login : login.put("code", code)).encode(), null);
  }
}
