package io.seatkeeper.server.sales.waitingroom.draw;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the seeds of draws, each on its own thread. Every node computes them independently, so
 * losing a node does not delay a seed.
 */
public final class DrawSeedComputer implements AutoCloseable {

  private final Map<Bytes, Chain> chains = new ConcurrentHashMap<>();
  private final DrandClient beacons;

  public DrawSeedComputer(DrandClient beacons) {
    this.beacons = beacons;
  }

  /** The computation of a seed from a queue's hash. */
  private final class Chain {
    private final @Nullable DrandBeacon beacon;
    private volatile boolean wanted = true;
    private volatile @Nullable RecordSeed seed;

    Chain(@Nullable DrandBeacon beacon) {
      this.beacon = beacon;
    }

    void run(int event, QueueDraw draw, long steps) {
      try {
        byte[] value =
            beacon == null
                ? new byte[0]
                : beacons.awaitRound(
                    beacon,
                    beacon.relays(),
                    beacon.roundAfter(draw.closedWallMillis()),
                    () -> wanted);
        if (value != null) {
          byte[] milestones =
              DrawSeedChain.milestones(
                  DrawSeedChain.startHash(draw.queueHash().toArray(), value), steps, () -> wanted);
          seed =
              milestones == null
                  ? null
                  : new RecordSeed(
                      event, draw.queueHash(), Bytes.copyOf(milestones), Bytes.copyOf(value));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** The command that records a closed draw's seed; null while it is being computed. */
  public @Nullable RecordSeed pollSeed(int event, QueueDraw draw, WaitingRoomSettings settings) {
    DrandBeacon beacon = settings.beacon().isEmpty() ? null : DrandBeacon.parse(draw.beacon());
    Chain chain = chains.get(draw.queueHash());
    if (chain != null && Objects.equals(chain.beacon, beacon)) {
      return chain.seed;
    }
    cancel(draw.queueHash());
    Chain newChain = new Chain(beacon);
    chains.put(draw.queueHash(), newChain);
    Thread.ofPlatform()
        .name("draw-seed")
        .daemon()
        .start(() -> newChain.run(event, draw, settings.chainSteps()));
    return null;
  }

  private void cancel(Bytes line) {
    Chain chain = chains.remove(line);
    if (chain != null) {
      chain.wanted = false;
    }
  }

  /** Cancels all other computations: their seeds are known, or their waiting rooms are gone. */
  public void retainOnly(Set<Bytes> lines) {
    chains.keySet().stream().filter(line -> !lines.contains(line)).toList().forEach(this::cancel);
  }

  @Override
  public void close() {
    retainOnly(Set.of());
  }
}
