package io.seatkeeper.reader.jdk;

import org.jspecify.annotations.Nullable;

/** Substitutes for {@link java.security.Security}. A browser has no security properties. */
public final class Security {
  private Security() {}

  public static @Nullable String getProperty(String key) {
    return null;
  }
}
