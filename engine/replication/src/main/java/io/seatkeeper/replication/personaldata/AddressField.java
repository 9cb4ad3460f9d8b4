package io.seatkeeper.replication.personaldata;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.util.Locale;

/**
 * The top-level field {@code mail} of a record's JSON, which says whom the record is about.
 *
 * <p>It is read while the log is applied. So nothing else is decoded, and no content makes it
 * throw.
 */
public final class AddressField {
  /** Lenient, because an erasure would miss a record whose address cannot be read. */
  private static final JsonFactory JSON =
      JsonFactory.builder().enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS).build();

  private AddressField() {}

  /** The form in which email addresses are compared. */
  public static String normalise(String mail) {
    return mail.strip().toLowerCase(Locale.ROOT);
  }

  /** The normalised address; empty if the field is missing or is not a text. */
  static String read(byte[] json) {
    try (JsonParser parser = JSON.createParser(new String(json, UTF_8))) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        if (parser.nextToken() == JsonToken.VALUE_STRING && parser.currentName().equals("mail")) {
          return normalise(parser.getText());
        }
        parser.skipChildren();
      }
      return "";
    } catch (IOException _) {
      // The log stores any bytes, and these are not JSON.
      return "";
    }
  }
}
