package io.seatkeeper.server.appearance.profile;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import org.jspecify.annotations.Nullable;

/**
 * A venue's color and header image. Not part of the profile, which older clients and nodes replace.
 */
@Json
@ApiDoc("All fields are optional. The logo is part of the profile.")
public record Appearance(
    @ApiDoc("The venue's color, such as `#7a1fa2`. Readable shades are derived from it.")
        @FieldLimits(max = 40)
        @Nullable String color,
    @ApiDoc(
            "A JPEG or PNG of up to 200 KB, by the name that POST /v1/pictures returned. It is"
                + " cropped to 4:1.")
        @FieldLimits(max = 80)
        @Nullable String headerImage) {
  public static final DocumentKind<Appearance> KIND =
      new DocumentKind<>(
          "appearance/",
          Appearance.class,
          new Appearance(null, null),
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);
}
