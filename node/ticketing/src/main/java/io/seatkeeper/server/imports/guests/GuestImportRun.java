package io.seatkeeper.server.imports.guests;

import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.imports.columns.ListImportReport;
import io.seatkeeper.server.imports.guests.GuestBooker.PartyOrder;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the difference of one guest list, and keeps track of how far it got. */
final class GuestImportRun {
  /** The number of orders in flight, so that the log can batch them into one entry. */
  private static final int MAX_IN_FLIGHT = 256;

  private final EventMetadata event;
  private final GuestBooker booker;
  private final GuestListDifference difference;
  private final AtomicInteger changedOrders = new AtomicInteger();
  private final AtomicInteger bookedOrders = new AtomicInteger();

  /** By the identity of a new or an existing order. */
  private final Map<Object, Failure> failures =
      Collections.synchronizedMap(new IdentityHashMap<>());

  private record Failure(int line, String reason) {}

  GuestImportRun(EventMetadata event, GuestBooker booker, GuestListDifference difference) {
    this.event = event;
    this.booker = booker;
    this.difference = difference;
  }

  /** Existing orders come first, because new ones may need the places that they lose. */
  void changeAndBook(GuestBooker.Options options) throws InterruptedException, ExecutionException {
    runConcurrently(
        difference.corrected,
        entry ->
            count(
                entry,
                Objects.requireNonNull(entry.party),
                booker.correct(event, entry),
                changedOrders));
    runConcurrently(
        difference.renamed.entrySet(),
        entry -> {
          booker.updateBuyer(event, entry.getKey(), entry.getValue());
          changedOrders.incrementAndGet();
        });
    runConcurrently(
        difference.missing,
        partyOrder ->
            count(
                partyOrder,
                partyOrder.party(),
                booker.book(event, partyOrder, options),
                bookedOrders));
  }

  private void count(
      Object order, GuestParty party, @Nullable Problem rejection, AtomicInteger successes) {
    if (rejection == null) {
      successes.incrementAndGet();
    } else {
      failures.put(order, new Failure(party.line(), rejection.title()));
    }
  }

  void sendTickets(List<ImportedOrder> orders) throws InterruptedException, ExecutionException {
    runConcurrently(orders, order -> booker.sendTickets(event, order));
  }

  /** The new orders that were not rejected. */
  List<PartyOrder> booked() {
    return difference.missing.stream().filter(order -> !failures.containsKey(order)).toList();
  }

  int failedCount() {
    return failures.size();
  }

  int changedCount() {
    return difference.changedCount()
        - (int) difference.corrected.stream().filter(failures::containsKey).count();
  }

  void noteFailures(ListImportReport report) {
    ExampleCollector lines = new ExampleCollector();
    failures.values().stream()
        .sorted(Comparator.comparingInt(Failure::line))
        .forEach(failure -> lines.add(() -> "line " + failure.line + " (" + failure.reason + ")"));
    lines.report(
        report::addNote,
        "These orders were not booked or changed; import the list again to see why");
  }

  /** Once a part of the list is applied, an error must not say that nothing was executed. */
  RuntimeException interruptedBy(Exception failure) {
    Problem cause = Problems.of(failure);
    return bookedOrders.get() + changedOrders.get() == 0
        ? cause.toException()
        : Problem.of(
                ProblemCode.OUTCOME_UNKNOWN,
                ("The import was interrupted after %d of %d new orders. %s Send the same list"
                        + " again: it resumes, and books nobody twice.")
                    .formatted(bookedOrders.get(), difference.missing.size(), cause.title()))
            .toException();
  }

  @FunctionalInterface
  private interface Step<T> {
    void run(T item) throws InterruptedException;
  }

  /** Runs the steps under the caller's API key. After a failure, only those in flight finish. */
  private static <T> void runConcurrently(Collection<T> items, Step<T> step)
      throws InterruptedException, ExecutionException {
    String acting = CurrentApiKey.name();
    Queue<T> left = new ConcurrentLinkedQueue<>(items);
    Callable<Boolean> worker =
        () -> {
          try {
            for (T next = left.poll(); next != null; next = left.poll()) {
              step.run(next);
            }
            return true;
          } finally {
            left.clear();
          }
        };
    List<FutureTask<Boolean>> tasks =
        Stream.generate(() -> new FutureTask<>(worker))
            .limit(Math.min(MAX_IN_FLIGHT, items.size()))
            .toList();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      tasks.forEach(task -> threads.execute(() -> CurrentApiKey.runAs(acting, task)));
    }
    for (FutureTask<Boolean> task : tasks) {
      task.get();
    }
  }
}
