package io.seatkeeper.server.mail.outbox;

import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.MailOutbox.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Records the results of emails in batches, because a log entry costs a cluster more than an email
 * does. If the node dies, the emails with unrecorded results are sent again. Thread-safe.
 */
final class MailResults {
  static final int BATCH = 25;

  private final MailOutbox outbox;
  private final Consumer<Result> onRecorded;
  private final List<Result> unrecorded = new ArrayList<>();

  /**
   * @param onRecorded receives each result once it is in the log
   */
  MailResults(MailOutbox outbox, Consumer<Result> onRecorded) {
    this.outbox = outbox;
    this.onRecorded = onRecorded;
  }

  synchronized void add(Result result) {
    unrecorded.add(result);
  }

  synchronized void flushIfFull() throws InterruptedException {
    if (unrecorded.size() >= BATCH) {
      flush();
    }
  }

  /** After a failure, the results stay for the next call. */
  synchronized void flush() throws InterruptedException {
    outbox.recordResults(unrecorded);
    unrecorded.forEach(onRecorded);
    unrecorded.clear();
  }
}
