package io.seatkeeper.testbed.night;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A night says what real pages ask for only while both wait equally long. */
class QueuePollingIntervalTest {

  private static final Path LINE = Repository.path("web/pages/src/main/resources/page/line");

  @Test
  void shouldHaveTheNumbersOfThePage() throws IOException {
    String page =
        Files.readString(LINE.resolve("line-news.js"))
            + Files.readString(LINE.resolve("line-visit.js"));

    assertThat(page.replaceAll("(?<=[0-9])_", ""))
        .contains(
            "const OFTEN_MILLIS = " + QueuePollingInterval.OFTEN_MILLIS + ";",
            "const SELDOM_MILLIS = " + QueuePollingInterval.SELDOM_MILLIS + ";",
            "const SPREAD_MILLIS = " + QueuePollingInterval.SPREAD_MILLIS + ";",
            "const HIDDEN = " + QueuePollingInterval.HIDDEN + ";",
            "const NEAR = " + QueuePollingInterval.NEAR + ";");
  }
}
