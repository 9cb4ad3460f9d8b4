package io.seatkeeper.systemtests;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import io.seatkeeper.systemtests.PageVisitor.Look;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import javax.imageio.ImageIO;

/** Somebody of the staff at an entrance, with a phone that has no camera but photos. */
final class DoorPhone implements AutoCloseable {
  /** The verdict on a valid ticket. The tick tells it apart from "Already checked in". */
  static final String CHECKED_IN = "✓ Checked in";

  private static final int SIDE = 400;

  /** What the page needs without a network. */
  private static final String IS_KEPT =
      """
      async () => Boolean(await caches.match('/door') && await caches.match('/door-reader.js')
        && await caches.match('/page/door-page.js'))
      """;

  private final PageVisitor visitor;

  DoorPhone(Browser browser, String url) {
    this(new PageVisitor(browser, Look.PHONE), url);
  }

  DoorPhone(PageVisitor visitor, String url) {
    this.visitor = visitor;
    open(url);
  }

  /** Scans the code of a door. */
  void open(String url) {
    visitor.page().navigate(url);
    begin();
  }

  private void begin() {
    visitor.click("#start:enabled");
    visitor.find("#verdict").waitFor();
  }

  /** Writes a picture of what it shows, as {@link PageVisitor#picture} does. */
  void picture(String name) {
    visitor.picture(name);
  }

  Page page() {
    return visitor.page();
  }

  /** Takes the network away, or brings it back. */
  void network(boolean there) {
    page().context().setOffline(!there);
  }

  /** Loads the page again, once the browser has all that it needs for that. */
  void reloadWithoutNetwork() {
    page().waitForFunction(IS_KEPT);
    network(false);
    page().reload();
    begin();
  }

  /** Holds a ticket before the phone, and waits for what it says. */
  void photograph(String code, String verdict) {
    page().locator("#photo").setInputFiles(new FilePayload("ticket.png", "image/png", photo(code)));
    awaitVerdict(verdict);
  }

  void awaitVerdict(String text) {
    page().locator("#verdict").getByText(text).first().waitFor();
  }

  /** How many may come in, as the phone knows it. */
  void awaitExpected(int people) {
    page().locator("#inside").getByText("of " + people).waitFor();
  }

  private static byte[] photo(String code) {
    try {
      BitMatrix modules = new QRCodeWriter().encode(code, BarcodeFormat.QR_CODE, SIDE, SIDE);
      BufferedImage picture = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
      for (int y = 0; y < SIDE; y++) {
        for (int x = 0; x < SIDE; x++) {
          picture.setRGB(x, y, modules.get(x, y) ? 0x202020 : 0xE8E8E8);
        }
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      ImageIO.write(picture, "png", bytes);
      return bytes.toByteArray();
    } catch (WriterException e) {
      throw new IllegalArgumentException("no QR code holds " + code, e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    visitor.close();
  }
}
