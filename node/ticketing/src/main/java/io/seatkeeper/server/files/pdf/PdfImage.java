package io.seatkeeper.server.files.pdf;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.cache.BoundedCache;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A JPEG or PNG picture, converted once for all the PDFs that show it. */
public final class PdfImage {
  private static final Logger LOG = LoggerFactory.getLogger(PdfImage.class);

  private static final int CACHED_IMAGES = 64;
  private static final Map<String, Optional<PdfImage>> CACHE = BoundedCache.of(CACHED_IMAGES);

  private final PdfResource resource;
  private final int width;
  private final int height;

  private PdfImage(PDImageXObject image) throws IOException {
    this.resource = PdfResource.of(image.getCOSObject());
    this.width = image.getWidth();
    this.height = image.getHeight();
  }

  /**
   * Empty if the picture cannot be read.
   *
   * @param name derived from the picture's content
   */
  public static Optional<PdfImage> of(String name, Bytes picture) {
    return CACHE.computeIfAbsent(name, _ -> convert(name, picture));
  }

  private static Optional<PdfImage> convert(String name, Bytes picture) {
    try (PDDocument scratch = new PDDocument()) {
      return Optional.of(
          new PdfImage(PDImageXObject.createFromByteArray(scratch, picture.toArray(), name)));
    } catch (IOException | RuntimeException e) {
      LOG.warn("Could not read the picture {}; PDFs will not show it: {}", name, e.toString());
      return Optional.empty();
    }
  }

  PdfResource resource() {
    return resource;
  }

  /** In pixels. */
  public int width() {
    return width;
  }

  /** In pixels. */
  public int height() {
    return height;
  }
}
