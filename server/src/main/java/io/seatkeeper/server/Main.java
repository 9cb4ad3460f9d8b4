package io.seatkeeper.server;

import java.util.logging.Level;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** The {@code seatkeeper} program. */
public final class Main {
  /** Ratis' transport logs its startup through java.util.logging. */
  private static final Logger TRANSPORT = Logger.getLogger("org.apache.ratis.thirdparty");

  private Main() {}

  /** Runs the command that the arguments name and exits with its code. */
  public static void main(String[] arguments) {
    NameResolution.configure();
    // Libraries that log another way: one log, in one format.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    TRANSPORT.setLevel(Level.WARNING);
    int exitCode = 1;
    try {
      exitCode = CommandLineFactory.seatkeeper().execute(arguments);
    } catch (Error e) {
      // Left uncaught, it would end this thread only, and the process would linger.
      LoggerFactory.getLogger(Main.class).error("Seatkeeper failed", e);
    }
    System.exit(exitCode);
  }
}
