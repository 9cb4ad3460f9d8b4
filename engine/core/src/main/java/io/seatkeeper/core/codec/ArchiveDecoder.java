package io.seatkeeper.core.codec;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchiveSource;
import io.seatkeeper.core.state.ArchivedDocuments;
import io.seatkeeper.core.state.ArchivedGroup;
import io.seatkeeper.core.state.ChartVersion;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.StoredChart;
import io.seatkeeper.core.state.StoredDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers a view's questions from archive files, decoding only the blocks that it needs. */
public final class ArchiveDecoder implements ArchiveSource {
  // Estimates of the heap that decoded data takes.
  private static final int ENTRY_BYTES = 200;
  private static final int ORDER_BYTES = 1000;
  private static final int EVENT_BYTES = 4000;
  private static final int OBJECT_BYTES = 20;

  private final Storage storage;

  /** Provides the files, and may cache decoded data. */
  public interface Storage {
    /**
     * Decodes a part of an archive.
     *
     * @param part identifies the result within the archive
     * @param decoder throws {@link UnreadableException} if the file is damaged
     */
    <T> T load(Archive archive, String part, Function<ArchiveIndex.File, Decoded<T>> decoder);
  }

  /** An immutable result, with an estimate of its size in memory. */
  public record Decoded<T>(T value, long heapBytes) {}

  public ArchiveDecoder(Storage storage) {
    this.storage = storage;
  }

  @Override
  public EventView event(ArchivedGroup group, int number, StoredChart chart) {
    ArchiveIndex index = readIndex(group);
    return storage.load(
        group,
        "event " + number,
        file -> {
          ChartVersion version = chart.open();
          EventStateSnapshot event = index.readEvent(file, number, version.venue());
          long entries =
              (long) event.orders().length
                  + event.buyers().length
                  + event.extraData().texts().length
                  + event.room().entries().size()
                  + event.waitingList().entries().size();
          long objects = version.venue().objectCount();
          return new Decoded<>(
              event.view(version), EVENT_BYTES + entries * ENTRY_BYTES + objects * OBJECT_BYTES);
        });
  }

  @Override
  public EventHeader header(ArchivedGroup group, int number, StoredChart chart) {
    return storage.load(
        group,
        "header " + number,
        file -> {
          EventStateSnapshot event =
              readIndex(group, file).readEvent(file, number, chart.open().venue());
          EventHeader header =
              new EventHeader(
                  event.settings(),
                  event.sale(),
                  event.version(),
                  event.origin().createdWallMillis());
          return new Decoded<>(header, EVENT_BYTES);
        });
  }

  @Override
  public @Nullable OrderView order(ArchivedGroup group, String reference) {
    ArchiveIndex index = readIndex(group);
    Integer block = index.orderBlockOf(reference);
    for (OrderView order : block == null ? List.<OrderView>of() : orders(group, index, block)) {
      if (order.reference().equals(reference)) {
        return order;
      }
    }
    return null;
  }

  @Override
  public List<OrderView> orders(ArchivedGroup group) {
    ArchiveIndex index = readIndex(group);
    List<OrderView> orders = new ArrayList<>(group.orders());
    index.orderBlocks().forEach(block -> orders.addAll(orders(group, index, block)));
    return orders;
  }

  private List<OrderView> orders(ArchivedGroup group, ArchiveIndex index, int block) {
    return storage.load(
        group,
        "orders " + block,
        file -> {
          List<OrderView> orders = index.readOrders(file, block);
          return new Decoded<>(orders, (long) orders.size() * ORDER_BYTES);
        });
  }

  @Override
  public List<StoredDocument> documents(ArchivedDocuments archive, String prefix) {
    return storage.load(
        archive,
        prefix,
        file -> {
          List<StoredDocument> documents = readIndex(archive, file).readDocuments(file, prefix);
          return new Decoded<>(
              documents,
              documents.stream()
                  .mapToLong(document -> ENTRY_BYTES + document.bytes().length())
                  .sum());
        });
  }

  private ArchiveIndex readIndex(ArchivedGroup group) {
    return storage.load(
        group,
        "index",
        file -> {
          ArchiveIndex index = readIndex(group, file);
          return new Decoded<>(index, (1L + index.blockCount()) * ENTRY_BYTES);
        });
  }

  private static ArchiveIndex readIndex(Archive archive, ArchiveIndex.File file) {
    return ArchiveIndex.read(file, archive.name(), archive.contentHash());
  }
}
