package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Chromium;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner of a restored cluster decides its later sales and ends its quarantine. */
@Tag("slow")
class BoxOfficeRestoreTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldDiscardOneSaleApplyTheOthersAndPromote(boolean phone) throws Exception {
    try (Chromium chromium = new Chromium();
        RunningServer server = new RunningServer(folder.resolve("house"), Mode.TEST);
        BoxOfficeClerk owner =
            new BoxOfficeClerk(chromium.launch(), phone ? Look.PHONE : Look.LIGHT, server)) {
      SmallShow show = new SmallShow(server, "gala");
      show.putOnSale();
      show.setPrices(4500);
      List<String> orders = new ArrayList<>();
      server.restoreToBefore(
          () -> List.of("S-A-1", "S-A-2", "S-A-3").forEach(seat -> orders.add(show.buy(seat))),
          folder.resolve("backups"));
      Collections.sort(orders);

      owner.logIn();
      owner.awaitText("is in quarantine");
      owner.checkLayout("office-restore-notice" + (phone ? "-phone" : ""));
      owner.click("#restore-notice a");
      owner.awaitText(orders.getLast());
      owner.checkLayout("office-restore" + (phone ? "-phone" : ""));
      owner.find(".discard").first().click();
      owner.click("#confirm");
      owner.awaitText("Sales discarded: 1.");
      owner.click("#apply-all");
      owner.awaitText("No sale awaits a decision.");
      owner.click("#promote");
      owner.click("#confirm");
      owner.awaitText("The quarantine has ended.");

      assertThat(server.get("/v1/events/gala/orders"))
          .contains(orders.subList(1, 3))
          .doesNotContain(orders.getFirst());
      assertThat(server.get("/v1/restore")).contains("\"quarantined\":false");
      owner.assertContent();
    }
  }
}
