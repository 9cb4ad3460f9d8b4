package io.seatkeeper.server.auth;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.problem.Problems;
import org.jspecify.annotations.Nullable;

/** The API's names for the roles of secret keys. */
public final class KeyRoleNames {
  private KeyRoleNames() {}

  public static String nameOf(KeyRole role) {
    return switch (role) {
      case OWNER -> "owner";
      case BOX_OFFICE -> "box-office";
      case DOOR -> "door";
      case READER -> "reader";
    };
  }

  /** Parses a role's name; null means the owner. */
  public static KeyRole parse(@Nullable String word) {
    if (word == null) {
      return KeyRole.OWNER;
    }
    for (KeyRole role : KeyRole.values()) {
      if (nameOf(role).equals(word)) {
        return role;
      }
    }
    throw Problems.invalidValue(
        "/role", "The key's role must be owner, box-office, door or reader.");
  }
}
