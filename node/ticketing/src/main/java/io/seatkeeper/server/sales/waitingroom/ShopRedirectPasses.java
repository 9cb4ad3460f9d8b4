package io.seatkeeper.server.sales.waitingroom;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.pages.ShopRedirectKeys;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;

/** Issues the keys and passes that lead buyers from the built-in pages to a shop. */
public final class ShopRedirectPasses implements ShopRedirectKeys {
  /** The default time that an admitted visitor has. */
  private static final Duration PASS_LIFETIME = Duration.ofMinutes(10);

  private final TimeSource time;
  private final EventDirectory events;
  private final ApiKeyCache keys;

  public ShopRedirectPasses(EventDirectory events, ApiKeyCache keys, TimeSource time) {
    this.events = events;
    this.keys = keys;
    this.time = time;
  }

  @Override
  public String queueKey(String event) {
    EventMetadata metadata = events.findCached(WorkspaceScope.any(), event);
    return metadata == null ? "" : metadata.queueKey();
  }

  @Override
  public String freePass(String event) {
    Credential credential = keys.lookUp(queueKey(event));
    long until = time.millis() / 1000 + PASS_LIFETIME.toSeconds();
    return credential == null ? "" : credential.buyers().issueAdmissionJwt(event, until);
  }
}
