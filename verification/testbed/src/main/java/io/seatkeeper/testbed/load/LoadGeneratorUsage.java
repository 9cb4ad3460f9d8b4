package io.seatkeeper.testbed.load;

import java.util.List;

/**
 * The load that the simulated buyers, and anything else running alongside them, put on their
 * machine during a sale.
 *
 * @param cpuSeconds processor time of the fans' process
 * @param share of the machine's processors that this was, 0 to 1
 * @param lateP99Millis how much later than wanted a fan wakes, 99th percentile
 * @param machineBusy how busy its processors were with whatever, 0 to 1
 */
public record LoadGeneratorUsage(
    double cpuSeconds, double share, double lateP99Millis, double machineBusy) {
  /** Combines concurrent sales of one process, taking each figure's maximum. */
  static LoadGeneratorUsage highest(List<LoadGeneratorUsage> strains) {
    LoadGeneratorUsage highest = new LoadGeneratorUsage(0, 0, 0, 0);
    for (LoadGeneratorUsage usage : strains) {
      highest =
          new LoadGeneratorUsage(
              Math.max(highest.cpuSeconds(), usage.cpuSeconds()),
              Math.max(highest.share(), usage.share()),
              Math.max(highest.lateP99Millis(), usage.lateP99Millis()),
              Math.max(highest.machineBusy(), usage.machineBusy()));
    }
    return highest;
  }
}
