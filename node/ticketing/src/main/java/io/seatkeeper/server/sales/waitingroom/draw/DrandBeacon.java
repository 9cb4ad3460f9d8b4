package io.seatkeeper.server.sales.waitingroom.draw;

import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.json.ApiDoc;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.crypto.bls.BLS12_381G1;
import org.bouncycastle.crypto.bls.BLS12_381G2;
import org.bouncycastle.crypto.bls.BLS12_381G2Point;
import org.bouncycastle.crypto.bls.BLS12_381Pairing;
import org.bouncycastle.crypto.bls.BLS12_381Serialization;
import org.bouncycastle.crypto.bls.BLS12_381SubgroupCheck;
import org.bouncycastle.crypto.hash2curve.HashToCurveProfile;
import org.bouncycastle.crypto.hash2curve.HashToEllipticCurve;
import org.bouncycastle.math.ec.ECPoint;
import org.jspecify.annotations.Nullable;

/**
 * A public source of randomness: a drand network with the scheme {@code bls-unchained-g1-rfc9380}.
 * Each round has exactly one valid signature, which nobody knows in advance.
 */
public record DrandBeacon(
    @ApiDoc("The base URL of its rounds, without /public/ and the round number.") String url,
    @ApiDoc("Hexadecimal.") String publicKey,
    @ApiDoc("The time of its first round, in seconds since 1970.") long genesisSeconds,
    @ApiDoc("The interval between rounds, in seconds.") int periodSeconds) {

  /** The League of Entropy's network. */
  public static final DrandBeacon QUICKNET =
      new DrandBeacon(
          "https://api.drand.sh/52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971",
          "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c"
              + "8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb"
              + "5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a",
          1_692_803_367,
          3);

  /** Other operators' relays come first: they fail independently. */
  private static final List<String> OTHER_RELAYS =
      List.of("drand.cloudflare.com", "api2.drand.sh", "api3.drand.sh");

  /** This long after a draw closes, its hash has reached everybody, even through a CDN. */
  private static final long LEAD_MILLIS = 10_000;

  private static final String SUITE = "BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";

  /** Parses the form that a waiting room stores; null for an empty text. */
  public static @Nullable DrandBeacon parse(String name) {
    if (name.isEmpty()) {
      return null;
    }
    String[] parts = name.split(" ", -1);
    return new DrandBeacon(
        parts[0], parts[1], Long.parseLong(parts[2]), Integer.parseInt(parts[3]));
  }

  /** The form that a waiting room stores. */
  public String encode() {
    return url + " " + publicKey + " " + genesisSeconds + " " + periodSeconds;
  }

  /** The base URLs to try in turn. A configured mirror is the only one that nodes contact. */
  List<String> relays() {
    Stream<String> others =
        url.equals(QUICKNET.url)
            ? OTHER_RELAYS.stream().map(host -> url.replace("api.drand.sh", host))
            : Stream.empty();
    return Stream.concat(Stream.of(url), others).toList();
  }

  /** The round that is mixed into the seed of a draw. */
  public long roundAfter(long closedWallMillis) {
    long since = closedWallMillis + LEAD_MILLIS - genesisSeconds * 1000;
    return Math.max(0, Math.ceilDiv(since, periodSeconds * 1000L)) + 1;
  }

  /** The time at which a round is published. */
  public long wallMillisOf(long round) {
    return (genesisSeconds + (round - 1) * periodSeconds) * 1000;
  }

  /** Takes a few milliseconds. */
  public boolean hasValidKey() {
    return decodeKey() != null;
  }

  private @Nullable BLS12_381G2Point decodeKey() {
    try {
      BLS12_381G2Point key =
          BLS12_381Serialization.decompressG2(HexFormat.of().parseHex(publicKey));
      return !key.isInfinity() && BLS12_381SubgroupCheck.isInG2Subgroup(key) ? key : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  public boolean isValidSignature(long round, byte[] signature) {
    BLS12_381G2Point key = decodeKey();
    try {
      ECPoint point = BLS12_381Serialization.decompressG1(signature, BLS12_381G1.createCurve());
      return key != null
          && !point.isInfinity()
          && BLS12_381SubgroupCheck.isInG1Subgroup(point)
          && BLS12_381Pairing.pair(point, BLS12_381G2.getGenerator())
              .equals(BLS12_381Pairing.pair(hashRoundToCurve(round), key));
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** The curve point that a round signs. */
  static ECPoint hashRoundToCurve(long round) {
    byte[] message = WorkspaceKeys.sha256().digest(ByteBuffer.allocate(8).putLong(round).array());
    return HashToEllipticCurve.getInstance(
            HashToCurveProfile.BLS12_381_G1_XMD_SHA_256_SSWU_RO, SUITE)
        .hashToCurve(message)
        .normalize();
  }
}
