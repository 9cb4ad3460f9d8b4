package io.seatkeeper.server.telemetry;

import io.seatkeeper.replication.CommandTrace;
import java.util.concurrent.Callable;

/**
 * The trace of the request that the current thread is serving, for threads that block on their own
 * commands.
 */
public final class CurrentTrace {
  private static final ScopedValue<CommandTrace> CURRENT = ScopedValue.newInstance();

  private CurrentTrace() {}

  /** Who is told of the commands that this thread sends. */
  public static CommandTrace get() {
    return CURRENT.orElse(CommandTrace.NONE);
  }

  /** Does some work for a request. */
  public static <T> T call(CommandTrace trace, Callable<T> work) throws Exception {
    return trace.isHeard() ? ScopedValue.where(CURRENT, trace).call(work::call) : work.call();
  }

  /** The same for work without a result. */
  public static void run(CommandTrace trace, Runnable work) {
    if (trace.isHeard()) {
      ScopedValue.where(CURRENT, trace).run(work);
    } else {
      work.run();
    }
  }
}
