package io.seatkeeper.core.codec;

import com.google.protobuf.Message;
import io.seatkeeper.core.codec.format.Deflate;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.ArchiveBlockMessage;
import io.seatkeeper.core.codec.wire.ArchiveFolderMessage;
import io.seatkeeper.core.codec.wire.ArchiveIndexMessage;
import io.seatkeeper.core.codec.wire.OrdersPartMessage;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.core.state.ArchivedDocuments;
import io.seatkeeper.core.state.ArchivedGroup;
import io.seatkeeper.core.state.ChartVersion;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.StoredDocument;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Writes and reads a whole archive file. {@link ArchiveIndex} describes the format, and reads
 * single blocks.
 */
public final class ArchiveCodec {
  /** Bounds the orders that must be decoded to read one. */
  private static final int BLOCK_ORDERS = 64;

  /** Leaves room for the enclosing command within the chunk limit. */
  private static final int CHUNK_BYTES = 500_000;

  private final ArchiveIndexMessage.Builder index = ArchiveIndexMessage.newBuilder();
  private final ByteArrayOutputStream blocks = new ByteArrayOutputStream();

  private ArchiveCodec() {}

  public static byte[] encode(ArchiveContent content) {
    return new ArchiveCodec().write(content);
  }

  private byte[] write(ArchiveContent content) {
    index.setName(content.archive().name()).setContentHash(content.archive().contentHash());
    for (int i = 0; i < content.events().size(); i++) {
      EventStateSnapshot event = content.canonicalEvent(i);
      addBlock(EventSnapshotWire.write(event, content.charts().get(i).venue()))
          .setEvent(event.number());
    }
    for (List<OrderView> orders :
        content.orders().stream().gather(Gatherers.windowFixed(BLOCK_ORDERS)).toList()) {
      OrdersPartMessage.Builder part = OrdersPartMessage.newBuilder();
      orders.forEach(order -> part.addOrders(OrderWire.write(order)));
      addBlock(part.build()).setFirstOrder(orders.getFirst().reference());
    }
    Map<String, ArchiveFolderMessage.Builder> folders = new TreeMap<>();
    for (StoredDocument document : content.documents()) {
      folders
          .computeIfAbsent(
              ArchiveDocuments.prefixOf(document.name()), _ -> ArchiveFolderMessage.newBuilder())
          .addDocuments(CatalogueWire.write(document));
    }
    folders.forEach((name, folder) -> addBlock(folder.build()).setFolder(name));
    return ArchiveIndex.assembleFile(index.build(), blocks.toByteArray());
  }

  private ArchiveBlockMessage.Builder addBlock(Message message) {
    byte[] compressedBytes = Deflate.deflate(message.toByteArray(), 0);
    blocks.writeBytes(compressedBytes);
    return index
        .addBlocksBuilder()
        .setLength(compressedBytes.length)
        .setInflatedLength(message.getSerializedSize())
        .setChecksum(ArchiveIndex.checksum(compressedBytes));
  }

  /**
   * All content of a file, verified against the archive's content hash.
   *
   * @param charts the chart of each of the archive's events
   * @throws UnknownFormatException when a newer build wrote it
   * @throws UnreadableException when it is damaged, or another archive's
   */
  public static ArchiveContent decode(Archive archive, byte[] file, List<ChartVersion> charts) {
    ArchiveIndex.File bytes = ArchiveIndex.File.of(file);
    try {
      ArchiveIndex index = ArchiveIndex.read(bytes, archive.name(), archive.contentHash());
      List<EventStateSnapshot> events = new ArrayList<>();
      List<OrderView> orders = new ArrayList<>();
      List<StoredDocument> documents = new ArrayList<>();
      switch (archive) {
        case ArchivedGroup group -> {
          for (int i = 0; i < group.events().size(); i++) {
            events.add(
                index.readEvent(bytes, group.events().get(i).number(), charts.get(i).venue()));
          }
          for (int block : index.orderBlocks()) {
            orders.addAll(index.readOrders(bytes, block));
          }
        }
        case ArchivedDocuments stored ->
            stored
                .prefixes()
                .forEach(prefix -> documents.addAll(index.readDocuments(bytes, prefix.name())));
      }
      ArchiveContent content = new ArchiveContent(archive, events, charts, orders, documents);
      if (!content.matchesHash()) {
        throw new UnreadableException("the content does not match its hash");
      }
      return content;
    } catch (UnreadableException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new UnreadableException("the content is inconsistent: " + e.getMessage(), e);
    }
  }

  /** The commands that return a file's content to memory, in order. */
  public static List<UnarchiveChunk> toUnarchiveChunks(Archive archive, byte[] file) {
    int count = Math.ceilDiv(file.length, CHUNK_BYTES);
    // Nodes that send the same file at the same time continue each other's upload.
    long upload = ArchiveIndex.checksum(file);
    return IntStream.range(0, count)
        .mapToObj(chunk ->
            new UnarchiveChunk(
                archive.name(),
                archive.contentHash(),
                upload,
                chunk,
                count,
                Bytes.copyOf(
                    Arrays.copyOfRange(
                        file,
                        chunk * CHUNK_BYTES,
                        Math.min(file.length, (chunk + 1) * CHUNK_BYTES)))))
        .toList();
  }
}
