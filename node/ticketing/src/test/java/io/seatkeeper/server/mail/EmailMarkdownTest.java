package io.seatkeeper.server.mail;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmailMarkdownTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          **Bring** *ID*           | <strong>Bring</strong> <em>ID</em>
          2 * 3 * 4 costs $1       | 2 * 3 * 4 costs $1
          Tänzer*innen, DJ*s       | Tänzer*innen, DJ*s
          2*3*4 m                  | 2*3*4 m
          **<b>**                  | <strong>&lt;b&gt;</strong>
          [a](javascript:b)        | [a](javascript:b)
          [a](https://a.example/") | <a style="" href="https://a.example/&quot;">a</a>
          www.a.example.           | <a style="" href="https://www.a.example">www.a.example</a>.
          """)
  void shouldFormatOnlyMarkdown(String text, String html) {
    assertThat(EmailMarkdown.toHtml(text, "")).isEqualTo("<p>" + html + "</p>\n");
  }

  @Test
  void shouldGroupLinesIntoBlocks() {
    assertThat(EmailMarkdown.toHtml("# A\r\n- b\n* c\nd\ne\n\nf", "").replace("\n", ""))
        .endsWith(">A</h2><ul><li>b</li><li>c</li></ul><p>d<br>e</p><p>f</p>");
  }

  @Test
  void shouldLeaveNoMarksInTheTextPart() {
    assertThat(EmailMarkdown.toPlainText("# Bar\n**$5**, [menu](https://a.example)"))
        .isEqualTo("Bar\n$5, menu (https://a.example)");
  }
}
