package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.server.keys.DeterministicNonces;
import io.seatkeeper.server.keys.Hmac;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.util.Arrays;
import java.util.Base64;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/**
 * A workspace's key pair for publicly verifiable signatures: ECDSA on the curve P-256.
 *
 * <p>It is derived from a version of the workspace's signing key, so every node has it.
 */
public final class SigningKey {
  private static final String ALGORITHM = "SHA256withECDSAinP1363Format";
  private static final int SECRET_BYTES = 48;
  private static final ECParameterSpec CURVE = curve();
  private static final ECDomainParameters DOMAIN =
      new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));
  private static final int SCALAR_BYTES = 32;

  private final byte[] secret;
  private final ECPrivateKeyParameters privateKey;
  private final PublicKey publicKey;

  private SigningKey(byte[] secret, BigInteger number) {
    this.secret = secret;
    this.privateKey = new ECPrivateKeyParameters(number, DOMAIN);
    try {
      KeyFactory keys = KeyFactory.getInstance("EC");
      this.publicKey = keys.generatePublic(new ECPublicKeySpec(publicPoint(number), CURVE));
    } catch (GeneralSecurityException e) {
      throw unsupportedAlgorithm(e);
    }
  }

  /** The key pair for tickets that belongs to a secret; takes some milliseconds. */
  public static SigningKey ofTickets(byte[] secret) {
    return of(secret, "tickets");
  }

  /** Signs the waiting rooms' statements of who has joined. */
  public static SigningKey ofQueues(byte[] secret) {
    return of(secret, "lines");
  }

  private static SigningKey of(byte[] source, String purpose) {
    byte[] first = Hmac.sign(Hmac.key(source), (purpose + " 1").getBytes(US_ASCII));
    byte[] secret = Arrays.copyOf(first, SECRET_BYTES);
    byte[] second = Hmac.sign(Hmac.key(source), (purpose + " 2").getBytes(US_ASCII));
    System.arraycopy(second, 0, secret, first.length, SECRET_BYTES - first.length);
    BigInteger max = CURVE.getOrder().subtract(BigInteger.ONE);
    return new SigningKey(secret, new BigInteger(1, secret).mod(max).add(BigInteger.ONE));
  }

  /** The verification key. {@code getEncoded()} is the form that browsers import as "spki". */
  public PublicKey publicKey() {
    return publicKey;
  }

  /** The verification key as SPKI in base64. */
  public String publicKeyText() {
    return Base64.getEncoder().encodeToString(publicKey.getEncoded());
  }

  /** Signs: r, then s, 32 bytes each. The same message gets the same signature. */
  public byte[] sign(byte[] message) {
    // Bouncy Castle takes less than half the time of the JDK.
    ECDSASigner signer = new ECDSASigner(new DeterministicNonces(secret, message, DOMAIN.getN()));
    signer.init(true, privateKey);
    BigInteger[] signature = signer.generateSignature(WorkspaceKeys.sha256().digest(message));
    byte[] bytes = new byte[2 * SCALAR_BYTES];
    BigIntegers.asUnsignedByteArray(signature[0], bytes, 0, SCALAR_BYTES);
    BigIntegers.asUnsignedByteArray(signature[1], bytes, SCALAR_BYTES, SCALAR_BYTES);
    return bytes;
  }

  /** Whether a signature was made with the private key of a public one. */
  public static boolean verify(PublicKey key, byte[] message, byte[] signature) {
    try {
      Signature check = Signature.getInstance(ALGORITHM);
      check.initVerify(key);
      check.update(message);
      return check.verify(signature);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static ECParameterSpec curve() {
    try {
      AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
      parameters.init(new ECGenParameterSpec("secp256r1"));
      return parameters.getParameterSpec(ECParameterSpec.class);
    } catch (GeneralSecurityException e) {
      throw unsupportedAlgorithm(e);
    }
  }

  private static IllegalStateException unsupportedAlgorithm(GeneralSecurityException e) {
    return new IllegalStateException("every JVM must support ECDSA on P-256", e);
  }

  /** The JDK cannot derive a public key from a private one. */
  private static ECPoint publicPoint(BigInteger number) {
    var point = new FixedPointCombMultiplier().multiply(DOMAIN.getG(), number).normalize();
    return new ECPoint(
        point.getAffineXCoord().toBigInteger(), point.getAffineYCoord().toBigInteger());
  }
}
