package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.area;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.bookHeld;
import static io.seatkeeper.core.engine.EngineFixture.release;
import static io.seatkeeper.core.engine.EngineFixture.releaseBooked;
import static io.seatkeeper.core.engine.EngineFixture.releaseHeld;
import static io.seatkeeper.core.engine.EngineFixture.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Why holding, booking and releasing are rejected, and in which order the reasons are looked for.
 */
class RejectionTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldRejectAnEmptySelection() {
    shard.rejected(EngineFixture.hold(shard.lease(1)), Rejection.NOTHING_SELECTED);
    shard.rejected(shard.hold(1, event), Rejection.NOTHING_SELECTED);
  }

  @Test
  void shouldRejectMoreThanAHundredObjects() {
    int[] objects = IntStream.range(0, 101).toArray();

    assertThat(shard.rejected(shard.hold(1, event, objects), Rejection.TOO_MANY_OBJECTS))
        .isEqualTo("100");
  }

  @Test
  void shouldRejectImpossibleQuantities() {
    assertThat(shard.rejected(shard.holdArea(1, event, 0), Rejection.QUANTITY_INVALID))
        .isEqualTo("GA");
    Selection two = Selection.withQuantities(event, new int[] {0}, new int[] {2});
    assertThat(shard.rejected(EngineFixture.hold(shard.lease(1), two), Rejection.QUANTITY_INVALID))
        .isEqualTo("A-1");
  }

  @Test
  void shouldRejectMalformedCommands() {
    shard.rejected(shard.hold(0, event, 0), Rejection.MALFORMED_COMMAND);
    shard.rejected(bookFree("", "", Selection.of(event, 0)), Rejection.MALFORMED_COMMAND);
    shard.rejected(
        bookFree("o".repeat(65), "", Selection.of(event, 0)), Rejection.MALFORMED_COMMAND);
    shard.rejected(
        new ReleaseObjects(1, "order", List.of(Selection.of(event, 0))),
        Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldRejectUnknownEventsAndObjects() {
    assertThat(shard.rejected(shard.hold(1, 99, 0), Rejection.EVENT_UNKNOWN)).isEqualTo("99");
    assertThat(shard.rejected(shard.hold(1, event, 14), Rejection.OBJECT_UNKNOWN)).isEqualTo("14");
    assertThat(shard.rejected(shard.hold(1, event, -1), Rejection.OBJECT_UNKNOWN)).isEqualTo("-1");
  }

  @Test
  void shouldRejectEventsOfDifferentGroups() {
    int other = shard.event("other");

    assertThat(
            shard.rejected(
                EngineFixture.hold(shard.lease(1), Selection.of(event, 0), Selection.of(other, 0)),
                Rejection.EVENTS_IN_DIFFERENT_GROUPS))
        .isEqualTo("other");
  }

  @Test
  void shouldRejectAnObjectNamedTwice() {
    assertThat(shard.rejected(shard.hold(1, event, 0, 1, 0), Rejection.OBJECT_REPEATED))
        .isEqualTo("A-1");
    shard.rejected(
        EngineFixture.hold(shard.lease(1), Selection.of(event, 0), Selection.of(event, 1, 0)),
        Rejection.OBJECT_REPEATED);
  }

  @Test
  void shouldRejectATokenOfAnotherWorkspace() {
    TokenLease foreign = new TokenLease(1, "other", 5000, "");

    assertThat(
            shard.rejected(
                EngineFixture.hold(foreign, Selection.of(event, 0)),
                Rejection.TOKEN_OF_ANOTHER_WORKSPACE))
        .isEqualTo("show");
  }

  @Test
  void shouldPreferTheStoredTokenToThePresentedLease() {
    shard.done(shard.hold(1, event, 0));
    TokenLease altered = new TokenLease(1, "other", Long.MAX_VALUE, "somebody else");

    ObjectsHeld held =
        (ObjectsHeld) shard.done(EngineFixture.hold(altered, Selection.of(event, 1)));

    assertThat(held.deadlineLogMillis()).isEqualTo(EngineFixture.HOLD_MILLIS);
    assertThat(shard.view(event).quantityOf("buyer-1")).isEqualTo(2);
    shard.rejected(EngineFixture.end(altered), Rejection.TOKEN_OF_ANOTHER_WORKSPACE);
  }

  @Test
  void shouldRejectALeaseThatHasEndedOrIsTooLong() {
    int strict = shard.event("strict", new EventSettings(0, 100, 10_000));
    shard.now = 1000;

    shard.rejected(
        EngineFixture.hold(
            new TokenLease(1, EngineFixture.WORKSPACE, 1000, ""), Selection.of(event, 0)),
        Rejection.TOKEN_EXPIRED);
    assertThat(
            shard.rejected(
                EngineFixture.hold(
                    new TokenLease(1, EngineFixture.WORKSPACE, 11_001, ""),
                    Selection.of(strict, 0)),
                Rejection.TOKEN_LEASE_TOO_LONG))
        .isEqualTo("strict");
    shard.done(
        EngineFixture.hold(
            new TokenLease(1, EngineFixture.WORKSPACE, 11_000, ""), Selection.of(strict, 0)));
  }

  @Test
  void shouldRejectPlacesThatAreNotOnSale() {
    shard.done(update(event, EngineFixture.forSale(0, false), EngineFixture.block(1, "camera")));

    shard.rejected(shard.hold(1, event, 0), Rejection.OBJECT_NOT_FOR_SALE);
    shard.rejected(shard.hold(1, event, 1), Rejection.OBJECT_BLOCKED);
    shard.rejected(bookFree("order-1", "", Selection.of(event, 1)), Rejection.OBJECT_BLOCKED);
  }

  @Test
  void shouldNotSellAPlaceTakenOffSaleWhileHeld() {
    shard.done(shard.hold(1, event, 0));
    shard.done(update(event, EngineFixture.block(0, "camera")));

    shard.rejected(bookHeld(1, "order-1", Selection.of(event, 0)), Rejection.OBJECT_BLOCKED);
    shard.done(releaseHeld(1, Selection.of(event, 0)));
  }

  @Test
  void shouldRequireTheChannelOfASeat() {
    shard.done(update(event, EngineFixture.channel(0, "press")));

    assertThat(shard.rejected(shard.hold(1, event, 0), Rejection.CHANNEL_NOT_ALLOWED))
        .isEqualTo("A-1");
    List<Selection> seat = List.of(Selection.of(event, 0));
    shard.done(
        new HoldObjects(shard.lease(1), seat, new ChannelAccess(false, List.of("fans", "press"))));
    shard.done(bookHeld(1, "order-1", Selection.of(event, 0)));
    shard.done(releaseBooked("order-1", Selection.of(event, 0)));
    shard.done(new BookObjects(0, "order-2", "", seat, ChannelAccess.EVERY));
  }

  @Test
  void shouldRejectASeatWithACustomStatus() {
    shard.done(EngineFixture.status("broken", event, 0));

    shard.rejected(shard.hold(1, event, 0), Rejection.OBJECT_NOT_FREE);
  }

  @Test
  void shouldCapTheHoldsOfATokenPerEvent() {
    int capped = shard.event("capped", new EventSettings(0, 4, EngineFixture.HOLD_MILLIS));
    shard.done(shard.hold(1, capped, 0));

    assertThat(
            shard.rejected(
                shard.hold(1, capped, EngineFixture.TABLE), Rejection.TOKEN_HOLDS_TOO_MUCH))
        .isEqualTo("4");
    shard.done(shard.hold(1, event, EngineFixture.TABLE));
    shard.done(shard.holdArea(1, capped, 3));
    shard.rejected(shard.hold(1, capped, 1), Rejection.TOKEN_HOLDS_TOO_MUCH);
  }

  @Test
  void shouldEnforceThePurchaseLimitOfABuyer() {
    int limited = shard.event("limited", new EventSettings(2, 100, EngineFixture.HOLD_MILLIS));
    shard.done(bookFree("order-1", "bea", Selection.of(limited, 0)));
    TokenLease bea = new TokenLease(1, EngineFixture.WORKSPACE, 5000, "bea");
    TokenLease beaAgain = new TokenLease(2, EngineFixture.WORKSPACE, 5000, "bea");
    shard.done(EngineFixture.hold(bea, Selection.of(limited, 1)));

    assertThat(
            shard.rejected(
                EngineFixture.hold(beaAgain, Selection.of(limited, 2)),
                Rejection.PURCHASE_LIMIT_EXCEEDED))
        .isEqualTo("2");
    shard.rejected(
        bookFree("order-1", "bea", Selection.of(limited, 2)), Rejection.PURCHASE_LIMIT_EXCEEDED);
    shard.done(bookHeld(1, "order-2", Selection.of(limited, 1)));
    shard.done(bookFree("order-3", "", Selection.of(limited, 2)));
    shard.done(releaseBooked("order-1", Selection.of(limited, 0)));
    shard.done(EngineFixture.hold(beaAgain, Selection.of(limited, 0)));
  }

  @Test
  void shouldBookOnlyWhatTheTokenHolds() {
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.holdArea(1, event, 2));
    shard.done(shard.hold(2, event, 1));

    shard.rejected(bookHeld(1, "order-1", Selection.of(event, 1)), Rejection.NOT_HELD_BY_TOKEN);
    shard.rejected(bookHeld(1, "order-1", area(event, 3)), Rejection.NOT_HELD_BY_TOKEN);
    shard.rejected(bookHeld(3, "order-1", Selection.of(event, 1)), Rejection.TOKEN_EXPIRED);
    shard.rejected(bookFree("order-1", "", Selection.of(event, 1)), Rejection.OBJECT_NOT_FREE);
  }

  @Test
  void shouldRejectABookingTheOrderHasPartly() {
    shard.done(bookFree("order-1", "", Selection.of(event, 0), area(event, 2)));

    shard.rejected(bookFree("order-1", "", Selection.of(event, 0, 1)), Rejection.OBJECT_NOT_FREE);
    assertThat(
            shard.rejected(
                bookFree("order-1", "", Selection.of(event, 1), area(event, 2)),
                Rejection.OBJECT_NOT_FREE))
        .isEqualTo("GA");
  }

  @Test
  void shouldReleaseOnlyTakenPlaces() {
    shard.done(shard.hold(1, event, 0));
    shard.done(bookFree("order-1", "", Selection.of(event, 1), area(event, 2)));

    shard.rejected(releaseHeld(2, Selection.of(event, 0)), Rejection.NOT_HELD_BY_TOKEN);
    shard.rejected(releaseHeld(1, area(event, 1)), Rejection.NOT_HELD_BY_TOKEN);
    shard.rejected(releaseBooked("order-2", Selection.of(event, 1)), Rejection.NOT_BOOKED_BY_ORDER);
    shard.rejected(releaseBooked("order-1", area(event, 3)), Rejection.NOT_BOOKED_BY_ORDER);
    shard.rejected(release(event, 2), Rejection.NOTHING_TO_RELEASE);
    assertThat(shard.rejected(release(event, AREA), Rejection.AREA_OWNER_NEEDED)).isEqualTo("GA");
  }

  @Test
  void shouldValidateTheEventThenTheTokenThenTheObject() {
    shard.done(shard.hold(2, event, 0));
    TokenLease ended = new TokenLease(1, EngineFixture.WORKSPACE, 0, "");

    shard.rejected(EngineFixture.hold(ended, Selection.of(99, 0)), Rejection.EVENT_UNKNOWN);
    shard.rejected(EngineFixture.hold(ended, Selection.of(event, 0)), Rejection.TOKEN_EXPIRED);
    shard.rejected(shard.hold(1, event, 0, 99), Rejection.OBJECT_NOT_FREE);
  }

  @Test
  void shouldExplainEveryRejection() {
    for (Rejection rejection : Rejection.values()) {
      assertThat(rejection.explain("X"))
          .as("%s says what is wrong, then what to do", rejection)
          .doesNotContain("%s")
          .matches(".+\\w[.:] [A-Z][a-z]+ .+\\.");
      assertThat(Rejection.ofNumber(rejection.number())).isEqualTo(rejection);
    }
  }

  @Test
  void shouldHoldNothingInAVenueWithoutObjects() {
    shard.storeChart("empty", new VenueBuilder("Empty").build());
    shard.storeChart("hall", new VenueBuilder("Empty").build());
    int empty = shard.event("empty");

    shard.rejected(shard.hold(1, empty, 0), Rejection.OBJECT_UNKNOWN);
  }
}
