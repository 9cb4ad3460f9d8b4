package io.seatkeeper.testbed.load;

import java.util.List;

/**
 * The final result of the sale of one or more events.
 *
 * @param seats what there was to sell
 * @param count the count from the outside
 * @param soldOut whether nothing was left
 * @param fans how many there were
 * @param startNanos when it began
 * @param lastSaleNanos when the last booking was acknowledged
 * @param longestPauseMillis the longest time without a sale while the sale wanted buyers
 */
record SaleResult(
    long seats,
    SaleConsistencyCount count,
    boolean soldOut,
    long fans,
    long startNanos,
    long lastSaleNanos,
    LoadStatistics statistics,
    LoadGeneratorUsage generatorUsage,
    long longestPauseMillis) {

  /** Combines one or more concurrent sales. */
  static SaleResult sum(List<SaleResult> endings) {
    LoadStatistics figures = new LoadStatistics();
    long firstNanos = endings.getFirst().startNanos();
    long lastNanos = endings.getFirst().lastSaleNanos();
    for (SaleResult saleResult : endings) {
      figures.add(saleResult.statistics());
      firstNanos = saleResult.startNanos() - firstNanos < 0 ? saleResult.startNanos() : firstNanos;
      lastNanos =
          saleResult.lastSaleNanos() - lastNanos > 0 ? saleResult.lastSaleNanos() : lastNanos;
    }
    return new SaleResult(
        endings.stream().mapToLong(SaleResult::seats).sum(),
        SaleConsistencyCount.sum(endings.stream().map(SaleResult::count).toList()),
        endings.stream().allMatch(SaleResult::soldOut),
        endings.stream().mapToLong(SaleResult::fans).sum(),
        firstNanos,
        lastNanos,
        figures,
        LoadGeneratorUsage.highest(endings.stream().map(SaleResult::generatorUsage).toList()),
        endings.stream().mapToLong(SaleResult::longestPauseMillis).max().orElse(0));
  }

  LoadReport report() {
    double seconds = Math.max(1, lastSaleNanos - startNanos) / 1e9;
    return new LoadReport(
        seats,
        count.sold(),
        count.doubleSold(),
        count.lostAcks(),
        statistics.attempts(),
        statistics.holds() / seconds,
        statistics.holdMillis(50),
        statistics.holdMillis(99),
        seconds,
        count.ok(),
        soldOut,
        fans,
        statistics.holds(),
        statistics.bookings(),
        statistics.unknownOutcomes(),
        statistics.retries(),
        statistics.lostConnections(),
        statistics.holdWireMillis(50),
        statistics.holdWireMillis(99),
        statistics.rejectionsByCode(),
        count.faults(),
        generatorUsage,
        statistics.retryAfterCount(),
        longestPauseMillis / 1_000.0);
  }
}
