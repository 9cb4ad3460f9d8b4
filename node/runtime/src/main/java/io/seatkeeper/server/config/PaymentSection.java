package io.seatkeeper.server.config;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The section {@code payments} of a configuration file: the payment provider. */
final class PaymentSection {
  private static final String KEYS = "stripe-keys";
  private static final String RATE_LIMIT = "stripe-rate-limit";
  private static final String STAND_IN = "stripe-stand-in";

  private PaymentSection() {}

  /**
   * Returns null if no Stripe keys are configured.
   *
   * @throws CommandException if the keys are unreadable or do not suit the workspace's mode
   */
  static @Nullable StripeSettings read(YamlSection root, Mode mode) {
    YamlSection payments = root.section("payments");
    Path file = payments.path(KEYS, null);
    String standIn = payments.text(STAND_IN, "");
    int rateLimit = payments.number(RATE_LIMIT, 0, 1, StripeSettings.MAX_RATE_LIMIT);
    payments.rejectUnknownKeys();
    if (file == null) {
      if (rateLimit != 0) {
        throw payments.invalidSetting(
            RATE_LIMIT,
            "needs 'stripe-keys'. If the keys are entered in the box office, enter the limit there"
                + " too");
      }
      return null;
    }
    StripeKeys keys = readKeys(payments, file);
    if (mode == Mode.LIVE && keys.mode() != Mode.LIVE) {
      throw payments.invalidSetting(
          KEYS,
          "names sandbox keys, which cannot take real payments. A live workspace needs live keys");
    }
    StripeSettings settings = StripeSettings.of(keys).withFake(standIn);
    return rateLimit == 0 ? settings : settings.withRateLimit(rateLimit);
  }

  /** The URL of a fake Stripe, also used with keys from the box office; empty for Stripe itself. */
  static String fakeStripeUrl(YamlSection root) {
    return root.section("payments").text(STAND_IN, "");
  }

  private static StripeKeys readKeys(YamlSection payments, Path file) {
    try {
      return StripeKeys.read(file);
    } catch (IOException e) {
      throw payments.invalidSetting(KEYS, "names a file that cannot be read: " + e);
    } catch (IllegalArgumentException e) {
      throw payments.invalidSetting(KEYS, "names an invalid file. " + e.getMessage());
    }
  }
}
