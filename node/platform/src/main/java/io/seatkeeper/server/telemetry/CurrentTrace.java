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

  public static CommandTrace get() {
    return CURRENT.orElse(CommandTrace.NONE);
  }

  public static <T> T callWith(CommandTrace trace, Callable<T> work) throws Exception {
    return trace.isEnabled() ? ScopedValue.where(CURRENT, trace).call(work::call) : work.call();
  }

  public static void runWith(CommandTrace trace, Runnable work) {
    if (trace.isEnabled()) {
      ScopedValue.where(CURRENT, trace).run(work);
    } else {
      work.run();
    }
  }
}
