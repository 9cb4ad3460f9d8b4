package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.WaitingListCommand.HideTicketTypes;
import io.seatkeeper.core.command.WaitingListCommand.LeaveWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.command.WaitingListCommand.SetWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.StartOffer;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.Collections;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands that a waiting list rejects or ignores. The category "front" is sold out. */
final class WaitingListRejectionTest {
  private final ResaleFixture resale =
      new ResaleFixture(VersionedFeature.RETURN_CLAIMS.sinceVersion());
  private final EngineFixture shard = resale.shard;
  private final int event = resale.event;

  @BeforeEach
  void sellOut() {
    resale.book(0, 1, 2, 3, 4, 5);
  }

  @Test
  void shouldRejectAnUnknownEvent() {
    shard.rejected(new SetWaitingList(event + 1, Mode.OPEN), Rejection.EVENT_UNKNOWN);
  }

  @Test
  void shouldPublishNothingForTheModeThatTheListHas() {
    assertThat(shard.apply(new SetWaitingList(event, Mode.OPEN)).changes()).isEmpty();
  }

  @Test
  void shouldIgnoreTheLeavingOfAnUnknownEntry() {
    assertThat(shard.done(new LeaveWaitingList(event, 7))).isEqualTo(new StatusChanged(0));
  }

  @Test
  void shouldLimitTheHiddenTypes() {
    shard.rejected(
        new HideTicketTypes(event, Collections.nCopies(Limits.TICKET_TYPES + 1, "adult")),
        Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldLetFansJoinWhileTheSaleIsPaused() {
    shard.done(new SetSaleState(event, SaleState.PAUSED));

    resale.join(1, 1);

    assertThat(resale.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldLetNobodyJoinOnceTheSaleIsClosed() {
    shard.done(new SetSaleState(event, SaleState.CLOSED));

    shard.rejected(resale.joining(1, 1, "front"), Rejection.WAITING_LIST_CLOSED);
  }

  @Test
  void shouldNotStartAnOfferWithAnotherEntrysToken() {
    resale.join(1, 1);
    resale.join(2, 1);
    resale.release(0);

    shard.rejected(
        new StartOffer(event, 2, resale.entry(1).token(), shard.now + 1), Rejection.OFFER_ENDED);
  }

  @Test
  void shouldLimitAnOfferToTheMaxHoldTime() {
    resale.join(1, 1);
    resale.release(0);

    shard.rejected(resale.starting(1, Limits.MAX_HOLD_MILLIS + 1), Rejection.MALFORMED_COMMAND);
    shard.done(resale.starting(1, Limits.MAX_HOLD_MILLIS));
  }
}
