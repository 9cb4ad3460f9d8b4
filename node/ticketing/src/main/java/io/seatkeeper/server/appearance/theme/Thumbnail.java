package io.seatkeeper.server.appearance.theme;

import io.seatkeeper.core.command.Bytes;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Rectangle;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small JPEG of a stored picture, for what is sent to crowds: emails, PDFs and the waiting room.
 *
 * @param name a file name that changes with the picture and the size
 */
public record Thumbnail(String name, Bytes jpeg) {
  public static final String CONTENT_TYPE = "image/jpeg";

  private static final Logger LOG = LoggerFactory.getLogger(Thumbnail.class);

  /** Decoding skips the pixels beyond this multiple of the result, which bounds its memory. */
  private static final int OVERSAMPLING = 3;

  static {
    // Scaling needs no screen, which Java would look for on a desktop.
    System.setProperty("java.awt.headless", "true");
  }

  /** The largest dimensions in pixels. A banner is cropped to their ratio. */
  public enum Size {
    LOGO(480, 120),
    POSTER(240, 330),
    BANNER(800, 200);

    private final int width;
    private final int height;

    Size(int width, int height) {
      this.width = width;
      this.height = height;
    }

    /** The name of a picture's thumbnail. */
    public String nameOf(String picture) {
      return name().toLowerCase(Locale.ROOT) + "-" + picture.replace('.', '-') + ".jpeg";
    }
  }

  /** Empty if the picture is damaged, or neither JPEG nor PNG. Transparent parts become white. */
  public static Optional<Thumbnail> of(String picture, Bytes bytes, Size size) {
    ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
    try (var in = new MemoryCacheImageInputStream(new ByteArrayInputStream(bytes.toArray()));
        var out = new MemoryCacheImageOutputStream(jpeg)) {
      Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
      if (!readers.hasNext()) {
        return Optional.empty();
      }
      ImageReader reader = readers.next();
      try {
        reader.setInput(in, true, true);
        ImageIO.write(readScaled(reader, size), "jpeg", out);
      } finally {
        reader.dispose();
      }
    } catch (IOException | RuntimeException | LinkageError e) {
      LOG.info("Could not scale the picture {}: {}", picture, e.toString());
      return Optional.empty();
    }
    return Optional.of(new Thumbnail(size.nameOf(picture), Bytes.copyOf(jpeg.toByteArray())));
  }

  private static BufferedImage readScaled(ImageReader reader, Size size) throws IOException {
    Rectangle region = new Rectangle(reader.getWidth(0), reader.getHeight(0));
    if (size == Size.BANNER) {
      int ratio = size.width / size.height;
      int width = Math.min(region.width, region.height * ratio);
      int height = Math.ceilDiv(width, ratio);
      region =
          new Rectangle((region.width - width) / 2, (region.height - height) / 2, width, height);
    }
    double shrink =
        Math.max(1, Math.max(region.getWidth() / size.width, region.getHeight() / size.height));
    int step = Math.max(1, (int) (shrink / OVERSAMPLING));
    ImageReadParam part = reader.getDefaultReadParam();
    part.setSourceRegion(region);
    part.setSourceSubsampling(step, step, 0, 0);
    BufferedImage image = reader.read(0, part);
    int width = Math.max(1, (int) Math.round(region.width / shrink));
    int height = Math.max(1, (int) Math.round(region.height / shrink));
    // In halves: a larger step would skip pixels, and fray a poster's lettering.
    do {
      image =
          resize(
              image,
              Math.max(width, image.getWidth() / 2),
              Math.max(height, image.getHeight() / 2));
    } while (image.getWidth() > width || image.getHeight() > height);
    return image;
  }

  private static BufferedImage resize(BufferedImage image, int width, int height) {
    BufferedImage result = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = result.createGraphics();
    graphics.setRenderingHint(
        RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
    graphics.drawImage(image, 0, 0, width, height, Color.WHITE, null);
    graphics.dispose();
    return result;
  }
}
