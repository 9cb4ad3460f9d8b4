package io.seatkeeper.testbed.load;

import java.util.List;

/**
 * The progress of a sale.
 *
 * @param elapsedMillis since its start
 * @param seats what there is to sell, whatever its state
 * @param free of them
 * @param held of them
 * @param booked of them
 * @param holds acknowledged holds so far
 * @param bookings acknowledged bookings so far
 * @param rejections requests rejected so far
 * @param retries requests sent again so far
 * @param holdP50Millis median of acknowledged holds
 * @param holdP99Millis their 99th percentile
 */
public record SaleProgress(
    long elapsedMillis,
    long seats,
    long free,
    long held,
    long booked,
    long holds,
    long bookings,
    long rejections,
    long retries,
    double holdP50Millis,
    double holdP99Millis) {
  static SaleProgress sum(List<SaleProgress> sales, LoadStatistics statistics) {
    return new SaleProgress(
        sales.stream().mapToLong(SaleProgress::elapsedMillis).max().orElse(0),
        sales.stream().mapToLong(SaleProgress::seats).sum(),
        sales.stream().mapToLong(SaleProgress::free).sum(),
        sales.stream().mapToLong(SaleProgress::held).sum(),
        sales.stream().mapToLong(SaleProgress::booked).sum(),
        statistics.holds(),
        statistics.bookings(),
        statistics.rejectionCount(),
        statistics.retries(),
        statistics.holdMillis(50),
        statistics.holdMillis(99));
  }
}
