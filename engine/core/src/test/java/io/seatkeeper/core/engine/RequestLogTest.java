package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.Ticked;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is remembered of requests, and for how long. */
class RequestLogTest {
  private static final long WINDOW = 10_000;

  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldReturnTheSameOutcomeForARepeatedRequest() {
    Request request = new Request(shard.hold(1, event, 0), key(1, 5));
    Outcome first = shard.apply(request).outcome();
    shard.done(EngineFixture.release(event, 0));
    long content = shard.engine.view().contentHash();

    ApplyResult again = shard.apply(request);

    assertThat(again.outcome()).isEqualTo(first);
    assertThat(again.repeated()).isTrue();
    assertThat(again.changes()).isEmpty();
    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
    assertThat(shard.engine.view().contentHash()).isEqualTo(content);
  }

  @Test
  void shouldRejectAnotherRequestUnderAUsedKey() {
    shard.apply(new Request(shard.hold(1, event, 0), key(1, 5)));

    ApplyResult reused = shard.apply(new Request(shard.hold(1, event, 1), key(1, 6)));

    assertThat(reused.outcome()).isEqualTo(new Rejected(Rejection.REQUEST_KEY_REUSED, ""));
    assertThat(reused.repeated()).isFalse();
    assertThat(shard.statusOf(event, 1)).isEqualTo("free");
  }

  @Test
  void shouldNotRememberARejection() {
    shard.done(shard.hold(2, event, 0));
    Request request = new Request(shard.hold(1, event, 0), key(1, 5));
    shard.apply(request);
    shard.done(EngineFixture.release(event, 0));

    assertThat(shard.apply(request).outcome()).isInstanceOf(Outcome.ObjectsHeld.class);
  }

  @Test
  void shouldEvictAnOutcomeAfterItsWindow() {
    shard.apply(Request.unkeyed(new ConfigureShard(100, WINDOW)));
    Command book = bookFree("order-1", "", Selection.of(event, 0));
    shard.apply(new Request(book, key(1, 5)));

    shard.advance(WINDOW - 1);
    assertThat(shard.engine.view().outcomeOf(key(1, 5))).isNotNull();
    shard.advance(1);

    assertThat(shard.engine.view().outcomeOf(key(1, 5))).isNull();
    assertThat(shard.engine.view().requestCount()).isZero();
  }

  @Test
  void shouldRejectEveryKindOfChangeWhenFull() {
    shard.done(shard.hold(9, event, 5));
    fill();
    String hash = "0".repeat(64);
    Bytes secret = Bytes.copyOf(new byte[] {1});
    List<Command> changing =
        List.of(
            shard.hold(1, event, 0),
            bookFree("order-1", "", Selection.of(event, 0)),
            EngineFixture.release(event, 5),
            EngineFixture.status("broken", event, 0),
            EngineFixture.end(shard.lease(9)),
            EngineFixture.update(event, EngineFixture.forSale(0, false)),
            new UpdateEvent(event, "Another name", SettingsChange.NONE),
            new DeleteEvent(event),
            new CreateEvent(EngineFixture.WORKSPACE, "other", "", "hall", 0, EventSettings.DEFAULT),
            new CreateWorkspace("other", Mode.TEST, hash, hash, secret),
            new StoreChartChunk(EngineFixture.WORKSPACE, "hall", 8, 0, 2, secret),
            new ConfigureShard(100, WINDOW));

    for (Command command : changing) {
      shard.rejected(command, Rejection.REQUEST_LOG_FULL);
    }
    assertThat(shard.engine.view().requestCount()).isEqualTo(requests());
  }

  @Test
  void shouldStillAcceptNoOpRequestsWhenFull() {
    Command book = bookFree("order-1", "", Selection.of(event, 0));
    Request first = new Request(book, key(1, 5));
    shard.apply(first);
    fill();

    assertThat(shard.apply(first).repeated()).isTrue();
    assertThat(shard.done(book)).isEqualTo(new Outcome.ObjectsBooked("order-1", 0));
    assertThat(shard.done(new Tick())).isEqualTo(new Ticked());
    assertThat(shard.done(EngineFixture.status("free", event, 1)))
        .isEqualTo(new Outcome.StatusChanged(0));
  }

  @Test
  void shouldAcceptUnkeyedRequestsWhenFull() {
    fill();

    ApplyResult applied = shard.apply(Request.unkeyed(shard.hold(1, event, 0)));

    assertThat(applied.outcome()).isInstanceOf(Outcome.ObjectsHeld.class);
  }

  @Test
  void shouldMakeRoomAgainWhenTheWindowPasses() {
    fill();
    shard.rejected(shard.hold(1, event, 0), Rejection.REQUEST_LOG_FULL);

    shard.advance(WINDOW);

    shard.done(shard.hold(1, event, 0));
  }

  @Test
  void shouldFindEveryKeyAmongManyAndEvictThemInOrder() {
    int many = 5000;
    shard.apply(Request.unkeyed(new ConfigureShard(many * 2, WINDOW)));
    for (int at = 0; at < many; at++) {
      boolean hold = at % 2 == 0;
      shard.now++;
      Command command = hold ? shard.hold(at + 1, event, 0) : EngineFixture.release(event, 0);
      shard.engine.apply(at, shard.now, 0, new Request(command, key(at, 5)));
    }

    for (int at = 0; at < many; at++) {
      assertThat(shard.engine.view().outcomeOf(key(at, 5))).as("key %s", at).isNotNull();
    }
    shard.advance(WINDOW - many / 2);
    for (int at = 0; at < many; at++) {
      boolean forgotten = at <= many / 2 - 1;
      assertThat(shard.engine.view().outcomeOf(key(at, 5)) == null)
          .as("key %s", at)
          .isEqualTo(forgotten);
    }
  }

  /** Leaves the log no room for another outcome. */
  private void fill() {
    shard.apply(Request.unkeyed(new ConfigureShard(requests(), WINDOW)));
  }

  private int requests() {
    return shard.engine.view().requestCount();
  }

  private static RequestKey key(long identity, long digest) {
    return new RequestKey(identity, -identity, digest, digest);
  }
}
