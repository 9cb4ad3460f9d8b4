package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.systemtests.TwoCells.buy;
import static io.seatkeeper.systemtests.TwoCells.column;
import static io.seatkeeper.systemtests.TwoCells.createIn;
import static io.seatkeeper.systemtests.TwoCells.open;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.server.keys.StoredSigningKey;
import io.seatkeeper.server.personaldata.store.Erasure;
import io.seatkeeper.server.personaldata.store.KeptInvoice;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import io.seatkeeper.server.restore.offline.OtherBackups;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cell that is lost, and restored from its backup or given up. */
@Timeout(120)
@Tag("integration")
class RestoredCellTest {
  @TempDir private Path folder;
  @AutoClose private TwoCells cells;

  @BeforeEach
  void start() throws IOException {
    cells = new TwoCells(folder, 1, null);
  }

  @Test
  void shouldAttachARestoredCellOnlyInPlaceOfTheOriginal() throws Exception {
    TestShop shop = open(cells.eu, "west", "america");
    Opened order = shop.buy("Stalls-A-1");
    Object cursor = cells.eu.get("/v1/changes?after=now").json("cursor");
    try (TestServer original = cells.us) {
      cells.us = cells.restore(cells.backUp(original, "backup"), "us2", "america", "us");
      assertThat(cells.us.get("/v1/events/early").code()).isEqualTo("CELL_UNAVAILABLE");
      succeeded(
          cells.us.post(
              "/v1/hold-tokens/" + shop.on(cells.us).holdToken("Stalls-A-2") + "/extensions",
              "{}"));
      assertThatThrownBy(() -> TwoCells.attach(cells.us)).hasMessageContaining("still running");
    }

    TwoCells.attach(cells.us);
    cells.awaitConnected();

    assertThat(shop.state(order)).isEqualTo("captured");
    assertThat(cells.eu.get("/v1/changes?after=" + cursor).code()).isEqualTo("CURSOR_FOREIGN");
  }

  @Test
  void shouldAttachACellThatLacksEventsOnlyIfTheLossIsAccepted() throws Exception {
    open(cells.eu, "kept", "america");
    Path backup = cells.backUp(cells.us, "backup");
    open(cells.eu, "west", "america");
    cells.eu.moveToCell("early", "us");
    cells.us.close();
    cells.us = cells.restore(backup, "us2", "america", "us");

    assertThatThrownBy(() -> TwoCells.attach(cells.us))
        .hasMessageContainingAll("The events of early, west came", "--accept-loss");

    cells.us.admin(setup -> {
      setup.attachCell(true);
      return true;
    });
    cells.awaitConnected();
    assertThat(column(cells.eu.get("/v1/events"), "key")).containsExactly("kept");
  }

  @Test
  void shouldTakeBackLaterHomesAndChartsIntoARestoredPrimaryCell() throws Exception {
    cells.eu.backUpTo(folder.resolve("backup"));
    succeeded(cells.eu.post("/v1/charts/later", TestVenue.DRAWING));
    open(cells.eu, "west", "america");
    cells.eu.close();
    cells.eu = cells.restore(folder.resolve("backup"), "eu2", "europe", "");
    assertThat(createIn(cells.eu, "west", "europe").body()).contains("--attach");

    TwoCells.attach(cells.eu);
    cells.awaitConnected();

    assertThat(createIn(cells.eu, "west", "europe").code()).isEqualTo("EVENT_EXISTS");
    assertThat(column(cells.us.get("/v1/charts"), "chart")).contains("later");
  }

  @Test
  void shouldKeepEverySigningKeyThatEitherSideMadeWhileARestoredCellWasDetached() throws Exception {
    cells.eu.backUpTo(folder.resolve("backup"));
    succeeded(cells.eu.post("/v1/signing-keys", "{}"));
    TestShop west = open(cells.eu, "west", "america");
    Opened order = west.buy("Stalls-A-1");
    cells.eu.close();
    cells.eu = cells.restore(folder.resolve("backup"), "eu2", "europe", "");

    TwoCells.attach(cells.eu);
    cells.awaitConnected();

    // The first version, the rotation's and the restore's, with the sealing keys of both sides.
    for (TestServer node : List.of(cells.eu, cells.us)) {
      Until.holds(
          "it can use all versions",
          () ->
              SavedKeys.signingKeys(node, node.shard().read(ShardView::workspaces).getFirst())
                      .accepted()
                      .count()
                  == 3);
    }
    assertThat(west.on(cells.eu).state(order)).isEqualTo("captured");
  }

  @Test
  void shouldEndOldKeysAgainInAPrimaryCellThatWasRestoredToTheMiddleOfTheirEnd() {
    succeeded(cells.eu.post("/v1/signing-keys", "{\"endOld\":true}"));
    WorkspaceView workspace = cells.eu.shard().read(ShardView::workspaces).getFirst();
    Supplier<StoredSigningKey> newest =
        () ->
            cells
                .eu
                .shard()
                .read(view -> StoredSigningKey.listOf(view, workspace.workspace()))
                .getLast();
    StoredSigningKey complete = newest.get();

    var _ =
        cells
            .eu
            .shard()
            .submit(Request.unkeyed(complete.ending(List.of()).storeCommand(workspace.workspace())))
            .join();

    Until.holds("the other cell has returned the end", () -> newest.get().equals(complete));
  }

  @Test
  void shouldNotAttachAPrimaryCellFromBeforeGoingLive() throws Exception {
    Path backup = cells.backUp(cells.eu, "backup");
    succeeded(cells.eu.post("/v1/real-workspace", "{\"endTrial\":true}"));
    cells.eu.close();
    cells.eu = cells.restore(backup, "eu2", "europe", "");

    assertThatThrownBy(() -> TwoCells.attach(cells.eu)).hasMessageContaining("has gone live");
  }

  @Test
  void shouldServeWorkspaceRoutesAgainAfterALostCellIsAbandoned() {
    open(cells.eu, "west", "america");
    cells.us.close();

    cells.eu.admin(setup -> {
      setup.removeCell("us", true);
      return true;
    });

    assertThat(column(cells.eu.get("/v1/events"), "key")).containsExactly("early");
    succeeded(cells.eu.get("/v1/receipts.csv"));
  }

  @Test
  void shouldDropAGroupThatLeftAfterTheBackup() throws Exception {
    TestShop shop = open(cells.eu, "west", "america");
    Path backup = cells.backUp(cells.us, "backup");
    cells.eu.moveToCell("west", "default");
    Opened order = shop.buy("Stalls-A-1");
    cells.us.close();
    cells.us = cells.restore(backup, "us2", "america", "us");

    Until.holds(
        "it stops selling before it is attached",
        () -> cells.us.router().shardWithEvent("west") == null);
    TwoCells.attach(cells.us);
    cells.awaitConnected();

    assertThat(shop.on(cells.us).orderOf("Stalls-A-1")).isEqualTo(order.order());
    assertThat(column(cells.us.get("/v1/events"), "key")).containsExactly("early", "west");
  }

  @Test
  void shouldRepeatAnErasureThatOnlyAnotherCellKnows() throws Exception {
    TestShop shop = open(cells.eu, "west", "america");
    String ada = shop.path("/orders/" + buy(shop, "Stalls-A-1", "ada@example.org").order());
    buy(shop, "Stalls-A-2", "bob@example.org");
    succeeded(cells.eu.put(ada + "/receipt/recipient", "{\"name\":\"Example Ltd\"}"));
    Path backup = cells.backUp(cells.us, "backup");
    succeeded(cells.eu.post("/v1/people/removal", "{\"mail\":\"ada@example.org\"}"));
    awaitTrace(cells.eu);
    cells.us.close();

    cells.us = cells.restore(backup, "us2", "america", "us");

    Until.holds(
        "she is erased before the cell is attached",
        () -> "".equals(cells.us.get(ada + "/buyer").json().get("mail")));
    TwoCells.attach(cells.us);
    cells.awaitConnected();
    assertThat(column(cells.eu.post("/v1/people/search", "{\"text\":\"example.org\"}"), "mail"))
        .containsExactly("bob@example.org");
    assertThat(cells.eu.get(ada + "/receipt").body()).contains("Example Ltd");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepAnInvoicesRecipientBesideAnotherCellsBackup(boolean hasOwnLaterBackup)
      throws Exception {
    TestShop shop = open(cells.eu, "west", "america");
    String ada = shop.path("/orders/" + buy(shop, "Stalls-A-1", "ada@example.org").order());
    succeeded(cells.eu.put(ada + "/receipt/recipient", "{\"name\":\"Example Ltd\"}"));
    Path backup = cells.backUp(cells.us, "all/us-1");
    succeeded(cells.eu.post("/v1/people/removal", "{\"mail\":\"ada@example.org\"}"));
    awaitTrace(cells.eu);
    cells.backUp(cells.eu, "all/eu-2");
    if (hasOwnLaterBackup) {
      cells.backUp(cells.us, "all/us-2");
    }
    cells.us.close();
    LaterErasures erasures =
        new OtherBackups(backup, null).readErasures(null, new FullBackup(backup).condition());

    cells.us = cells.restore(backup, "us2", "america", "us", erasures);

    cells.us.awaitPersonalData();
    assertThat(cells.us.get(ada + "/buyer").body()).doesNotContain("ada@example.org");
    Until.holds(
        "the invoice has taken the recipient's place",
        () ->
            cells.us.personalData().read(PersonalDataView::all).stream()
                .anyMatch(KeptInvoice.KIND::matches));
    assertThat(cells.us.get(ada + "/receipt").body()).contains("Example Ltd");
    assertThat(cells.us.personalData().read(PersonalDataView::all))
        .filteredOn(Erasure.KIND::matches)
        .noneMatch(trace -> Erasure.KIND.parse(trace).copy());
  }

  @Test
  void shouldKeepABuyerWhoWasStoredAgainBeforeAMove() {
    TestShop shop = open(cells.eu, "west", "america");
    String buyer =
        shop.path("/orders/" + buy(shop, "Stalls-A-1", "ada@example.org").order() + "/buyer");
    succeeded(cells.eu.delete(buyer));
    succeeded(cells.eu.put(buyer, "{\"name\":\"Bob\"}"));

    cells.eu.moveToCell("west", "default");

    awaitTrace(cells.us);
    cells.eu.advance(Duration.ofSeconds(6));
    assertThat(cells.eu.get(buyer).json("name")).isEqualTo("Bob");
  }

  private static void awaitTrace(TestServer node) {
    node.advanceUntil(
        "the cell knows of the erasure",
        Duration.ofSeconds(1),
        () ->
            node.personalData().read(PersonalDataView::all).stream()
                .anyMatch(Erasure.KIND::matches));
  }

  @Test
  void shouldNotUndoAMoveByRestoringEitherCellToAnEarlierTime() throws Exception {
    for (TestServer node : List.of(cells.eu, cells.us)) {
      node.server()
          .startBackup(
              new BackupSettings(
                  Files.createDirectories(backupOf(node)), 1000, Duration.ofDays(1).toMillis()),
              "n1");
    }
    new TestShop(cells.eu, "early", 600_000).buy("Stalls-A-1");
    cells.eu.advance(Duration.ofSeconds(5));
    cells.us.advance(Duration.ofSeconds(5));
    long before = Math.max(cells.eu.restorePoint(), cells.us.restorePoint());
    cells.eu.advance(Duration.ofSeconds(5));
    cells.eu.moveToCell("early", "us");
    cells.eu.advance(Duration.ofSeconds(5));

    ClusterRestore.Report source = restoreTo(before, cells.eu);

    assertThat(source.complete()).isTrue();
    assertThat(source.events()).isZero();
    assertThat(source.notices()).anyMatch(notice -> notice.contains("early have since moved"));
    assertThatThrownBy(() -> restoreTo(before, cells.us))
        .hasMessageContaining("early moved into this cell after the restore point");
  }

  private Path backupOf(TestServer node) {
    return folder.resolve("backup-" + node.router().cells().self());
  }

  private ClusterRestore.Report restoreTo(long wallMillis, TestServer node) throws Exception {
    node.closeWithBackup();
    return ClusterRestore.restore(
        RestorePoint.find(backupOf(node), wallMillis),
        SavedKeys.of(node),
        folder.resolve("from-" + backupOf(node).getFileName()),
        node.time());
  }
}
