package io.seatkeeper.server.workspace.staff;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.auth.StaffGrants;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A staff account as it is stored in the personal data log. Its address is not called {@code mail},
 * so a buyer's access or erasure request neither returns nor removes it.
 *
 * @param role the name of a {@link KeyRole}
 * @param generation raised to end the account's sessions
 * @param password its hash; empty until the invitation is accepted
 * @param link the invitation or reset link that is valid; null for none
 * @param keptSession the session that raised the generation and goes on; null for none
 * @param changedMillis when it was invited or its credentials last changed, which a restore must
 *     know; 0 if an earlier release stored it
 * @param recovered whether a recovery code set the password, and the app has not been used since
 */
@Json
public record StaffAccount(
    String id,
    String name,
    String login,
    String language,
    String role,
    int generation,
    String password,
    @Nullable Link link,
    SecondFactor secondFactor,
    @Nullable String keptSession,
    long changedMillis,
    boolean recovered) {

  /**
   * A single-use link that sets the password.
   *
   * @param issuer the key or person that it ends with; empty if only the account's mailbox got it,
   *     and null if an earlier release stored it
   */
  @Json
  public record Link(
      String tokenHash, long sentMillis, long untilMillis, @Nullable String issuer) {}

  static StaffAccount invited(String id, String name, String login, String language, KeyRole role) {
    return new StaffAccount(
        id, name, login, language, role.name(), 0, "", null, SecondFactor.NONE, null, 0, false);
  }

  public boolean isActive() {
    return !password.isEmpty();
  }

  public KeyRole keyRole() {
    return KeyRole.valueOf(role);
  }

  public StaffGrants.Grant grant() {
    return new StaffGrants.Grant(id, role, generation, keptSession);
  }

  StaffAccount withRole(KeyRole other) {
    return other == keyRole() ? this : withGrant(other.name(), generation + 1, null);
  }

  /** Ends the account's scanner codes, the links that it issued, and all sessions but one. */
  StaffAccount withSessionsEnded(@Nullable String except) {
    return withGrant(role, generation + 1, except);
  }

  public StaffAccount withGrant(String newRole, int newGeneration, @Nullable String session) {
    return copyWith(copy -> {
      copy.role = newRole;
      copy.generation = newGeneration;
      copy.keptSession = session;
    });
  }

  /** A new password ends the account's sessions and its link. */
  public StaffAccount withPassword(String hash) {
    return copyWith(copy -> {
      copy.generation = generation + 1;
      copy.password = hash;
      copy.link = null;
      copy.keptSession = null;
      copy.recovered = false;
    });
  }

  public StaffAccount withLink(@Nullable Link other) {
    return copyWith(copy -> copy.link = other);
  }

  public StaffAccount withSecondFactor(SecondFactor other) {
    return copyWith(copy -> {
      copy.secondFactor = other;
      copy.recovered = recovered && other.enabled();
    });
  }

  StaffAccount withRecovered(boolean other) {
    return copyWith(copy -> copy.recovered = other);
  }

  public StaffAccount withChangeTime(long wallMillis) {
    return copyWith(copy -> copy.changedMillis = wallMillis);
  }

  @Override
  public String toString() {
    return "staff account " + id;
  }

  private StaffAccount copyWith(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return new StaffAccount(
        id,
        name,
        login,
        language,
        copy.role,
        copy.generation,
        copy.password,
        copy.link,
        copy.secondFactor,
        copy.keptSession,
        copy.changedMillis,
        copy.recovered);
  }

  private final class Builder {
    String role = role();
    int generation = generation();
    String password = password();
    @Nullable Link link = link();
    SecondFactor secondFactor = secondFactor();
    @Nullable String keptSession = keptSession();
    long changedMillis = changedMillis();
    boolean recovered = recovered();
  }
}
