package io.seatkeeper.server;

import java.util.logging.Level;
import java.util.logging.Logger;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** The {@code seatkeeper} program. */
public final class Main {
  /** The transport between nodes tells of its own start, by another way than everybody else. */
  private static final Logger TRANSPORT = Logger.getLogger("org.apache.ratis.thirdparty");

  private Main() {}

  /** Runs the command that the arguments name and exits with its code. */
  public static void main(String[] arguments) {
    // Libraries that log another way: one log, in one format.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    TRANSPORT.setLevel(Level.WARNING);
    System.exit(CommandLineFactory.seatkeeper().execute(arguments));
  }
}
