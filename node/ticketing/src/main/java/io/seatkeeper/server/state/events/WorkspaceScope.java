package io.seatkeeper.server.state.events;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * The workspace in which an event is looked up. An event key alone does not identify the workspace:
 * it passes from the test workspace to the live one on going live.
 */
public sealed interface WorkspaceScope {
  /**
   * Every workspace: for public pages, and for names from outside that carry no workspace. {@code
   * UnscopedLookupsTest} lists who may use it.
   */
  static WorkspaceScope any() {
    return new Any();
  }

  /** The workspace of the request's key; every workspace on a route that needs no key. */
  static WorkspaceScope of(Exchange exchange) {
    return exchange.needsKey() ? of(exchange.credential()) : any();
  }

  /** The workspace of a key. Another workspace's event is rejected with 403. */
  static WorkspaceScope of(Credential credential) {
    return new OfKey(credential.workspace(), credential.mode());
  }

  /** One workspace. Another workspace's event is unknown. */
  static WorkspaceScope of(String workspace) {
    return new OfWorkspace(workspace);
  }

  /** The workspace of an event that was found before. */
  static WorkspaceScope of(EventMetadata event) {
    return of(event.workspace());
  }

  /** Whether a workspace's events belong to this scope. */
  boolean includes(String workspace);

  /** The event with a key in a shard's state; null when this scope has none there. */
  default @Nullable EventView findEvent(ShardView view, String key) {
    EventView event = view.eventByKey(key);
    return event != null && includes(event.workspace()) ? event : null;
  }

  /** The number of that event; 0 when there is none. */
  default int eventNumber(ShardView view, String key) {
    EventView event = findEvent(view, key);
    return event == null ? 0 : event.event();
  }

  /**
   * Returns the event if it belongs to this scope.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it does not
   */
  default EventMetadata requireInScope(EventMetadata event) {
    if (!includes(event.workspace())) {
      throw Problems.eventUnknown(event.key()).toException();
    }
    return event;
  }

  /** See {@link #any}. */
  record Any() implements WorkspaceScope {
    @Override
    public boolean includes(String workspace) {
      return true;
    }
  }

  /** See {@link #of(Credential)}. */
  record OfKey(String workspace, Mode mode) implements WorkspaceScope {
    @Override
    public boolean includes(String other) {
      return other.equals(workspace);
    }

    @Override
    public EventMetadata requireInScope(EventMetadata event) {
      event.checkAccess(workspace, mode);
      return event;
    }
  }

  /** See {@link #of(String)}. */
  record OfWorkspace(String workspace) implements WorkspaceScope {
    @Override
    public boolean includes(String other) {
      return other.equals(workspace);
    }
  }
}
