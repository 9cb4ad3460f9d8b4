package io.seatkeeper.server.files.pdf;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSDocument;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.common.PDStream;

/** A PDF that is written page by page. For one thread. */
public final class PdfDocument {
  private static final float VERSION = 1.6f;
  private static final int USUAL_BYTES = 24 * 1024;

  private final String title;
  private final List<PdfPage> pages = new ArrayList<>();
  private final BitSet codePoints = new BitSet();

  public PdfDocument(String title) {
    this.title = title;
  }

  public PdfPage addPage(PDRectangle size) {
    pages.add(new PdfPage(size, codePoints));
    return pages.getLast();
  }

  public byte[] toBytes() {
    try (PDDocument document = new PDDocument()) {
      COSDocument objects = document.getDocument();
      objects.setVersion(VERSION);
      document.getDocumentInformation().setTitle(title);
      document.getDocumentInformation().setCreator("Seatkeeper");
      COSDictionary fonts = new COSDictionary();
      fonts.setItem(PdfPage.FONT, EmbeddedFont.INSTANCE.subset(codePoints).copyInto(objects));
      Map<PdfImage, COSBase> images = new HashMap<>();
      for (PdfPage page : pages) {
        COSDictionary resources = new COSDictionary();
        resources.setItem(COSName.FONT, fonts);
        resources.setItem(COSName.XOBJECT, imagesOf(page, images, objects));
        PDPage pdPage = new PDPage(page.size());
        pdPage.setResources(new PDResources(resources));
        pdPage.setContents(compressStream(page.content(), objects));
        document.addPage(pdPage);
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream(USUAL_BYTES);
      // Object streams would save a few hundred bytes. Fonts and contents are compressed anyway.
      document.save(bytes, CompressParameters.NO_COMPRESSION);
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static COSDictionary imagesOf(
      PdfPage page, Map<PdfImage, COSBase> embeddedImages, COSDocument objects) throws IOException {
    COSDictionary images = new COSDictionary();
    for (PdfImage image : page.images()) {
      if (!embeddedImages.containsKey(image)) {
        embeddedImages.put(image, image.resource().copyInto(objects));
      }
      images.setItem(PdfPage.IMAGE + images.size(), embeddedImages.get(image));
    }
    return images;
  }

  private static PDStream compressStream(byte[] content, COSDocument objects) throws IOException {
    COSStream stream = objects.createCOSStream();
    stream.setItem(COSName.FILTER, COSName.FLATE_DECODE);
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        OutputStream out = new DeflaterOutputStream(stream.createRawOutputStream(), deflater)) {
      out.write(content);
    }
    return new PDStream(stream);
  }
}
