package io.seatkeeper.replication.personaldata;

import static io.seatkeeper.replication.personaldata.PersonalDataChange.ANY_REVISION;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.Change;
import io.seatkeeper.replication.personaldata.PersonalDataCommand.SetLimits;
import io.seatkeeper.replication.state.ReplicatedState;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class PersonalDataLimitsTest {
  private static final long GIB = 1L << 30;
  private static final int VERSION = VersionedFeature.PERSONAL_DATA_LIMITS.sinceVersion();

  private final ReplicatedState state = PersonalDataState.FACTORY.empty();

  @Test
  void shouldFollowTheSmallestHeap() {
    assertThat(target(VERSION, 16 * GIB, 8 * GIB, 32 * GIB))
        .contains(new PersonalDataLimits(4_000_000, GIB));
  }

  @Test
  void shouldNeverFallBelowTheDefault() {
    assertThat(target(VERSION, GIB / 8)).contains(new PersonalDataLimits(2_000_000, GIB / 4));
  }

  @Test
  void shouldStayWhileAHeapIsUnknown() {
    assertThat(target(VERSION, 8 * GIB, 0)).isEmpty();
  }

  @Test
  void shouldStayBeforeTheFeatureVersion() {
    assertThat(target(VERSION - 1, 8 * GIB)).isEmpty();
  }

  @Test
  void shouldRejectRecordsUntilTheLimitIsRaised() {
    limit(1, 100);
    store("K7");
    assertThat(store("K8")).isEqualTo(new Rejected(Rejection.TOO_MUCH_STATE, "personal data"));

    limit(2, 100);

    assertThat(store("K8")).isInstanceOf(DocumentStored.class);
  }

  @Test
  void shouldRejectBytesBeyondTheLimit() {
    limit(100, 3);

    assertThat(store("K7")).isInstanceOf(DocumentStored.class);
    assertThat(store("K8")).isInstanceOf(Rejected.class);
  }

  @Test
  void shouldStillEraseAboveALoweredLimit() {
    List.of("K7", "K8", "K9").forEach(this::store);
    limit(1, 1);

    apply(new Change(List.of(PersonalDataChange.erase("arena", "order", "K7", 1))));

    assertThat(PersonalDataView.of(state.view()).size()).isEqualTo(2);
  }

  @Test
  void shouldStillEraseAtTheLimitIfTheTraceIsLargerThanTheRecord() {
    byte[] upgrade =
        PersonalDataState.FACTORY.encode(
            Request.unkeyed(
                new SwitchFeatureVersion(VersionedFeature.RETENTION_REVIEW.sinceVersion())));
    var _ = state.apply(1, 1, 1, upgrade, 0, upgrade.length);
    limit(1, 3);
    store("K7");

    Outcome outcome =
        apply(
            new Change(
                List.of(
                    PersonalDataChange.erase("arena", "order", "K7", ANY_REVISION),
                    PersonalDataChange.store(
                        "arena", "erasure", "order/K7", 0, Long.MAX_VALUE, new byte[9]))));

    assertThat(outcome).isInstanceOf(DocumentStored.class);
  }

  @Test
  void shouldSurviveASnapshot() throws IOException {
    limit(5, 100);
    store("K7");

    ReplicatedState restored = PersonalDataState.FACTORY.restore(snapshot()::poll);

    assertThat(PersonalDataView.of(restored.view()).limits())
        .isEqualTo(new PersonalDataLimits(5, 100));
    assertThat(restored.view().stateHash()).isEqualTo(state.view().stateHash());
  }

  /** The expected values are from a build with fixed limits. */
  @Test
  void shouldKeepTheEarlierHashAndSnapshotUntilLimitsAreSet() throws IOException {
    store("K7");

    assertThat(state.view().stateHash()).isEqualTo(5389630257745437321L);
    assertThat(Arrays.hashCode(snapshot().element())).isEqualTo(674520977);
  }

  private static Optional<PersonalDataLimits> target(int version, long... heaps) {
    return new PersonalDataSizing(() -> version, () -> LongStream.of(heaps)).targetLimits();
  }

  private Queue<byte[]> snapshot() throws IOException {
    Queue<byte[]> frames = new ArrayDeque<>();
    state.captureSnapshot().writeTo(frames::add);
    return frames;
  }

  private void limit(long records, long bytes) {
    apply(new SetLimits(new PersonalDataLimits(records, bytes)));
  }

  private Outcome store(String key) {
    return apply(
        new Change(
            List.of(
                PersonalDataChange.store("arena", "order", key, 0, Long.MAX_VALUE, new byte[3]))));
  }

  private Outcome apply(PersonalDataCommand command) {
    byte[] bytes = PersonalDataState.FACTORY.encode(command.toRequest());
    return state.apply(state.view().index() + 1, 1, 1, bytes, 0, bytes.length).outcome();
  }
}
