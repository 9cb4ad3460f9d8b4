package io.seatkeeper.testbed.cli;

import io.seatkeeper.testbed.load.MultiEventLoadRun;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Prints a line of sales progress to standard output every two seconds until it is closed. */
final class SaleProgressPrinter implements AutoCloseable {
  private static final long EVERY_MILLIS = 2_000;

  private final MultiEventLoadRun multiEventLoadRun;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread printer;

  private SaleProgressPrinter(MultiEventLoadRun multiEventLoadRun) {
    this.multiEventLoadRun = multiEventLoadRun;
    this.printer = Thread.ofPlatform().name("progress").daemon().unstarted(this::print);
  }

  static SaleProgressPrinter start(MultiEventLoadRun multiEventLoadRun) {
    SaleProgressPrinter saleProgressPrinter = new SaleProgressPrinter(multiEventLoadRun);
    saleProgressPrinter.printer.start();
    return saleProgressPrinter;
  }

  private void print() {
    try {
      while (!closing.await(EVERY_MILLIS, TimeUnit.MILLISECONDS)) {
        System.out.println(LoadReportFormatter.formatProgress(multiEventLoadRun.progress()));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for a line that is being printed. */
  @Override
  public void close() {
    closing.countDown();
    try {
      printer.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
