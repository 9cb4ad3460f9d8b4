package io.seatkeeper.server.state.events;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.bodies.CommonRequests.ObjectRef;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The cached metadata of an event, which does not change while the event stays on its shard.
 *
 * @param pageKey the public key with which the built-in page sells it; empty for none
 * @param queueKey the public key with which the queue page admits visitors
 * @param hasWaitingRoom whether its waiting room is on, according to this node's replica
 * @param draft whether it is hidden from strangers, according to the same
 */
public record EventMetadata(
    Shard shard,
    int number,
    String key,
    String workspace,
    Mode mode,
    String group,
    String chart,
    int chartVersion,
    Venue venue,
    LabelResolver labels,
    String pageKey,
    String queueKey,
    boolean hasWaitingRoom,
    boolean draft) {

  EventMetadata withWaitingRoom(boolean on) {
    return with(on, draft);
  }

  EventMetadata withDraft(boolean isDraft) {
    return with(hasWaitingRoom, isDraft);
  }

  /** Confirms {@link #draft} in the state, so that no stale entry hides a sale; may block. */
  public boolean isDraftNow() {
    return draft && readOr(true, (_, event) -> event.sale().isUnannounced());
  }

  private EventMetadata with(boolean on, boolean isDraft) {
    return new EventMetadata(
        shard,
        number,
        key,
        workspace,
        mode,
        group,
        chart,
        chartVersion,
        venue,
        labels,
        pageKey,
        queueKey,
        on,
        isDraft);
  }

  /** Reads the event's current state under the shard's lock, or throws 404 if it is gone. */
  public <T> T read(BiFunction<ShardView, EventView, T> reader) {
    return readOr(Optional.<T>empty(), reader.andThen(Optional::of))
        .orElseThrow(() -> Problems.eventUnknown(key).toException());
  }

  /** The same, with a fallback for an event that is no longer on this shard. */
  public <T> T readOr(T fallback, BiFunction<ShardView, EventView, T> reader) {
    return shard.read(view -> {
      EventView event = view.event(number);
      return event == null ? fallback : reader.apply(view, event);
    });
  }

  /** Returns the cached venue, or the current one if the object was added since. */
  public Venue venueContaining(int object) {
    return object < venue.objectCount() ? venue : read((_, event) -> event.venue());
  }

  /** Rejects a credential of another workspace. */
  public void checkAccess(Credential credential) {
    checkAccess(credential.workspace(), credential.mode());
  }

  /** The same for a caller whom another cell has authenticated. */
  public void checkAccess(String callerWorkspace, Mode callerMode) {
    if (callerWorkspace.equals(workspace)) {
      return;
    }
    if (callerMode != mode) {
      throw Problem.of(
              ProblemCode.KEY_MODE_MIXED,
              "Event "
                  + key
                  + " is a "
                  + mode.name().toLowerCase(Locale.ROOT)
                  + " event. Test and live keys are not interchangeable: use a key from the event's"
                  + " workspace.")
          .withField("Authorization")
          .toException();
    }
    throw Problem.of(
            ProblemCode.KEY_OF_ANOTHER_WORKSPACE,
            "Event " + key + " belongs to another workspace. Use a key from that workspace.")
        .withField("Authorization")
        .toException();
  }

  /**
   * Resolves labels to object indexes.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when a label is unknown; it names all
   *     such
   */
  public Selection resolveSelection(List<ObjectRef> refs) {
    int[] objects = new int[refs.size()];
    int[] quantities = new int[refs.size()];
    for (int position = 0; position < objects.length; position++) {
      ObjectRef ref = refs.get(position);
      objects[position] = labels.indexOf(ref.label());
      quantities[position] = ref.count();
      if (objects[position] < 0) {
        throw unknownLabelsError(refs);
      }
    }
    return Selection.withQuantities(number, objects, quantities);
  }

  /**
   * The index of an object.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when the label is unknown
   */
  public int objectIndex(String label) {
    int object = labels.indexOf(label);
    if (object < 0) {
      throw Problems.objectsUnknown(List.of(label)).toException();
    }
    return object;
  }

  private RuntimeException unknownLabelsError(List<ObjectRef> refs) {
    List<String> unknownLabels =
        refs.stream()
            .map(ObjectRef::label)
            .filter(label -> labels.indexOf(label) < 0)
            .distinct()
            .toList();
    return Problems.objectsUnknown(unknownLabels).toException();
  }
}
