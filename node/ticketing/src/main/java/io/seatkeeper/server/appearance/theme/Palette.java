package io.seatkeeper.server.appearance.theme;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The readable colors derived from a venue's color. All are written as {@code #rrggbb}.
 *
 * @param light for light pages and emails
 * @param dark for dark pages
 */
public record Palette(Accent light, Accent dark) {
  private static final Pattern COLOR = Pattern.compile("#[0-9a-fA-F]{6}");

  /** WCAG 2 level AA for text, which also covers the 3:1 of controls and focus rings. */
  private static final double MIN_CONTRAST = 4.5;

  /** No background of a light page or an email is darker. */
  private static final int LIGHT_SURFACE = 0xf1f2f6;

  /** No background of a dark page is lighter. */
  private static final int DARK_SURFACE = 0x1d2232;

  private static final int WHITE = 0xffffff;
  private static final int BLACK = 0;

  /** The channels of a grey differ by less. */
  private static final int MIN_CHROMA = 16;

  /**
   * The colors of one theme.
   *
   * @param color for buttons, links and focus rings
   * @param text for text on that color
   */
  public record Accent(String color, String text) {}

  public static boolean isColor(String text) {
    return COLOR.matcher(text).matches();
  }

  /** Keeps the color where it is readable, and otherwise changes only its lightness. */
  public static Palette of(String color) {
    int rgb = rgb(color);
    return new Palette(
        accent(readable(rgb, LIGHT_SURFACE, DARK_SURFACE)),
        accent(readable(rgb, DARK_SURFACE, LIGHT_SURFACE)));
  }

  public static int rgb(String color) {
    if (!isColor(color)) {
      throw new IllegalArgumentException("not a color: " + color);
    }
    return HexFormat.fromHexDigits(color, 1, color.length());
  }

  private static Accent accent(int rgb) {
    return new Accent(hex(rgb), hex(contrast(rgb, WHITE) >= MIN_CONTRAST ? WHITE : BLACK));
  }

  private static int readable(int rgb, int surface, int fallback) {
    if (contrast(rgb, surface) >= MIN_CONTRAST) {
      return rgb;
    }
    int[] channels = {rgb >> 16, (rgb >> 8) & 0xFF, rgb & 0xFF};
    int max = Math.max(channels[0], Math.max(channels[1], channels[2]));
    int min = Math.min(channels[0], Math.min(channels[1], channels[2]));
    if (max - min < MIN_CHROMA) {
      // A button in the nearest readable grey would look disabled.
      return fallback;
    }
    double original = (max + min) / 2.0;
    int step = luminance(fallback) > luminance(surface) ? 1 : -1;
    int result = rgb;
    // Ends at white or black at the latest.
    for (int lightness = (int) original;
        contrast(result, surface) < MIN_CONTRAST;
        lightness += step) {
      // Keeps the hue and saturation of HSL.
      double scale = Math.min(lightness, 255 - lightness) / Math.min(original, 255 - original);
      result = 0;
      for (int channel : channels) {
        result = (result << 8) | (int) Math.round(lightness + (channel - original) * scale);
      }
    }
    return result;
  }

  private static double contrast(int first, int other) {
    double ratio = (luminance(first) + 0.05) / (luminance(other) + 0.05);
    return Math.max(ratio, 1 / ratio);
  }

  private static double luminance(int rgb) {
    return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
  }

  private static double linear(int channel) {
    double value = (channel & 0xFF) / 255.0;
    return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
  }

  private static String hex(int rgb) {
    return "#" + HexFormat.of().toHexDigits(rgb, 6);
  }
}
