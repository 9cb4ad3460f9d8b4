package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.graphics.image.CCITTFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody lays a plan below the floor, to draw after it. */
@Tag("slow")
class TracedPlanTest {
  private static final int NOT_FOUND = 404;

  /** An architect's sheet, with small print, and one before it. */
  private static final String SHEETS =
      """
      <style>@page { size: 1189mm 841mm; margin: 0 } div { height: 840mm }</style>
      <div>Cover</div>
      <div style="background: #f00; print-color-adjust: exact; font: 2mm sans-serif">Row A 1 2 3</div>
      """;

  /** How large the picture is below the floor, and whether the floor shows its red. */
  private static final String SHOWN =
      """
      () => {
        const table = document.querySelector('box-office').shadowRoot.querySelector('drawing-table');
        const paper = table?.canvas?.paper;
        const [red, green] = paper?.getContext('2d')
          .getImageData(paper.width / 2, paper.height / 2, 1, 1).data ?? [0, 0];
        return table?.trace?.near.width > 6000 && red > green + 90;
      }
      """;

  private static final String HAS_BLACK_AND_WHITE =
      """
      () => {
        const picture = document.querySelector('box-office').shadowRoot.querySelector('drawing-table')?.trace?.near;
        const pen = new OffscreenCanvas(8, 1).getContext('2d');
        picture && pen.drawImage(picture, 0, 0, 8, 1);
        const { data } = pen.getImageData(0, 0, 8, 1);
        return data[0] > 200 && data[28] < 50;
      }
      """;

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int charts;

  @AutoClose private BoxOfficeClerk clerk;

  @BeforeEach
  void enter() {
    clerk = new BoxOfficeClerk(browser, Look.DARK, server);
    clerk.logIn().go("house/traced-" + ++charts);
    clerk.find("#tool-choose").waitFor();
  }

  private void choose(String name, byte[] plan) {
    clerk.find("#picture").setInputFiles(new FilePayload(name, "application/pdf", plan));
  }

  private static byte[] sheets() {
    try (Page page = browser.newPage()) {
      page.setContent(SHEETS);
      return page.pdf(new Page.PdfOptions().setPreferCSSPageSize(true).setPrintBackground(true));
    }
  }

  @Test
  void shouldTraceOnePageOfAPdfSharply() {
    choose("plan.pdf", sheets());
    clerk.click("#page-2");
    clerk.find("#measure").waitFor();

    clerk.page().waitForFunction(SHOWN);
    clerk.checkLayout("traced-plan");
    clerk.page().reload();
    clerk.page().waitForFunction(SHOWN);
    clerk.assertContent(NOT_FOUND);
  }

  @Test
  void shouldShowAScannedPlan() throws IOException {
    choose("scan.pdf", faxedPage());
    clerk.find("#measure").waitFor();

    clerk.page().waitForFunction(HAS_BLACK_AND_WHITE);
  }

  /** A page whose left half is white and whose right half is black, as scanners compress it. */
  private static byte[] faxedPage() throws IOException {
    BufferedImage scan = new BufferedImage(64, 64, BufferedImage.TYPE_BYTE_BINARY);
    for (int pixel = 0; pixel < 32 * 64; pixel++) {
      scan.setRGB(pixel % 32, pixel / 32, 0xFFFFFF);
    }
    try (PDDocument document = new PDDocument()) {
      PDPage page = new PDPage(new PDRectangle(64, 64));
      document.addPage(page);
      try (PDPageContentStream content = new PDPageContentStream(document, page)) {
        content.drawImage(CCITTFactory.createFromImage(document, scan), 0, 0, 64, 64);
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      document.save(bytes);
      return bytes.toByteArray();
    }
  }

  @Test
  void shouldMoveAndTurnThePlanUntilItIsLocked() {
    choose("plan.pdf", pdf(""));
    clerk.find("#lock-picture").waitFor();
    List<Double> before = place();
    drag(60, 40);
    assertThat(place().getFirst()).isGreaterThan(before.getFirst() + 50);
    assertThat(place().get(1)).isGreaterThan(before.get(1) + 30);
    clerk.page().keyboard().press("Shift+ArrowLeft");
    clerk.page().keyboard().press("]");
    assertThat(place().get(2)).isEqualTo(1);

    clerk.page().keyboard().press("Enter");
    clerk.find("#move-picture").waitFor();
    List<Double> locked = place();
    drag(60, 40);
    assertThat(place()).isEqualTo(locked);
    clerk.assertContent(NOT_FOUND);
  }

  private void drag(int right, int down) {
    Mouse mouse = clerk.page().mouse();
    mouse.move(600, 450);
    mouse.down();
    mouse.move(600 + right, 450 + down);
    mouse.up();
  }

  /** Where the middle of the plan is on the floor, and how it is turned. */
  private List<Double> place() {
    Object place =
        clerk
            .page()
            .evaluate(
                "() => { const { x, y, turn } = document.querySelector('box-office').shadowRoot"
                    + ".querySelector('drawing-table').trace.frame; return [x, y, turn]; }");
    return ((List<?>) place).stream().map(each -> ((Number) each).doubleValue()).toList();
  }

  @Test
  void shouldExplainWhyAPdfCannotBeTraced() {
    choose("secret.pdf", pdf("/Encrypt <</Filter/Standard/V 1/R 2/P -4/O<00>/U<00>>>"));
    clerk.awaitText("secret.pdf is password-protected.");
    choose("torn.pdf", "%PDF-1.7 and nothing else".getBytes(UTF_8));
    clerk.awaitText("torn.pdf cannot be read.");

    clerk.assertContent(NOT_FOUND);
  }

  private static byte[] pdf(String trailer) {
    return ("%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n"
            + "2 0 obj<</Type/Pages/Count 1/Kids[3 0 R]>>endobj\n"
            + "3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 9 9]>>endobj\n"
            + "trailer<</Root 1 0 R/ID[<00><00>]"
            + trailer
            + ">>\n%%EOF")
        .getBytes(UTF_8);
  }
}
