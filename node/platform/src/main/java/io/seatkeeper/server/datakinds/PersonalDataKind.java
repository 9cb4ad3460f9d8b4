package io.seatkeeper.server.datakinds;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.json.Json;

/**
 * A kind of record in the personal data log (ADR 0069). Retention is set for each record, and
 * erasure and export find records of any kind by their {@code mail} field.
 *
 * @param name stored and exported, so it never changes
 */
public record PersonalDataKind<T extends Record>(
    String name, Class<T> type, RecordGroup group, Location location, OnGoLive onGoLive) {

  /** The same kind, for those of its records that have another type. */
  public <U extends Record> PersonalDataKind<U> withType(Class<U> otherType) {
    return new PersonalDataKind<>(name, otherType, group, location, onGoLive);
  }

  public boolean matches(PersonalDataRecord record) {
    return record.kind().equals(name);
  }

  /** Ignores the fields that a later release has added. */
  public T parse(PersonalDataRecord record) {
    return Json.lenientType(type).fromJson(record.bytes().toArray());
  }

  /**
   * Builds the change that stores a record until a time.
   *
   * @param key must not identify the person
   * @param revision the expected one; 0 for none, or {@link PersonalDataChange#ANY_REVISION}
   */
  public PersonalDataChange put(
      String workspace, String key, long revision, long endsWallMillis, T value) {
    return PersonalDataChange.store(
        workspace, name, key, revision, endsWallMillis, Json.type(type).toJsonBytes(value));
  }

  /** Builds the change that erases a record, if it exists. */
  public PersonalDataChange erase(String workspace, String key) {
    return erase(workspace, key, PersonalDataChange.ANY_REVISION);
  }

  public PersonalDataChange erase(String workspace, String key, long revision) {
    return PersonalDataChange.erase(workspace, name, key, revision);
  }
}
