package io.seatkeeper.testbed.load;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * Concurrent load runs against several events, with combined results.
 *
 * <p>Any thread may read the progress or stop the runs.
 */
public final class MultiEventLoadRun implements AutoCloseable {
  private final Map<String, OnSaleLoadRun> sales;

  /** The combined report, and each event's in the given order. */
  public record Result(LoadReport total, Map<String, LoadReport> byEvent) {}

  private MultiEventLoadRun(Map<String, OnSaleLoadRun> sales) {
    this.sales = sales;
  }

  /**
   * Reads every venue and checks the key.
   *
   * @param options what all runs share out; its event is not read
   * @param events the events' keys, at least one, none twice
   * @throws OnSaleException when the server, an event, the key or a history's file is not right
   */
  public static MultiEventLoadRun open(OnSaleOptions options, List<String> events)
      throws OnSaleException, InterruptedException {
    return open(options, events, _ -> options.urls());
  }

  /** Like {@link #open(OnSaleOptions, List)}, where each event's buyers use only some nodes. */
  public static MultiEventLoadRun open(
      OnSaleOptions options, List<String> events, Function<String, List<URI>> urlsByEvent)
      throws OnSaleException, InterruptedException {
    MultiEventLoadRun run = new MultiEventLoadRun(new LinkedHashMap<>());
    try {
      // All events' fans together open no more than one process can.
      OnSaleOptions cappedOptions =
          options.withMaxConnections(SimulatedBuyerPool.maxConnections(options.urls().size()));
      for (OnSaleOptions part : cappedOptions.splitByEvent(events, urlsByEvent)) {
        if (run.sales.containsKey(part.event())) {
          throw new OnSaleException("The event " + part.event() + " is named twice. Name it once.");
        }
        run.sales.put(part.event(), OnSaleLoadRun.open(part));
      }
      return run;
    } catch (OnSaleException | InterruptedException | RuntimeException e) {
      run.close();
      throw e;
    }
  }

  /**
   * Sells until all events are sold, the time is up or somebody stops it; then verifies.
   *
   * @throws OnSaleException when verification is impossible, or a history is incomplete
   */
  public Result run() throws OnSaleException, InterruptedException {
    Map<String, CompletableFuture<SaleResult>> runs = new LinkedHashMap<>();
    sales.forEach((event, onSaleLoadRun) ->
        runs.put(event, BackgroundTask.start("sale of " + event, onSaleLoadRun::sellAndVerify)));
    List<SaleResult> endings = new ArrayList<>();
    Map<String, LoadReport> byEvent = new LinkedHashMap<>();
    for (Map.Entry<String, CompletableFuture<SaleResult>> entry : runs.entrySet()) {
      SaleResult ending = await(entry.getValue());
      endings.add(ending);
      byEvent.put(entry.getKey(), ending.report());
    }
    return new Result(SaleResult.sum(endings).report(), byEvent);
  }

  /** Waits for a sale on another thread, and throws what it has thrown. */
  public static <T> T await(CompletableFuture<T> ending)
      throws OnSaleException, InterruptedException {
    try {
      return ending.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case OnSaleException saleFailure -> throw saleFailure;
        case InterruptedException interruption -> throw interruption;
        case null, default -> throw new OnSaleException("The sale broke off: " + e.getCause(), e);
      }
    }
  }

  /**
   * Runs the sales on threads of their own; completes exceptionally with what {@link #run} throws.
   */
  public CompletableFuture<Result> start() {
    return BackgroundTask.start("sales", this::run);
  }

  /**
   * Verifies all events; see {@link OnSaleLoadRun#check}.
   *
   * @throws OnSaleException when the server does not report it
   */
  public SaleConsistencyCount check() throws OnSaleException, InterruptedException {
    List<SaleConsistencyCount> counts = new ArrayList<>();
    for (OnSaleLoadRun onSaleLoadRun : sales.values()) {
      counts.add(onSaleLoadRun.check());
    }
    return SaleConsistencyCount.sum(counts);
  }

  public SaleProgress progress() {
    return progressOf(sales.keySet());
  }

  public SaleProgress progressOf(Collection<String> events) {
    List<OnSaleLoadRun> runs =
        events.stream().map(event -> Objects.requireNonNull(sales.get(event))).toList();
    LoadStatistics statistics = new LoadStatistics();
    runs.forEach(run -> statistics.add(run.statistics()));
    return SaleProgress.sum(runs.stream().map(OnSaleLoadRun::progress).toList(), statistics);
  }

  /** See {@link OnSaleLoadRun#expectOutage}. */
  public void expectOutage(boolean expected) {
    sales.values().forEach(run -> run.expectOutage(expected));
  }

  public OnSaleLoadRun firstRun() {
    return sales.values().iterator().next();
  }

  /** Ends the sales early; {@link #run} then verifies. */
  public void stop() {
    sales.values().forEach(OnSaleLoadRun::stop);
  }

  @Override
  public void close() {
    sales.values().forEach(OnSaleLoadRun::close);
  }
}
