package io.seatkeeper.server.tickets;

import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.StoredRecipient;
import io.seatkeeper.server.tickets.TicketBodies.ResaleStatus;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A ticket of an order, with its holder.
 *
 * @param number counts the order's tickets from 1, and never changes
 * @param line its type and price, with a quantity of 1
 * @param scannedPlaces the places whose scans count for it: its own, and earlier ones
 * @param transferred whether somebody other than the buyer holds it
 * @param recipient that person; null for the buyer, and once erased
 * @param invitations the people who may accept it; usually one at most
 */
public record HeldTicket(
    TicketPlace place,
    int number,
    OrderLine line,
    List<TicketPlace> scannedPlaces,
    boolean offered,
    boolean transferred,
    @Nullable StoredRecipient recipient,
    List<StoredRecipient> invitations) {

  public ResaleStatus state() {
    if (offered) {
      return ResaleStatus.OFFERED;
    }
    if (!invitations.isEmpty()) {
      return ResaleStatus.SENT;
    }
    return transferred ? ResaleStatus.RECEIVED : ResaleStatus.NONE;
  }

  /** Equal for the tickets of one holder within an order; empty for the buyer. */
  public String holderKey() {
    return recipient != null
        ? PersonalDataStore.normaliseAddress(recipient.recipient().mail())
        : transferred ? Integer.toString(number) : "";
  }

  /** Empty unless a recipient holds it, and gave a name. */
  public String recipientName() {
    return recipient == null ? "" : recipient.recipient().nameOrEmpty();
  }

  public String recipientMail() {
    return recipient == null ? "" : recipient.recipient().mail();
  }

  /** Whether a transfer has given it to its holder, or invites somebody to it. */
  public boolean isOfTransfer(String id) {
    return Stream.concat(Stream.ofNullable(recipient), invitations.stream())
        .anyMatch(record -> record.recipient().id().equals(id));
  }
}
