package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import java.time.LocalDate;
import java.time.ZoneOffset;

/**
 * The recipient of an issued invoice, after its buyer was erased. It has no email address, and no
 * search finds it.
 *
 * @param year of the invoice or its last correction, in UTC
 */
@io.avaje.jsonb.Json
public record KeptInvoice(String name, String address, String vatNumber, int year) {

  public static final PersonalDataKind<KeptInvoice> KIND =
      new PersonalDataKind<>(
          "invoice",
          KeptInvoice.class,
          RecordGroup.inKey(1, 2),
          Location.CELL,
          OnGoLive.SKIP_SALES);

  /** Tax law counts from the end of the invoice's year. */
  public long endWallMillis(int years) {
    return years == 0
        ? 0
        : LocalDate.of(year + 1 + years, 1, 1)
            .atStartOfDay(ZoneOffset.UTC)
            .toInstant()
            .toEpochMilli();
  }
}
