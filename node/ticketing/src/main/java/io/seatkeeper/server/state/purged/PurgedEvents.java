package io.seatkeeper.server.state.purged;

import io.seatkeeper.core.state.EventOrigin;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.DeletedEvents.Name;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.placement.Cell;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds purged events in this cell's shards, and among those that have moved here. */
public record PurgedEvents(ShardRouter shards) {
  /** A purged event, and where to read it. */
  public record Stored(DeletedEvents store, Name name) {
    /** The orders as they were at the purge. */
    public Stream<OrderView> orders() {
      return IntStream.range(0, store.partCount(name))
          .mapToObj(part -> store.readPart(name, part))
          .flatMap(view -> view.orders(name.number()).stream());
    }
  }

  /** Leaves out groups that are in another cell, which has a copy and reports them. */
  public List<Stored> list(Function<DeletedEvents, List<Name>> query) {
    return listAll(query).filter(event -> isAtHome(event.name)).toList();
  }

  /** Also lists them while the group is being erased here. */
  public List<Name> inGroup(String group) {
    return shards.catalogue().read(ShardView::workspaces).stream()
        .flatMap(workspace -> listAll(store -> store.inWorkspace(workspace.workspace())))
        .map(Stored::name)
        .filter(name -> EventOrigin.groupOf(name.key()).equals(group))
        .toList();
  }

  /** Also finds an event that has left, whose past the change feed still reports. */
  public Optional<Stored> find(int number) {
    return listAll(store -> Stream.ofNullable(store.findByNumber(number)).toList()).findFirst();
  }

  public boolean isAtHome(Name event) {
    return shards
        .catalogue()
        .read(view -> Cell.ofPlacement(view.placement(EventOrigin.groupOf(event.key()))).isEmpty());
  }

  /** An event that has returned to the cell that purged it is stored twice. */
  private Stream<Stored> listAll(Function<DeletedEvents, List<Name>> query) {
    Set<Integer> seenNumbers = new HashSet<>();
    return Stream.concat(
            shards.eventShards().stream().map(Shard::deletedEvents),
            Stream.of(new ImportedPurgedEvents(shards.catalogue())))
        .flatMap(store -> query.apply(store).stream().map(name -> new Stored(store, name)))
        .filter(event -> seenNumbers.add(event.name.number()));
  }
}
