package io.seatkeeper.server.cellcalls;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A placement group that is leaving this cell.
 *
 * @param events including deleted ones that can be restored
 * @param purged the purged events whose orders are retained
 */
public record MovingGroup(
    Shard shard, String name, List<DeletedEvents.Name> events, List<DeletedEvents.Name> purged) {
  public static MovingGroup readFrom(
      Shard shard, String name, Function<String, List<DeletedEvents.Name>> purgedIn) {
    return new MovingGroup(
        shard,
        name,
        shard.read(view ->
            eventsIn(view, name)
                .map(event -> new DeletedEvents.Name(event.workspace(), event.key(), event.event()))
                .toList()),
        // Read second, so that an event that is being purged is in at least one list.
        purgedIn.apply(name));
  }

  public static Stream<EventView> eventsIn(ShardView view, String name) {
    return Stream.concat(
            view.indexes().eventsWithPrefix(name).stream(), view.deletedEvents().stream())
        .filter(event -> event.group().equals(name));
  }

  public List<Integer> numbers() {
    return allEvents().stream().map(DeletedEvents.Name::number).toList();
  }

  public List<String> workspaces() {
    return allEvents().stream().map(DeletedEvents.Name::workspace).distinct().toList();
  }

  /** The error that keeps the group in its cell. */
  public static ProblemException rejection(String reason) {
    return Problem.of(ProblemCode.NOT_ACROSS_CELLS, reason).toException();
  }

  /** The document with a name, and those that continue it after a dot. */
  public static List<StoredDocument> documentsNamed(ShardView view, String workspace, String name) {
    return Stream.concat(
            Stream.ofNullable(view.document(workspace, name)),
            view.documents(workspace, name + ".").stream())
        .toList();
  }

  public List<DeletedEvents.Name> allEvents() {
    return Stream.concat(events.stream(), purged.stream()).distinct().toList();
  }
}
