package io.seatkeeper.server.accounting.seller;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.details.EventDetailsBodies;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import org.jspecify.annotations.Nullable;

/** The request bodies for the seller's details. */
public final class SellerRequests {

  public static final DocumentKind<Seller> SELLER =
      new DocumentKind<>(
          "seller/",
          Seller.class,
          Seller.NONE,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private SellerRequests() {}

  /** The seller's legal details. */
  @Json
  @ApiDoc("The seller's details, shown to buyers before they pay. All fields are optional.")
  public record Seller(
      @ApiDoc("The company or person.") @FieldLimits(max = EventDetailsBodies.MAX_LINE)
          @Nullable String name,
      @ApiDoc("The URL of the terms of sale, with https://.")
          @FieldLimits(max = EventDetailsBodies.MAX_URL)
          @Nullable String terms,
      @ApiDoc("The URL of the privacy policy, with https://.")
          @FieldLimits(max = EventDetailsBodies.MAX_URL)
          @Nullable String privacy,
      @ApiDoc("The URL of the legal notice, with https://.")
          @FieldLimits(max = EventDetailsBodies.MAX_URL)
          @Nullable String imprint,
      @ApiDoc("Street, town and country, on separate lines. Printed on receipts.")
          @FieldLimits(max = 400)
          @Nullable String address,
      @ApiDoc("The seller's tax number, for receipts.") @FieldLimits(max = 40)
          @Nullable String taxNumber,
      @ApiDoc("The VAT number, for receipts.") @FieldLimits(max = 40) @Nullable String vatNumber,
      @ApiDoc("An email address or phone number for buyers' questions.")
          @FieldLimits(max = EventDetailsBodies.MAX_LINE)
          @Nullable String contact) {
    public static final Seller NONE = new Seller(null, null, null, null, null, null, null, null);
  }
}
