package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.format.Deflate;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.ArchiveBlockMessage;
import io.seatkeeper.core.codec.wire.ArchiveFolderMessage;
import io.seatkeeper.core.codec.wire.ArchiveIndexMessage;
import io.seatkeeper.core.codec.wire.EventPartMessage;
import io.seatkeeper.core.codec.wire.OrdersPartMessage;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.StoredDocument;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The index of an archive file, through which single blocks are read. Every method that reads
 * throws {@link UnreadableException} if the bytes are damaged.
 *
 * <pre>
 * "SKARCH01"                                  8 bytes
 * length and CRC32C of the index, big-endian  4 + 4 bytes
 * ArchiveIndexMessage
 * the blocks that it lists
 * </pre>
 */
public final class ArchiveIndex {
  private static final byte[] MAGIC = "SKARCH01".getBytes(StandardCharsets.US_ASCII);
  private static final int HEAD_BYTES = MAGIC.length + 2 * Integer.BYTES;

  private final List<ArchiveBlockMessage> blocks;

  /** The offset of each block, followed by the end of the last. */
  private final long[] offsets;

  /** Order blocks by their first reference. */
  private final TreeMap<String, Integer> orderBlocks = new TreeMap<>();

  /** Random access to the bytes of a file. */
  public interface File {
    long length();

    /** The range must lie within the file. */
    byte[] read(long position, int length);

    static File of(byte[] bytes) {
      return new File() {
        @Override
        public long length() {
          return bytes.length;
        }

        @Override
        public byte[] read(long position, int length) {
          return Arrays.copyOfRange(bytes, (int) position, (int) position + length);
        }
      };
    }
  }

  private ArchiveIndex(List<ArchiveBlockMessage> blocks, long firstOffset) {
    this.blocks = blocks;
    this.offsets = new long[blocks.size() + 1];
    offsets[0] = firstOffset;
    for (int i = 0; i < blocks.size(); i++) {
      offsets[i + 1] = offsets[i] + requireKnown(blocks.get(i)).getLength();
      if (blocks.get(i).hasFirstOrder()) {
        orderBlocks.put(blocks.get(i).getFirstOrder(), i);
      }
    }
  }

  static byte[] assembleFile(ArchiveIndexMessage index, byte[] blocks) {
    byte[] bytes = index.toByteArray();
    return ByteBuffer.allocate(HEAD_BYTES + bytes.length + blocks.length)
        .put(MAGIC)
        .putInt(bytes.length)
        .putInt(checksum(bytes))
        .put(bytes)
        .put(blocks)
        .array();
  }

  /** Reads the index of a file, which must be that of an archive with this name and hash. */
  public static ArchiveIndex read(File file, String name, long contentHash) {
    ByteBuffer head = ByteBuffer.wrap(readBytes(file, 0, HEAD_BYTES));
    if (!Arrays.equals(head.array(), 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      throw new UnreadableException("it has no archive header");
    }
    int length = head.position(MAGIC.length).getInt();
    ArchiveIndexMessage message =
        parse(ArchiveIndexMessage.parser(), readVerified(file, HEAD_BYTES, length, head.getInt()));
    if (!message.getName().equals(name) || message.getContentHash() != contentHash) {
      throw new UnreadableException("it belongs to another archive");
    }
    ArchiveIndex index = new ArchiveIndex(message.getBlocksList(), (long) HEAD_BYTES + length);
    if (index.offsets[index.blocks.size()] != file.length()) {
      throw new UnreadableException("its length is wrong");
    }
    return index;
  }

  /** Checks every block against its checksum. */
  public void verify(File file) {
    for (int block = 0; block < blocks.size(); block++) {
      var _ = readDeflated(file, block);
    }
  }

  int blockCount() {
    return blocks.size();
  }

  EventStateSnapshot readEvent(File file, int number, Venue venue) {
    int block = findBlock(candidate -> candidate.hasEvent() && candidate.getEvent() == number);
    return EventSnapshotWire.read(readMessage(file, block, EventPartMessage.parser()), venue);
  }

  /** In the order of their references. */
  Collection<Integer> orderBlocks() {
    return orderBlocks.values();
  }

  /** The only block that may have an order; null for none. */
  @Nullable Integer orderBlockOf(String reference) {
    Map.Entry<String, Integer> block = orderBlocks.floorEntry(reference);
    return block == null ? null : block.getValue();
  }

  List<OrderView> readOrders(File file, int block) {
    return OrderWire.read(readMessage(file, block, OrdersPartMessage.parser()).getOrdersList());
  }

  List<StoredDocument> readDocuments(File file, String prefix) {
    int block = findBlock(candidate -> candidate.getFolder().equals(prefix));
    return readMessage(file, block, ArchiveFolderMessage.parser()).getDocumentsList().stream()
        .map(document -> CatalogueWire.read(requireKnown(document)))
        .toList();
  }

  private int findBlock(Predicate<ArchiveBlockMessage> filter) {
    for (int block = 0; block < blocks.size(); block++) {
      if (filter.test(blocks.get(block))) {
        return block;
      }
    }
    throw new UnreadableException("a block is missing");
  }

  private <M extends Message> M readMessage(File file, int block, Parser<M> parser) {
    int length = blocks.get(block).getInflatedLength();
    return parse(parser, Deflate.inflate(readDeflated(file, block), 0, length));
  }

  private byte[] readDeflated(File file, int block) {
    ArchiveBlockMessage message = blocks.get(block);
    return readVerified(file, offsets[block], message.getLength(), message.getChecksum());
  }

  private static <M extends Message> M parse(Parser<M> parser, byte[] bytes) {
    try {
      return requireKnown(parser.parseFrom(bytes));
    } catch (InvalidProtocolBufferException e) {
      throw new UnreadableException("a block is malformed: " + e.getMessage(), e);
    }
  }

  private static byte[] readVerified(File file, long position, int length, int checksum) {
    byte[] bytes = readBytes(file, position, length);
    if (checksum(bytes) != checksum) {
      throw new UnreadableException("the checksum at byte " + position + " does not match");
    }
    return bytes;
  }

  private static byte[] readBytes(File file, long position, int length) {
    if (length < 0 || position + length > file.length()) {
      throw new UnreadableException("it is truncated");
    }
    return file.read(position, length);
  }

  static int checksum(byte[] bytes) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes);
    return (int) checksum.getValue();
  }
}
