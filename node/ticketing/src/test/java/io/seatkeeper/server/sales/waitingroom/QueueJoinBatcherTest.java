package io.seatkeeper.server.sales.waitingroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.outcome.Outcome.SlipsLogged;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.replication.time.TimeSource;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class QueueJoinBatcherTest {
  private static final int CROWD = 20_000;

  private final List<LogSlips> logged = new CopyOnWriteArrayList<>();

  @Test
  void shouldGiveACrowdItsPlacesWithAFewEntriesOfTheLog() {
    long startNanos = System.nanoTime();
    try (QueueJoinBatcher batcher = intake()) {
      List<CompletableFuture<PlaceInLine>> places =
          IntStream.range(0, CROWD).mapToObj(number -> join(batcher, slip(number))).toList();

      for (int number = 0; number < CROWD; number++) {
        PlaceInLine place = places.get(number).join();
        LogSlips batch = logged.get(place.batch());
        byte[] path = Base64.getUrlDecoder().decode(place.path());
        byte[] root =
            new QueueDrawHasher().rootFromProof(slip(number), place.leaf(), batch.people(), path);
        assertThat(root).isEqualTo(batch.root().toArray());
      }
      long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      assertThat(logged)
          .hasSizeLessThanOrEqualTo((int) (tookMillis / QueueJoinBatcher.LINGER_MILLIS));
      assertThat(logged.stream().mapToInt(LogSlips::people).sum()).isEqualTo(CROWD);
    }
  }

  @Test
  void shouldRejectJoinsWhenClosed() {
    QueueJoinBatcher batcher = intake();
    batcher.close();

    assertThat(batcher.join("show", slip(1), (_, _) -> {})).isFalse();
  }

  private QueueJoinBatcher intake() {
    return new QueueJoinBatcher(
        (_, command) -> log((LogSlips) command.apply(1)),
        (_, _, batch) -> new PlaceInLine.Receipt("", batch.people(), 0, ""),
        TimeSource.SYSTEM);
  }

  private synchronized SlipsLogged log(LogSlips batch) {
    logged.add(batch);
    return new SlipsLogged(1, logged.size() - 1, 0, false);
  }

  private static CompletableFuture<PlaceInLine> join(QueueJoinBatcher batcher, byte[] slip) {
    CompletableFuture<PlaceInLine> place = new CompletableFuture<>();
    assertThat(
            batcher.join(
                "show",
                slip,
                (given, failure) -> {
                  if (given == null) {
                    place.completeExceptionally(new AssertionError(failure));
                  } else {
                    place.complete(given.get());
                  }
                }))
        .isTrue();
    return place;
  }

  private static byte[] slip(int number) {
    return ByteBuffer.allocate(QueueDrawHasher.BYTES).putInt(number).array();
  }
}
