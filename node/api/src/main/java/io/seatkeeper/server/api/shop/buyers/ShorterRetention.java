package io.seatkeeper.server.api.shop.buyers;

import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventArchive;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.resale.WaitingContacts;
import io.seatkeeper.server.lifecycle.PersonalDataKind;
import io.seatkeeper.server.ticketing.personaldata.KeptMetadata;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PromoCodeHolderStore;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Applies a shorter retention period to the records that do not follow an order's buyer. */
record ShorterRetention(
    PersonalDataStore personalData,
    BuyerRetentionPolicy retention,
    EventDirectory events,
    EventArchive archive,
    TimeSource time) {

  private static final List<PersonalDataKind<?>> KINDS =
      List.of(
          TicketRecipientStore.KIND,
          WaitingContacts.KIND,
          KeptMetadata.KIND,
          PromoCodeHolderStore.KIND);

  /** The changes for a workspace's records that would outlast their event's period. */
  Stream<PersonalDataChange> followRule(String workspace) {
    Map<String, Long> ends = new HashMap<>();
    return KINDS.stream()
        .flatMap(kind -> personalData.scan(workspace, kind, "").stream())
        .filter(record -> !personalData.fences().isFenced(record))
        .flatMap(
            record -> {
              String event = PersonalDataStore.subjectOf(record).event();
              long latest =
                  event == null
                      ? Long.MAX_VALUE
                      : ends.computeIfAbsent(event, _ -> latestEnd(workspace, event));
              long end = retention.withGrace(latest, record.endsWallMillis());
              return end < record.endsWallMillis()
                  ? Stream.of(record.retainUntil(end))
                  : Stream.empty();
            });
  }

  /**
   * The latest end for an event's records; {@link Long#MAX_VALUE} if it has no date. A purged event
   * has lost its date, but is over by now.
   */
  long latestEnd(String workspace, String event) {
    try {
      Instant end = retention.retentionEnd(workspace, event);
      if (end != null) {
        return end.toEpochMilli();
      }
      WorkspaceScope scope = WorkspaceScope.of(workspace);
      boolean purged =
          events.findOrNull(scope, event) == null
              && events.findDeleted(scope, event).isEmpty()
              && !archive.findDeleted(scope, event).isEmpty();
      return purged ? retention.periodEndWallMillis(workspace, time.millis()) : Long.MAX_VALUE;
    } catch (ArchiveDamagedException _) {
      // The stored ends apply until the event's date can be read again.
      return Long.MAX_VALUE;
    }
  }
}
