package io.seatkeeper.server.auth;

import java.math.BigInteger;
import java.security.spec.ECFieldFp;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;

/**
 * Finds the public key of a private number, for which Java has no call. It is slow, and its time
 * depends on the number: for one use at a key's load, not for signatures.
 */
final class CurvePoints {
  private static final BigInteger TWO = BigInteger.TWO;
  private static final BigInteger THREE = BigInteger.valueOf(3);

  private final ECPoint generator;
  private final BigInteger prime;
  private final BigInteger a;

  CurvePoints(ECParameterSpec curve) {
    this.generator = curve.getGenerator();
    this.prime = ((ECFieldFp) curve.getCurve().getField()).getP();
    this.a = curve.getCurve().getA();
  }

  /** The generator, added to itself that many times; between 1 and the curve's order. */
  ECPoint times(BigInteger number) {
    ECPoint sum = ECPoint.POINT_INFINITY;
    for (int bit = number.bitLength() - 1; bit >= 0; bit--) {
      sum = plus(sum, sum);
      sum = number.testBit(bit) ? plus(sum, generator) : sum;
    }
    return sum;
  }

  private ECPoint plus(ECPoint one, ECPoint other) {
    if (one.equals(ECPoint.POINT_INFINITY)) {
      return other;
    }
    if (other.equals(ECPoint.POINT_INFINITY)) {
      return one;
    }
    BigInteger x = one.getAffineX();
    BigInteger y = one.getAffineY();
    BigInteger slope;
    if (one.equals(other)) {
      slope = divided(x.multiply(x).multiply(THREE).add(a), y.multiply(TWO));
    } else if (x.equals(other.getAffineX())) {
      return ECPoint.POINT_INFINITY;
    } else {
      slope = divided(other.getAffineY().subtract(y), other.getAffineX().subtract(x));
    }
    BigInteger newX = slope.multiply(slope).subtract(x).subtract(other.getAffineX()).mod(prime);
    return new ECPoint(newX, slope.multiply(x.subtract(newX)).subtract(y).mod(prime));
  }

  private BigInteger divided(BigInteger value, BigInteger by) {
    return value.multiply(by.modInverse(prime)).mod(prime);
  }
}
