package io.seatkeeper.server.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.auth.Hmac;
import java.util.Base64;

/** Signs messages according to Standard Webhooks. */
public final class WebhookSecret {
  private final byte[] secret;

  public WebhookSecret(byte[] secret) {
    this.secret = secret.clone();
  }

  /** As the libraries of receivers take it. */
  public String text() {
    return "whsec_" + Base64.getEncoder().encodeToString(secret);
  }

  /** The header {@code webhook-signature} of a message. */
  String signature(String id, long seconds, byte[] body) {
    byte[] head = (id + "." + seconds + ".").getBytes(UTF_8);
    return "v1," + Base64.getEncoder().encodeToString(Hmac.sign(Hmac.key(secret), head, body));
  }
}
