package io.seatkeeper.server.api.staff;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.auth.StaffGrants;
import org.jspecify.annotations.Nullable;

/**
 * A staff account as it is stored in the personal data log. Its address is not called {@code mail},
 * so a buyer's access or erasure request neither returns nor removes it.
 *
 * @param role the name of a {@link KeyRole}
 * @param generation raised to end the account's sessions
 * @param password its hash; empty until the invitation is accepted
 * @param link the invitation or reset link that is valid; null for none
 */
@Json
record StaffAccount(
    String id,
    String name,
    String login,
    String language,
    String role,
    int generation,
    String password,
    @Nullable Link link,
    SecondFactor secondFactor) {

  /** A single-use link that sets the password. */
  @Json
  record Link(String tokenHash, long sentMillis, long untilMillis) {}

  static StaffAccount invited(String id, String name, String login, String language, KeyRole role) {
    return new StaffAccount(id, name, login, language, role.name(), 0, "", null, SecondFactor.NONE);
  }

  boolean isActive() {
    return !password.isEmpty();
  }

  KeyRole keyRole() {
    return KeyRole.valueOf(role);
  }

  StaffGrants.Grant grant() {
    return new StaffGrants.Grant(id, role, generation);
  }

  StaffAccount withRole(KeyRole other) {
    return other == keyRole()
        ? this
        : new StaffAccount(
            id, name, login, language, other.name(), generation + 1, password, link, secondFactor);
  }

  /** A new password ends the account's sessions and its link. */
  StaffAccount withPassword(String hash) {
    return new StaffAccount(
        id, name, login, language, role, generation + 1, hash, null, secondFactor);
  }

  StaffAccount with(Link other) {
    return new StaffAccount(
        id, name, login, language, role, generation, password, other, secondFactor);
  }

  StaffAccount with(SecondFactor other) {
    return new StaffAccount(id, name, login, language, role, generation, password, link, other);
  }

  @Override
  public String toString() {
    return "staff account " + id;
  }
}
