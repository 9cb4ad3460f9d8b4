package io.seatkeeper.core.waitingroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.Seeds;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Anybody can do the arithmetic of a draw again, with any program that knows SHA-256. */
class QueueDrawHasherTest {
  private final QueueDrawHasher hashes = new QueueDrawHasher();

  /** Each text is what {@code sha256sum} says of the bytes that ADR 0031 names. */
  @Test
  void shouldHashAsDocumented() {
    byte[] secret = "0123456789abcdef".getBytes(UTF_8);
    byte[] slip = hashes.entryHash("gala", secret);

    assertThat(hex(slip))
        .isEqualTo(hex(sha("seatkeeper slip\ngala\n0123456789abcdef".getBytes(UTF_8))));
    assertThat(hex(hashes.hashLeaf(slip))).isEqualTo(hex(sha(joined(new byte[] {0}, slip))));
    assertThat(hex(hashes.line("gala", secret)))
        .isEqualTo(hex(sha("seatkeeper line\ngala\n0123456789abcdef".getBytes(UTF_8))));
    assertThat(hex(hashes.line(slip, slip, 258)))
        .isEqualTo(hex(sha(joined(slip, slip, new byte[] {0, 0, 1, 2}))));
  }

  @Test
  void shouldProveEachSlipOfABatchAndNoOther() {
    for (int people = 1; people <= 40; people++) {
      List<byte[]> slips = slips(people);
      MerkleTree tree = new MerkleTree(hashes, slips);
      for (int leaf = 0; leaf < people; leaf++) {
        byte[] path = tree.path(leaf);

        assertThat(hashes.rootFromProof(slips.get(leaf), leaf, people, path))
            .isEqualTo(tree.root());
        assertThat(hashes.rootFromProof(hashes.hashLeaf(slips.get(leaf)), leaf, people, path))
            .isNotEqualTo(tree.root());
        assertThat(hashes.rootFromProof(slips.get(leaf), leaf, people, Arrays.copyOf(path, 32 * 9)))
            .isNull();
        assertThat(hashes.rootFromProof(slips.get(leaf), leaf ^ 1, people, path))
            .isNotEqualTo(tree.root());
      }
      assertThat(hashes.rootFromProof(slips.getFirst(), people, people, new byte[0])).isNull();
      assertThat(hashes.rootFromProof(slips.getFirst(), -1, people, new byte[0])).isNull();
    }
  }

  @Test
  void shouldGiveEveryPlaceTheSameChanceWhateverTheSeed() {
    Seeds.each(
        QueueDrawHasherTest.class,
        20,
        random -> {
          byte[] seed = bytes(random);
          int places = 10;
          int[] drawn = new int[places];
          int people = 20_000;
          for (int person = 0; person < people; person++) {
            drawn[(int) hashes.drawPosition(seed, bytes(random), places)]++;
          }
          // Chi squared for 9 degrees of freedom: above 40 in one of 100,000 cases.
          double expected = people / (double) places;
          double distance =
              Arrays.stream(drawn).mapToDouble(n -> (n - expected) * (n - expected)).sum();
          assertThat(distance / expected).isLessThan(40);
        });
  }

  @Test
  void shouldVerifyEachSegmentBetweenMilestones() {
    byte[] line = hashes.hashLeaf(new byte[32]);

    byte[] milestones = Objects.requireNonNull(DrawSeedChain.milestones(line, 1000, () -> true));

    byte[] seed = line;
    for (int step = 0; step < 1000; step++) {
      seed = sha(seed);
    }
    assertThat(DrawSeedChain.seed(milestones)).isEqualTo(seed);
    for (int part = 0; part < DrawSeedChain.MILESTONES; part++) {
      assertThat(DrawSeedChain.isSegmentValid(line, 1000, milestones, part)).isTrue();
    }
    milestones[5 * 32]++;
    assertThat(DrawSeedChain.isSegmentValid(line, 1000, milestones, 4)).isTrue();
    assertThat(DrawSeedChain.isSegmentValid(line, 1000, milestones, 5)).isFalse();
    assertThat(DrawSeedChain.isSegmentValid(line, 1000, milestones, 6)).isFalse();
    assertThat(DrawSeedChain.milestones(line, 1000, () -> false)).isNull();
  }

  private static List<byte[]> slips(int people) {
    List<byte[]> slips = new ArrayList<>();
    for (int person = 0; person < people; person++) {
      slips.add(sha(new byte[] {(byte) person}));
    }
    return slips;
  }

  private static byte[] bytes(Random random) {
    byte[] bytes = new byte[32];
    random.nextBytes(bytes);
    return bytes;
  }

  private static byte[] joined(byte[]... parts) {
    byte[] all = new byte[0];
    for (byte[] part : parts) {
      int before = all.length;
      all = Arrays.copyOf(all, before + part.length);
      System.arraycopy(part, 0, all, before, part.length);
    }
    return all;
  }

  private static byte[] sha(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
