package io.seatkeeper.server.api.shop.checkout;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import java.util.List;

/** The payment methods that a workspace offers beside cards, by their API names. */
@Json
public record EnabledMethods(List<String> methods) {
  public static final DocumentKind<EnabledMethods> KIND =
      new DocumentKind<>(
          "methods/",
          EnabledMethods.class,
          new EnabledMethods(List.of()),
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.SKIP_CARD_KEYS,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  /** The name of a workspace's only document of this kind. */
  public static final String NAME = "enabled";
}
