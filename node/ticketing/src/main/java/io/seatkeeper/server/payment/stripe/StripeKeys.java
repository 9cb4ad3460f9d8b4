package io.seatkeeper.server.payment.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Command.Mode;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The credentials of a Stripe account.
 *
 * @param secret for the node: a secret or restricted key
 * @param publishable for the buyers' pages
 * @param signingSecrets the webhook signing secrets; empty if there is no webhook
 */
public record StripeKeys(String secret, String publishable, List<String> signingSecrets) {
  private static final String SECRET = "secret";
  private static final String PUBLISHABLE = "publishable";
  private static final String WEBHOOK = "webhook";
  private static final String SIGNING = "whsec_";
  private static final String LIVE = "_live_";
  private static final String TEST = "_test_";

  public StripeKeys {
    checkPrefix(SECRET, secret, "sk", "rk");
    checkPrefix(PUBLISHABLE, publishable, "pk");
    if (secret.contains(LIVE) != publishable.contains(LIVE)) {
      throw new IllegalArgumentException(
          "One key is for live mode and the other for test mode. Copy both from the same place in"
              + " Stripe's Dashboard.");
    }
    signingSecrets = List.copyOf(signingSecrets);
    if (!signingSecrets.stream().allMatch(value -> value.startsWith(SIGNING))) {
      throw new IllegalArgumentException(
          "A webhook's secret must begin with "
              + SIGNING
              + ". Copy it from the webhook's page in Stripe's Dashboard.");
    }
  }

  /** Keys without a webhook secret. */
  public StripeKeys(String secret, String publishable) {
    this(secret, publishable, List.of());
  }

  private static void checkPrefix(String name, String key, String... kinds) {
    for (String kind : kinds) {
      if (key.startsWith(kind + LIVE) || key.startsWith(kind + TEST)) {
        return;
      }
    }
    throw new IllegalArgumentException(
        "The "
            + name
            + " key must begin with "
            + kinds[0]
            + LIVE
            + " or "
            + kinds[0]
            + TEST
            + ". Copy it from Stripe's Dashboard, Developers, API keys.");
  }

  /** The mode of the workspaces that these keys serve: sandbox keys never serve live ones. */
  public Mode mode() {
    return secret.contains(LIVE) ? Mode.LIVE : Mode.TEST;
  }

  /**
   * Reads lines such as {@code secret: sk_live_...}.
   *
   * @throws IOException if the file cannot be read
   * @throws IllegalArgumentException if it is incomplete, with a message for its author
   */
  public static StripeKeys read(Path file) throws IOException {
    Map<String, List<String>> keys = new HashMap<>();
    int number = 0;
    for (String line : readLines(file)) {
      number++;
      String text = line.replace("\uFEFF", "").strip();
      if (text.isEmpty() || text.startsWith("#")) {
        continue;
      }
      int colon = text.indexOf(':');
      String name = text.substring(0, Math.max(0, colon)).strip().toLowerCase(Locale.ROOT);
      if (!List.of(SECRET, PUBLISHABLE, WEBHOOK).contains(name)) {
        throw new IllegalArgumentException(
            "Line "
                + number
                + " is not valid. Each line must have a name (secret, publishable or webhook) and a"
                + " key, such as \"secret: sk_live_...\".");
      }
      keys.computeIfAbsent(name, _ -> new ArrayList<>()).add(unquote(text.substring(colon + 1)));
    }
    return new StripeKeys(
        singleValue(keys, SECRET),
        singleValue(keys, PUBLISHABLE),
        keys.getOrDefault(WEBHOOK, List.of()));
  }

  private static List<String> readLines(Path file) throws IOException {
    try {
      return Files.readAllLines(file, UTF_8);
    } catch (MalformedInputException e) {
      throw new IllegalArgumentException("The file is not UTF-8 text. Save it as UTF-8.", e);
    }
  }

  private static String unquote(String value) {
    return value.strip().replaceAll("^([\"'])(.*)\\1$", "$2");
  }

  private static String singleValue(Map<String, List<String>> keysByName, String name) {
    List<String> keys = keysByName.getOrDefault(name, List.of());
    if (keys.size() != 1) {
      throw new IllegalArgumentException(
          "The file needs one line \"" + name + ": ...\", but has " + keys.size() + ".");
    }
    return keys.getFirst();
  }

  /** Keeps the keys out of logs. */
  @Override
  public String toString() {
    return "keys of Stripe for " + mode();
  }
}
