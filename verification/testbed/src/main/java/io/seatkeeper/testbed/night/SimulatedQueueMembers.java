package io.seatkeeper.testbed.night;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.MerkleTree;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.collections.LongArrayList;

/**
 * Everyone who joins the queue, numbered in joining order. As on the real page, each member keeps
 * their own secret and position. A batch's other hashed entries (slips) are recomputed when a
 * Merkle path is needed.
 */
final class SimulatedQueueMembers {
  private final long seed;
  private final QueueDrawHasher hashes = new QueueDrawHasher();

  /** The first person of each batch. */
  private final LongArrayList firsts = new LongArrayList();

  /** The drawn members, sorted: position in the high 32 bits, number in the low. */
  private long[] drawn = {};

  private int people;
  private int next;

  SimulatedQueueMembers(long seed) {
    this.seed = seed;
  }

  int size() {
    return people;
  }

  /** Returns the batch that one node collects in a quarter of a second. */
  LogSlips join(int event, int more) {
    firsts.addLong(people);
    List<byte[]> slips = entryHashes(people, more);
    people += more;
    return new LogSlips(event, Bytes.copyOf(new MerkleTree(hashes, slips).root()), more);
  }

  private List<byte[]> entryHashes(int from, int count) {
    List<byte[]> slips = new ArrayList<>(count);
    for (int person = from; person < from + count; person++) {
      slips.add(entryHash(hashes, person));
    }
    return slips;
  }

  private byte[] entryHash(QueueDrawHasher with, long person) {
    ByteBuffer secret =
        ByteBuffer.allocate(QueueDrawHasher.SECRET_BYTES).putLong(seed).putLong(person);
    return with.entryHash(SimulatedNightEvent.EVENT, secret.array());
  }

  Bytes entryHash(int person) {
    return Bytes.copyOf(entryHash(hashes, person));
  }

  void applyDraw(QueueDraw draw) {
    byte[] chosen = DrawSeedChain.seed(draw.milestones().toArray());
    long[] places = new long[(int) draw.people()];
    int parts = 64;
    IntStream.range(0, parts)
        .parallel()
        .forEach(
            part -> {
              QueueDrawHasher own = new QueueDrawHasher();
              int until = (int) ((long) places.length * (part + 1) / parts);
              for (int person = (int) ((long) places.length * part / parts);
                  person < until;
                  person++) {
                long place = own.drawPosition(chosen, entryHash(own, person), places.length);
                places[person] = place << 32 | person;
              }
            });
    Arrays.parallelSort(places);
    drawn = places;
  }

  /** Returns the next member below the called position, or -1. */
  int nextCalled(long called) {
    int person = firstUncalled();
    long place = next >= drawn.length ? next : drawn[next] >>> 32;
    if (person < 0 || place >= called) {
      return -1;
    }
    next++;
    return person;
  }

  /** Returns the first member who is not called yet, or -1. */
  int firstUncalled() {
    return next >= people ? -1 : next >= drawn.length ? next : (int) drawn[next];
  }

  MerkleProof merkleProof(int person) {
    int batch = batchOf(person);
    int first = (int) firsts.getLong(batch);
    int until = batch + 1 < firsts.size() ? (int) firsts.getLong(batch + 1) : people;
    MerkleTree tree = new MerkleTree(hashes, entryHashes(first, until - first));
    return new MerkleProof(batch, person - first, Bytes.copyOf(tree.path(person - first)));
  }

  private int batchOf(int person) {
    int low = 0;
    int high = firsts.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (firsts.getLong(middle) <= person) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }
}
