package io.seatkeeper.server.workspace.signingkeys;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rotating the signing key, on one node and on two. */
@Tag("integration")
class KeyRotationTest {
  @TempDir private Path folder;

  static void rotate(TestServer node, boolean endOld) {
    succeeded(node.post("/v1/signing-keys", JsonObject.of("endOld", endOld).encode()));
  }

  @Test
  void shouldKeepIssuedItemsValidAndSignWithTheNewKey() {
    try (TestServer node = TestServer.start(folder)) {
      TestShop gala = TestShop.open(node, "gala");
      Credentials before = Credentials.issuedBy(gala, "Stalls-A-1");
      Object oldKey = node.get("/v1/ticket-key").json("publicKey");

      rotate(node, false);

      Credentials after = Credentials.issuedBy(gala, "Stalls-A-2");
      assertThat(before.acceptedBy(gala)).isEqualTo(Credentials.ALL);
      assertThat(after.acceptedBy(gala)).isEqualTo(Credentials.ALL);
      assertThat(TicketCode.verify(after.ticket(), Credentials.publicKey((String) oldKey)))
          .isNull();
      assertThat(Credentials.ticketOf(gala, before.order())).isEqualTo(before.ticket());
      assertThat(gala.getAsShop(before.order()).json("key")).isEqualTo(before.order().key());
      assertThat(node.get("/v1/ticket-key").list("keys").getLast())
          .isEqualTo(Map.of("publicKey", oldKey, "retired", true));
    }
  }

  @Test
  void shouldRejectEverythingOfTheOldKeysOnceTheyAreEnded() {
    try (TestServer node = TestServer.start(folder)) {
      TestShop gala = TestShop.open(node, "gala");
      Credentials first = Credentials.issuedBy(gala, "Stalls-A-1");
      rotate(node, false);
      Credentials second = Credentials.issuedBy(gala, "Stalls-A-2");

      rotate(node, true);

      assertThat(first.acceptedBy(gala)).isEmpty();
      assertThat(second.acceptedBy(gala)).isEmpty();
      assertThat(Credentials.scans(node, Credentials.ticketOf(gala, first.order()))).isTrue();
    }
  }

  @Test
  void shouldEmailEachBuyerOneNewLinkOnceTheOldKeysAreEnded() {
    try (TestMailServer post = TestMailServer.open();
        TestServer node = post.serverIn(folder)) {
      node.awaitPersonalData();
      TestShop gala = TestShop.open(node, "gala");
      TestShop.Opened order = gala.order("Stalls-A-1");
      String path = gala.path("/orders/" + order.order());
      succeeded(node.put(path + "/buyer", "{\"name\":\"Ada\",\"mail\":\"ada@example.org\"}"));
      succeeded(gala.step(order, "payments", "{\"payment\":\"charge-1\"}"));
      post.awaitEmail("ada@example.org", 1);

      rotate(node, true);

      String email = post.awaitEmail("ada@example.org", 2).text("text/plain");
      String key = (String) gala.getAsShop(order).json("key");
      assertThat(email).contains(key).doesNotContain(order.key());
      assertThat(Credentials.opens(gala, order.order(), key)).isTrue();
      WorkspaceView workspace = node.shard().read(ShardView::workspaces).getFirst();
      OrderView reissued =
          node.shard().read(view -> view.orders(view.events().getFirst().event())).getFirst();
      assertThat(new OrderKeys(SavedKeys.signingKeys(node, workspace)).hasEndedKey(reissued))
          .isFalse();
    }
  }

  @Test
  void shouldOpenOneOrderIfItsRequestIsRepeatedAfterARotation() {
    try (TestServer node = TestServer.start(folder)) {
      TestShop gala = TestShop.open(node, "gala");
      String body = JsonObject.of("holdToken", gala.holdToken("Stalls-A-1")).encode();
      Map<String, String> once = TestServer.freshKey();
      TestServer.Response first =
          succeeded(node.send("POST", gala.path("/orders"), node.publicKey(), body, once));

      rotate(node, false);

      TestServer.Response again =
          succeeded(node.send("POST", gala.path("/orders"), node.publicKey(), body, once));
      assertThat(again.json("order")).isEqualTo(first.json("order"));
      assertThat(again.json("key")).isEqualTo(first.json("key"));
    }
  }

  @Test
  void shouldKeepSellingIfTheSealingKeysAreDeleted() throws IOException {
    TestServer node = TestServer.start(folder);
    TestShop gala = TestShop.open(node, "gala");
    Credentials before = Credentials.issuedBy(gala, "Stalls-A-1");
    node.close();
    Files.delete(folder.resolve(SealingKeys.FILE));

    try (TestServer again = node.joinedBy(TestServer.config(folder))) {
      assertThat(before.acceptedBy(gala.on(again))).containsExactly("order link", "ticket");
      assertThat(Credentials.issuedBy(gala.on(again), "Stalls-A-2").acceptedBy(gala.on(again)))
          .isEqualTo(Credentials.ALL);
    }
  }

  @Test
  void shouldStartAndKeepTheLineIfASealingKeyIsMistyped() throws IOException {
    TestServer node = TestServer.start(folder);
    TestShop gala = TestShop.open(node, "gala");
    Credentials before = Credentials.issuedBy(gala, "Stalls-A-1");
    node.close();
    Path file = folder.resolve(SealingKeys.FILE);
    String right = Files.readString(file);
    String mistyped = SavedKeys.of(node).ids().getFirst() + " " + "A".repeat(43) + "=\n";
    Files.writeString(file, mistyped);

    try (TestServer again = node.joinedBy(TestServer.config(folder))) {
      assertThat(Files.readString(file)).startsWith(mistyped);
      Files.writeString(file, right, StandardOpenOption.APPEND);

      Until.holds(
          "the corrected key is used",
          () -> before.acceptedBy(gala.on(again)).contains("scanner token"));
    }
  }

  @Test
  void shouldAskToEndTheOldKeysOnceFiftyAreValid() {
    try (TestServer node = TestServer.start(folder)) {
      for (int version = 2; version <= 50; version++) {
        rotate(node, false);
      }

      assertThat(node.post("/v1/signing-keys", "{}").body()).contains("At most 50 versions");
      rotate(node, true);
      rotate(node, false);
    }
  }

  @Test
  void shouldGiveEveryNodeTheSealingKeysBeforeItNeedsThem() throws IOException {
    String seed = "127.0.0.1:" + FreePort.any();
    NodeConfig one = member("n1", seed, seed);
    NodeConfig other = member("n2", "127.0.0.1:" + FreePort.any(), seed);
    try (ClusterSetup setup = new ClusterSetup(one)) {
      setup.init(1);
    }
    try (TestServer first =
        TestServer.start(TestServer.config(one.dataDirectory()).withNode(one))) {
      TestShop gala = TestShop.open(first, "gala");
      Credentials early = Credentials.issuedBy(gala, "Stalls-A-1");
      try (ClusterSetup setup = new ClusterSetup(other)) {
        setup.join();
      }
      try (TestServer second =
          first.joinedBy(TestServer.config(other.dataDirectory()).withNode(other))) {
        assertThat(early.acceptedBy(gala.on(second))).isEqualTo(Credentials.ALL);

        rotate(second, true);

        assertThat(Credentials.issuedBy(gala.on(second), "Stalls-A-2").acceptedBy(gala))
            .isEqualTo(Credentials.ALL);
        assertThat(SavedKeys.of(first).ids())
            .hasSize(2)
            .hasSameElementsAs(SavedKeys.of(second).ids());
      }
    }
  }

  private NodeConfig member(String name, String address, String seed) {
    return TestServer.stableMember(
        folder.resolve(name), ClusterConfig.of(name, address, List.of(seed)));
  }
}
