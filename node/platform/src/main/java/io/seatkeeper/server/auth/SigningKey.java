package io.seatkeeper.server.auth;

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
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/**
 * A workspace's key pair for publicly verifiable signatures: ECDSA on the curve P-256.
 *
 * <p>It is derived from the workspace's token secret, so every node has it, nothing is stored, and
 * adding or revoking API keys does not change it.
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

  /** Signs the tickets of the workspace whose hold tokens these are; takes some milliseconds. */
  public static SigningKey ofTickets(HoldTokenSigner workspace) {
    return of(workspace, "tickets");
  }

  /** Signs the waiting rooms' statements of who has joined. */
  public static SigningKey ofQueues(HoldTokenSigner workspace) {
    return of(workspace, "lines");
  }

  private static SigningKey of(HoldTokenSigner workspace, String purpose) {
    byte[] first = workspace.deriveSecret(purpose + " 1");
    byte[] secret = Arrays.copyOf(first, SECRET_BYTES);
    byte[] second = workspace.deriveSecret(purpose + " 2");
    System.arraycopy(second, 0, secret, first.length, SECRET_BYTES - first.length);
    BigInteger most = CURVE.getOrder().subtract(BigInteger.ONE);
    return new SigningKey(secret, new BigInteger(1, secret).mod(most).add(BigInteger.ONE));
  }

  /** The verification key. {@code getEncoded()} is the form that browsers import as "spki". */
  public PublicKey publicKey() {
    return publicKey;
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
