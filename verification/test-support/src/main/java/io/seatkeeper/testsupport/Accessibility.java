package io.seatkeeper.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Frame;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Checks a page's accessibility with axe-core. */
public final class Accessibility {
  private static final String AXE = readAxeScript();

  /** Without {@code resultTypes}, axe also describes every element that passes. */
  private static final String FIND_VIOLATIONS =
      """
      async () => (await axe.run(document, { resultTypes: ['violations'] })).violations
        .filter(({ impact }) => impact === 'serious' || impact === 'critical')
        .map(({ id, help, nodes }) => [
          `${id}: ${help}`,
          ...nodes.map(({ html, failureSummary }) => `${html}: ${failureSummary}`),
        ].join('\\n  '))
      """;

  private Accessibility() {}

  /** Fails on serious and critical violations in the page's current state. */
  public static void assertAccessible(Page page, String state) {
    assertAccessible(page.mainFrame(), state);
  }

  /** The same for one frame, which a check of its page does not enter. */
  public static void assertAccessible(Frame frame, String state) {
    if (!Boolean.TRUE.equals(frame.evaluate("() => 'axe' in window"))) {
      frame.evaluate(AXE);
    }
    assertThat((Iterable<?>) frame.evaluate(FIND_VIOLATIONS))
        .as("serious and critical violations while the page shows: " + state)
        .isEmpty();
  }

  private static String readAxeScript() {
    try (InputStream script = Accessibility.class.getResourceAsStream("/axe.min.js")) {
      if (script == null) {
        throw new IllegalStateException("axe-core is not on the class path");
      }
      return new String(script.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
