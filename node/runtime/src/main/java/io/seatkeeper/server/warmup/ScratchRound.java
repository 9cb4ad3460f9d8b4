package io.seatkeeper.server.warmup;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.thread.Threads;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.replication.tls.TlsFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Starts a scratch cluster, lets a crowd buy from it, and removes it. */
public final class ScratchRound implements Round {
  private static final int CROWD = 64;

  /** More than a new node admits, so that the code that queues and rejects buyers runs too. */
  private static final int SURGE = 3 * CROWD;

  /**
   * The numbers of concurrent buyers in turn. Crowds fill the batches, and the lulls leave a
   * processor to the compiler, which is the bottleneck.
   */
  private static final List<Integer> WAVES = List.of(SURGE, 1, 2, CROWD, 1, 8);

  private static final Duration WAVE = Duration.ofMillis(500);
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final int MAX_ERRORS = 3 * SURGE;
  private static final int SCRAPE_EVERY = 4;

  private final TimeSource time;
  private final int visits;
  private final Thread thread;
  private final AtomicInteger purchases = new AtomicInteger();
  private final AtomicInteger nextSeat = new AtomicInteger();
  private final List<ScratchClient> clients = new ArrayList<>();
  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private final List<String> errors = new ArrayList<>();
  private int visitCount;
  private int ended;
  private int concurrency;
  private boolean paused;
  private volatile boolean stopped;
  private volatile @Nullable String failure;

  private ScratchRound(ClusterShape shape, Path folder, int visits) {
    this.time = shape.real().node().time();
    this.visits = visits;
    this.thread = newThread("warm-up-round").unstarted(() -> run(shape, folder));
  }

  static ScratchRound start(ClusterShape shape, Path folder, int visits) {
    ScratchRound round = new ScratchRound(shape, folder, visits);
    round.thread.start();
    return round;
  }

  /**
   * Runs one round to its end.
   *
   * @param folder is deleted, with all that it contains
   * @throws IOException if the round failed
   */
  public static void runOnce(ClusterShape shape, Path folder, int visits)
      throws IOException, InterruptedException {
    ScratchRound round = start(shape, folder, visits);
    try {
      round.thread.join();
    } finally {
      round.stop();
    }
    if (round.failure != null) {
      throw new IOException("The training purchases failed: " + round.failure);
    }
  }

  private Thread.Builder newThread(String name) {
    return Thread.ofPlatform()
        .name(name)
        .daemon()
        .uncaughtExceptionHandler((_, e) -> fail(e.toString()));
  }

  private void run(ClusterShape shape, Path folder) {
    // A starting node waits for its peers without a limit.
    var _ =
        started
            .orTimeout(START_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(_ -> {
              fail("the scratch cluster did not start in time");
              thread.interrupt();
              return false;
            });
    try (var _ = ScratchLogFilter.silenceCurrentThread();
        ScratchCluster cluster = new ScratchCluster(shape, folder, this::fail)) {
      try {
        cluster.start(() -> stopped);
      } finally {
        started.complete(true);
      }
      if (!stopped) {
        sell(cluster);
      }
    } catch (IOException | GeneralSecurityException | TlsFileException | InterruptedException e) {
      fail(NodeHealth.rootMessage(e));
    }
  }

  private void sell(ScratchCluster cluster) throws IOException, InterruptedException {
    List<Thread> threads = new ArrayList<>();
    try {
      ScratchClient organiser = newClient(cluster, 0);
      ScratchEvents.create(organiser, visits, time.instant());
      String url = cluster.webhookUrl();
      if (url != null) {
        organiser.write("PUT", "/v1/webhooks/shop", "{'url':'" + url + "','types':['order.paid']}");
      }
      threads.add(newThread("warm-up-watcher").start(() -> watch(organiser)));
      // Not virtual threads, which would queue with the real node's requests.
      for (int rank = 0; rank < buyerCount(); rank++) {
        int buyerRank = rank;
        // Each node has its own limit, so the rest of a surge comes to one of them.
        ScratchClient client = newClient(cluster, rank < CROWD ? rank + 1 : 0);
        threads.add(newThread("warm-up-buyer").start(() -> buy(client, buyerRank)));
      }
      runWaves();
    } finally {
      clients.forEach(ScratchClient::close);
      threads.forEach(Thread::interrupt);
      threads.forEach(Threads::join);
    }
  }

  /** Some paths need a buyer's second visit, so a short round has fewer buyers. */
  private int buyerCount() {
    return Math.clamp(visits / 3, CROWD, SURGE);
  }

  private ScratchClient newClient(ScratchCluster cluster, int entrance) {
    clients.add(new ScratchClient(cluster, entrance, time));
    return clients.getLast();
  }

  private synchronized void runWaves() throws InterruptedException {
    for (int wave = 0; !stopped; wave++) {
      concurrency = WAVES.get(wave % WAVES.size());
      notifyAll();
      wait(WAVE.toMillis());
    }
  }

  private void buy(ScratchClient client, int rank) {
    ScratchBuyer buyer = new ScratchBuyer(client, nextSeat);
    try {
      while (true) {
        int visit = awaitTurn(rank);
        try {
          purchases.addAndGet(buyer.visit(visit) ? 1 : 0);
        } catch (IOException e) {
          recordError(e);
        }
        endVisit();
      }
    } catch (InterruptedException _) {
      client.close();
    }
  }

  /** Follows the live feed of the event that is being sold, and scrapes the metrics. */
  private void watch(ScratchClient client) {
    try {
      for (int turn = 0; !stopped; turn++) {
        try {
          client.actAs(true, false, false);
          if (turn % SCRAPE_EVERY == 0) {
            client.get("/metrics");
          }
          client.actAs(false, true, false);
          client.get(ScratchEvents.path(currentEvent()) + "/changes");
        } catch (IOException e) {
          recordError(e);
        }
        time.sleep(WAVE);
      }
    } catch (InterruptedException _) {
      client.close();
    }
  }

  private synchronized String currentEvent() {
    return ScratchEvents.keyFor(Math.min(visitCount, visits - 1));
  }

  private synchronized int awaitTurn(int rank) throws InterruptedException {
    while (stopped || paused || rank >= concurrency || visitCount == visits) {
      wait();
    }
    if (visitCount % ScratchEvents.BUYERS_PER_EVENT == 0) {
      nextSeat.set(0);
    }
    return visitCount++;
  }

  private synchronized void endVisit() {
    if (++ended == visits) {
      stop();
    }
  }

  /** A busy machine causes a few. */
  private synchronized void recordError(IOException error) {
    if (!stopped) {
      errors.add(error.toString());
      if (errors.size() == Math.min(MAX_ERRORS, visits)) {
        fail(errors.getFirst());
      }
    }
  }

  synchronized List<String> errors() {
    return errors.stream().distinct().toList();
  }

  private synchronized void fail(String reason) {
    failure = failure == null ? reason : failure;
    stop();
  }

  @Override
  public synchronized void setPaused(boolean wanted) {
    if (paused != wanted) {
      paused = wanted;
      notifyAll();
    }
  }

  @Override
  public synchronized void stop() {
    stopped = true;
    notifyAll();
  }

  @Override
  public boolean isOver() {
    return !thread.isAlive();
  }

  @Override
  public int purchases() {
    return purchases.get();
  }

  @Override
  public @Nullable String failure() {
    return failure;
  }
}
