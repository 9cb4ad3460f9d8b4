package io.seatkeeper.server.model;

import io.vertx.core.json.JsonObject;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sums by name. A sum of 0 equals an absent one, as in the API. */
record Figures(SortedMap<String, Long> sums) {
  Figures() {
    this(new TreeMap<>());
  }

  Figures add(String name, long amount) {
    sums.merge(name, amount, Long::sum);
    sums.remove(name, 0L);
    return this;
  }

  Figures addFields(JsonObject shown, String... names) {
    for (String name : names) {
      add(name, shown.getLong(name, 0L));
    }
    return this;
  }

  @Override
  public String toString() {
    return sums.toString();
  }
}
