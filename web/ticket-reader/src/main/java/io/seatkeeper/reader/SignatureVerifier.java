package io.seatkeeper.reader;

import java.math.BigInteger;
import java.util.Arrays;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.math.ec.ECCurve;
import org.bouncycastle.math.ec.custom.sec.SecP256R1Curve;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSExportClasses;

/**
 * Verifies ECDSA signatures on P-256 for pages on plain HTTP, where browsers disable Web Crypto.
 * The build compiles this class to a browser module.
 */
@JSExportClasses(SignatureVerifier.PublicKey.class)
public final class SignatureVerifier {
  private static final int SCALAR_BYTES = 32;
  private static final int POINT_BYTES = 1 + 2 * SCALAR_BYTES;
  private static final ECCurve CURVE = new SecP256R1Curve();

  // Looking the curve up by name would compile every other curve into the module.
  private static final ECDomainParameters DOMAIN =
      new ECDomainParameters(
          CURVE,
          CURVE.createPoint(
              new BigInteger(
                  "6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296", 16),
              new BigInteger(
                  "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5", 16)),
          CURVE.getOrder());

  private SignatureVerifier() {}

  /** A signer's public key. */
  public static final class PublicKey {
    private final ECDSASigner verifier = new ECDSASigner();

    /**
     * Parses a key. Reuse it: after a few signatures, precomputed tables speed it up.
     *
     * @param key SPKI, which ends with the uncompressed point
     */
    @JSExport
    public PublicKey(byte[] key) {
      byte[] point = Arrays.copyOfRange(key, key.length - POINT_BYTES, key.length);
      verifier.init(false, new ECPublicKeyParameters(CURVE.decodePoint(point), DOMAIN));
    }

    /** Returns whether a signature, r followed by s, is valid for a SHA-256 digest. */
    @JSExport
    public boolean verify(byte[] digest, byte[] signature) {
      return verifier.verifySignature(
          digest, scalar(signature, 0), scalar(signature, SCALAR_BYTES));
    }
  }

  private static BigInteger scalar(byte[] signature, int offset) {
    return new BigInteger(1, Arrays.copyOfRange(signature, offset, offset + SCALAR_BYTES));
  }
}
