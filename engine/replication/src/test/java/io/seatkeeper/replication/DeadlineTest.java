package io.seatkeeper.replication;

import static io.seatkeeper.replication.Nodes.hold;
import static io.seatkeeper.replication.Nodes.open;
import static io.seatkeeper.replication.Nodes.submit;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.AdjustableTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeadlineTest {
  private final AdjustableTime time = new AdjustableTime();

  @TempDir Path directory;

  @AfterEach
  void assertNothingBroke() {
    Nodes.assertNoFatalErrors();
  }

  @Test
  void shouldEnforceADeadlineWithoutAnyRequest() {
    List<Long> expiredAt = new CopyOnWriteArrayList<>();
    try (Node node = open(Nodes.config(directory).withTime(time))) {
      node.shard()
          .subscribe((index, logMillis, wallMillis, changes) -> {
            if (changes.stream().anyMatch(DeadlineTest::isExpiry)) {
              expiredAt.add(logMillis);
            }
          });
      long deadline = node.shard().status().logMillis() + 300_000;

      submit(node, hold(7, deadline));
      time.advance(Duration.ofMillis(deadline - node.shard().logMillis()));
      Nodes.await("the hold ends", () -> !expiredAt.isEmpty());

      assertThat(expiredAt.getFirst()).isGreaterThanOrEqualTo(deadline);
    }
  }

  @Test
  void shouldLetTimePassWhileADeadlineIsFarAway() {
    try (Node node = open(Nodes.config(directory).withTime(time))) {
      submit(node, hold(7, node.shard().status().logMillis() + 3_600_000));
      long submitted = node.shard().status().entriesSubmitted();

      for (int tick = 1; tick <= 2; tick++) {
        long expected = submitted + tick;
        time.advance(Duration.ofSeconds(1));
        Nodes.await("a tick", () -> node.shard().status().entriesSubmitted() >= expected);
      }

      assertThat(node.shard().<Long>read(view -> view.logMillis())).isGreaterThan(900);
    }
  }

  @Test
  void shouldNotCountDowntimeAsLogTime() {
    NodeConfig config = Nodes.config(directory).withTime(time);
    Reply last;
    try (Node node = open(config)) {
      last = submit(node, Nodes.book("a"));
    }
    time.advance(Duration.ofDays(1));
    long back = time.nanos();
    try (Node node = open(config)) {
      Reply next = submit(node, Nodes.book("b"));
      long sinceBackMillis = (time.nanos() - back) / 1_000_000 + 1;

      assertThat(next.logMillis()).isBetween(last.logMillis(), last.logMillis() + sinceBackMillis);
    }
  }

  private static boolean isExpiry(Change change) {
    return change instanceof ObjectChanged object && object.reason() == Reason.EXPIRED;
  }
}
