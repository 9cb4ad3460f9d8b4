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
    for (int i = 0; i < entries.size(); i++) {
      System.arraycopy(
          hashes.hashLeaf(entries.get(i)),
          0,
          level,
          i * QueueDrawHasher.BYTES,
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
    byte[] parents = new byte[(width + 1) / 2 * QueueDrawHasher.BYTES];
    for (int i = 0; i + 1 < width; i += 2) {
      hashes.hashPair(level, i * QueueDrawHasher.BYTES, parents, i / 2 * QueueDrawHasher.BYTES);
    }
    if (width % 2 == 1) {
      int last = (width - 1) * QueueDrawHasher.BYTES;
      System.arraycopy(
          level, last, parents, parents.length - QueueDrawHasher.BYTES, QueueDrawHasher.BYTES);
    }
    return parents;
  }

  public byte[] root() {
    return levels.getLast().clone();
  }

  /** The sibling hashes from a leaf to the root, for {@link QueueDrawHasher#rootFromProof}. */
  public byte[] path(int leaf) {
    byte[] path = new byte[(levels.size() - 1) * QueueDrawHasher.BYTES];
    int length = 0;
    int at = leaf;
    for (byte[] level : levels.subList(0, levels.size() - 1)) {
      int neighbour = (at ^ 1) * QueueDrawHasher.BYTES;
      if (neighbour < level.length) {
        System.arraycopy(level, neighbour, path, length, QueueDrawHasher.BYTES);
        length += QueueDrawHasher.BYTES;
      }
      at /= 2;
    }
    return length == path.length ? path : Arrays.copyOf(path, length);
  }
}
