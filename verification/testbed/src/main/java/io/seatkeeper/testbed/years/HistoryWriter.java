package io.seatkeeper.testbed.years;

import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.testbed.http.BlockingApiClient;
import io.seatkeeper.testbed.years.HistoryPlan.PlannedEvent;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Takes a running node through a history, round by round, without outrunning its own tasks. */
final class HistoryWriter {
  /** From an event's start: the node counts 30 days from its end. */
  private static final Duration ARCHIVED_AFTER = Duration.ofDays(31);

  /** A group that has changed within a day is not archived. Idempotency keys last as long. */
  private static final Duration QUIET = Duration.ofDays(1).plusHours(1);

  private final Node node;
  private final YearsClock clock;
  private final BlockingApiClient client;
  private final HistoryPlan plan;
  private final Consumer<String> progress;

  HistoryWriter(
      Node node,
      YearsClock clock,
      BlockingApiClient client,
      HistoryPlan plan,
      Consumer<String> progress) {
    this.node = node;
    this.clock = clock;
    this.client = client;
    this.plan = plan;
    this.progress = progress;
  }

  void write() throws IOException, InterruptedException, ExecutionException {
    long startNanos = System.nanoTime();
    OrganiserRequests organiser = new OrganiserRequests(client, plan);
    AudienceCommands audience = new AudienceCommands(node, plan);
    organiser.openVenue();
    for (int round = 0; round <= plan.soldRounds(); round++) {
      clock.advanceTo(plan.soldAt(round));
      awaitPersonalData();
      int pastRound = round - plan.rate().roundsAhead() - 1;
      if (pastRound >= 0) {
        audience.scanTickets();
      }
      if (round < plan.soldRounds()) {
        organiser.putOnSale(round);
        organiser.changeTills();
        // As late as possible, so that it indexes the last round while this one is prepared.
        client.awaitReadModel();
        audience.buy(round);
        audience.offerReturns();
        audience.disputePayments();
      }
      if (pastRound >= 0) {
        awaitClosedSales(plan.events(pastRound));
      }
      awaitArchive(Math.min(round + 1, plan.soldRounds()));
      if (pastRound % 10 == 9 && round < plan.soldRounds()) {
        reportProgress(pastRound + 1, Duration.ofNanos(System.nanoTime() - startNanos));
      }
    }
    cancelLastRoundsFirstEvent(organiser);
    settle();
    reportProgress(plan.pastRounds(), Duration.ofNanos(System.nanoTime() - startNanos));
  }

  private void cancelLastRoundsFirstEvent(OrganiserRequests organiser)
      throws IOException, InterruptedException {
    PlannedEvent event = plan.events(plan.soldRounds() - 1).getFirst();
    organiser.cancel(event);
    int number =
        node.shard().read(view -> Objects.requireNonNull(view.eventByKey(event.key())).event());
    clock.await(
        "The cancelled event still has orders",
        () ->
            node.shard().read(view -> view.orders(number)).stream()
                .filter(order -> order.state().isBooked())
                .count());
  }

  /** Ends every history in the same condition: no work is pending, and no log is left to replay. */
  private void settle() throws IOException, InterruptedException, ExecutionException {
    clock.advanceTo(plan.soldAt(plan.soldRounds()).plus(QUIET));
    awaitArchive(plan.soldRounds());
    for (Shard shard : node.shards()) {
      // An idle log expires nothing.
      shard.submit(Request.unkeyed(new Tick())).get();
    }
    clock.advanceAndRunTasks(Duration.ofMinutes(1));
    client.awaitReadModel();
    for (var status : node.replicaStatuses()) {
      takeSnapshot(node.replica(status.shard()));
    }
  }

  private void takeSnapshot(Replica replica) throws IOException, InterruptedException {
    Shard shard = replica.shard();
    long index = shard.status().index();
    replica.requestSnapshot();
    clock.await(
        "No snapshot was taken",
        () -> {
          // A snapshot begins after an entry, and only if no other is being written.
          shard.submit(Request.unkeyed(new Tick())).join();
          return shard.status().snapshotIndex() >= index ? 0 : 1;
        });
  }

  /**
   * Closing a sale or its returns changes its group, so a late one would postpone the archiving.
   */
  private void awaitClosedSales(List<PlannedEvent> events)
      throws IOException, InterruptedException {
    Set<String> keys = events.stream().map(PlannedEvent::key).collect(Collectors.toSet());
    clock.await(
        "Past events are still on sale",
        () -> node.shard().read(view -> countOpenSales(view, keys)));
  }

  private static long countOpenSales(ShardView view, Set<String> keys) {
    return view.residentEvents().stream()
        .filter(event ->
            keys.contains(event.key())
                && (event.sale().state() != SaleState.CLOSED || !event.returnOffers().isEmpty()))
        .count();
  }

  private void awaitArchive(int soldRounds) throws IOException, InterruptedException {
    Instant now = clock.now();
    long notDue =
        IntStream.range(0, soldRounds)
            // Spares listing the events of rounds that were due long ago.
            .filter(round -> plan.overAt(round).plus(ARCHIVED_AFTER).isAfter(now))
            .mapToLong(round -> countNotDue(round, now))
            .sum();
    clock.await(
        "Events that are due for the archive are still in memory",
        () -> node.shard().read(ShardView::eventCount) - notDue);
  }

  private long countNotDue(int round, Instant now) {
    boolean changedRecently = plan.overAt(round).plus(QUIET).isAfter(now);
    return plan.events(round).stream()
        .filter(
            event -> changedRecently || event.groupStartsUntil().plus(ARCHIVED_AFTER).isAfter(now))
        .count();
  }

  private void reportProgress(int pastRounds, Duration elapsed) {
    progress.accept(
        String.format(
            Locale.ROOT,
            "  %d of %d rounds in %d s; %,d events and %,d orders in memory",
            pastRounds,
            plan.pastRounds(),
            elapsed.toSeconds(),
            node.shard().read(ShardView::eventCount),
            node.shard().read(ShardView::orderCount)));
  }

  private void awaitPersonalData() throws IOException, InterruptedException {
    clock.await("The personal data log did not open", () -> node.personalData().isOpen() ? 0 : 1);
  }
}
