package io.seatkeeper.testbed.cli;

import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Reads single key presses from standard input, without waiting for Enter if it is a terminal.
 *
 * <p>It turns off line buffering with {@code stty}. Without that program, keys arrive only after
 * Enter.
 */
final class TerminalKeyReader implements AutoCloseable {
  private static final int WAITING_KEYS = 64;
  private static final long STTY_SECONDS = 2;

  private final BlockingQueue<Character> keys = new LinkedBlockingQueue<>(WAITING_KEYS);
  private final String settings;

  private TerminalKeyReader(String settings) {
    this.settings = settings;
  }

  /**
   * Without a terminal, Java versions differ in whether there is a console; both cases are handled.
   */
  @SuppressWarnings("SystemConsoleNull")
  static boolean onTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  static TerminalKeyReader start() {
    String settings = onTerminal() ? stty("-g") : "";
    TerminalKeyReader reader = new TerminalKeyReader(settings);
    if (!settings.isEmpty()) {
      stty("-icanon", "-echo", "min", "1");
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(reader::close));
    }
    Thread.ofPlatform().name("keys").daemon().start(reader::readKeys);
    return reader;
  }

  private void readKeys() {
    try {
      for (int key = System.in.read(); key >= 0; key = System.in.read()) {
        // Nobody types faster than the queue is emptied: what does not fit is dropped.
        keys.offer(Character.toLowerCase((char) key));
      }
    } catch (IOException _) {
      // No more keys: the program goes on without them.
    }
  }

  /** Waits for the next key, in lower case; 0 when the time passes without one. */
  char pollKey(long millis) throws InterruptedException {
    Character key = keys.poll(millis, TimeUnit.MILLISECONDS);
    return key == null ? 0 : key;
  }

  /** Restores the terminal's settings. */
  @Override
  public void close() {
    if (!settings.isEmpty()) {
      stty(settings);
    }
  }

  /** Runs {@code stty} on this terminal; its output, or nothing when it fails. */
  private static String stty(String... arguments) {
    String[] command = new String[arguments.length + 1];
    command[0] = "stty";
    System.arraycopy(arguments, 0, command, 1, arguments.length);
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectInput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      boolean ended = process.waitFor(STTY_SECONDS, TimeUnit.SECONDS);
      return ended && process.exitValue() == 0 ? output.strip().toLowerCase(Locale.ROOT) : "";
    } catch (IOException _) {
      return "";
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}
