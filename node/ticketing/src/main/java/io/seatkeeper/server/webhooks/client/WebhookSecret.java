package io.seatkeeper.server.webhooks.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.keys.Hmac;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** Signs messages according to Standard Webhooks. */
public final class WebhookSecret {
  /** The current secret, and during a rotation the previous one. */
  private final List<byte[]> secrets;

  public WebhookSecret(byte[] secret) {
    this.secrets = List.of(secret.clone());
  }

  /** A secret whose messages also carry a signature by its predecessor. */
  public WebhookSecret(byte[] secret, byte[] previous) {
    this.secrets = List.of(secret.clone(), previous.clone());
  }

  /** The secret in the format that receivers' libraries expect. */
  public String text() {
    return "whsec_" + Base64.getEncoder().encodeToString(secrets.getFirst());
  }

  /** The header {@code webhook-signature} of a message. */
  String signature(String id, long seconds, byte[] body) {
    byte[] head = (id + "." + seconds + ".").getBytes(UTF_8);
    return secrets.stream()
        .map(secret -> Hmac.sign(Hmac.key(secret), head, body))
        .map(signature -> "v1," + Base64.getEncoder().encodeToString(signature))
        .collect(Collectors.joining(" "));
  }
}
