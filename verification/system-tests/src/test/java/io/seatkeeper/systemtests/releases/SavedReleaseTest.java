package io.seatkeeper.systemtests.releases;

import static io.seatkeeper.systemtests.releases.SavedInstallation.CONTINUOUS_BACKUP;
import static io.seatkeeper.systemtests.releases.SavedInstallation.DATA;
import static io.seatkeeper.systemtests.releases.SavedInstallation.FULL_BACKUP;
import static io.seatkeeper.systemtests.releases.SavedInstallation.QUARANTINED_DATA;
import static io.seatkeeper.systemtests.releases.SavedInstallation.RESTORED_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.releases.ExpectedDifferences.History;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a release has stored opens, whole, in the current build. {@code
 * verification/releases/README.md} says what to do when this fails.
 */
@Tag("integration")
@Execution(ExecutionMode.CONCURRENT)
@Timeout(300)
class SavedReleaseTest {
  @TempDir private Path folder;

  record Saved(String release, int version, Layout layout) {}

  static Stream<Saved> installations() {
    return Release.ALL.stream()
        .flatMap(release ->
            Layout.savedAt(release.version()).stream()
                .map(layout -> new Saved(release.commit(), release.version(), layout)));
  }

  static Stream<Saved> withFullBackup() {
    return installations().filter(saved -> saved.layout.hasFullBackup(saved.version));
  }

  static Stream<Saved> withContinuousBackup() {
    return installations().filter(saved -> saved.version >= Since.CONTINUOUS_BACKUP);
  }

  static Stream<Saved> withOwnRestore() {
    return installations().filter(saved -> saved.layout.hasOwnRestore(saved.version));
  }

  @ParameterizedTest
  @MethodSource("installations")
  void shouldOpenTheDataDirectoryOfAKilledNode(Saved saved) throws Exception {
    try (OpenedInstallation installation = unpack(saved, DATA)) {
      installation.open();
      assertShowsWhatTheReleaseShowed(installation, History.OPENED);
      assertUpgradesAndSellsOn(installation, History.OPENED);
    }
  }

  @ParameterizedTest
  @MethodSource("withOwnRestore")
  void shouldOpenADataDirectoryThatTheReleaseRestored(Saved saved) throws Exception {
    try (OpenedInstallation installation = unpack(saved, RESTORED_DATA)) {
      installation.open();
      assertUpgradesAndSellsOn(installation, History.OPENED);
    }
  }

  @ParameterizedTest
  @MethodSource("withFullBackup")
  void shouldRestoreAFullBackup(Saved saved) throws Exception {
    try (OpenedInstallation installation = unpack(saved, FULL_BACKUP)) {
      installation.restore(null);
      assertFinishesTheRestore(installation, History.RESTORED);
    }
  }

  @ParameterizedTest
  @MethodSource("withContinuousBackup")
  void shouldRestoreAContinuousBackupToItsEnd(Saved saved) throws Exception {
    try (OpenedInstallation installation = unpack(saved, CONTINUOUS_BACKUP)) {
      installation.restore(null);
      assertFinishesTheRestore(installation, History.RESTORED);
    }
  }

  @ParameterizedTest
  @MethodSource("withContinuousBackup")
  void shouldRestoreAnEarlierPointAndApplyItsLaterSales(Saved saved) throws Exception {
    try (OpenedInstallation installation = unpack(saved, CONTINUOUS_BACKUP)) {
      installation.restore(installation.manifest.restorePoint());
      assertFinishesTheRestore(installation, History.RECONCILED);
    }
  }

  @ParameterizedTest
  @MethodSource("withOwnRestore")
  void shouldFinishARestoreThatTheReleaseBegan(Saved saved) throws Exception {
    try (OpenedInstallation installation = unpack(saved, QUARANTINED_DATA)) {
      installation.open();
      assertFinishesTheRestore(installation, History.RECONCILED);
    }
  }

  private OpenedInstallation unpack(Saved saved, String part) throws IOException {
    OpenedInstallation installation =
        new OpenedInstallation(
            SavedInstallation.unpack(saved.release, saved.layout, folder), saved.layout, part);
    assertThat(installation.manifest.version()).isEqualTo(saved.version);
    return installation;
  }

  private static void assertFinishesTheRestore(OpenedInstallation installation, History history)
      throws Exception {
    installation.finishRestore();
    assertUpgradesAndSellsOn(installation, history);
  }

  private static void assertUpgradesAndSellsOn(OpenedInstallation installation, History history)
      throws Exception {
    installation.switchFeatureVersion();
    installation.awaitConversion();
    // The old data now comes back from what the current build has stored.
    installation.restart();
    assertShowsWhatTheReleaseShowed(installation, history);

    assertThat(installation.shop().api().get("/v1/signing-keys").getJsonArray("toReplace").encode())
        .contains("signing-key", "api-key");
    List<Order> orders = new ContinuedSales(installation).sell();

    if (installation.manifest.version() >= Since.TICKETS) {
      IssuedDocuments issued = new IssuedDocuments(installation.reads);
      issued.assertTicketsVerify(installation.shop(), orders);
      issued.assertReceiptsStand(installation.shop().api(), orders);
    }
    assertThat(installation.smtp.emails())
        .as("emails to buyers whose orders have not changed")
        .map(email -> email.header("To"))
        .noneMatch(
            to -> Stream.of("Coded", "Erased", "Club").map(Shop::mailOf).anyMatch(to::contains));
  }

  private static void assertShowsWhatTheReleaseShowed(
      OpenedInstallation installation, History history) {
    if (installation.manifest.version() >= Since.TICKETS) {
      installation.awaitRefundOfLostDispute();
    }
    Api api = installation.shop().api();
    List<Difference> differences =
        installation.reads.stream()
            .flatMap(read -> Difference.between(read, read.repeat(api)).stream())
            .toList();
    ExpectedDifferences expected = new ExpectedDifferences(installation, history);
    assertThat(differences)
        .as("reads that differ from the release's")
        .filteredOn(difference -> !expected.contain(difference))
        .isEmpty();
  }
}
