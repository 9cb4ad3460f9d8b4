package io.seatkeeper.server.files.tables;

import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;

/** Limits concurrent downloads, each of which keeps its list in memory until it ends. */
public final class DownloadSlots {
  private static final int MAX_CONCURRENT = 4;

  private final Semaphore slots;

  public DownloadSlots() {
    this(MAX_CONCURRENT);
  }

  public DownloadSlots(int maxConcurrent) {
    this.slots = new Semaphore(maxConcurrent);
  }

  /** Prepares a download away from the loop, and streams it. Call on the loop. */
  public void send(Exchange exchange, String fileName, Callable<Download> prepare) {
    exchange.offload(
        () -> acquire(prepare),
        table -> TableDownload.send(exchange, fileName, table, slots::release));
  }

  private Download acquire(Callable<Download> prepare) throws Exception {
    if (!slots.tryAcquire()) {
      throw Problems.overloaded(2).toException();
    }
    Download table = null;
    try {
      table = prepare.call();
      return table;
    } finally {
      if (table == null) {
        slots.release();
      }
    }
  }
}
