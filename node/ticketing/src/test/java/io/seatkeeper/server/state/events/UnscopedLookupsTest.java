package io.seatkeeper.server.state.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A lookup in every workspace needs a reason. */
class UnscopedLookupsTest {
  /** They serve public pages and the waiting room, whose visitors have no key. */
  private static final List<String> PUBLIC =
      List.of(
          "Api",
          "DraftGuard",
          "DraftPosters",
          "EventListingCache",
          "QueueStatusCache",
          "QueueSigningKeys",
          "ShopRedirectPasses",
          "WaitingRoomFeature");

  /** Payment providers and order links name an order without its workspace. */
  private static final List<String> NAMED_FROM_OUTSIDE =
      List.of("DisputeStore", "OrderAccess", "PaymentOrderAdapter", "UnmatchedPaymentRecorder");

  /** Event keys and receipt numbers are unique over all workspaces. */
  private static final List<String> UNIQUE_NAMES =
      List.of("EventHomes", "EventShardAssigner", "ReceiptNumbers");

  @Test
  void shouldSearchAllWorkspacesOnlyInApprovedClasses() throws IOException {
    assertThat(classesWith("\\bWorkspaceScope\\.[aA]ny\\b"))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(PUBLIC, NAMED_FROM_OUTSIDE, UNIQUE_NAMES).flatMap(List::stream).toList());
  }

  /** The live map is public, and an event is restored or recreated only while its key is free. */
  @Test
  void shouldReadAShardsEventsByKeyOnlyThroughAScope() throws IOException {
    assertThat(classesWith("\\beventByKey\\b"))
        .containsExactlyInAnyOrder(
            "WorkspaceScope",
            "EventDirectory",
            "EncodedSeatMapCache",
            "ShardFeed",
            "DeletionEndpoints",
            "LaterEvents");
  }

  private static List<String> classesWith(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    List<String> classNames = new ArrayList<>();
    try (Stream<Path> files = Repository.mainSources("node").stream()) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (pattern.matcher(Files.readString(file)).find()) {
          classNames.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }
    return classNames;
  }
}
