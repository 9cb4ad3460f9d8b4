package io.seatkeeper.server.api.tickets;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WorkspaceKey;
import io.seatkeeper.core.state.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.tickets.DoorDocuments.DoorSeries;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.DoorPass;
import io.seatkeeper.server.auth.DoorPass.Door;
import io.seatkeeper.server.auth.DoorPasses;
import io.seatkeeper.server.auth.HoldTokens;
import io.seatkeeper.server.auth.SigningKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What opens the doors of each workspace, and ends: with a key, or for an event. */
public final class DoorKeys {
  private final TimeSource time;
  private final Shard catalogue;
  private final PaperFolder<DoorSeries> series;
  private final Map<String, Keys> workspaces = new ConcurrentHashMap<>();

  private record Keys(DoorPasses passes, SigningKey tickets) {
    static @Nullable Keys of(ShardView view, String workspace) {
      for (WorkspaceView each : view.workspaces()) {
        if (each.workspace().equals(workspace)) {
          byte[] secret = each.tokenSecret().toArray();
          return new Keys(
              new DoorPasses(workspace, secret),
              SigningKey.ofTickets(new HoldTokens(workspace, secret)));
        }
      }
      return null;
    }
  }

  public DoorKeys(Shard catalogue, Sender sender, TimeSource time) {
    this.time = time;
    this.catalogue = catalogue;
    // No event's deletion forgets these papers: what was ended must not open the next event.
    this.series =
        new PaperFolder<>(catalogue, sender, "doors/", DoorSeries.class, new DoorSeries(0));
  }

  /** A new pass, which ends with the key that asks for it. */
  DoorPass make(Credential asking, List<String> events, String entrance, Instant until) {
    String workspace = asking.workspace();
    DoorPasses passes = keys(workspace).passes;
    long maker = isListed(workspace, asking.keyHash()) ? passes.maker(asking.keyHash()) : 0;
    List<Door> doors =
        events.stream().distinct().map(event -> new Door(event, series(workspace, event))).toList();
    return passes.make(maker, doors, entrance, until);
  }

  /** Ends all passes that open an event's door. */
  void endAll(KnownEvent event) throws InterruptedException {
    String workspace = event.workspace();
    DoorSeries next = new DoorSeries(series(workspace, event.key()) + 1);
    series.store(workspace, event.key(), PaperCommand.ANY_REVISION, next);
  }

  private int series(String workspace, String event) {
    return series.of(workspace, event).record().series();
  }

  private List<WorkspaceKey> listed(String workspace) {
    return catalogue.read(
        view ->
            view.workspaces().stream()
                .filter(each -> each.workspace().equals(workspace))
                .flatMap(each -> each.keys().stream())
                .toList());
  }

  private boolean isListed(String workspace, String keyHash) {
    return listed(workspace).stream().anyMatch(key -> key.hash().equals(keyHash));
  }

  /**
   * The pass behind a text.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it was not made here, or has ended
   */
  DoorPass verified(String text) {
    return verified(text, Duration.ZERO);
  }

  /**
   * The same, where a pass is good for a while after its end: a phone that found no network that
   * night still has something to tell.
   */
  DoorPass verified(String text, Duration afterEnd) {
    DoorPass pass = DoorPasses.claimed(text);
    String workspace = pass.workspace();
    DoorPasses passes = keys(workspace).passes;
    passes.verify(pass, time.instant().minus(afterEnd));
    boolean closed =
        pass.doors().stream().anyMatch(door -> door.series() != series(workspace, door.event()));
    boolean revoked =
        pass.maker() != 0
            && listed(workspace).stream()
                .noneMatch(key -> passes.maker(key.hash()) == pass.maker());
    if (closed || revoked) {
      throw DoorPasses.over();
    }
    return pass;
  }

  /** What signs a workspace's tickets. */
  SigningKey ticketKey(String workspace) {
    return keys(workspace).tickets;
  }

  private Keys keys(String workspace) {
    Keys known = workspaces.get(workspace);
    if (known == null) {
      known = catalogue.read(view -> Keys.of(view, workspace));
      if (known == null) {
        throw DoorPasses.invalid();
      }
      workspaces.put(workspace, known);
    }
    return known;
  }
}
