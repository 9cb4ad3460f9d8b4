package io.seatkeeper.server.orders.checkout;

import static io.seatkeeper.server.orders.checkout.AddressLimit.KIND;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.orders.checkout.AddressLimit.Purchase;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Adds the placement group to the records by which release {@code 566d684f} counted an address's
 * purchases, so that they move to another cell with it.
 */
record LegacyPurchaseBackfill(PersonalDataStore personalData) implements MoveParticipant {
  private static final int BATCH = 200;

  @Override
  public void prepareMove(MovingGroup group) throws InterruptedException {
    List<OrderView> orders = group.shard().read(view -> view.indexes().ordersOfGroup(group.name()));
    Set<String> references = orders.stream().map(OrderView::reference).collect(Collectors.toSet());
    List<PersonalDataChange> changes = new ArrayList<>();
    for (String workspace : group.workspaces()) {
      for (PersonalDataRecord record : personalData.scan(workspace, KIND, "")) {
        Purchase purchase = KIND.parse(record);
        if (purchase.group() == null && references.contains(purchase.reference())) {
          changes.add(
              KIND.put(
                  workspace,
                  record.key(),
                  record.revision(),
                  record.endsWallMillis(),
                  new Purchase(purchase.mail(), purchase.reference(), group.name())));
        }
      }
    }
    for (List<PersonalDataChange> batch :
        changes.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      personalData.apply(batch);
    }
  }
}
