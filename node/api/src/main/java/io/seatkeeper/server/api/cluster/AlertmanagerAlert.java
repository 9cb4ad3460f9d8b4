package io.seatkeeper.server.api.cluster;

import io.avaje.jsonb.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An alert as Alertmanager's API v2 words it, as far as it is shown. */
@Json
record AlertmanagerAlert(
    @Nullable Map<String, String> labels,
    @Nullable Map<String, String> annotations,
    @Nullable String startsAt) {
  String label(String name) {
    return labels == null ? "" : labels.getOrDefault(name, "");
  }

  String annotation(String name) {
    return annotations == null ? "" : annotations.getOrDefault(name, "");
  }
}
