package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.inventory.undecided.EventChange;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.NotifiedState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A date or venue from after a restore point that an event does not keep.
 *
 * @param event its key
 * @param restored its details at the restore point
 * @param later its details at the end of the backup
 * @param current its details after the decisions
 */
public record AbandonedChange(String event, Show restored, Show later, Show current) {
  private static final Set<String> WITH_DETAILS =
      Set.of(
          NotificationService.TICKETS,
          NotificationService.RESERVATION,
          NotificationService.PAYMENT_REMINDER,
          NotificationService.UPDATED,
          NotificationService.CHANGED);

  /**
   * Whether a buyer may have been emailed details that no longer apply.
   *
   * @param abandoned the buyer's emails from after the restore point
   */
  boolean hasMisinformed(Buyer buyer, List<BuyerMail> abandoned) {
    List<BuyerMail> mails =
        abandoned.stream().filter(mail -> WITH_DETAILS.contains(mail.kind())).toList();
    Instant told = startKnownTo(buyer);
    if (told != null && !told.equals(startOf(current))) {
      return told.equals(startOf(later)) || !mails.isEmpty();
    }
    // Only the start that an email names is recorded, so any other detail may have been in it.
    boolean isRecorded = told != null && isPostponement();
    return mails.stream()
        .filter(mail -> mail.state().equals(BuyerMail.SENT))
        .anyMatch(mail -> !isRecorded || mail.kind().equals(NotificationService.CHANGED));
  }

  /** Whether an announcement from after the restore point has no news for a buyer any more. */
  boolean leavesNoNewsFor(Buyer buyer) {
    Instant told = startKnownTo(buyer);
    return isPostponement()
        && (told == null || told.equals(startOf(current)))
        && !EventChange.DATE.separates(current, restored)
        && !EventChange.VENUE.separates(current, restored);
  }

  /** Whether the start was moved, in either direction, and the venue was not. */
  private boolean isPostponement() {
    return !Objects.equals(startOf(current), startOf(later))
        && !EventChange.VENUE.separates(current, later);
  }

  private @Nullable Instant startKnownTo(Buyer buyer) {
    NotifiedState told = buyer.told();
    Map<String, String> starts = told == null ? null : told.starts();
    String start = starts == null ? null : starts.get(event);
    return start == null ? null : Instant.parse(start);
  }

  private static @Nullable Instant startOf(Show show) {
    return ShowTimeParser.of(show).starts();
  }
}
