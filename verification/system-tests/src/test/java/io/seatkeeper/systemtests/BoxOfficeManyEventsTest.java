package io.seatkeeper.systemtests;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Chromium;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The box office and the public list of a venue with more events than fit on a page. */
@Tag("slow")
class BoxOfficeManyEventsTest {
  private static final int PAST = 25;
  private static final int UPCOMING = 55;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldPageAndSearchEvents(boolean phone) throws IOException {
    String suffix = phone ? "-phone" : "";
    try (Chromium chromium = new Chromium();
        RunningServer server = new RunningServer(folder.resolve("house"), Mode.TEST);
        BoxOfficeClerk owner =
            new BoxOfficeClerk(chromium.launch(), phone ? Look.PHONE : Look.LIGHT, server)) {
      new SmallShow(server, "gala").putOnSale();
      for (int day = -PAST; day < UPCOMING; day++) {
        String name = day % 20 == 0 ? "Hänsel und Gretel" : "Tosca";
        server.post(
            "/v1/events", "{'key':'e%d','chart':'gala','name':'%s'}".formatted(100 - day, name));
        server.put(
            "/v1/events/e%d/show".formatted(100 - day),
            "{'startsAt':'%s','listed':true}".formatted(Instant.now().plus(Duration.ofDays(day))));
      }

      owner.logIn();
      awaitCount(owner, "office-events tbody a", 50 + 10);
      owner.click("#more-upcoming");
      awaitCount(owner, "office-events tbody a", UPCOMING + 1 + 10);
      owner.find("#more-past").scrollIntoViewIfNeeded();
      owner.checkLayout("office-many-events" + suffix);
      owner.click("#more-past");
      awaitCount(owner, "office-events tbody a", UPCOMING + 1 + 20);
      owner.search("haensel");
      awaitCount(owner, "#results a", 4);
      owner.checkLayout("office-event-search" + suffix);

      owner.page().navigate(URI.create(owner.page().url()).resolve("/").toString());
      awaitCount(owner, "a.show", 50);
      owner.click("a[rel=next]");
      awaitCount(owner, "a.show", UPCOMING - 50);
      owner.checkLayout("shows-second-page" + suffix);
      owner.find("input[name=search]").fill("gretel");
      owner.click(".search button");
      awaitCount(owner, "a.show", 3);
      owner.assertContent();
    }
  }

  private static void awaitCount(BoxOfficeClerk clerk, String selector, int count) {
    clerk.page().waitForCondition(() -> clerk.find(selector).count() == count);
  }
}
