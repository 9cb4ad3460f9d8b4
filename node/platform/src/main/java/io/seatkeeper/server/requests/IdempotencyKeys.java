package io.seatkeeper.server.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.RequestFingerprint;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Derives the keys by which the log recognises the commands of a retried request. */
public final class IdempotencyKeys {

  private final Exchange exchange;
  private byte @Nullable [] digest;

  IdempotencyKeys(Exchange exchange) {
    this.exchange = exchange;
  }

  /**
   * The request's identity and digest, as the log keeps them. Browsers share a public key, so what
   * they ask is told apart by their hold token.
   *
   * @param group the placement group it is about; empty for none
   * @param token the hold token it acts for, or null
   */
  public RequestKey requestKey(String group, @Nullable HoldToken token) {
    return requestKey(group, token, 0);
  }

  /**
   * The same for one of the commands that a request becomes.
   *
   * @param part counts them from 0
   */
  public RequestKey requestKey(String group, @Nullable HoldToken token, int part) {
    Credential credential = exchange.credential();
    byte[] caller =
        credential.secret() || token == null
            ? credential.retryHash().getBytes(UTF_8)
            : ByteBuffer.allocate(8).putLong(token.lease().token()).array();
    return fingerprint().requestKey(caller, group, part);
  }

  /**
   * The identity and digest of a request whose response contains a new API key. Only the key that
   * sent it can replay it; from any other key it is a new request.
   */
  public RequestKey privateRequestKey() {
    return fingerprint().requestKey(exchange.credential().keyHash().getBytes(UTF_8), "", 0);
  }

  /**
   * The key of one of the request's commands, which no other request has.
   *
   * @param part tells it from the others
   */
  public RequestKey commandKey(String part) {
    return fingerprint().exactKey(exchange.credential().retryHash() + " command " + part);
  }

  public RequestFingerprint fingerprint() {
    return new RequestFingerprint(exchange.idempotencyKey(), digest());
  }

  /** Distinguishes requests with the same key. Cached, so that a large body is hashed only once. */
  private byte[] digest() {
    byte[] result = digest;
    if (result == null) {
      MessageDigest sha = WorkspaceKeys.sha256();
      sha.update(exchange.request().method().name().getBytes(UTF_8));
      sha.update((byte) 0);
      sha.update(String.valueOf(exchange.request().path()).getBytes(UTF_8));
      Map<String, String> query = exchange.parameters().query();
      if (!query.isEmpty()) {
        // Where there is none, earlier builds make the same digest.
        sha.update(new TreeMap<>(query).toString().getBytes(UTF_8));
      }
      sha.update((byte) 0);
      exchange.body().updateDigest(sha);
      result = sha.digest();
      digest = result;
    }
    return result;
  }
}
