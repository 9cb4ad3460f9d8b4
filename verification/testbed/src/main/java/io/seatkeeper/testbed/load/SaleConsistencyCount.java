package io.seatkeeper.testbed.load;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of a client-side verification at one moment of a sale.
 *
 * @param acknowledged orders acknowledged until then
 * @param sold objects and area places booked, by whomever
 * @param doubleSold objects sold twice
 * @param lostAcks acknowledged orders that are not, or not wholly, there
 * @param ok whether nothing at all is wrong
 * @param faults the first sentences about what is wrong
 */
public record SaleConsistencyCount(
    long acknowledged, long sold, long doubleSold, long lostAcks, boolean ok, List<String> faults) {
  public SaleConsistencyCount {
    faults = List.copyOf(faults);
  }

  SaleConsistencyCount withFault(String fault) {
    List<String> newFaults = new ArrayList<>(faults);
    newFaults.add(fault);
    return new SaleConsistencyCount(acknowledged, sold, doubleSold, lostAcks, false, newFaults);
  }

  static SaleConsistencyCount sum(List<SaleConsistencyCount> counts) {
    return new SaleConsistencyCount(
        counts.stream().mapToLong(SaleConsistencyCount::acknowledged).sum(),
        counts.stream().mapToLong(SaleConsistencyCount::sold).sum(),
        counts.stream().mapToLong(SaleConsistencyCount::doubleSold).sum(),
        counts.stream().mapToLong(SaleConsistencyCount::lostAcks).sum(),
        counts.stream().allMatch(SaleConsistencyCount::ok),
        counts.stream().flatMap(count -> count.faults().stream()).toList());
  }
}
