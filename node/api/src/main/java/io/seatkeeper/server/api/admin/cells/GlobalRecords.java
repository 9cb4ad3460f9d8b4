package io.seatkeeper.server.api.admin.cells;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.lifecycle.PersonalDataKind;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Workspace settings that are stored in the personal data log, such as the retention period. */
record GlobalRecords(Shard catalogue, PersonalDataStore store, PersonalDataKind<?> kind)
    implements GlobalData {
  @Override
  public String name() {
    return "records/" + kind.name();
  }

  @Override
  public Listing list() {
    if (!store.isOpen()) {
      throw new ShardUnavailableException("The personal data log is not open yet.");
    }
    return Listing.of(
        catalogue.read(ShardView::workspaces).stream()
            .flatMap(each -> store.records(each.workspace(), kind, "").stream())
            .map(each -> Item.of(each.workspace(), each.key(), each.bytes().toArray()))
            .toList());
  }

  @Override
  public byte @Nullable [] read(Item item) {
    PersonalDataRecord found = store.record(item.workspace(), kind, item.name());
    return found == null ? null : found.bytes().toArray();
  }

  @Override
  public void store(Item item, byte[] content) throws InterruptedException {
    store.apply(
        List.of(
            PersonalDataChange.store(
                item.workspace(),
                kind.name(),
                item.name(),
                PersonalDataChange.ANY_REVISION,
                Long.MAX_VALUE,
                content)));
  }

  @Override
  public void remove(Item item) throws InterruptedException {
    store.erase(item.workspace(), kind, item.name());
  }
}
