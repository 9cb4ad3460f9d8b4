package io.seatkeeper.testsupport;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * A test's browsers, each in its own process, driven by Playwright. The next test reuses them
 * without their pages, because launching new ones costs seconds of CPU time.
 */
public final class Chromium implements AutoCloseable {
  private static final List<String> FLAGS =
      List.of(
          "--no-sandbox",
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync");

  private static final Queue<Driver> IDLE = new ConcurrentLinkedQueue<>();

  private final Path program;
  private final Driver driver;
  private final List<Browser> browsers = new ArrayList<>();
  private final List<Browser> special = new ArrayList<>();

  /** Finds the browser, or skips the test that needs it. */
  public Chromium() {
    this(RequiredProgram.chromium());
  }

  private Chromium(Path program) {
    this.program = program;
    Driver idleDriver = IDLE.poll();
    this.driver = idleDriver == null ? new Driver() : idleDriver;
  }

  /** Uses the full browser, which supports notifications but needs more CPU time. */
  public static Chromium whole() {
    return new Chromium(RequiredProgram.fullChromium());
  }

  /** Starts a browser, or takes one that nobody uses any more. */
  public Browser launch() {
    Browser browser = driver.launch(program);
    browsers.add(browser);
    return browser;
  }

  /** Starts a browser with further flags; no other test gets it. */
  public Browser launchWith(String... flags) {
    Browser browser =
        driver.start(program, Stream.concat(FLAGS.stream(), Stream.of(flags)).toList());
    special.add(browser);
    return browser;
  }

  @Override
  public void close() {
    special.forEach(Browser::close);
    browsers.forEach(browser -> driver.returnToPool(program, browser));
    IDLE.add(driver);
  }

  /**
   * Playwright lets one thread at a time use it, so each test has its own. It ends with the JVM.
   */
  private static final class Driver {
    private final Playwright playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Map<Path, Deque<Browser>> idle = new HashMap<>();

    Browser launch(Path program) {
      Browser browser = idle.computeIfAbsent(program, _ -> new ArrayDeque<>()).poll();
      return browser != null && browser.isConnected() ? browser : start(program, FLAGS);
    }

    Browser start(Path program, List<String> flags) {
      return playwright
          .chromium()
          .launch(
              new BrowserType.LaunchOptions()
                  .setExecutablePath(program)
                  .setHeadless(true)
                  .setArgs(flags));
    }

    void returnToPool(Path program, Browser browser) {
      if (browser.isConnected()) {
        List.copyOf(browser.contexts()).forEach(BrowserContext::close);
        idle.computeIfAbsent(program, _ -> new ArrayDeque<>()).add(browser);
      }
    }
  }
}
