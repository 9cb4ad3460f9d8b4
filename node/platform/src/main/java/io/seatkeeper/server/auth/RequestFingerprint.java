package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.RequestKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/** Derives the keys under which a request's commands and response are cached. */
public final class RequestFingerprint {
  private final byte[] idempotencyKey;
  private final byte[] digest;

  /**
   * @param digest of the request's method, path, query and body
   */
  public RequestFingerprint(String idempotencyKey, byte[] digest) {
    this.idempotencyKey = idempotencyKey.getBytes(UTF_8);
    this.digest = digest.clone();
  }

  /**
   * A command's key. The engine rejects a different request with the same caller, group, part and
   * idempotency key.
   */
  public RequestKey requestKey(byte[] caller, String group, int part) {
    MessageDigest sha = WorkspaceKeys.sha256();
    sha.update(caller);
    sha.update((byte) 0);
    sha.update(group.getBytes(UTF_8));
    sha.update((byte) 0);
    sha.update(ByteBuffer.allocate(4).putInt(part).array());
    return keyOf(sha.digest(idempotencyKey));
  }

  /** A command's key that only the very same request has. */
  public RequestKey exactKey(String context) {
    return keyOf(deriveSecret(context));
  }

  /** 32 bytes that only the very same request can derive again. */
  public byte[] deriveSecret(String context) {
    MessageDigest sha = WorkspaceKeys.sha256();
    sha.update(digest);
    sha.update(WorkspaceKeys.sha256().digest(idempotencyKey));
    return sha.digest(context.getBytes(UTF_8));
  }

  private RequestKey keyOf(byte[] identity) {
    ByteBuffer name = ByteBuffer.wrap(identity);
    ByteBuffer content = ByteBuffer.wrap(digest);
    return new RequestKey(name.getLong(), name.getLong(), content.getLong(), content.getLong());
  }
}
