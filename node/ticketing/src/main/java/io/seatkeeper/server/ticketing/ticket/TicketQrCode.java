package io.seatkeeper.server.ticketing.ticket;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import io.seatkeeper.server.ticketing.pdf.PdfPage.Bar;
import java.util.ArrayList;
import java.util.List;

/** A ticket's code as a QR code, without the white border that it needs. */
public final class TicketQrCode {
  private final ByteMatrix modules;

  private TicketQrCode(ByteMatrix modules) {
    this.modules = modules;
  }

  /** The picture of some digits; those of a ticket make 37 by 37 modules. */
  public static TicketQrCode of(String digits) {
    try {
      return new TicketQrCode(QrMasks.encode(digits));
    } catch (WriterException e) {
      throw new IllegalArgumentException("cannot encode as a QR code: " + digits, e);
    }
  }

  /** The number of modules per side. */
  public int size() {
    return modules.getWidth();
  }

  /** The runs of dark modules in each row. */
  List<Bar> darkRuns() {
    List<Bar> bars = new ArrayList<>();
    for (int y = 0; y < size(); y++) {
      int start = 0;
      for (int x = 0; x <= size(); x++) {
        if (x == size() || modules.get(x, y) == 0) {
          if (x > start) {
            bars.add(new Bar(start, y, x - start));
          }
          start = x + 1;
        }
      }
    }
    return bars;
  }

  /** The dark modules as an SVG path to fill, in which a module is 1 by 1. */
  public String svgPath() {
    StringBuilder path = new StringBuilder();
    for (Bar bar : darkRuns()) {
      path.append('M').append(bar.x()).append(' ').append(bar.y());
      path.append('h').append(bar.length()).append("v1h-").append(bar.length()).append('z');
    }
    return path.toString();
  }
}
