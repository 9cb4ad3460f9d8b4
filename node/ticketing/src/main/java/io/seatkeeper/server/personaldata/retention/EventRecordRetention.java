package io.seatkeeper.server.personaldata.retention;

import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.KeptMetadata;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.sales.codes.PromoCodeHolderStore;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.tickets.resale.WaitingContacts;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Applies their event's retention period to the records that do not follow an order's buyer. */
public record EventRecordRetention(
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

  /** Those that nothing else extends, once their event is over or archived. */
  private static final List<PersonalDataKind<?>> EXTENDED =
      List.of(TicketRecipientStore.KIND, PromoCodeHolderStore.KIND);

  /**
   * An event's period.
   *
   * @param dated false if the end is only an upper bound
   */
  private record Period(long end, boolean dated, long changedWallMillis) {
    static final Period UNKNOWN = new Period(Long.MAX_VALUE, false, 0);
  }

  /** The changes that apply the workspace's period. */
  Stream<PersonalDataChange> followRule(String workspace) {
    return follow(workspace, KINDS);
  }

  /** The changes after events were rescheduled. Other tasks move the other kinds. */
  Stream<PersonalDataChange> followDates(String workspace) {
    return follow(workspace, List.of(PromoCodeHolderStore.KIND));
  }

  private Stream<PersonalDataChange> follow(String workspace, List<PersonalDataKind<?>> kinds) {
    Map<String, Period> periods = new HashMap<>();
    return kinds.stream()
        .flatMap(kind -> personalData.scan(workspace, kind, "").stream())
        .filter(record -> !personalData.fences().isFenced(record))
        .flatMap(record -> {
          String event = PersonalDataStore.subjectOf(record).event();
          Period period =
              event == null
                  ? Period.UNKNOWN
                  : periods.computeIfAbsent(event, _ -> periodOf(workspace, event));
          long storedEnd = record.endsWallMillis();
          long end = retention.withGrace(period.end, storedEnd, period.changedWallMillis);
          boolean mayExtend =
              period.dated && EXTENDED.stream().anyMatch(kind -> kind.matches(record));
          return end < storedEnd || (end > storedEnd && mayExtend)
              ? Stream.of(record.retainUntil(end))
              : Stream.empty();
        });
  }

  /**
   * The latest end for an event's records; {@link Long#MAX_VALUE} if it has no date. A purged event
   * has lost its date, but is over by now.
   */
  long latestEnd(String workspace, String event) {
    return periodOf(workspace, event).end;
  }

  private Period periodOf(String workspace, String event) {
    try {
      Instant end = retention.retentionEnd(workspace, event);
      if (end != null) {
        return new Period(
            end.toEpochMilli(), true, retention.changedWallMillis(workspace, List.of(event)));
      }
      WorkspaceScope scope = WorkspaceScope.of(workspace);
      boolean purged =
          events.findOrNull(scope, event) == null
              && events.findDeleted(scope, event).isEmpty()
              && !archive.findDeleted(scope, event).isEmpty();
      return purged
          ? new Period(retention.periodEndWallMillis(workspace, time.millis()), false, 0)
          : Period.UNKNOWN;
    } catch (ArchiveDamagedException _) {
      // The stored ends apply until the event's date can be read again.
      return Period.UNKNOWN;
    }
  }
}
