package io.seatkeeper.server.personaldata.store;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Protects the personal records of groups that move between cells. A fence is a record in the same
 * log, and every write to a group is conditional on its absence.
 */
public final class GroupFences {
  public static final PersonalDataKind<Fence> KIND =
      new PersonalDataKind<>("fence", Fence.class, RecordGroup.NONE, Location.CELL, OnGoLive.SKIP);

  /** A group may have events in several workspaces. */
  private static final String NO_WORKSPACE = "";

  private final PersonalDataStore store;
  private final DataKinds kinds;
  private final BooleanSupplier hasCells;

  /** Stored by name. */
  public enum State {
    /** The records can be read. */
    FROZEN,
    /** They are incomplete, and hidden. */
    INCOMING,
    /** They are outdated, and hidden until they are erased. */
    GONE
  }

  /**
   * The fence of one move.
   *
   * @param batch the number of the last batch that was imported
   */
  @Json
  public record Fence(State state, long epoch, int batch) {}

  GroupFences(PersonalDataStore store, DataKinds kinds, BooleanSupplier hasCells) {
    this.store = store;
    this.kinds = kinds;
    this.hasCells = hasCells;
  }

  private @Nullable PersonalDataRecord recordOf(String group) {
    return store.read(view -> view.record(NO_WORKSPACE, KIND.name(), group));
  }

  public boolean isFenced(String group) {
    return hasCells.getAsBoolean() && recordOf(group) != null;
  }

  public boolean isFenced(PersonalDataRecord record) {
    String group = hasCells.getAsBoolean() ? groupOf(record) : null;
    return group != null && isFenced(group);
  }

  /** The fences by group. */
  public Map<String, Fence> all() {
    return store
        .<List<PersonalDataRecord>>read(view -> view.records(NO_WORKSPACE, KIND.name(), ""))
        .stream()
        .collect(Collectors.toMap(PersonalDataRecord::key, KIND::parse));
  }

  /** An erasure is incomplete while records are on their way here. */
  public void requireNoneIncoming() {
    all()
        .forEach((group, fence) -> {
          if (fence.state == State.INCOMING) {
            throw CellMoves.moving(group);
          }
        });
  }

  @Nullable String groupOf(PersonalDataRecord record) {
    return kinds.groupOf(record.kind(), record.key(), record.bytes());
  }

  boolean isVisible(PersonalDataRecord record) {
    String group = hasCells.getAsBoolean() ? groupOf(record) : null;
    PersonalDataRecord fence = group == null ? null : recordOf(group);
    return fence == null || KIND.parse(fence).state == State.FROZEN;
  }

  void requireVisible(@Nullable PersonalDataRecord record) {
    if (record != null && !isVisible(record)) {
      throw CellMoves.moving(String.valueOf(groupOf(record)));
    }
  }

  /** Applies changes, unless one of their groups has a fence by then. */
  long applyGuarded(List<PersonalDataChange> changes) throws InterruptedException {
    List<String> groups =
        hasCells.getAsBoolean()
            ? changes.stream()
                .flatMap(change -> Stream.ofNullable(groupChangedBy(change)))
                .distinct()
                .toList()
            : List.of();
    for (String group : groups) {
      // A rejected change is in the log too.
      if (isFenced(group)) {
        throw CellMoves.moving(group);
      }
    }
    return store.submit(
        groups.isEmpty()
            ? changes
            : Stream.concat(
                    groups.stream().map(group -> KIND.erase(NO_WORKSPACE, group, 0)),
                    changes.stream())
                .toList());
  }

  private @Nullable String groupChangedBy(PersonalDataChange change) {
    if (change.bytes().length() > 0) {
      return kinds.groupOf(change.kind(), change.key(), change.bytes());
    }
    PersonalDataRecord erasedRecord =
        store.read(view -> view.record(change.workspace(), change.kind(), change.key()));
    return erasedRecord == null ? null : groupOf(erasedRecord);
  }

  /**
   * Replaces a fence, atomically with changes of its group.
   *
   * @param next null to lift it
   * @return false if the current fence is not as expected
   */
  public boolean replace(
      String group,
      Predicate<Optional<Fence>> expected,
      @Nullable Fence next,
      List<PersonalDataChange> changes)
      throws InterruptedException {
    store.catchUp(NO_WORKSPACE);
    PersonalDataRecord record = recordOf(group);
    if (!expected.test(Optional.ofNullable(record).map(KIND::parse))) {
      return false;
    }
    long revision = record == null ? 0 : record.revision();
    PersonalDataChange fence =
        next == null
            ? KIND.erase(NO_WORKSPACE, group, revision)
            : KIND.put(NO_WORKSPACE, group, revision, Long.MAX_VALUE, next);
    store.submit(Stream.concat(Stream.of(fence), changes.stream()).toList());
    return true;
  }

  /** Lifts the fence of a move, or of an earlier one. */
  public void lift(String group, long epoch) throws InterruptedException {
    var _ =
        replace(
            group,
            fence -> fence.filter(current -> current.epoch <= epoch).isPresent(),
            null,
            List.of());
  }

  /** Scans all records. Includes hidden ones. */
  public List<PersonalDataRecord> recordsOf(String group) {
    return store.read(PersonalDataView::all).stream()
        .filter(record -> group.equals(groupOf(record)))
        .sorted(Comparator.comparing(PersonalDataRecord::name))
        .toList();
  }

  /** Follows a group's records, to keep a copy of them current. */
  public final class Tracker {
    private final String group;
    private final Map<PersonalDataRecord.Name, Long> revisions = new HashMap<>();
    private @Nullable Cursor cursor;

    public Tracker(String group) {
      this.group = group;
    }

    /** The changes since the last call; all records at first. */
    public List<PersonalDataChange> nextChanges() {
      Changes<PersonalDataRecord.Name> journal = store.read(view -> view.changedSince(cursor));
      cursor = journal.next();
      List<PersonalDataRecord.Name> names = journal.keys();
      if (names == null) {
        names =
            Stream.concat(
                    revisions.keySet().stream(),
                    recordsOf(group).stream()
                        .sorted(Comparator.comparingLong(PersonalDataRecord::revision))
                        .map(PersonalDataRecord::name))
                .toList();
      }
      List<PersonalDataChange> changes = new ArrayList<>();
      for (PersonalDataRecord.Name name : new LinkedHashSet<>(names)) {
        PersonalDataRecord record =
            store.read(view -> view.record(name.workspace(), name.kind(), name.key()));
        if (record == null) {
          if (revisions.remove(name) != null) {
            changes.add(
                PersonalDataChange.erase(
                    name.workspace(), name.kind(), name.key(), PersonalDataChange.ANY_REVISION));
          }
        } else if (group.equals(groupOf(record))
            && !Objects.equals(revisions.put(name, record.revision()), record.revision())) {
          changes.add(
              new PersonalDataChange(
                  name.workspace(),
                  name.kind(),
                  name.key(),
                  PersonalDataChange.ANY_REVISION,
                  record.endsWallMillis(),
                  record.bytes()));
        }
      }
      return changes;
    }
  }
}
