package io.seatkeeper.server.restore.records;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.state.documents.DocumentStore;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What was announced about one event after a restore point, and is neither applied nor discarded.
 * The event's sale is stopped for as long as this document exists.
 *
 * @param pending the {@linkplain EventChange#apiName names} of the undecided changes
 * @param restored the event's details at the restore point
 * @param later its details at the end of the backup
 * @param cancellation null unless it was cancelled later
 * @param saleState the state in which the sale resumes; null if it was stopped already
 * @param capacities the standing areas whose capacity changed
 * @param sameTimeAs the other dates of its run that had its later start at the end of the backup
 * @param restoredSameTimeAs those that had its restored start at the restore point
 */
@Json
public record LaterEventChanges(
    List<String> pending,
    Show restored,
    Show later,
    @Nullable CalledOff cancellation,
    @Nullable String saleState,
    List<LaterCapacity> capacities,
    List<String> sameTimeAs,
    List<String> restoredSameTimeAs) {

  public static final DocumentKind<LaterEventChanges> KIND =
      new DocumentKind<>(
          "undecided/",
          LaterEventChanges.class,
          new LaterEventChanges(
              List.of(), Show.NONE, Show.NONE, null, null, List.of(), List.of(), List.of()),
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.SKIP,
          OnRestore.CUSTOM,
          Archiving.NEVER,
          QuotaClass.ESSENTIAL);

  public LaterEventChanges {
    // Earlier builds did not store these.
    capacities = List.copyOf(Objects.requireNonNullElse(capacities, List.of()));
    sameTimeAs = List.copyOf(Objects.requireNonNullElse(sameTimeAs, List.of()));
    restoredSameTimeAs = List.copyOf(Objects.requireNonNullElse(restoredSameTimeAs, List.of()));
  }

  @Json
  @ResponseSchema("A standing area whose capacity changed after the restore point.")
  public record LaterCapacity(
      @ApiDoc("The area's label.") String label,
      @ApiDoc("Its capacity at the restore point.") int restored,
      @ApiDoc("Its capacity at the end of the backup.") int later) {
    public static String describe(List<LaterCapacity> areas) {
      return areas.stream()
          .map(area -> "%s from %s to %s".formatted(area.label, area.restored, area.later))
          .collect(Collectors.joining(", "));
    }
  }

  /** The number of pending changes in all workspaces. */
  public static long countIn(ShardView catalogue) {
    return catalogue.workspaces().stream()
        .flatMap(workspace -> catalogue.documents(workspace.workspace(), KIND.prefix()).stream())
        .flatMap(document ->
            Stream.ofNullable(
                DocumentStore.read(
                    catalogue, document.workspace(), document.name(), LaterEventChanges.class)))
        .mapToLong(changes -> changes.pending.size())
        .sum();
  }

  /** The pending changes, in the order in which they are applied. */
  public List<EventChange> changes() {
    return Stream.of(EventChange.values())
        .filter(change -> pending.contains(change.apiName()))
        .toList();
  }

  /** Whether it is open when, where or whether the event takes place. */
  public boolean leavesEventInDoubt() {
    return leavesDetailsInDoubt() || mayEndEvent();
  }

  /** Whether it is open when or where the event takes place. */
  public boolean leavesDetailsInDoubt() {
    return changes().contains(EventChange.DATE) || changes().contains(EventChange.VENUE);
  }

  /** Whether a cancellation or deletion is pending. */
  public boolean mayEndEvent() {
    return changes().contains(EventChange.CANCELLATION) || changes().contains(EventChange.DELETION);
  }

  /** Whether a pending change would give an area more places than it has. */
  public boolean raises(VenueObject area) {
    return changes().contains(EventChange.CAPACITY)
        && capacities.stream()
            .anyMatch(entry -> entry.label.equals(area.label()) && entry.later > area.capacity());
  }

  public LaterEventChanges without(EventChange change) {
    List<String> left = pending.stream().filter(name -> !name.equals(change.apiName())).toList();
    return new LaterEventChanges(
        left, restored, later, cancellation, saleState, capacities, sameTimeAs, restoredSameTimeAs);
  }
}
