package io.seatkeeper.server.api.bodies;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.StringShorthand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Request bodies shared across API v1. */
public final class CommonRequests {
  public static final int MAX_LABEL = 200;
  public static final int MAX_KEY = 129;
  public static final int MAX_TOKEN = 400;
  public static final int MAX_ORDER = 64;
  public static final int MAX_CHANNEL = 64;
  public static final int MAX_STATUS = 32;
  public static final int MIN_CODE = 4;
  public static final int MAX_CODE = 64;

  public static final String PRESALE_CODE = "A presale code, for use with the public key.";
  public static final String OBJECTS = "The objects, at most 100 per request.";

  private CommonRequests() {}

  /** An object by its label, alone as a string, or with a quantity. */
  @StringShorthand(max = MAX_LABEL, description = "The object's label.")
  @ApiDoc("An object's label, or a label with a quantity (for areas).")
  public record ObjectRef(
      @ApiDoc("An object's label, such as Stalls-A-1.") @FieldLimits(min = 1, max = MAX_LABEL)
          String label,
      @ApiDoc("For areas, the number of places; defaults to 1.") @FieldLimits(min = 1)
          @Nullable Integer quantity) {
    /** Returns the quantity, which defaults to 1. */
    public int count() {
      return quantity == null ? 1 : quantity;
    }
  }

  /** Objects of one event. */
  @Json
  @ApiDoc
  public record EventObjects(
      @ApiDoc("The event's key.") @FieldLimits(min = 1, max = MAX_KEY) String event,
      @ApiDoc(OBJECTS) @FieldLimits(max = Limits.OBJECTS_PER_COMMAND, deferMax = true)
          List<ObjectRef> objects) {}
}
