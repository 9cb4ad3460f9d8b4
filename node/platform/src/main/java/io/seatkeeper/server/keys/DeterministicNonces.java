package io.seatkeeper.server.keys;

import java.math.BigInteger;
import java.security.SecureRandom;
import org.bouncycastle.crypto.signers.DSAKCalculator;
import org.bouncycastle.util.Arrays;

/**
 * The ECDSA nonces for one message, unpredictable without the secret. They are the same each time,
 * so a ticket shows the same QR code whenever it is opened.
 */
public final class DeterministicNonces implements DSAKCalculator {

  /** 64 bits more than the curve's order, which makes the remainder's bias negligible. */
  private static final int SEED_BYTES = 40;

  private final byte[] secret;
  private final byte[] message;
  private final BigInteger order;
  private int blocks;

  public DeterministicNonces(byte[] secret, byte[] message, BigInteger order) {
    this.secret = secret.clone();
    this.message = message.clone();
    this.order = order;
  }

  @Override
  public boolean isDeterministic() {
    return true;
  }

  @Override
  public void init(BigInteger n, SecureRandom random) {
    throw new IllegalStateException("the nonces are not random");
  }

  @Override
  public void init(BigInteger n, BigInteger privateKey, byte[] hash) {
    blocks = 0;
  }

  /** The seed is little-endian, as in the JDK, which signed tickets up to {@code c1721f29}. */
  @Override
  public BigInteger nextK() {
    byte[] seed = Arrays.copyOf(Arrays.concatenate(nextHmacBlock(), nextHmacBlock()), SEED_BYTES);
    return new BigInteger(1, Arrays.reverse(seed)).mod(order);
  }

  private byte[] nextHmacBlock() {
    return Hmac.sign(Hmac.key(secret), new byte[] {(byte) blocks++}, message);
  }
}
