package io.seatkeeper.server.state.watch;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.UnfreezeGroup;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class EventWatcherTest {
  private static final AtomicInteger EVENTS = new AtomicInteger();
  private static final String AFRESH = "without a state";
  private static final String FOLLOWED = "[]";

  @Started private static MovingNode node;

  private final String key = "event" + EVENTS.incrementAndGet();
  private final TestShop shop = TestShop.open(node().server(), key);
  private final Shard home = node().shard(node().placement(key).shard());
  private final Shard other = node().shard(home.name().equals("s1") ? "s2" : "s1");
  private final AdjustableTime time = new AdjustableTime();
  private final List<String> visits = new ArrayList<>();
  private final List<ChangeListener> listeners = new ArrayList<>();
  private final ShardRouter shards =
      new ShardRouter(List.of(controlled(node().shard("main")), controlled(home)));
  private final EventWatcher<Boolean> watcher =
      EventWatcher.onShardLeaders(
          "test", shards, time, Triggers.of(EventDetailsStore.KIND).withOrders(), this::visit);
  private Consumer<EventVisit> onNextVisit = _ -> {};
  private boolean leading = true;
  private boolean available = true;
  private String overflowingJournal = "";

  /** NullAway does not know that the node starts before the fields are initialised. */
  private static MovingNode node() {
    return node;
  }

  @BeforeEach
  void followTheEvent() throws InterruptedException {
    assertThat(round()).containsExactly(AFRESH);
  }

  @AfterEach
  void stop() {
    watcher.reset();
  }

  @Test
  void shouldVisitNothingWhileOnlyOtherEventsChange() throws InterruptedException {
    TestShop.open(node.server(), key + "-other").buy("Stalls-A-1");
    time.advance(Duration.ofDays(1));

    assertThat(round()).isEmpty();
  }

  @Test
  void shouldReportAChangedOrderOnce() throws InterruptedException {
    String order = shop.order("Stalls-A-1").order();

    assertThat(round()).containsExactly("[" + order + "]");
    assertThat(round()).isEmpty();
  }

  @Test
  void shouldVisitAnEventWhoseDocumentHasChanged() throws InterruptedException {
    succeeded(node.server().put(shop.path("/show"), "{\"text\":\"New cast\"}"));

    assertThat(round()).containsExactly(FOLLOWED);
  }

  @Test
  void shouldReportAnOrderAgainAtItsDeadline() throws InterruptedException {
    String order = shop.order("Stalls-A-1").order();
    onNextVisit =
        visit -> visit.repeatOrderAt(order, time.millis() + Duration.ofHours(1).toMillis());
    round();
    assertThat(round()).isEmpty();

    time.advance(Duration.ofHours(1));

    assertThat(round()).containsExactly("[" + order + "]");
  }

  @Test
  void shouldRepeatAFailedVisit() throws InterruptedException {
    onNextVisit =
        _ -> {
          throw new ShardUnavailableException("No leader.");
        };
    shop.pause();

    assertThat(round()).containsExactly(FOLLOWED);
    assertThat(round()).containsExactly(AFRESH);
    assertThat(round()).isEmpty();
  }

  @Test
  void shouldStartAfreshOnBecomingLeader() throws InterruptedException {
    leading = false;
    shop.pause();
    assertThat(round()).isEmpty();

    leading = true;

    assertThat(round()).containsExactly(AFRESH);
  }

  @Test
  void shouldStartAfreshAfterAShardWasUnavailable() throws InterruptedException {
    available = false;
    assertThat(round()).isEmpty();

    available = true;

    assertThat(round()).containsExactly(AFRESH);
  }

  @Test
  void shouldStartAfreshAfterASnapshotInstall() throws InterruptedException {
    listeners.getLast().onReplaced(1);

    assertThat(round()).containsExactly(AFRESH);
  }

  @ParameterizedTest
  @ValueSource(strings = {"changedOrders", "changedDocuments"})
  void shouldStartAfreshWhenAJournalOverflows(String journal) throws InterruptedException {
    overflowingJournal = journal;

    assertThat(round()).containsExactly(AFRESH);
  }

  @Test
  void shouldFindAnEventThatMovesToAnAddedShard() throws InterruptedException {
    shards.add(other);
    assertThat(round()).isEmpty();

    node.move(key, other.name());

    assertThat(round()).containsExactly(AFRESH);
  }

  @Test
  void shouldPostponeAVisitUntilAMoveIsAborted() throws InterruptedException {
    shop.pause();
    home.submit(Request.unkeyed(new FreezeGroup(key, 2, other.name()))).join();
    assertThat(round()).isEmpty();

    home.submit(Request.unkeyed(new UnfreezeGroup(key, 2))).join();

    assertThat(round()).containsExactly(AFRESH);
  }

  private List<String> round() throws InterruptedException {
    visits.clear();
    watcher.runRound();
    return visits;
  }

  private Boolean visit(EventVisit visit, @Nullable Boolean state) {
    if (visit.key().equals(key)) {
      visits.add(
          state == null
              ? AFRESH
              : visit.changedOrders().stream().map(OrderView::reference).toList().toString());
      Consumer<EventVisit> action = onNextVisit;
      onNextVisit = _ -> {};
      action.accept(visit);
    }
    return true;
  }

  @SuppressWarnings("unchecked")
  private Shard controlled(Shard shard) {
    return proxy(
        Shard.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "isLedHere" -> leading;
              case "read" ->
                  shard.read(
                      ((Function<ShardView, Object>) arguments[0]).compose(this::controlledView));
              case "subscribe" -> {
                listeners.add((ChangeListener) arguments[0]);
                yield method.invoke(shard, arguments);
              }
              default -> method.invoke(shard, arguments);
            });
  }

  private ShardView controlledView(ShardView view) {
    if (!available) {
      throw new ShardUnavailableException("The state is not loaded.");
    }
    ShardView.Indexes indexes =
        proxy(
            ShardView.Indexes.class,
            (_, method, arguments) ->
                method.invoke(
                    view.indexes(),
                    method.getName().equals(overflowingJournal) ? new Object[1] : arguments));
    return proxy(
        ShardView.class,
        (_, method, arguments) ->
            method.getName().equals("indexes") ? indexes : method.invoke(view, arguments));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
