package io.seatkeeper.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.scheduling.Backoff;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class ProcessSupervisorTest {
  private static final Backoff QUICK = new Backoff(1, 4, 60_000);
  private static final Backoff NEVER = new Backoff(3_600_000, 3_600_000, 3_600_000);

  private final List<FakeChild> children = new CopyOnWriteArrayList<>();

  @Test
  void shouldRestartAProcessThatExits() {
    try (ProcessSupervisor supervisor = ProcessSupervisor.start("x", this::launch, QUICK)) {
      awaitRunning(supervisor, 1);
      children.getFirst().end();
      awaitRunning(supervisor, 2);
      assertThat(supervisor.kill()).isEqualTo(2);
      awaitRunning(supervisor, 3);

      assertThat(supervisor.status().restarts()).isEqualTo(2);
      assertThat(supervisor.status().failures()).as("ended by itself").isEqualTo(1);
      assertThat(supervisor.status().lastOutput()).isEqualTo("child 2 has ended");
      assertThat(children.get(1).killed).isTrue();
    }
  }

  @Test
  void shouldKeepRetryingAProcessThatFailsToStart() {
    AtomicInteger tries = new AtomicInteger();
    ProcessSupervisor.Launcher launcher =
        () -> {
          if (tries.incrementAndGet() < 5) {
            throw new IOException("the port is in use");
          }
          return launch();
        };
    try (ProcessSupervisor supervisor = ProcessSupervisor.start("x", launcher, QUICK)) {
      awaitRunning(supervisor, 1);

      assertThat(tries).hasValue(5);
      assertThat(supervisor.status().restarts()).isEqualTo(4);
      assertThat(supervisor.status().failures()).isEqualTo(4);
      assertThat(supervisor.status().lastOutput()).isEqualTo("the port is in use");
    }
  }

  @Test
  void shouldWaitBeforeTheNextStart() {
    try (ProcessSupervisor supervisor = ProcessSupervisor.start("x", this::launch, NEVER)) {
      awaitRunning(supervisor, 1);
      children.getFirst().end();

      await(supervisor, ProcessSupervisor.State.WAITING);
      assertThat(supervisor.status().pid()).isZero();
      assertThat(supervisor.kill()).isZero();
    }
    assertThat(children).hasSize(1);
  }

  @Test
  void shouldNotStartAHeldProcessUntilItIsResumed() {
    try (ProcessSupervisor supervisor = ProcessSupervisor.start("x", this::launch, QUICK)) {
      awaitRunning(supervisor, 1);
      assertThat(supervisor.killAndHold()).isEqualTo(1);
      await(supervisor, ProcessSupervisor.State.HELD);
      assertThat(children).hasSize(1);

      supervisor.resume();

      awaitRunning(supervisor, 2);
    }
  }

  @Test
  void shouldStartAResumedProcessAtOnce() {
    Backoff slow = new Backoff(60_000, 60_000, 60_000);
    try (ProcessSupervisor supervisor = ProcessSupervisor.start("x", this::launch, slow)) {
      awaitRunning(supervisor, 1);
      supervisor.killAndHold();
      await(supervisor, ProcessSupervisor.State.HELD);

      supervisor.resume();

      awaitRunning(supervisor, 2);
    }
  }

  @Test
  void shouldRestartAtOnceOnRequest() {
    try (ProcessSupervisor supervisor = ProcessSupervisor.start("x", this::launch, NEVER)) {
      awaitRunning(supervisor, 1);

      supervisor.restart();

      awaitRunning(supervisor, 2);
      assertThat(children.getFirst().killed).as("it was ended in order").isFalse();
    }
  }

  @Test
  void shouldAbortAStartInProgressOnRestart() {
    AtomicInteger tries = new AtomicInteger();
    ProcessSupervisor.Launcher launcher =
        () -> {
          if (tries.incrementAndGet() == 1) {
            new CountDownLatch(1).await();
          }
          return launch();
        };
    try (ProcessSupervisor supervisor = ProcessSupervisor.start("x", launcher, NEVER)) {
      Until.holds("it starts", () -> tries.get() == 1);

      supervisor.restart();

      awaitRunning(supervisor, 1);
    }
  }

  @Test
  void shouldRestartAProcessThatIsBackingOff() {
    AtomicInteger tries = new AtomicInteger();
    ProcessSupervisor.Launcher launcher =
        () -> {
          if (tries.incrementAndGet() == 1) {
            throw new IOException("the build is broken");
          }
          return launch();
        };
    try (ProcessSupervisor supervisor = ProcessSupervisor.start("x", launcher, NEVER)) {
      await(supervisor, ProcessSupervisor.State.WAITING);

      supervisor.restart();

      awaitRunning(supervisor, 1);
    }
  }

  @Test
  void shouldStopGracefullyAndStartNothingAfterwards() {
    ProcessSupervisor supervisor = ProcessSupervisor.start("x", this::launch, QUICK);
    awaitRunning(supervisor, 1);

    supervisor.close();

    assertThat(supervisor.status().state()).isEqualTo(ProcessSupervisor.State.ENDED);
    assertThat(children).hasSize(1);
    assertThat(children.getFirst().killed).isFalse();
    assertThat(children.getFirst().onExit()).isCompleted();
  }

  @Test
  void shouldAbortAStartInProgress() {
    CountDownLatch starting = new CountDownLatch(1);
    AtomicBoolean gaveUp = new AtomicBoolean();
    ProcessSupervisor supervisor =
        ProcessSupervisor.start(
            "x",
            () -> {
              starting.countDown();
              try {
                new CountDownLatch(1).await();
              } catch (InterruptedException e) {
                gaveUp.set(true);
                throw e;
              }
              throw new AssertionError("unreachable");
            },
            QUICK);
    Until.holds("it starts", () -> starting.getCount() == 0);

    supervisor.close();

    assertThat(gaveUp).isTrue();
    assertThat(supervisor.status().state()).isEqualTo(ProcessSupervisor.State.ENDED);
  }

  private void awaitRunning(ProcessSupervisor supervisor, int child) {
    Until.holds(
        "child " + child + " runs",
        () ->
            supervisor.status().state() == ProcessSupervisor.State.RUNNING
                && supervisor.status().pid() == child);
  }

  private static void await(ProcessSupervisor supervisor, ProcessSupervisor.State state) {
    Until.holds("it is " + state, () -> supervisor.status().state() == state);
  }

  private ProcessSupervisor.Child launch() {
    FakeChild child = new FakeChild(children.size() + 1);
    children.add(child);
    return child;
  }

  /** A process that ends when it is told to. */
  private static final class FakeChild implements ProcessSupervisor.Child {
    private final int number;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean killed;

    FakeChild(int number) {
      this.number = number;
    }

    void end() {
      ended.complete(null);
    }

    @Override
    public long pid() {
      return number;
    }

    @Override
    public CompletableFuture<?> onExit() {
      return ended;
    }

    @Override
    public String lastOutput() {
      return "child " + number + " has ended";
    }

    @Override
    public void kill() {
      killed = true;
      end();
    }

    @Override
    public void close() {
      end();
    }
  }
}
