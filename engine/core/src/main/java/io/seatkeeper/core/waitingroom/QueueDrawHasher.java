package io.seatkeeper.core.waitingroom;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * The hashes of a waiting room: SHA-256 of a short domain prefix, then the parts. Each visitor who
 * joins has a secret and is identified by its hash (the slip). Not thread-safe.
 */
public final class QueueDrawHasher {
  /** Bytes of a hashed queue entry, a root or a seed. */
  public static final int BYTES = 32;

  /** Bytes of a visitor's secret. */
  public static final int SECRET_BYTES = 16;

  private static final byte LEAF = 0;
  private static final byte PAIR = 1;

  private final MessageDigest sha;

  public QueueDrawHasher() {
    try {
      sha = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** Hashes a visitor's secret into a queue entry, which is valid only for this event. */
  public byte[] entryHash(String event, byte[] secret) {
    return startDigest("seatkeeper slip\n", event).digest(secret);
  }

  /** The hash of an empty queue. */
  public byte[] line(String event, byte[] puzzle) {
    return startDigest("seatkeeper line\n", event).digest(puzzle);
  }

  /** The queue hash after a batch has joined. */
  public byte[] line(byte[] before, byte[] root, int people) {
    sha.update(before);
    sha.update(root);
    return sha.digest(ByteBuffer.allocate(4).putInt(people).array());
  }

  /** The drawn position of an entry, uniformly distributed from 0 to {@code people - 1}. */
  public long drawPosition(byte[] seed, byte[] entry, long people) {
    sha.update(seed);
    long value = ByteBuffer.wrap(sha.digest(entry)).getLong();
    return Math.unsignedMultiplyHigh(value, people);
  }

  /**
   * Computes a batch's Merkle root from one entry and its proof.
   *
   * @param leaf the entry's number in the batch, from 0
   * @param people the batch size
   * @param path the concatenated sibling hashes, from leaf to root
   * @return null if the leaf is out of range, or the path has the wrong length
   */
  public byte @Nullable [] rootFromProof(byte[] entry, int leaf, int people, byte[] path) {
    if (leaf < 0 || leaf >= people) {
      return null;
    }
    byte[] hash = hashLeaf(entry);
    int at = leaf;
    int offset = 0;
    for (int width = people; width > 1; width = (width + 1) / 2) {
      if ((at ^ 1) < width) {
        if (offset + BYTES > path.length) {
          return null;
        }
        hashPair(hash, path, offset, at % 2 == 0);
        offset += BYTES;
      }
      at /= 2;
    }
    return offset == path.length ? hash : null;
  }

  byte[] hashConcatenation(byte[] first, byte[] second) {
    sha.update(first);
    return sha.digest(second);
  }

  byte[] hashLeaf(byte[] entry) {
    sha.update(LEAF);
    return sha.digest(entry);
  }

  /** Hashes two adjacent nodes into their parent. */
  void hashPair(byte[] from, int at, byte[] to, int toAt) {
    sha.update(PAIR);
    sha.update(from, at, 2 * BYTES);
    digest(to, toAt);
  }

  private void hashPair(byte[] hash, byte[] path, int at, boolean left) {
    sha.update(PAIR);
    if (left) {
      sha.update(hash);
      sha.update(path, at, BYTES);
    } else {
      sha.update(path, at, BYTES);
      sha.update(hash);
    }
    digest(hash, 0);
  }

  void hashRepeatedly(byte[] hash, long times) {
    for (long time = 0; time < times; time++) {
      sha.update(hash, 0, BYTES);
      digest(hash, 0);
    }
  }

  private void digest(byte[] to, int at) {
    try {
      sha.digest(to, at, BYTES);
    } catch (DigestException e) {
      throw new IllegalStateException("a hash has 32 bytes", e);
    }
  }

  private MessageDigest startDigest(String domain, String event) {
    sha.update(domain.getBytes(UTF_8));
    sha.update(event.getBytes(UTF_8));
    sha.update((byte) '\n');
    return sha;
  }
}
