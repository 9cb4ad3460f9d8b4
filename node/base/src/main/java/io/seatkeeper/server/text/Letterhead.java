package io.seatkeeper.server.text;

import io.seatkeeper.core.command.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The organiser's branding on a list, a ticket or an email.
 *
 * @param name of the venue; empty where nobody has said it
 * @param logo the name of a JPEG or PNG picture; empty for none
 * @param picture its bytes; null for none
 * @param color as {@code #rrggbb}; empty for none
 */
public record Letterhead(String name, String logo, @Nullable Bytes picture, String color) {
  public static final Letterhead NONE = new Letterhead("", "", null, "");

  public String pictureType() {
    return "image/" + logo.substring(logo.indexOf('.') + 1);
  }
}
