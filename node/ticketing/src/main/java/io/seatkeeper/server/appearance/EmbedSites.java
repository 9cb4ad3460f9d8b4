package io.seatkeeper.server.appearance;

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
import java.util.List;

/** The websites that may embed a workspace's shop. */
@Json
@ApiDoc
public record EmbedSites(
    @ApiDoc("Domains or URLs; responses have their origins. Each also allows its `www.` form.")
        @FieldLimits(max = 100, maxItemLength = 2000)
        List<String> sites) {
  public static final DocumentKind<EmbedSites> KIND =
      new DocumentKind<>(
          "embed/",
          EmbedSites.class,
          new EmbedSites(List.of()),
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  /** The name of a workspace's only document of this kind. */
  static final String NAME = "sites";
}
