package io.seatkeeper.server.workspace.signingkeys;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.server.workspace.signingkeys.KeyRotationTest.rotate;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.keys.StoredSigningKey;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of orders when the owner ends their signing key. */
@Tag("integration")
class EndedKeysTest {
  private static final String PAYMENT = "{\"payment\":\"charge-1\"}";

  @TempDir private Path folder;

  @Test
  void shouldKeepTheEndedLinkOfAReissuedOrderClosedWithoutTheSealingKeys() throws IOException {
    TestServer node = TestServer.start(folder);
    TestShop gala = TestShop.open(node, "gala");
    Opened order = gala.buy("Stalls-A-1");
    rotate(node, true);
    awaitReissue(node, order);
    String ended = (String) gala.getAsShop(order).json("key");
    succeeded(gala.step(order, "cancellation", "{}"));
    Opened kept = gala.buy("Stalls-A-2");
    rotate(node, true);
    awaitReissue(node, kept);
    String valid = (String) gala.getAsShop(kept).json("key");
    node.close();
    Files.delete(folder.resolve(SealingKeys.FILE));

    try (TestServer again = node.joinedBy(TestServer.config(folder))) {
      assertThat(Credentials.opens(gala.on(again), kept.order(), valid)).isTrue();
      assertThat(Credentials.opens(gala.on(again), order.order(), ended)).isFalse();
    }
  }

  @Test
  void shouldKeepATicketValidThatWasPrintedBeforeItsOrderWasReissued() {
    try (TestServer node = TestServer.start(folder)) {
      TestShop gala = TestShop.open(node, "gala");
      Opened order = gala.buy("Stalls-A-1");
      rotate(node, true);
      String printed = Credentials.ticketOf(gala, order);

      awaitReissue(node, order);

      assertThat(Credentials.ticketOf(gala, order)).isEqualTo(printed);
      assertThat(Credentials.scans(node, printed)).isTrue();
    }
  }

  @Test
  void shouldEndAVersionThatAnOverlappingRotationSealedWithTheOldSealingKey() {
    try (TestServer node = TestServer.start(folder)) {
      TestShop gala = TestShop.open(node, "gala");
      String workspace = node.shard().read(ShardView::workspaces).getFirst().workspace();
      StoredSigningKey first =
          node.shard().read(view -> StoredSigningKey.listOf(view, workspace)).getFirst();
      rotate(node, true);
      StoredSigningKey late =
          new StoredSigningKey(
              "0000000f",
              first.secret(),
              first.ticketKey(),
              node.time().millis() + 1000,
              true,
              List.of());

      var _ = node.shard().submit(Request.unkeyed(late.storeCommand(workspace))).join();

      Until.holds("the node knows it", () -> states(node).size() == 3);
      assertThat(states(node)).containsExactly("ended", "current", "ended");
      assertThat(Credentials.issuedBy(gala, "Stalls-A-1").acceptedBy(gala))
          .isEqualTo(Credentials.ALL);
    }
  }

  private static List<String> states(TestServer node) {
    return new JsonObject(node.get("/v1/signing-keys").body())
        .getJsonArray("items").stream()
            .map(each -> ((JsonObject) each).getString("state"))
            .toList();
  }

  private static void awaitReissue(TestServer node, Opened order) {
    Until.holds("the order is reissued", () -> stored(node, order).link().generation() > 0);
  }

  private static OrderView stored(TestServer node, Opened order) {
    return Objects.requireNonNull(
        node.shard().read(view -> view.order(view.events().getFirst().event(), order.order())));
  }

  @Test
  void shouldWriteTheNewLinkOnANodeThatHasNotLearntOfTheEndYet() {
    try (TestServer node = TestServer.start(folder)) {
      TestShop gala = TestShop.open(node, "gala");
      Opened order = gala.buy("Stalls-A-1");
      rotate(node, true);
      awaitReissue(node, order);
      WorkspaceView workspace = node.shard().read(ShardView::workspaces).getFirst();
      List<StoredSigningKey> beforeTheEnd =
          node.shard().read(view -> StoredSigningKey.listOf(view, workspace.workspace())).stream()
              .map(version -> version.ending(List.of()))
              .toList();

      OrderKeys behind = new OrderKeys(SigningKeys.of(workspace, beforeTheEnd, SavedKeys.of(node)));

      assertThat(Credentials.opens(gala, order.order(), behind.orderKey(stored(node, order))))
          .isTrue();
    }
  }

  @Test
  void shouldNotWithdrawTheTicketsOfAnOrderThatIsPaidAfterTheEnd() {
    try (TestServer node = TestServer.start(folder)) {
      TestShop gala = TestShop.open(node, "gala");
      Opened open = gala.order("Stalls-A-1");
      // Events are visited in order, so this one's reissue shows that the first is done.
      TestShop later = TestShop.open(node, "later");
      Opened last = later.buy("Stalls-A-1");
      rotate(node, true);
      Until.holds(
          "the pass is over",
          () ->
              node.shard()
                      .read(view -> view.orders(view.events().getLast().event()))
                      .getFirst()
                      .link()
                      .generation()
                  > 0);

      succeeded(gala.step(open, "payments", PAYMENT));

      WorkspaceView workspace = node.shard().read(ShardView::workspaces).getFirst();
      OrderKeys keys = new OrderKeys(SavedKeys.signingKeys(node, workspace));
      assertThat(keys.hasEndedKey(stored(node, open))).as("awaits a reissue").isFalse();
      assertThat(Credentials.opens(later, last.order(), last.key())).isFalse();
    }
  }

  @Test
  void shouldEmailTheNewTicketsOnceTheMailServerIsEnteredAgain() {
    try (TestMailServer post = TestMailServer.open();
        TestServer node = post.connectedServerIn(folder)) {
      node.awaitPersonalData();
      TestShop gala = TestShop.open(node, "gala");
      Opened order = gala.order("Stalls-A-1");
      String buyer = gala.path("/orders/" + order.order() + "/buyer");
      succeeded(node.put(buyer, "{\"name\":\"Ada\",\"mail\":\"ada@example.org\"}"));
      succeeded(gala.step(order, "payments", PAYMENT));
      post.awaitEmail("ada@example.org", 1);
      Until.holds("the email is noted", () -> node.get(buyer).body().contains("\"sent\""));
      succeeded(node.delete("/v1/connections/mail"));

      rotate(node, true);
      awaitReissue(node, order);
      succeeded(node.put("/v1/connections/mail", post.account()));

      assertThat(post.awaitEmail("ada@example.org", 2).text("text/plain"))
          .contains((String) gala.getAsShop(order).json("key"));
    }
  }
}
