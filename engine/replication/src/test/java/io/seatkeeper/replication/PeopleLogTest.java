package io.seatkeeper.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.AdjustableTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a node that is alone keeps about people. */
@Timeout(180)
final class PeopleLogTest {
  @TempDir private Path directory;
  private final List<String> broken = new CopyOnWriteArrayList<>();
  private final AdjustableTime time = new AdjustableTime();
  private Node node;

  @BeforeEach
  void open() {
    node = reopened();
    Hall.putOnSale(node, 2);
    Nodes.submit(
        node, Request.unkeyed(new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION)));
    Nodes.await("people are kept", node.personalData()::isOpen);
  }

  private Node reopened() {
    return Node.open(Nodes.config(directory).withTime(time), (stop, _) -> broken.add(stop.line()));
  }

  @AfterEach
  void close() {
    node.close();
    assertThat(broken).isEmpty();
  }

  @Test
  void shouldKeepARecordOverARestart() {
    assertThat(change(store("K7", 0, "Ada"))).isInstanceOf(DocumentStored.class);
    node.close();
    node = reopened();
    Nodes.await("people are kept", node.personalData()::isOpen);

    assertThat(text("K7")).isEqualTo("Ada");
    assertThat(text("K8")).isNull();
  }

  @Test
  void shouldRejectAChangeOfAConcurrentlyChangedRecord() {
    DocumentStored first = (DocumentStored) change(store("K7", 0, "Ada"));
    change(store("K7", first.revision(), "Ada L."));

    Outcome outcome = change(store("K8", 0, "Bob"), store("K7", first.revision(), "Eve"));

    assertThat(outcome)
        .isInstanceOfSatisfying(
            Rejected.class,
            rejected -> assertThat(rejected.rejection()).isEqualTo(Rejection.PAPER_CHANGED));
    assertThat(text("K7")).isEqualTo("Ada L.");
    assertThat(text("K8")).as("all of them or none").isNull();
  }

  @Test
  void shouldEraseARecordWhenItExpires() {
    long end = time.millis() + 600_000;
    change(PersonalDataChange.store("arena", "waiting", "K7", 0, end, "Ada".getBytes(UTF_8)));
    change(store("K8", 0, "Bob"));
    BooleanSupplier kept =
        () -> node.personalData().read(view -> view.record("arena", "waiting", "K7") != null);

    assertThat(kept.getAsBoolean()).isTrue();
    time.advance(Duration.ofMinutes(11));

    Nodes.await("the record has gone", () -> !kept.getAsBoolean());

    assertThat(text("K8")).isEqualTo("Bob");
  }

  @Test
  void shouldKeepABuyerForAReviewWhenItsTimeIsOver() {
    long end = time.millis() + 600_000;
    change(PersonalDataChange.store("arena", "order", "K7", 0, end, "Ada".getBytes(UTF_8)));

    time.advance(Duration.ofMinutes(11));
    change(store("K8", 0, "Bob"));

    List<PersonalDataRecord> due =
        node.personalData().read(view -> view.dueForReview(time.millis()));
    assertThat(due).extracting(PersonalDataRecord::key).containsExactly("K7");
  }

  @Test
  void shouldFindRecordsByKeyPrefix() {
    change(store("K7-1", 0, "Ada"), store("K7-2", 0, "Bob"), store("K8", 0, "Eve"));
    change(PersonalDataChange.erase("arena", "order", "K7-1", PersonalDataChange.ANY_REVISION));

    List<String> keys =
        node.personalData()
            .read(view ->
                view.records("arena", "order", "K7").stream()
                    .map(PersonalDataRecord::key)
                    .toList());

    assertThat(keys).containsExactly("K7-2");
  }

  private Outcome change(PersonalDataChange... changes) {
    return Nodes.get(node.personalData().submitChanges(List.of(changes))).outcome();
  }

  private static PersonalDataChange store(String key, long revision, String text) {
    return PersonalDataChange.store(
        "arena", "order", key, revision, Long.MAX_VALUE, text.getBytes(UTF_8));
  }

  private @Nullable String text(String key) {
    PersonalDataRecord record =
        node.personalData().read(view -> view.record("arena", "order", key));
    return record == null ? null : new String(record.bytes().toArray(), UTF_8);
  }
}
