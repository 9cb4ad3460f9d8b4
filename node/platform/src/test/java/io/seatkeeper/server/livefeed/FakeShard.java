package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader;
import io.seatkeeper.replication.AuditReader.LastChange;
import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardObserver;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.ShardStatus;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A shard of fake events: a test applies entries to it, and it keeps their audit log. */
final class FakeShard implements Shard, AuditReader {
  static final long INCARNATION = 77;

  private final Map<Integer, FakeEvent> events = new LinkedHashMap<>();
  private final List<AuditRecord> auditLog = new ArrayList<>();
  private final List<ChangeListener> listeners = new CopyOnWriteArrayList<>();
  private final ShardView view =
      (ShardView)
          Proxy.newProxyInstance(
              FakeShard.class.getClassLoader(),
              new Class<?>[] {ShardView.class},
              (_, method, arguments) ->
                  switch (method.getName()) {
                    case "index" -> this.index;
                    case "event" -> events.get((Integer) arguments[0]);
                    case "eventByKey" -> byKey((String) arguments[0]);
                    default -> throw new UnsupportedOperationException(method.getName());
                  });
  private long index = 100;
  private int reads;
  private int pageSize = Integer.MAX_VALUE;
  private boolean ready = true;

  /** Adds an event in a log entry of its own. */
  FakeEvent create(int event, String key, int seats) {
    FakeEvent created = new FakeEvent(event, key, seats);
    apply(() -> {
      events.put(event, created);
      return List.of(created.created());
    });
    return created;
  }

  void delete(FakeEvent event) {
    apply(() -> {
      events.remove(event.event());
      return List.of(event.gone());
    });
  }

  /** Applies one log entry: its changes become readable, then the listeners hear of them. */
  void apply(Supplier<List<Change>> entry) {
    begin(entry).run();
  }

  /** Applies one log entry; its audit log and its listeners have it when the result is run. */
  Runnable begin(Supplier<List<Change>> entry) {
    List<Change> changes;
    long applied;
    synchronized (this) {
      index++;
      applied = index;
      changes = entry.get();
    }
    return () -> {
      synchronized (this) {
        changes.forEach(change -> auditLog.add(new AuditRecord(applied, applied, applied, change)));
      }
      listeners.forEach(listener -> listener.onEntry(applied, applied, applied, changes));
    };
  }

  /** Gets a state from elsewhere. */
  void replace(Runnable difference) {
    long applied;
    synchronized (this) {
      index++;
      applied = index;
      difference.run();
    }
    listeners.forEach(listener -> listener.onReplaced(applied));
  }

  /** Cuts the shard off from its leader, or lets it hear the leader again. */
  synchronized void cutOff(boolean cut) {
    ready = !cut;
  }

  synchronized int reads() {
    return reads;
  }

  synchronized void limitPagesTo(int records) {
    pageSize = records;
  }

  private @Nullable EventView byKey(String key) {
    return events.values().stream()
        .filter(event -> event.key().equals(key))
        .findFirst()
        .orElse(null);
  }

  @Override
  public void setObserver(ShardObserver observer) {
    throw new UnsupportedOperationException();
  }

  @Override
  public synchronized <T> T read(Function<? super ShardView, ? extends T> reader) {
    reads++;
    return reader.apply(view);
  }

  @Override
  public Subscription subscribe(ChangeListener listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public synchronized ShardStatus status() {
    return new ShardStatus(
        INCARNATION, "main", 1, index, 0, 0, ready, ready, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
  }

  @Override
  public List<LastChange> changedSince(long index) {
    throw new UnsupportedOperationException("the live map follows single events");
  }

  @Override
  public AuditReader audit() {
    return this;
  }

  @Override
  public synchronized AuditPage read(AuditQuery query) {
    List<AuditRecord> matches = new ArrayList<>();
    int max = Math.min(query.limit(), pageSize);
    for (AuditRecord auditRecord : auditLog) {
      if (auditRecord.change().event() == query.event()
          && auditRecord.index() > query.afterIndex()
          && auditRecord.change().eventVersion() > query.from()) {
        if (matches.size() == max) {
          return new AuditPage(matches, matches.getLast().change().eventVersion());
        }
        matches.add(auditRecord);
      }
    }
    return new AuditPage(matches, 0);
  }

  @Override
  public DeletedEvents deletedEvents() {
    throw new UnsupportedOperationException("nothing is deleted here");
  }

  @Override
  public String name() {
    return "main";
  }

  @Override
  public long logMillis() {
    return 0;
  }

  ShardRouter router() {
    return new ShardRouter(List.of(this));
  }

  @Override
  public CompletableFuture<Reply> submit(
      Request request,
      CommandTrace trace,
      CancellationCheck cancellationCheck,
      @Nullable Executor home) {
    throw new UnsupportedOperationException("nothing is submitted here");
  }

  @Override
  public @Nullable PlacementGroupExport export(String placementGroup, long epoch) {
    return null;
  }

  @Override
  public CompletableFuture<Void> await(CausalToken token, Duration bound) {
    throw new UnsupportedOperationException("nothing is awaited here");
  }

  @Override
  public CompletableFuture<Void> awaitLatest(Duration bound) {
    throw new UnsupportedOperationException("nothing is awaited here");
  }
}
