package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The metadata that a shop gave an order.
 *
 * @param event the key of the event through which the order was bought
 * @param bought false until a review has seen the order bought; it may never have opened
 */
@io.avaje.jsonb.Json
public record KeptMetadata(String event, String order, Map<String, String> values, boolean bought) {

  public static final PersonalDataKind<KeptMetadata> KIND =
      new PersonalDataKind<>(
          "metadata",
          KeptMetadata.class,
          RecordGroup.inKey(1, 2),
          Location.CELL,
          OnGoLive.SKIP_SALES);

  public KeptMetadata asBought() {
    return new KeptMetadata(event, order, values, true);
  }

  /** Whether a value has a normalised email address, and not merely a longer one. */
  boolean mentions(String address) {
    Pattern regex = Pattern.compile("(?<![\\w.+-])" + Pattern.quote(address) + "(?![\\w-]|\\.\\w)");
    return values.values().stream()
        .anyMatch(value -> regex.matcher(PersonalDataStore.normaliseAddress(value)).find());
  }
}
