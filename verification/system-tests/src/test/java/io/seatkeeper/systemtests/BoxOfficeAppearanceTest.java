package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.FilePayload;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Chromium;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An owner gives the shop the venue's look. */
@Tag("slow")
class BoxOfficeAppearanceTest {
  private static final byte[] WHITE_LOGO =
      """
      <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"><circle cx="4" cy="4" r="3" fill="#fff"/></svg>
      """
          .getBytes(UTF_8);

  @TempDir private Path folder;

  @Test
  void shouldShowBuyersWhatThePreviewShowed() throws IOException {
    try (Chromium chromium = new Chromium();
        RunningServer node = new RunningServer(folder.resolve("venue"), Mode.TEST);
        BoxOfficeClerk owner = new BoxOfficeClerk(chromium.launch(), Look.LIGHT, node)) {
      owner.logIn().go("appearance").fill("#color", "FD0");
      owner.awaitText("get a darker shade");
      owner.find("#logo").setInputFiles(new FilePayload("logo.svg", "image/svg+xml", WHITE_LOGO));
      owner.find("#shop-light img").waitFor();
      Object previewed =
          owner.find("#shop-light").evaluate("shop => shop.style.getPropertyValue('--s-accent')");
      owner.checkLayout("office-appearance");
      owner.click("#save-appearance");
      owner.awaitText("Saved.");

      owner.page().navigate(node.url("/orders"));

      assertThat(
              owner.page().evaluate("getComputedStyle(document.body).getPropertyValue('--accent')"))
          .isEqualTo(previewed);
      BufferedImage logo = ImageIO.read(new ByteArrayInputStream(owner.find(".logo").screenshot()));
      assertThat(logo.getRGB(logo.getWidth() / 6, logo.getHeight() / 6) & 0xFF)
          .as("a white logo's background")
          .isLessThan(80);
      owner.assertContent();
    }
  }
}
