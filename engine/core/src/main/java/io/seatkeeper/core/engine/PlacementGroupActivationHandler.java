package io.seatkeeper.core.engine;

import io.seatkeeper.core.codec.PlacementGroupExportDecoder;
import io.seatkeeper.core.codec.PlacementGroupExportDecoder.ChartReference;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.failure.UpgradeNeededException;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.GroupActivated;
import io.seatkeeper.core.outcome.Outcome.GroupChunkStored;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartVersion;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.ParkedToken;
import io.seatkeeper.core.state.PlacementGroupContent;
import io.seatkeeper.core.state.PlacementGroupMoveRecord;
import io.seatkeeper.core.state.PlacementGroupMoveTable;
import io.seatkeeper.core.state.PlacementGroupStateTransfer;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.PlacementGroupNameCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Receives a placement group in chunks, and activates it atomically with the last one. */
final class PlacementGroupActivationHandler {
  private final ShardState state;
  private final PlacementGroupMoveTable groups;
  private final GroupUploads uploads;
  private final ChangeLog changes;
  private final OwnershipChanges transfers;
  private @Nullable PlacementGroupContent content;

  PlacementGroupActivationHandler(ShardState state, ChangeLog changes, OwnershipChanges transfers) {
    this.state = state;
    this.groups = state.groups();
    this.uploads = new GroupUploads(state);
    this.changes = changes;
    this.transfers = transfers;
  }

  @Nullable Outcome check(ActivateGroupChunk command, PlacementGroupMoveRecord group) {
    content = null;
    Rejected rejection = checkShape(command);
    if (rejection != null) {
      return rejection;
    }
    boolean known = groups.contains(command.group());
    switch (group.state()) {
      case ACTIVE -> {
        if (known && command.epoch() == group.epoch()) {
          return new GroupActivated(command.group(), command.epoch());
        }
        if (command.epoch() > group.moveEpoch()
            && (!state.moves().events(command.group()).isEmpty()
                || state.archives().group(command.group()) != null)) {
          return new Rejected(Rejection.GROUP_THERE_ALREADY, command.group());
        }
      }
      case FROZEN -> {
        if (command.epoch() >= group.moveEpoch()) {
          return new Rejected(Rejection.MOVE_UNDER_WAY, command.group());
        }
      }
      case MOVED -> {
        // It comes back.
      }
    }
    if (command.epoch() <= group.moveEpoch()) {
      return new Rejected(Rejection.EPOCH_STALE, command.group());
    }
    Outcome outcome = uploads.check(command);
    return outcome == null && GroupUploads.isLastChunk(command) ? decodeAndCheck(command) : outcome;
  }

  Outcome apply(ActivateGroupChunk command) {
    if (!uploads.addChunk(command)) {
      return new GroupChunkStored(command.group(), command.chunk());
    }
    PlacementGroupContent groupContent = Objects.requireNonNull(content);
    content = null;
    long[] tokens = state.moves().activate(groupContent);
    for (EventState event : state.moves().events(command.group())) {
      changes.addEventChange(event, EventFact.MOVED_HERE, event.key());
    }
    transfers.releaseEnded(tokens);
    return new GroupActivated(command.group(), command.epoch());
  }

  static @Nullable Rejected checkGroupLimit(ShardState state, String group) {
    return state.groups().size() >= Limits.GROUPS && !state.groups().contains(group)
        ? new Rejected(Rejection.TOO_MUCH_STATE, "placement groups")
        : null;
  }

  private static @Nullable Rejected checkShape(ActivateGroupChunk command) {
    Rejected rejection = PlacementGroupNameCheck.checkShard(command.fromShard());
    return rejection == null ? GroupUploads.checkShape(command) : rejection;
  }

  /** Decodes and validates the whole group when its last chunk arrives. */
  private @Nullable Rejected decodeAndCheck(ActivateGroupChunk command) {
    try {
      PlacementGroupExportDecoder decoder =
          PlacementGroupExportDecoder.read(groups.assembleUpload(command));
      if (!decoder.group().equals(command.group()) || decoder.epoch() != command.epoch()) {
        return new Rejected(Rejection.GROUP_UNREADABLE, command.group());
      }
      List<ChartVersion> charts = new ArrayList<>();
      Rejected rejection = resolveCharts(decoder, charts);
      if (rejection != null) {
        return rejection;
      }
      PlacementGroupContent groupContent =
          decoder.content(charts.stream().map(ChartVersion::view).toList());
      rejection =
          groupContent.usesSellingFeature()
              ? SelectionCheck.checkFeature(state, VersionedFeature.SELLING)
              : null;
      if (rejection == null && groupContent.hasLedgers()) {
        rejection = SelectionCheck.checkFeature(state, VersionedFeature.ORDER_LEDGERS);
      }
      if (rejection == null && groupContent.hasEvictableRequests()) {
        rejection = SelectionCheck.checkFeature(state, VersionedFeature.CACHE_EVICTION);
      }
      if (rejection == null && groupContent.hasAnnotations()) {
        rejection = SelectionCheck.checkFeature(state, VersionedFeature.ORDER_ANNOTATIONS);
      }
      if (rejection == null && groupContent.hasRooms()) {
        rejection = SelectionCheck.checkFeature(state, VersionedFeature.WAITING_ROOMS);
      }
      if (rejection == null && groupContent.usesFairWaiting()) {
        rejection = SelectionCheck.checkFeature(state, VersionedFeature.FAIR_WAITING);
      }
      if (rejection == null && groupContent.hasResale()) {
        rejection = SelectionCheck.checkFeature(state, VersionedFeature.RESALE);
      }
      if (rejection == null && groupContent.hasDeletedEvents()) {
        rejection = SelectionCheck.checkFeature(state, VersionedFeature.SOFT_DELETION);
      }
      if (rejection == null) {
        rejection = checkFits(groupContent);
      }
      if (rejection == null) {
        PlacementGroupStateTransfer.verify(groupContent, charts);
        content = groupContent;
      }
      return rejection;
    } catch (UnknownFormatException e) {
      throw new UpgradeNeededException("a group was exported by a newer build: " + e.getMessage());
    } catch (RuntimeException e) {
      // A group that cannot be restored on its own cannot be restored among others.
      return new Rejected(Rejection.GROUP_UNREADABLE, command.group());
    }
  }

  private @Nullable Rejected resolveCharts(
      PlacementGroupExportDecoder decoder, List<ChartVersion> charts) {
    for (ChartReference reference : decoder.charts()) {
      if (state.catalogue().workspace(reference.workspace()) == null) {
        return new Rejected(Rejection.WORKSPACE_UNKNOWN, reference.workspace());
      }
      ChartVersion chart =
          reference.version() < 1
              ? null
              : state
                  .catalogue()
                  .chart(reference.workspace(), reference.chart(), reference.version());
      String name = reference.chart() + " in version " + reference.version();
      if (chart == null) {
        return new Rejected(Rejection.CHART_UNKNOWN, name);
      }
      if (VenueCodec.hash(chart.venue()) != reference.venueHash()) {
        return new Rejected(Rejection.CHART_DIFFERS, name);
      }
      charts.add(chart);
    }
    return null;
  }

  /** Checks that the group conflicts with nothing on this shard, and fits within its limits. */
  private @Nullable Rejected checkFits(PlacementGroupContent groupContent) {
    long objects = state.events().objectCount();
    int last = 0;
    for (EventStateSnapshot event : groupContent.events()) {
      if (!event.origin().group().equals(groupContent.group()) || event.number() <= last) {
        return new Rejected(Rejection.GROUP_UNREADABLE, groupContent.group());
      }
      last = event.number();
      if (state.hasEvent(last) || movedWithOtherGroup(last, groupContent.group())) {
        return new Rejected(Rejection.EVENT_NUMBER_TAKEN, Integer.toString(last));
      }
      objects += event.cells().length / 2;
    }
    if (state.events().size() + groupContent.events().size() > Limits.EVENTS
        || objects > Limits.EVENT_OBJECTS) {
      return new Rejected(Rejection.TOO_MUCH_STATE, "events");
    }
    if (state.orders().size() + groupContent.orders().size() > Limits.ORDERS) {
      return new Rejected(Rejection.TOO_MUCH_STATE, "orders");
    }
    int pinnedCount =
        state.outcomeCache().pinnedCount()
            + state.outcomeCache().countNewPinned(groupContent.requests());
    if (pinnedCount > state.requestCapacity()) {
      return new Rejected(Rejection.REQUEST_LOG_FULL, "");
    }
    Rejected rejection = checkTokens(groupContent);
    return rejection == null ? checkGroupLimit(state, groupContent.group()) : rejection;
  }

  private boolean movedWithOtherGroup(int event, String group) {
    String movedWith = state.groups().groupOfMovedEvent(event);
    return movedWith != null && !movedWith.equals(group);
  }

  private @Nullable Rejected checkTokens(PlacementGroupContent groupContent) {
    TokenTable tokens = state.tokens();
    int unknownCount = 0;
    List<ParkedToken> parkedTokens = new ArrayList<>(groupContent.parked());
    parkedTokens.addAll(groupContent.ended());
    for (ParkedToken token : parkedTokens) {
      int slot = tokens.slotOf(token.token());
      if (slot == TokenTable.UNKNOWN) {
        unknownCount++;
      } else if (!tokens.buyer(slot).equals(token.buyer())
          || !tokens.workspace(slot).equals(token.workspace())) {
        return new Rejected(Rejection.GROUP_UNREADABLE, groupContent.group());
      }
    }
    return tokens.size() + state.groups().parkedTokens() + unknownCount > TokenTable.CAPACITY
        ? new Rejected(Rejection.TOO_MUCH_STATE, "hold tokens")
        : null;
  }
}
