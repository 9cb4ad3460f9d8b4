package io.seatkeeper.server.api.room;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.KeyRing;
import io.seatkeeper.server.page.ShopKeys;
import java.time.Duration;

/** What leads people from the built-in pages to those of their shop. */
public final class ShopPasses implements ShopKeys {
  /** As long as people are inside where nobody says otherwise. */
  private static final Duration LASTS = Duration.ofMinutes(10);

  private final TimeSource time;
  private final EventDirectory events;
  private final KeyRing keys;

  /** Passes for events of these workspaces. */
  public ShopPasses(EventDirectory events, KeyRing keys, TimeSource time) {
    this.time = time;
    this.events = events;
    this.keys = keys;
  }

  @Override
  public String lineKey(String event) {
    KnownEvent known = events.known(Scope.any(), event);
    return known == null ? "" : known.lineKey();
  }

  @Override
  public String freePass(String event) {
    Credential credential = keys.known(lineKey(event));
    long until = time.millis() / 1000 + LASTS.toSeconds();
    return credential == null ? "" : credential.buyers().pass(event, until);
  }
}
