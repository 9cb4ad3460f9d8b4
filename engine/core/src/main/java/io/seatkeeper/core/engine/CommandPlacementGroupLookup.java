package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.state.EventOrigin;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.version.VersionedFeature;

/** Determines a command's placement group, so that its cached outcome can move with the group. */
final class CommandPlacementGroupLookup {
  private final ShardState state;

  CommandPlacementGroupLookup(ShardState state) {
    this.state = state;
  }

  /** The group of a command that is about to be applied; empty for none. */
  String groupOf(Command command) {
    if (command instanceof CreateEvent create) {
      return EventOrigin.groupOf(create.key());
    }
    if (command instanceof EndToken end) {
      return groupOfToken(end.lease().token());
    }
    if (command instanceof Command.SetTokenDeadline set) {
      return groupOfToken(set.lease().token());
    }
    if (command instanceof ExtendToken extend) {
      return groupOfToken(extend.token());
    }
    int event = EventFence.firstEventOf(command);
    return event == EventFence.NO_EVENT ? "" : groupOfEvent(event);
  }

  /**
   * None: a token can hold seats in several groups, so the outcome must stay here and be copied
   * with each group that leaves. Before version 15, the group of its oldest hold.
   */
  private String groupOfToken(long token) {
    if (VersionedFeature.TOKEN_RETRIES.isEnabledAt(state.featureVersion())) {
      return "";
    }
    TokenTable tokens = state.tokens();
    int slot = tokens.slotOf(token);
    return slot == TokenTable.UNKNOWN || tokens.holdingCount(slot) == 0
        ? ""
        : groupOfEvent(tokens.holdingEvent(slot, 0));
  }

  private String groupOfEvent(int number) {
    EventState event = state.event(number);
    return event == null ? "" : event.group();
  }
}
