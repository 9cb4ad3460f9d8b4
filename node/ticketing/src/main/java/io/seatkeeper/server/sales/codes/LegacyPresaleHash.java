package io.seatkeeper.server.sales.codes;

import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.Locale;

/**
 * The hash under which release {@code 3d4267f2} stored a presale code. That release only stripped
 * and upper-cased the code, so the hash differs from today's for some codes.
 */
public record LegacyPresaleHash(String hash) {
  static LegacyPresaleHash of(String typed) {
    return new LegacyPresaleHash(PresaleCode.sha256(typed.strip().toUpperCase(Locale.ROOT)));
  }

  boolean unlocks(PresaleWindow window) {
    return window.codeHash().equals(hash);
  }

  boolean isStoredIn(EventMetadata metadata) {
    return metadata.readOr(
        false, (_, event) -> event.sale().schedule().presales().stream().anyMatch(this::unlocks));
  }
}
