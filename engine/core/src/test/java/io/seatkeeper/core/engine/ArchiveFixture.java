package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.ArchiveCodec;
import io.seatkeeper.core.codec.ArchiveDecoder;
import io.seatkeeper.core.codec.ArchiveDecoder.Decoded;
import io.seatkeeper.core.codec.ArchiveIndex;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Archived;
import io.seatkeeper.core.outcome.Outcome.Unarchived;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The venue of {@link OrderFixture} in a version that archives, with its files in memory. */
final class ArchiveFixture implements ArchiveDecoder.Storage {
  static final List<String> FOLDERS = List.of("scan/", "show/");

  final OrderFixture orders = new OrderFixture();
  final EngineFixture shard = orders.shard;
  final Map<String, byte[]> files = new HashMap<>();

  /** The parts of files that readers have asked for. */
  final List<String> loaded = new ArrayList<>();

  private long tokens = 100;

  ArchiveFixture() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.ARCHIVE.sinceVersion()));
  }

  @Override
  public <T> T load(Archive archive, String part, Function<ArchiveIndex.File, Decoded<T>> decoder) {
    loaded.add(part);
    return decoder.apply(ArchiveIndex.File.of(file(archive))).value();
  }

  byte[] file(Archive archive) {
    return requireNonNull(files.get(archive.name()));
  }

  /** The state with the content of its archives. */
  ShardView view() {
    return shard.engine.view(new ArchiveDecoder(this));
  }

  /** Applies a command without a key, so that no cached outcome changes the content hash. */
  Outcome apply(Command command) {
    return shard.apply(Request.unkeyed(command)).outcome();
  }

  /** The command with the hash that its content has now. */
  Drop current(Drop command) {
    ArchiveContent content = requireNonNull(shard.engine.archiveContent(command));
    return command.withContentHash(content.archive().contentHash());
  }

  Archive archiveGroup(String group) {
    return archive(new ArchiveGroup(group, 0));
  }

  Archive archiveDocuments(String subject) {
    return archive(new ArchiveDocuments(WORKSPACE, subject, FOLDERS, 0));
  }

  private Archive archive(Drop command) {
    assertThat(apply(current(command))).isEqualTo(new Archived(command.archive()));
    ArchiveContent content = requireNonNull(shard.engine.takeArchived());
    files.put(command.archive(), ArchiveCodec.encode(content));
    return content.archive();
  }

  void unarchive(Archive archive) {
    assertThat(upload(archive, file(archive))).isEqualTo(new Unarchived(archive.name()));
  }

  /** Sends a file as a node does, and returns the outcome of its last chunk. */
  Outcome upload(Archive archive, byte[] file) {
    List<UnarchiveChunk> chunks = ArchiveCodec.toUnarchiveChunks(archive, file);
    chunks.subList(0, chunks.size() - 1).forEach(this::apply);
    return apply(chunks.getLast());
  }

  /** One of three chunks of an archive's file. */
  UnarchiveChunk third(Archive archive, int chunk) {
    byte[] file = file(archive);
    byte[] part = Arrays.copyOfRange(file, file.length * chunk / 3, file.length * (chunk + 1) / 3);
    return new UnarchiveChunk(
        archive.name(), archive.contentHash(), 7, chunk, 3, Bytes.copyOf(part));
  }

  /** Opens an order of one seat, on a token of its own. */
  Command open(int event, String order, int seat, OrderCode code, String basket) {
    shard.done(shard.hold(++tokens, event, seat));
    long payBy = shard.now + OrderFixture.PAY_MILLIS;
    return new OpenOrder(
        event,
        order,
        tokens,
        List.of(),
        payBy,
        order,
        Caller.ORGANISER,
        code,
        false,
        new ShopNote("", "", basket));
  }

  void sell(int event, String order, int seat) {
    sell(event, order, seat, OrderCode.NONE, "");
  }

  void sell(int event, String order, int seat, OrderCode code, String basket) {
    shard.done(open(event, order, seat, code, basket));
    shard.done(OrderFixture.confirm(event, order));
    shard.done(OrderFixture.paid(event, order));
  }

  /** Sells a seat and refunds it, which leaves an order and frees the seat. */
  void sellAndRefund(int event, String order, int seat) {
    sell(event, order, seat);
    shard.done(OrderFixture.cancel(event, order));
    shard.done(OrderFixture.refunded(event, order));
  }

  static Command storing(String name) {
    return new StoreDocument(
        WORKSPACE, name, DocumentCommand.ANY_REVISION, Bytes.copyOf(name.getBytes(UTF_8)));
  }

  void store(String... names) {
    for (String name : names) {
      shard.done(storing(name));
    }
  }
}
