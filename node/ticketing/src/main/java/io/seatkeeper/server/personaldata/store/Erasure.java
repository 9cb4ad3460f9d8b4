package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.json.Json;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The trace of a record that was erased on request, by which a restore repeats the erasure. It has
 * only a name, which never says who the person is.
 *
 * @param group the record's placement group, with which the trace moves; null for none
 * @param invoiceKept whether the record was a receipt's recipient that its invoice has kept
 * @param copy whether the group is at home in another cell
 */
@io.avaje.jsonb.Json
public record Erasure(
    String kind,
    String key,
    long atWallMillis,
    @Nullable String group,
    boolean invoiceKept,
    boolean copy) {

  public static final PersonalDataKind<Erasure> KIND =
      new PersonalDataKind<>(
          "erasure",
          Erasure.class,
          (_, content) -> Json.lenientType(Erasure.class).fromJson(content.toArray()).movesWith(),
          Location.CELL,
          OnGoLive.SKIP);

  /** The kind of the records that count an order towards an address. */
  public static final String PURCHASE = "purchase";

  /** An older backup may have the record with a later end. */
  private static final long MARGIN_MILLIS = Duration.ofDays(400).toMillis();

  @io.avaje.jsonb.Json
  record PurchasedOrder(String reference) {}

  private @Nullable String movesWith() {
    return copy ? null : group;
  }

  /**
   * The name by which a trace knows a record. A purchase's key is a hash of an address, against
   * which a list of addresses could be tested, so its order stands for it.
   */
  public static Name nameOf(PersonalDataRecord record) {
    return record.kind().equals(PURCHASE)
        ? new Name(
            record.workspace(),
            PURCHASE,
            Json.lenientType(PurchasedOrder.class).fromJson(record.bytes().toArray()).reference)
        : record.name();
  }

  /** The {@link #nameOf name} of what was erased. */
  public Name erasedName(String workspace) {
    return new Name(workspace, kind, key);
  }

  /** Without a later trace than the known one, a record was stored after the erasure. */
  public boolean isLaterThan(@Nullable PersonalDataRecord record) {
    return record == null || KIND.parse(record).atWallMillis < atWallMillis;
  }

  /** The key of the trace's own record. */
  public String traceKey() {
    return kind + "/" + key;
  }

  /** The same trace in another cell. */
  public Erasure inCell(boolean isHome) {
    return new Erasure(kind, key, atWallMillis, group, invoiceKept, !isHome);
  }

  /** The changes that erase a record and leave its trace. */
  static Stream<PersonalDataChange> changesFor(
      PersonalDataRecord record, @Nullable String group, boolean invoiceKept, long nowMillis) {
    long end = Math.max(record.endsWallMillis(), nowMillis);
    Erasure trace =
        new Erasure(record.kind(), nameOf(record).key(), nowMillis, group, invoiceKept, false);
    return Stream.of(
        PersonalDataChange.erase(
            record.workspace(), record.kind(), record.key(), PersonalDataChange.ANY_REVISION),
        KIND.put(
            record.workspace(),
            trace.traceKey(),
            PersonalDataChange.ANY_REVISION,
            Math.min(end, Long.MAX_VALUE - MARGIN_MILLIS) + MARGIN_MILLIS,
            trace));
  }
}
