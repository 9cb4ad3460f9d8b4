package io.seatkeeper.server.json;

import io.seatkeeper.core.command.Bytes;
import java.util.Base64;

/** Encodes bytes for JSON documents as base64url without padding. */
public final class Base64Url {
  private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

  private Base64Url() {}

  public static String of(byte[] bytes) {
    return ENCODER.encodeToString(bytes);
  }

  public static String of(Bytes bytes) {
    return of(bytes.toArray());
  }
}
