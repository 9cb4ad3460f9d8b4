package io.seatkeeper.systemtests.releases;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Reads ticket codes as {@code docs/developers/ticket-format.md} describes them. It shares no code
 * with the product, so that a change of the format cannot change both sides.
 */
final class Scanner {
  private static final int CONTENT_BYTES = 19;
  private static final int CODE_BYTES = 83;

  /** Event, object, ordinal and order. */
  private static final int IDENTITY_BYTES = 14;

  private static final int EVENT_BYTES = 4;

  private Scanner() {}

  private static byte[] bytes(String code) {
    String hex = new BigInteger(code.substring(1)).toString(16);
    return HexFormat.of().parseHex("0".repeat(2 * CODE_BYTES - hex.length()) + hex);
  }

  static boolean isSigned(String code, String publicKey) throws GeneralSecurityException {
    byte[] bytes = bytes(code);
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initVerify(
        KeyFactory.getInstance("EC")
            .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(publicKey))));
    signature.update("seatkeeper ticket 1".getBytes(US_ASCII));
    signature.update(bytes, 0, CONTENT_BYTES);
    return signature.verify(bytes, CONTENT_BYTES, CODE_BYTES - CONTENT_BYTES);
  }

  /** Uploads a ticket's entry as a phone's first scan. */
  static void admit(Api api, String scannerCode, String phone, JsonObject ticket, Instant at) {
    int placeBytes = IDENTITY_BYTES - EVENT_BYTES;
    ByteBuffer scan = ByteBuffer.allocate(placeBytes + Integer.BYTES + 1);
    scan.put(bytes(ticket.getString("code")), EVENT_BYTES, placeBytes);
    scan.putInt((int) at.getEpochSecond());
    api.withKey(null)
        .post(
            "/v1/door/scans",
            "{'pass':'%s','event':'%s','phone':'%s','from':0,'scans':['%s'],'heard':[]}",
            scannerCode,
            ticket.getString("event"),
            phone,
            Base64.getUrlEncoder().encodeToString(scan.array()));
  }
}
