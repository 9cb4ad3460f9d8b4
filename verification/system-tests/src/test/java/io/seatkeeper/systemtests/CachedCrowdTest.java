package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CachedCrowdTest {
  private static final Path LINE = Repository.path("web/pages/src/main/resources/page/line");

  @Test
  void shouldPollAsOftenAsTheQueuePage() throws IOException {
    String page =
        Files.readString(LINE.resolve("line-news.js"))
            + Files.readString(LINE.resolve("line-visit.js"));

    assertThat(page.replaceAll("(?<=[0-9])_", ""))
        .contains(
            "const SELDOM_MILLIS = " + CachedCrowd.POLL_MILLIS + ";",
            "const SPREAD_MILLIS = " + CachedCrowd.POLL_SPREAD_MILLIS + ";",
            "const HIDDEN = " + CachedCrowd.HIDDEN_FACTOR + ";");
  }
}
