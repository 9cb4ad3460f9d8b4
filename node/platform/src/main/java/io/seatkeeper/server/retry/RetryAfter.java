package io.seatkeeper.server.retry;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the {@code Retry-After} response header (RFC 9110, section 10.2.3). */
public final class RetryAfter {
  public static final String HEADER = "Retry-After";

  /** A wrong value must not stop deliveries or renewals for good. */
  private static final BigInteger MAX_SECONDS = BigInteger.valueOf(Duration.ofDays(1).toSeconds());

  private static final Pattern SECONDS = Pattern.compile("\\d+");

  private RetryAfter() {}

  /** The requested delay, at most a day; zero if the header is missing, invalid or in the past. */
  public static Duration parse(@Nullable String header, Instant now) {
    return header == null
        ? Duration.ZERO
        : Duration.ofSeconds(
            parseSeconds(header.strip(), now).max(BigInteger.ZERO).min(MAX_SECONDS).longValue());
  }

  private static BigInteger parseSeconds(String value, Instant now) {
    if (SECONDS.matcher(value).matches()) {
      return new BigInteger(value);
    }
    try {
      Instant date = DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from);
      return BigInteger.valueOf(date.getEpochSecond() - now.getEpochSecond());
    } catch (DateTimeParseException _) {
      return BigInteger.ZERO;
    }
  }
}
