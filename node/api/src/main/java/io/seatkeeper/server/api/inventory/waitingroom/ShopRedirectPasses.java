package io.seatkeeper.server.api.inventory.waitingroom;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.ticketing.page.ShopRedirectKeys;
import java.time.Duration;

/** Issues the keys and passes that lead buyers from the built-in pages to a shop. */
public final class ShopRedirectPasses implements ShopRedirectKeys {
  /** The default time that an admitted visitor has. */
  private static final Duration LASTS = Duration.ofMinutes(10);

  private final TimeSource time;
  private final EventDirectory events;
  private final ApiKeyCache keys;

  public ShopRedirectPasses(EventDirectory events, ApiKeyCache keys, TimeSource time) {
    this.events = events;
    this.keys = keys;
    this.time = time;
  }

  @Override
  public String lineKey(String event) {
    EventMetadata known = events.known(WorkspaceScope.any(), event);
    return known == null ? "" : known.lineKey();
  }

  @Override
  public String freePass(String event) {
    Credential credential = keys.known(lineKey(event));
    long until = time.millis() / 1000 + LASTS.toSeconds();
    return credential == null ? "" : credential.buyers().pass(event, until);
  }
}
