package io.seatkeeper.server.api.receipts;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.shows.ShowRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import org.jspecify.annotations.Nullable;

/** The bodies that say who sells. */
public final class SellerRequests {
  private SellerRequests() {}

  /** From whom buyers buy. */
  @Json
  @ApiDoc("Buyers read it before they pay. Everything may be left out.")
  public record Seller(
      @ApiDoc("The company or person.") @FieldLimits(most = ShowRequests.LINE)
          @Nullable String name,
      @ApiDoc("The terms of sale, with https://.") @FieldLimits(most = ShowRequests.ADDRESS)
          @Nullable String terms,
      @ApiDoc("What becomes of personal data, with https://.")
          @FieldLimits(most = ShowRequests.ADDRESS)
          @Nullable String privacy,
      @ApiDoc("The legal notice, with https://.") @FieldLimits(most = ShowRequests.ADDRESS)
          @Nullable String imprint,
      @ApiDoc("Street, town, country; line by line. Receipts have it.") @FieldLimits(most = 400)
          @Nullable String address,
      @ApiDoc("The tax office's number of the seller, for receipts.") @FieldLimits(most = 40)
          @Nullable String taxNumber,
      @ApiDoc("The VAT number, for receipts.") @FieldLimits(most = 40) @Nullable String vatNumber) {
    /** Nothing is said. */
    public static final Seller NONE = new Seller(null, null, null, null, null, null, null);
  }
}
