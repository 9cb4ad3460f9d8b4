package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.testbed.history.HistoryException;
import io.seatkeeper.testbed.history.LinearizabilityChecker;
import io.seatkeeper.testbed.history.LinearizabilityResult;
import io.seatkeeper.testbed.load.CardPaymentAudit;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.MultiEventLoadRun;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.OnSaleOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One sale on a cluster under fault injection, and the verification afterwards. */
public final class Rehearsal {
  static final String EVENT = "rehearsal";
  private static final int MAX_CONNECTIONS = 96;
  private static final int PLACES_A_SECOND = 60;
  private static final int MAX_PLACES = 12_000;

  /** Roughly matches the pace of the sale, at two or three places per buyer. */
  private static final int PEOPLE_A_MINUTE = 1_500;

  private static final Duration INSIDE = Duration.ofSeconds(20);

  /** Most who choose want the few best places that are left: they collide all the time. */
  private static final double FAVOUR = 8;

  private static final long WARM_MILLIS = 3_000;
  private static final int MISFITS = 5;

  /** The maximum extension of the sale while nodes recover. */
  private static final long SLACK_SECONDS = 120;

  private static final long OVERTIME_MILLIS = 60_000;
  private static final long WHOLE_MILLIS = 60_000;

  /** A majority was there all the time: a sale that stands still for so long has failed. */
  private static final long MAX_GAP_MILLIS = 30_000;

  private static final long AGREEMENT_MILLIS = 30_000;

  /** The time for buyers to finish, and for the verification. */
  private static final long COUNT_SECONDS = 240;

  private final Options options;
  private final RehearsalTarget rehearsalTarget;
  private final FaultCapabilities faultCapabilities;
  private final Consumer<String> progress;
  private final long startNanos = System.nanoTime();
  private final Instant start = Instant.now();
  private final List<InjectedFault> faults = new ArrayList<>();
  private final List<String> reasons = new ArrayList<>();
  private final UnexpectedNodeExits unexpectedNodeExits;
  private @Nullable LoadReport sale;
  private @Nullable CardPaymentAudit paymentAudit;
  private long sellsFromMillis;
  private long sellsUntilMillis;

  /**
   * The rehearsal's options.
   *
   * @param minFaults the sale is extended by up to a minute to reach this number
   * @param setting its seed chooses the faults
   * @param history the file for the buyers' requests and responses
   * @param operatorAction runs before the first fault
   * @param payments null for no card payments
   */
  public record Options(
      long seconds,
      int minFaults,
      int fans,
      RehearsalReport.Environment setting,
      Path history,
      OperatorAction operatorAction,
      boolean waitingRoom,
      @Nullable RehearsedPayments payments) {}

  /** An operator's action during the sale. */
  @FunctionalInterface
  public interface OperatorAction {

    /** Returns the reason for a failure; empty on success. */
    String perform() throws InterruptedException;
  }

  private Rehearsal(
      Options options,
      RehearsalTarget rehearsalTarget,
      FaultCapabilities faultCapabilities,
      Consumer<String> progress) {
    this.options = options;
    this.rehearsalTarget = rehearsalTarget;
    this.faultCapabilities = faultCapabilities;
    this.unexpectedNodeExits =
        new UnexpectedNodeExits(rehearsalTarget, faultCapabilities.diskNode());
    this.progress = progress;
  }

  /**
   * Runs a rehearsal on a healthy cluster.
   *
   * @throws OnSaleException if the sale cannot begin
   */
  public static RehearsalReport run(
      Options options,
      RehearsalTarget rehearsalTarget,
      FaultCapabilities faultCapabilities,
      Consumer<String> progress)
      throws OnSaleException, IOException, InterruptedException {
    Rehearsal rehearsal = new Rehearsal(options, rehearsalTarget, faultCapabilities, progress);
    rehearsal.sell();
    return rehearsal.verifyAndReport();
  }

  private void sell() throws OnSaleException, IOException, InterruptedException {
    String key = rehearsalTarget.secretKey();
    long lasts = options.seconds() + SLACK_SECONDS;
    int places = (int) Math.min(MAX_PLACES, PLACES_A_SECOND * lasts);
    try (EventSetup setup = new EventSetup(rehearsalTarget.urls(), key)) {
      setup.importDrawing(EVENT, BenchmarkVenue.drawing("Rehearsal", places));
      setup.createEvent(EVENT, EVENT, "Rehearsal");
      setup.awaitEverywhere(EVENT);
      if (options.waitingRoom()) {
        // It opens while the event is on sale: there is no draw, people come in as they joined.
        setup.openWaitingRoom(EVENT, INSIDE, INSIDE, INSIDE);
        setup.limitAdmissionRate(EVENT, PEOPLE_A_MINUTE);
      }
    }
    OnSaleOptions sale =
        new OnSaleOptions(
            rehearsalTarget.urls(),
            EVENT,
            key,
            options.fans(),
            lasts + COUNT_SECONDS,
            lasts,
            Math.min(MAX_CONNECTIONS, options.fans()),
            options.setting().seed(),
            options.history(),
            FAVOUR,
            false);
    try (MultiEventLoadRun multiEventLoadRun = MultiEventLoadRun.open(sale, List.of(EVENT))) {
      CompletableFuture<MultiEventLoadRun.Result> result = multiEventLoadRun.start();
      if (options.payments() != null) {
        options.payments().startBuyers(rehearsalTarget);
      }
      sellsFromMillis = elapsedMillis();
      injectFaults(multiEventLoadRun);
      multiEventLoadRun.stop();
      sellsUntilMillis = elapsedMillis();
      if (options.payments() != null) {
        progress.accept("Waiting until all payments are over ...");
        paymentAudit = options.payments().stopAndAudit();
      }
      progress.accept("Counting ...");
      this.sale = result.get(COUNT_SECONDS, TimeUnit.SECONDS).total();
    } catch (ExecutionException e) {
      reasons.add("The sale broke off: " + failureMessage(e));
    } catch (TimeoutException _) {
      reasons.add(
          "The sale was not counted within "
              + COUNT_SECONDS
              + " s. "
              + rehearsalTarget.describeProblems());
    }
  }

  private static String failureMessage(ExecutionException e) {
    Throwable cause = e.getCause() == null ? e : e.getCause();
    return cause instanceof OnSaleException ? String.valueOf(cause.getMessage()) : cause.toString();
  }

  /** Injects faults until the sale ends, then waits for recovery. */
  private void injectFaults(MultiEventLoadRun multiEventLoadRun) throws InterruptedException {
    FaultPlan plan = new FaultPlan(options.setting().seed(), faultCapabilities.availableVariants());
    FaultInjector injector =
        new FaultInjector(rehearsalTarget, faultCapabilities, this::elapsedMillis);
    long endMillis = elapsedMillis() + TimeUnit.SECONDS.toMillis(options.seconds());
    Thread.sleep(WARM_MILLIS);
    String reason = options.operatorAction().perform();
    List<String> ends = unexpectedNodeExits.pollNewExits();
    // What did not go as it should tells of its nodes itself.
    reasons.addAll(reason.isEmpty() ? ends : List.of(reason));
    int misfits = 0;
    while (!plan.isEmpty() && misfits < MISFITS && reasons.isEmpty()) {
      RehearsedFault fault = plan.nextFault();
      long overtime = faults.size() < options.minFaults() ? OVERTIME_MILLIS : 0;
      if (elapsedMillis() + fault.variant().totalMillis() > endMillis + overtime) {
        misfits++;
      } else {
        inject(injector, fault, multiEventLoadRun);
        if (!injector.canRepeat(fault.variant().kind())) {
          plan.excludeKind(fault.variant().kind());
        }
      }
    }
    Thread.sleep(Math.max(0, endMillis - elapsedMillis()));
    reasons.addAll(unexpectedNodeExits.pollNewExits());
    if (faults.isEmpty() && faultCapabilities.anyRequested() && reasons.isEmpty()) {
      reasons.add(
          "No fault befell any node: give it more time with --seconds, or ask for faults that can"
              + " be had here.");
    }
    if (!rehearsalTarget.awaitHealthy(WHOLE_MILLIS) && reasons.isEmpty()) {
      reasons.add("In the end not all nodes were well. " + rehearsalTarget.describeProblems());
    }
  }

  private void inject(
      FaultInjector injector, RehearsedFault fault, MultiEventLoadRun multiEventLoadRun)
      throws InterruptedException {
    try {
      InjectedFault injectedFault = injector.inject(fault);
      faults.add(injectedFault);
      reasons.addAll(unexpectedNodeExits.pollNewExits());
      progress.accept(
          String.format(
              Locale.ROOT,
              "%4d s  %,6d sold  %s%s %s",
              injectedFault.startMillis() / 1000,
              multiEventLoadRun.progress().booked(),
              injectedFault.node(),
              injectedFault.wasLeader() ? " (leader)" : "",
              injectedFault.description()));
      if (injectedFault.recoveredMillis() < 0) {
        reasons.add(
            "After "
                + injectedFault.node()
                + " "
                + injectedFault.description()
                + ", the cluster was not whole again in time. "
                + rehearsalTarget.describeProblems());
      }
      Thread.sleep(fault.calmMillis());
    } catch (IOException e) {
      reasons.add(
          "A fault could not be undone: "
              + e.getMessage()
              + " "
              + rehearsalTarget.describeProblems());
    }
  }

  private RehearsalReport verifyAndReport() throws InterruptedException {
    if (sale != null && !sale.ok()) {
      reasons.addAll(sale.faults());
    }
    if (sale != null && sale.bookings() == 0) {
      reasons.add("Nobody was sold anything.");
    }
    String differences = rehearsalTarget.awaitAgreement(AGREEMENT_MILLIS);
    if (!differences.isEmpty()) {
      reasons.add(differences);
    }
    reasons.addAll(unexpectedNodeExits.pollNewExits());
    LinearizabilityResult verdict = null;
    SaleTimeline timeline = new SaleTimeline(List.of());
    try {
      timeline = SaleTimeline.read(options.history(), start);
      progress.accept("Checking the history ...");
      verdict = LinearizabilityChecker.check(List.of(options.history()));
      if (!verdict.ok()) {
        reasons.add(
            verdict.linearizable()
                ? "A session saw something older than it had seen, or not its own writes:"
                : "The history is not linearizable:");
        reasons.addAll(verdict.clashes());
      }
    } catch (IOException | HistoryException e) {
      reasons.add("The history cannot be checked: " + e.getMessage());
    }
    SaleTimeline.Gap gap = timeline.longestGap(0, sellsUntilMillis);
    if (gap.millis() > MAX_GAP_MILLIS) {
      reasons.add(
          "For "
              + gap.millis() / 1000
              + " s nobody was acknowledged anything although somebody asked.");
    }
    if (paymentAudit != null) {
      reasons.addAll(paymentAudit.faults());
    }
    SaleTimeline saleTimeline = timeline;
    return new RehearsalReport(
        options.setting(),
        faults.stream().map(fault -> fault.withGapFrom(saleTimeline, sellsUntilMillis)).toList(),
        faultCapabilities.skippedFaults(),
        sale,
        verdict,
        (sellsUntilMillis - sellsFromMillis) / 1000.0,
        timeline.perSecond(sellsUntilMillis),
        gap,
        reasons,
        paymentAudit);
  }

  private long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }
}
