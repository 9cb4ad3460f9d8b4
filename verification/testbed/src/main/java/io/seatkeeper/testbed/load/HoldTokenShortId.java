package io.seatkeeper.testbed.load;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;

/** The short name that identifies a hold token in reads made with the secret key. */
final class HoldTokenShortId {
  private static final int NUMBER_AT = 1;

  private HoldTokenShortId() {}

  /** The name of a token; empty when it is none of a node's. */
  static String of(String holdToken) {
    try {
      byte[] content = Base64.getUrlDecoder().decode(holdToken);
      return content.length < NUMBER_AT + Long.BYTES
          ? ""
          : HexFormat.of().toHexDigits(ByteBuffer.wrap(content).getLong(NUMBER_AT));
    } catch (IllegalArgumentException _) {
      return "";
    }
  }
}
