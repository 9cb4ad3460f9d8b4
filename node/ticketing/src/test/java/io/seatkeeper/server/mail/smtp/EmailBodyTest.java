package io.seatkeeper.server.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.SharedVectors;
import io.seatkeeper.server.text.Letterhead;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class EmailBodyTest {
  @TestFactory
  Stream<DynamicTest> shouldFormatMarkdownAsPagesDo() throws IOException {
    return SharedVectors.test(
        "markdown",
        vector -> {
          EmailBody body = new EmailBody().markdown(vector.getString("text"));

          assertThat(contentOf(body)).isEqualTo(vector.getString("html"));
          assertThat(body.plainText()).isEqualTo(vector.getString("plain") + "\n\n");
        });
  }

  /** The content without styles and the template's line breaks, in the tags of the pages. */
  private static String contentOf(EmailBody body) {
    return body.html("en")
        .replaceAll(" style=\"[^\"]*\"|\n", "")
        .replaceAll("(?s).*?<td></td></tr><tr><td>|</td></tr>.*", "")
        .replaceAll("(</?)strong>", "$1b>")
        .replaceAll("(</?)em>", "$1i>")
        .replace('"', '\'');
  }

  @Test
  void shouldEscapeEveryText() {
    String text = "<x a='1' b=\"2\">&{{language}}";
    EmailBody body =
        new EmailBody()
            .withLetterhead(new Letterhead(text, "", null, ""))
            .title(text)
            .paragraph(text)
            .panel(text + "\n" + text)
            .qrCode(new byte[1], text, text)
            .link(text, text)
            .button(text, text)
            .footer(text)
            .footerLink(text, text);

    assertThat(body.html("en").split("&lt;x a=&#39;1&#39; b=&quot;2&quot;&gt;&amp;\\{\\{", -1))
        .hasSize(1 + 14);
  }
}
