package io.seatkeeper.systemtests.releases;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value that a release has returned, and that the current build does not.
 *
 * @param where the request's path, {@code #}, and the value's JSON pointer
 * @param now null if it is absent
 */
record Difference(String where, @Nullable Object then, @Nullable Object now) {
  /** Objects may gain fields, as the compatibility promise allows. Arrays may not gain items. */
  static List<Difference> between(Read then, Read now) {
    if (then.status() != now.status()) {
      return List.of(new Difference(then.path() + "#status", then.status(), now.status()));
    }
    List<Difference> found = new ArrayList<>();
    if (then.status() / 100 == 2) {
      compare(then.path() + "#", then.response(), now.response(), found);
    } else {
      // An error's wording is not promised.
      compare(then.path() + "#/code", codeOf(then), codeOf(now), found);
    }
    return found;
  }

  static List<Difference> between(String where, JsonObject then, JsonObject now) {
    List<Difference> found = new ArrayList<>();
    compare(where + "#", then, now, found);
    return found;
  }

  private static String codeOf(Read error) {
    return error.json().getString("code");
  }

  private static void compare(
      String where, @Nullable Object then, @Nullable Object now, List<Difference> found) {
    if (then instanceof JsonObject old && now instanceof JsonObject current) {
      for (String field : old.fieldNames()) {
        compare(where + "/" + field, old.getValue(field), current.getValue(field), found);
      }
    } else if (then instanceof JsonArray old
        && now instanceof JsonArray current
        && old.size() == current.size()) {
      for (int at = 0; at < old.size(); at++) {
        compare(where + "/" + at, old.getValue(at), current.getValue(at), found);
      }
    } else if (!Objects.equals(then, now)) {
      found.add(new Difference(where, then, now));
    }
  }

  @Override
  public String toString() {
    return "%n%s%n  then: %s%n  now:  %s".formatted(where, then, now);
  }
}
