package io.seatkeeper.server.mail.limits;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;

/** Keeps back the emails about orders and events that await an operator's decision. */
public interface MailHolds {
  /** Whether an email in a buyer's record is about a history that no longer counts. */
  boolean isAbandoned(BuyerMail mail);

  /** Whether a queued email must wait, because it is about something that is still pending. */
  boolean isOnHold(Waiting mail);

  /** Whether an order's buyer may be told of its state. Not for event loops. */
  boolean tryReleaseHold(OrderView order) throws InterruptedException;

  /** Whether an email must not say when and where an event takes place. */
  boolean leavesDetailsInDoubt(String workspace, String event);
}
