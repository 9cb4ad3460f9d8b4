package io.seatkeeper.server.sales.codes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.NormalizedText;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A presale code as entered. Only its hash is passed on.
 *
 * @param hash SHA-256 of the normalised code, hexadecimal; empty for no code
 */
public record PresaleCode(String hash, LegacyPresaleHash legacy) {
  public static final PresaleCode NONE = new PresaleCode("", new LegacyPresaleHash(""));

  /**
   * The code that a request gives.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it cannot be a code
   */
  public static PresaleCode of(@Nullable String input, String place) {
    if (input == null) {
      return NONE;
    }
    String plain = input.strip().toUpperCase(Locale.ROOT);
    String foldedCode = NormalizedText.fold(input);
    if (plain.length() < CommonRequests.MIN_CODE
        || plain.length() > CommonRequests.MAX_CODE
        || foldedCode.isEmpty()) {
      throw Problems.invalidValue(
          place,
          "A presale code must have "
              + CommonRequests.MIN_CODE
              + " to "
              + CommonRequests.MAX_CODE
              + " characters, not counting surrounding spaces.");
    }
    return new PresaleCode(sha256(foldedCode), LegacyPresaleHash.of(input));
  }

  public boolean isGiven() {
    return !hash.isEmpty();
  }

  public boolean unlocks(PresaleWindow window) {
    return window.codeHash().equals(hash) || legacy.unlocks(window);
  }

  /** Returns a buyer with whichever of the two hashes the events have stored. */
  Caller toCaller(List<EventMetadata> events) {
    boolean isLegacy = !hash.equals(legacy.hash()) && events.stream().anyMatch(legacy::isStoredIn);
    return new Caller.Buyer(isLegacy ? legacy.hash() : hash);
  }

  static String sha256(String text) {
    return HexFormat.of().formatHex(WorkspaceKeys.sha256().digest(text.getBytes(UTF_8)));
  }
}
