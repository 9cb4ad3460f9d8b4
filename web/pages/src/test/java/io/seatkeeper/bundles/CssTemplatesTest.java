package io.seatkeeper.bundles;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CssTemplatesTest {
  @Test
  void shouldRemoveCommentsAndRedundantSpace() {
    String module = "css`\n  /* A buyer's seat. */\n  a, b { margin: 0  1px;\n    top: 0; }\n`;";

    assertThat(CssTemplates.minify(module)).isEqualTo("css`a,b{margin:0 1px;top:0}`;");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "css`a :is(b) c{top:calc(1px + 2px)}`",
        "css`a::after{content:', ; {  }'}`",
        "css`a { margin: ${one} ${other}; }`",
        "html`<p>One, two: { three }</p>`"
      })
  void shouldKeepSpaceThatMatters(String module) {
    assertThat(CssTemplates.minify(module)).isEqualTo(module);
  }
}
