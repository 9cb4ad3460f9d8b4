package io.seatkeeper.server.api.inventory.prices;

import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.salesrules.EventPromoCodes;
import io.seatkeeper.server.cell.MoveParticipant;
import io.seatkeeper.server.cell.MovingGroup;
import io.seatkeeper.server.ticketing.personaldata.PromoCodeHolderStore;
import java.util.List;

/** Makes the names of members move with the events that have their codes. */
public record MovingCodeHolders(DocumentStore<EventPromoCodes> codes, PromoCodeHolderStore holders)
    implements MoveParticipant {
  @Override
  public void prepareMove(MovingGroup group) throws InterruptedException {
    for (DeletedEvents.Name event : group.events()) {
      for (EventPromoCodes its :
          List.of(
              codes.get(event.workspace(), event.key()).record(),
              codes.getDeleted(event.workspace(), event.number()))) {
        for (EventPromoCodes.KeptList list : its.lists()) {
          holders.assignGroup(event.workspace(), group.name(), list.key());
        }
      }
    }
  }
}
