package io.seatkeeper.core.waitingroom;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The Merkle tree of a batch of queue entries: the root commits to all of them, and a path proves
 * one. A hash without a sibling moves up unchanged.
 */
public final class MerkleTree {
  private final List<byte[]> levels = new ArrayList<>();

  /** Builds the tree of at least one hashed queue entry. */
  public MerkleTree(QueueDrawHasher hashes, List<byte[]> entries) {
    byte[] level = new byte[entries.size() * QueueDrawHasher.BYTES];
    for (int at = 0; at < entries.size(); at++) {
      System.arraycopy(
          hashes.hashLeaf(entries.get(at)),
          0,
          level,
          at * QueueDrawHasher.BYTES,
          QueueDrawHasher.BYTES);
    }
    levels.add(level);
    while (level.length > QueueDrawHasher.BYTES) {
      level = parentLevel(hashes, level);
      levels.add(level);
    }
  }

  private static byte[] parentLevel(QueueDrawHasher hashes, byte[] level) {
    int width = level.length / QueueDrawHasher.BYTES;
    byte[] above = new byte[(width + 1) / 2 * QueueDrawHasher.BYTES];
    for (int at = 0; at + 1 < width; at += 2) {
      hashes.hashPair(level, at * QueueDrawHasher.BYTES, above, at / 2 * QueueDrawHasher.BYTES);
    }
    if (width % 2 == 1) {
      int last = (width - 1) * QueueDrawHasher.BYTES;
      System.arraycopy(
          level, last, above, above.length - QueueDrawHasher.BYTES, QueueDrawHasher.BYTES);
    }
    return above;
  }

  public byte[] root() {
    return levels.getLast().clone();
  }

  /** The sibling hashes from a leaf to the root, for {@link QueueDrawHasher#rootFromProof}. */
  public byte[] path(int leaf) {
    byte[] path = new byte[(levels.size() - 1) * QueueDrawHasher.BYTES];
    int used = 0;
    int at = leaf;
    for (byte[] level : levels.subList(0, levels.size() - 1)) {
      int neighbour = (at ^ 1) * QueueDrawHasher.BYTES;
      if (neighbour < level.length) {
        System.arraycopy(level, neighbour, path, used, QueueDrawHasher.BYTES);
        used += QueueDrawHasher.BYTES;
      }
      at /= 2;
    }
    return used == path.length ? path : Arrays.copyOf(path, used);
  }
}
