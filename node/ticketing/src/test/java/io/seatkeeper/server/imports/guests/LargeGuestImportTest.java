package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.payment.PaymentSettings;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists that fill a venue, with more orders than an import books at once. */
@Tag("integration")
class LargeGuestImportTest {
  private static final int GUESTS = 300;

  @AutoClose private TestServer server;
  private TestShop shop;

  @BeforeEach
  void start(@TempDir Path directory) {
    server = TestServer.start(TestServer.config(directory).withWorkspace("main", Mode.LIVE));
    shop = TestResale.open(server, "gala", GUESTS).shop();
    server.awaitPersonalData();
  }

  /** Sends a list in whose row each # stands for the guest's number. */
  private Response upload(String columns, String row) {
    String list =
        IntStream.rangeClosed(1, GUESTS)
            .mapToObj(guest -> row.replace("#", Integer.toString(guest)))
            .collect(joining("\n", columns + "\n", "\n"));
    return BroughtLists.send(
        shop.on(server), "POST", "/guest-imports?columns=" + columns, list.getBytes(UTF_8));
  }

  private void stopStoringBuyersAtTheLastOrder() {
    Replica buyers = server.server().node().replica(NodeIdentity.PEOPLE);
    Shard shard = server.shard();
    var _ =
        shard.subscribe((_, _, _, _) -> {
          if (shard.read(ShardView::orderCount) == GUESTS) {
            buyers.drain();
          }
        });
  }

  @Test
  void shouldBookEverybodyAsTheFirstLiveSaleWithoutASeller() {
    assertThat(succeeded(upload("name,seat", "Guest #,A-#")).number("people")).isEqualTo(GUESTS);
  }

  @Test
  void shouldBookGuestsWhoShareAnAddressAboveThePurchaseLimit() {
    succeeded(server.patch(shop.path(""), "{\"settings\":{\"purchaseLimit\":2}}"));

    Response imported = upload("name,mail,seat", "Guest #,office@example.org,A-#");

    assertThat(succeeded(imported).number("people")).isEqualTo(GUESTS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {"name,seat; Guest #,A-#", "name,count; Guest #,1"})
  void shouldResumeAtOnceAndBookNobodyTwice(String columns, String row) {
    stopStoringBuyersAtTheLastOrder();
    assertThat(upload(columns, row).code()).isEqualTo("OUTCOME_UNKNOWN");
    server = server.restarted(PaymentSettings.builtIn(server.time()));
    server.awaitPersonalData();

    succeeded(upload(columns, row));

    assertThat(Audience.attendees(shop.on(server), "name")).hasSize(GUESTS).doesNotHaveDuplicates();
    assertThat(server.shard().read(ShardView::orderCount)).isEqualTo(GUESTS);
  }
}
