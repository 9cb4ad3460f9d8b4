package io.seatkeeper.server.sales.codes;

import static io.seatkeeper.server.sales.codes.PromoCodeHolderStore.KIND;

import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.state.documents.DocumentStore;
import java.util.List;

/**
 * Adds the placement group to the keys under which releases {@code c1721f29} and {@code 566d684f}
 * stored the names of promo codes' holders, so that the names move to another cell with it.
 */
public record LegacyCodeHolderBackfill(
    DocumentStore<EventPromoCodes> codes, PersonalDataStore personalData)
    implements MoveParticipant {
  @Override
  public void prepareMove(MovingGroup group) throws InterruptedException {
    for (DeletedEvents.Name event : group.events()) {
      for (EventPromoCodes promoCodes :
          List.of(
              codes.get(event.workspace(), event.key()).record(),
              codes.getDeleted(event.workspace(), event.number()))) {
        for (EventPromoCodes.KeptList list : promoCodes.lists()) {
          assignGroup(event.workspace(), group.name(), list.key());
        }
      }
    }
  }

  private void assignGroup(String workspace, String group, String list)
      throws InterruptedException {
    for (PersonalDataRecord record : personalData.records(workspace, KIND, list + "/")) {
      if (KIND.group().of(record.key(), record.bytes()) == null) {
        personalData.apply(
            List.of(
                KIND.erase(workspace, record.key(), record.revision()),
                KIND.put(
                    workspace,
                    record.key() + "/" + group,
                    PersonalDataChange.ANY_REVISION,
                    record.endsWallMillis(),
                    KIND.parse(record))));
      }
    }
  }
}
