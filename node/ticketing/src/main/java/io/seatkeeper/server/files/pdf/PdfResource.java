package io.seatkeeper.server.files.pdf;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSDocument;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.cos.COSStream;

/**
 * An immutable copy of a font or an image, with its streams already compressed. PDFBox's own
 * objects belong to one document and one thread.
 */
@FunctionalInterface
interface PdfResource {
  COSBase copyInto(COSDocument document) throws IOException;

  /** Copies an object and all that it refers to, which must not include itself. */
  static PdfResource of(COSBase original) throws IOException {
    return switch (original) {
      case COSObject reference -> of(reference.getObject());
      case COSStream stream -> ofStream(stream);
      case COSDictionary dictionary -> {
        Map<COSName, PdfResource> entries = entries(dictionary);
        yield document -> copyEntries(new COSDictionary(), entries, document);
      }
      case COSArray array -> ofArray(array);
      default -> _ -> original;
    };
  }

  private static PdfResource ofStream(COSStream stream) throws IOException {
    Map<COSName, PdfResource> entries = entries(stream);
    // The copy sets its own, and may change that object.
    entries.remove(COSName.LENGTH);
    try (InputStream raw = stream.createRawInputStream()) {
      byte[] bytes = raw.readAllBytes();
      return document -> {
        COSStream copy = document.createCOSStream();
        try (OutputStream out = copy.createRawOutputStream()) {
          out.write(bytes);
        }
        return copyEntries(copy, entries, document);
      };
    }
  }

  private static PdfResource ofArray(COSArray array) throws IOException {
    List<PdfResource> items = new ArrayList<>();
    for (COSBase item : array) {
      items.add(of(item));
    }
    return document -> {
      COSArray copy = new COSArray();
      for (PdfResource item : items) {
        copy.add(item.copyInto(document));
      }
      return copy;
    };
  }

  private static Map<COSName, PdfResource> entries(COSDictionary dictionary) throws IOException {
    Map<COSName, PdfResource> entries = new LinkedHashMap<>();
    for (Map.Entry<COSName, COSBase> entry : dictionary.entrySet()) {
      entries.put(entry.getKey(), of(entry.getValue()));
    }
    return entries;
  }

  private static COSDictionary copyEntries(
      COSDictionary copy, Map<COSName, PdfResource> entries, COSDocument document)
      throws IOException {
    for (Map.Entry<COSName, PdfResource> entry : entries.entrySet()) {
      copy.setItem(entry.getKey(), entry.getValue().copyInto(document));
    }
    return copy;
  }
}
