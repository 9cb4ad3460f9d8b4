package io.seatkeeper.server.cells;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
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
            .flatMap(workspace -> store.records(workspace.workspace(), kind, "").stream())
            .map(record -> Item.of(record.workspace(), record.key(), record.bytes().toArray()))
            .toList());
  }

  @Override
  public byte @Nullable [] read(Item item) {
    PersonalDataRecord record = store.record(item.workspace(), kind, item.name());
    return record == null ? null : record.bytes().toArray();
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
