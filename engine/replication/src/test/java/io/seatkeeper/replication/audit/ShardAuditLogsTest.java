package io.seatkeeper.replication.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.AuditReader;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.About.OneObject;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.archive.ArchiveStore;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.state.SnapshotContents;
import io.seatkeeper.testsupport.TestSeed;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Audit logs on disk: read page by page, and rejected with file and place when they were changed.
 */
@Tag("integration")
class ShardAuditLogsTest {
  private static final int EVENT = 7;
  private static final int ENTRIES = 600;
  private static final int CHANGES_AN_ENTRY = 2;
  private static final long LAST_VERSION = (long) ENTRIES * CHANGES_AN_ENTRY;
  private static final int FLIPS = 200;
  private static final long HEADER_BYTES = 96;

  @TempDir Path root;

  private final List<IOException> broken = new CopyOnWriteArrayList<>();
  private List<AuditHead> heads = List.of();

  /** Writes an audit log of several segments, and closes it in order. */
  @BeforeEach
  void writeAuditLog() throws Exception {
    try (ShardAuditLogs logs = open()) {
      for (long index = 1; index <= ENTRIES; index++) {
        logs.append(index, index * 10, index * 100, changes(index, EVENT));
      }
      heads = logs.syncHeads().get();
    }
    assertThat(segments()).hasSizeGreaterThanOrEqualTo(3);
  }

  @AfterEach
  void assertNothingBroke() {
    assertThat(broken).isEmpty();
  }

  /** A node that was killed has written more than its last snapshot knows of. */
  @Test
  void shouldReportTheLastIndexFromBeforeTruncation() throws IOException {
    heads = List.of();

    try (ShardAuditLogs logs = open()) {
      assertThat(logs.lastIndexAtOpen()).isEqualTo(ENTRIES);
    }
    try (ShardAuditLogs logs = open()) {
      assertThat(logs.lastIndexAtOpen()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 1000, 10_000})
  void shouldReadEveryChangeOnceAtAnyPageSize(int limit) throws IOException {
    try (ShardAuditLogs logs = open()) {
      int max = limit == 1 ? 50 : Integer.MAX_VALUE;

      List<Long> oldestFirst = versions(logs, query(Direction.OLDEST_FIRST, 0, limit), max);
      List<Long> newestFirst = versions(logs, query(Direction.NEWEST_FIRST, 0, limit), max);

      assertThat(oldestFirst).isEqualTo(from(1, oldestFirst.size()));
      assertThat(newestFirst.reversed())
          .isEqualTo(from(LAST_VERSION - newestFirst.size() + 1, newestFirst.size()));
      assertThat(oldestFirst).hasSize((int) Math.min(max, LAST_VERSION));
      assertThat(newestFirst).hasSameSizeAs(oldestFirst);
    }
  }

  @Test
  void shouldWaitForAnEntryThatTheStateShowsAlready() throws Exception {
    long shown = ENTRIES + 1;
    try (ShardAuditLogs logs = open()) {
      FutureTask<List<Integer>> changed =
          new FutureTask<>(() ->
              logs.reader(() -> shown).changedSince(shown).stream()
                  .map(AuditReader.LastChange::event)
                  .toList());
      Thread reader = Thread.ofPlatform().start(changed);
      Until.holds(
          "the reader waits, or has ended",
          () -> changed.isDone() || reader.getState() == Thread.State.TIMED_WAITING);

      logs.append(shown, shown * 10, shown * 100, changes(shown, EVENT));

      assertThat(changed.get()).containsExactly(EVENT);
    }
  }

  @Test
  void shouldReportAMissingRootInsteadOfCreatingIt(@TempDir Path parent) throws IOException {
    Path missing = parent.resolve("audit");
    List<IOException> failures = new CopyOnWriteArrayList<>();
    try (ShardAuditLogs logs =
        ShardAuditLogs.open(missing, List.of(), _ -> false, 0, failures::add)) {
      Files.delete(missing);

      logs.append(1, 10, 100, changes(1, EVENT));
    }

    assertThat(failures).singleElement().asString().contains(missing.toString());
    assertThat(missing).doesNotExist();
  }

  @Test
  void shouldNotWaitInALogThatHasNoEntryYet(@TempDir Path empty) throws IOException {
    SnapshotContents.RestoredState nothing =
        new SnapshotContents(1, SeatEngineStateMachine.FACTORY).emptyState();
    AppliedShard applied = new AppliedShard(nothing, ArchiveStore.readOnly(empty));
    try (ShardAuditLogs logs =
        ShardAuditLogs.open(empty, List.of(), _ -> false, nothing.after().index(), _ -> {})) {
      assertThat(logs.reader(applied::changedIndex).changedSince(0)).isEmpty();
    }
  }

  @Test
  void shouldResumeFromAnyPosition() throws IOException {
    try (ShardAuditLogs logs = open()) {
      for (long version = 1; version <= LAST_VERSION; version += 37) {
        AuditQuery onwards = query(Direction.OLDEST_FIRST, version, 3);
        AuditQuery backwards = query(Direction.NEWEST_FIRST, version, 3);

        assertThat(versions(logs.reader(() -> 0).read(onwards)))
            .isEqualTo(from(version + 1, Math.min(3, LAST_VERSION - version)));
        long oldest = Math.max(1, version - 3);
        assertThat(versions(logs.reader(() -> 0).read(backwards)).reversed())
            .isEqualTo(from(oldest, version - oldest));
      }
    }
  }

  @Test
  void shouldReadChangesAfterALogIndex() throws IOException {
    try (ShardAuditLogs logs = open()) {
      for (long index = 0; index <= ENTRIES; index += 23) {
        List<Long> found = versions(logs, AuditQuery.afterIndex(EVENT, index, 500), 100_000);

        long before = index * CHANGES_AN_ENTRY;
        assertThat(found).isEqualTo(from(before + 1, LAST_VERSION - before));
      }
    }
  }

  @Test
  void shouldReadTheHistoryOfOneObject() throws IOException {
    try (ShardAuditLogs logs = open()) {
      AuditQuery query = new AuditQuery(EVENT, Direction.OLDEST_FIRST, 0, 0, new OneObject(3), 10);

      assertThat(versions(logs, query, 100_000))
          .isEqualTo(from(1, LAST_VERSION).stream().filter(version -> version % 11 == 3).toList());
    }
  }

  @Test
  void shouldReturnNothingForAnotherEvent() throws IOException {
    try (ShardAuditLogs logs = open()) {
      AuditPage page = logs.reader(() -> 0).read(AuditQuery.afterIndex(EVENT + 1, 0, 10));

      assertThat(page).isEqualTo(new AuditPage(List.of(), 0));
    }
  }

  @Test
  void shouldRejectEveryFlippedByteWithFileAndOffset() throws IOException {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    for (int flip = 0; flip < FLIPS; flip++) {
      Path file = segments().get(random.nextInt(segments().size()));
      byte[] original = Files.readAllBytes(file);
      byte[] changed = original.clone();
      int place = flip < 100 ? random.nextInt(400) : random.nextInt(changed.length);
      changed[place] ^= (byte) (1 + random.nextInt(255));
      Files.write(file, changed);

      rejected()
          .as("byte %d, again with -Dtest=ShardAuditLogsTest -Dseatkeeper.seed=%d", place, seed)
          .withMessageContaining(file + " is damaged at byte ");
      Files.write(file, original);
    }
    readAll();
  }

  @Test
  void shouldNotVerifyTheBlocksBeforeAPosition() throws IOException {
    try (ShardAuditLogs logs = open()) {
      List<byte[]> parts = parts(segments().getLast());
      parts.get(1)[100] ^= 1;
      write(segments().getLast(), parts);

      assertThat(versions(logs, query(Direction.OLDEST_FIRST, LAST_VERSION - 1, 10), 10))
          .containsExactly(LAST_VERSION);
    }
  }

  /** The offsets are those of the last bytes of a block's log index and of its version. */
  @ParameterizedTest
  @ValueSource(ints = {11, 35})
  void shouldNotSkipChangesBecauseOfADamagedPosition(int offset) throws IOException {
    try (ShardAuditLogs logs = open()) {
      List<byte[]> parts = parts(segments().getLast());
      for (byte[] block : parts.subList(parts.size() - 3, parts.size())) {
        Arrays.fill(block, offset - 7, offset + 1, (byte) 0);
      }
      write(segments().getLast(), parts);
      AuditQuery query = query(Direction.OLDEST_FIRST, LAST_VERSION - 3 * CHANGES_AN_ENTRY, 10);

      assertThatExceptionOfType(AuditDamagedException.class)
          .isThrownBy(() -> logs.reader(() -> 0).read(query));
    }
  }

  @Test
  void shouldRejectATruncatedSegment() throws IOException {
    for (Path file : segments()) {
      byte[] original = Files.readAllBytes(file);
      for (int length : new int[] {0, 50, 96, 97, original.length / 2, original.length - 1}) {
        Files.write(file, Arrays.copyOf(original, length));

        rejected().withMessageContaining(String.valueOf(file.getParent()));
      }
      Files.write(file, original);
    }
    readAll();
  }

  @Test
  void shouldRejectASegmentThatLostItsLastBlocks() throws IOException {
    Path file = segments().getFirst();
    List<byte[]> parts = parts(file);
    write(file, parts.subList(0, parts.size() - 1));

    rejected().withMessageContaining(segments().get(1) + " is damaged at byte 0");
  }

  @Test
  void shouldRejectAnAuditLogWithAMissingSegment() throws IOException {
    for (Path file : segments()) {
      Path aside = root.resolve("aside");
      Files.move(file, aside);

      rejected().withMessageContaining(file + " is missing");
      Files.move(aside, file);
    }
    readAll();
  }

  @Test
  void shouldRejectSwappedSegments() throws IOException {
    Path first = segments().get(0);
    Path second = segments().get(1);
    byte[] bytes = Files.readAllBytes(first);
    Files.move(second, first, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    Files.write(second, bytes);

    rejected().withMessageMatching(".*0000000[12].segment is damaged at byte 0: its header .*");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void shouldRejectReorderedBlocks(int segment) throws IOException {
    Path file = segments().get(segment);
    List<byte[]> parts = parts(file);
    byte[] second = parts.remove(2);
    parts.add(1, second);
    write(file, parts);

    rejected().withMessageContaining(file + " is damaged at byte " + HEADER_BYTES);
  }

  @ParameterizedTest
  @EnumSource(Direction.class)
  void shouldRejectADuplicateBlock(Direction direction) throws IOException {
    Path file = segments().getFirst();
    List<byte[]> parts = parts(file);
    parts.add(1, parts.get(1));
    write(file, parts);

    assertThatExceptionOfType(AuditDamagedException.class)
        .isThrownBy(() -> {
          try (ShardAuditLogs logs = open()) {
            versions(logs, query(direction, 0, 10_000), 100_000);
          }
        })
        .withMessageContaining(file + " is damaged at byte ");
  }

  @Test
  void shouldRewriteChangesAfterTheSnapshot() throws Exception {
    List<AuditHead> snapshot = heads;
    try (ShardAuditLogs logs = open()) {
      for (long index = ENTRIES + 1; index <= ENTRIES + 300; index++) {
        logs.append(index, index * 10, index * 100, changes(index, EVENT));
      }
      logs.append(ENTRIES + 301, 1, 1, changes(1, EVENT + 1));
    }
    Path newest = segments().getLast();
    Files.write(newest, Arrays.copyOf(Files.readAllBytes(newest), (int) HEADER_BYTES + 100));

    heads = snapshot;
    try (ShardAuditLogs logs = open()) {
      assertThat(root.resolve(String.valueOf(EVENT + 1))).doesNotExist();
      assertThat(versions(logs, query(Direction.OLDEST_FIRST, 0, 10_000), 100_000))
          .isEqualTo(from(1, LAST_VERSION));
      for (long index = ENTRIES + 1; index <= ENTRIES + 300; index++) {
        logs.append(index, index * 10, index * 100, changes(index, EVENT));
      }
      assertThat(versions(logs, query(Direction.OLDEST_FIRST, 0, 10_000), 100_000))
          .isEqualTo(from(1, LAST_VERSION + 300 * CHANGES_AN_ENTRY));
    }
  }

  private ShardAuditLogs open() throws IOException {
    return ShardAuditLogs.open(root, heads, _ -> false, heads.isEmpty() ? 0 : ENTRIES, broken::add);
  }

  private void readAll() throws IOException {
    try (ShardAuditLogs logs = open()) {
      assertThat(versions(logs, query(Direction.OLDEST_FIRST, 0, 10_000), 100_000))
          .isEqualTo(from(1, LAST_VERSION));
    }
  }

  private ThrowableAssertAlternative<AuditDamagedException> rejected() {
    return assertThatExceptionOfType(AuditDamagedException.class).isThrownBy(this::readAll);
  }

  private static AuditQuery query(Direction direction, long from, int limit) {
    return new AuditQuery(EVENT, direction, from, 0, new About.Everything(), limit);
  }

  private static List<Long> versions(ShardAuditLogs logs, AuditQuery first, int max) {
    List<Long> versions = new ArrayList<>();
    AuditQuery query = first;
    AuditPage page;
    do {
      page = logs.reader(() -> 0).read(query);
      assertThat(page.records()).hasSizeLessThanOrEqualTo(query.limit());
      versions.addAll(versions(page));
      query = query.nextPage(page);
    } while (page.next() != 0 && versions.size() < max);
    return versions;
  }

  private static List<Long> versions(AuditPage page) {
    return page.records().stream().map(ShardAuditLogsTest::version).toList();
  }

  private static long version(AuditRecord item) {
    return item.change().eventVersion();
  }

  private static List<Long> from(long first, long count) {
    return LongStream.range(first, first + count).boxed().toList();
  }

  private static List<Change> changes(long index, int event) {
    List<Change> changes = new ArrayList<>();
    for (int change = 0; change < CHANGES_AN_ENTRY; change++) {
      long version = (index - 1) * CHANGES_AN_ENTRY + change + 1;
      changes.add(
          new ObjectChanged(
              event,
              version,
              (int) (version % 11),
              Reason.BOOKED,
              "free",
              "booked",
              true,
              false,
              1,
              0,
              0,
              version,
              "o".repeat(500)));
    }
    return changes;
  }

  private List<Path> segments() throws IOException {
    try (Stream<Path> files = Files.list(root.resolve(String.valueOf(EVENT)))) {
      return files.sorted().toList();
    }
  }

  /** A segment's header and its blocks. */
  private static List<byte[]> parts(Path file) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    List<byte[]> parts = new ArrayList<>();
    int length = (int) HEADER_BYTES;
    while (bytes.hasRemaining()) {
      byte[] part = new byte[length];
      bytes.get(part);
      parts.add(part);
      length = bytes.hasRemaining() ? 4 + bytes.getInt(bytes.position()) + 32 : 0;
    }
    return parts;
  }

  private static void write(Path file, List<byte[]> parts) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
    parts.forEach(bytes::put);
    Files.write(file, bytes.array());
  }
}
