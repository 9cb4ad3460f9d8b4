package io.seatkeeper.server.api.idempotency;

import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.requests.ApiResponse;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A response as the idempotency cache stores it: deflated, then encrypted with AES-GCM. Responses
 * contain order keys and webhook secrets, which must stay out of logs and backups.
 */
final class EncryptedResponse {
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  private EncryptedResponse() {}

  static byte[] encrypt(ApiResponse response, byte[] key)
      throws IOException, GeneralSecurityException {
    ByteArrayOutputStream plaintext = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(plaintext))) {
      out.writeShort(response.status());
      out.writeUTF(response.contentType());
      out.writeShort(response.headers().size());
      for (String text : response.headers()) {
        out.writeUTF(text);
      }
      out.write(response.body().getBytes());
    }
    byte[] nonce = SealingKeys.randomBytes(NONCE_BYTES);
    byte[] ciphertext = cipher(Cipher.ENCRYPT_MODE, key, nonce).doFinal(plaintext.toByteArray());
    return ByteBuffer.allocate(NONCE_BYTES + ciphertext.length).put(nonce).put(ciphertext).array();
  }

  static ApiResponse decrypt(byte[] sealedBytes, byte[] key)
      throws IOException, GeneralSecurityException {
    byte[] plaintext =
        cipher(Cipher.DECRYPT_MODE, key, sealedBytes)
            .doFinal(sealedBytes, NONCE_BYTES, sealedBytes.length - NONCE_BYTES);
    try (DataInputStream in =
        new DataInputStream(new InflaterInputStream(new ByteArrayInputStream(plaintext)))) {
      int status = in.readShort();
      String contentType = in.readUTF();
      List<String> headers = new ArrayList<>();
      for (int left = in.readShort(); left > 0; left--) {
        headers.add(in.readUTF());
      }
      return new ApiResponse(status, contentType, Buffer.buffer(in.readAllBytes()), headers);
    }
  }

  private static Cipher cipher(int mode, byte[] key, byte[] nonceFirst)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(key, "AES"),
        new GCMParameterSpec(TAG_BITS, nonceFirst, 0, NONCE_BYTES));
    return cipher;
  }
}
