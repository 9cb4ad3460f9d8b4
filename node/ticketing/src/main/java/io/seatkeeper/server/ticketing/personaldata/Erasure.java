package io.seatkeeper.server.ticketing.personaldata;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.lifecycle.PersonalDataKind;
import io.seatkeeper.server.lifecycle.RecordGroup;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The trace of a record that was erased on request, by which a restore repeats the erasure. It has
 * only the record's name, which never says who the person is.
 */
@io.avaje.jsonb.Json
public record Erasure(String kind, String key, long atWallMillis) {

  public static final PersonalDataKind<Erasure> KIND =
      new PersonalDataKind<>(
          "erasure", Erasure.class, RecordGroup.NONE, Location.CELL, OnGoLive.SKIP);

  /** An older backup may have the record with a later end. */
  private static final long MARGIN_MILLIS = Duration.ofDays(400).toMillis();

  /** The changes that erase a record and leave its trace. */
  static Stream<PersonalDataChange> changesFor(PersonalDataRecord record, long nowMillis) {
    long end = Math.max(record.endsWallMillis(), nowMillis);
    return Stream.of(
        PersonalDataChange.erase(
            record.workspace(), record.kind(), record.key(), PersonalDataChange.ANY_REVISION),
        KIND.put(
            record.workspace(),
            record.kind() + "/" + record.key(),
            PersonalDataChange.ANY_REVISION,
            Math.min(end, Long.MAX_VALUE - MARGIN_MILLIS) + MARGIN_MILLIS,
            new Erasure(record.kind(), record.key(), nowMillis)));
  }
}
