package io.seatkeeper.server.sales.waitingroom;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.auth.SignedPromoCodes;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.text.NormalizedText;
import java.net.IDN;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives the secrets of people registered for an event's queue. The same person always gets the
 * same secret and every node can verify it, so nothing is stored about anyone.
 */
public record QueueRegistrationSecrets(SigningKeys.Version key, String event) {

  private static final int NAME_BYTES = 8;
  private static final Set<String> GMAIL = Set.of("gmail.com", "googlemail.com");

  public byte[] secretForMail(String address) {
    String plainAddress = NormalizedText.stripInvisible(address).toLowerCase(Locale.ROOT);
    int at = plainAddress.lastIndexOf('@');
    // What follows a plus reaches the same person; at Gmail dots do not count either.
    String name = plainAddress.substring(0, at).replaceFirst("(?<=.)\\+.*", "");
    String domain =
        IDN.toASCII(plainAddress.substring(at + 1), IDN.ALLOW_UNASSIGNED).replaceFirst("\\.$", "");
    return secretFor(
        "mail "
            + (GMAIL.contains(domain)
                ? name.replace(".", "") + "@gmail.com"
                : name + "@" + domain));
  }

  /** The phone number must be in E.164 format. */
  public byte[] secretForPhone(String phone) {
    return secretFor("phone " + phone);
  }

  public byte[] secretForCode(int code) {
    return secretFor("code " + code);
  }

  /** The secret of a buyer whom a shop has signed. */
  public byte[] secretForSignedBuyer(String buyer) {
    byte[] mac = Hmac.sign(key, ("line\n" + event + "\n" + buyer).getBytes(UTF_8));
    return Arrays.copyOf(mac, QueueDrawHasher.SECRET_BYTES);
  }

  /** The codes that an organiser hands out. */
  public SignedPromoCodes codes() {
    return new SignedPromoCodes(Base64Url.of(derive("codes")));
  }

  private byte[] secretFor(String person) {
    return appendMac(Arrays.copyOf(derive(person), NAME_BYTES));
  }

  private byte[] appendMac(byte[] name) {
    byte[] secret = Arrays.copyOf(name, QueueDrawHasher.SECRET_BYTES);
    System.arraycopy(
        derive("seal " + Base64Url.of(name)), 0, secret, NAME_BYTES, secret.length - NAME_BYTES);
    return secret;
  }

  /** The buyer's pseudonym of somebody who has registered; null for any other secret. */
  public @Nullable String buyerOf(byte[] secret) {
    byte[] name = Arrays.copyOf(secret, NAME_BYTES);
    return MessageDigest.isEqual(appendMac(name), secret)
        ? "registered:" + HexFormat.of().formatHex(name)
        : null;
  }

  private byte[] derive(String subject) {
    return Hmac.sign(key, ("registration\n" + event + "\n" + subject).getBytes(UTF_8));
  }
}
