package io.seatkeeper.server.charts.jsonformats;

import static io.seatkeeper.server.charts.jsonformats.Drawings.faults;
import static io.seatkeeper.server.charts.jsonformats.Drawings.json;
import static io.seatkeeper.server.charts.jsonformats.Drawings.labels;
import static io.seatkeeper.server.charts.jsonformats.Drawings.row;
import static io.seatkeeper.server.charts.jsonformats.Drawings.seat;
import static io.seatkeeper.server.charts.jsonformats.Drawings.seatsio;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drawings as editors save them. */
class DrawingDecoderTest {
  private static final String DRAWING =
      new String(json(seatsio("'rows':[" + row("Süd", seat("1", 0, 0)) + "]")), UTF_8);

  @ParameterizedTest
  @CsvSource({
    "UTF-8, false",
    "UTF-8, true",
    "UTF-16LE, false",
    "UTF-16LE, true",
    "UTF-16BE, false",
    "UTF-16BE, true"
  })
  void shouldReadEverySupportedEncoding(String encoding, boolean marked) {
    byte[] saved = ((marked ? "\ufeff" : "") + DRAWING).getBytes(Charset.forName(encoding));

    ImportResult result = DrawingImporter.read(saved);

    assertThat(result).isInstanceOf(Success.class);
    assertThat(labels(((Success) result).venue())).containsExactly("Süd-1");
  }

  @Test
  void shouldNameTheEncodingThatItRejects() {
    byte[] saved = DRAWING.getBytes(Charset.forName("windows-1252"));

    assertThat(faults(saved))
        .singleElement()
        .satisfies(fault -> assertThat(fault.message()).contains("Windows-1252", "as UTF-8"));
  }

  @Test
  void shouldRejectHalfACharacter() {
    byte[] saved = DRAWING.getBytes(Charset.forName("UTF-16LE"));

    assertThat(faults(Arrays.copyOf(saved, saved.length - 1)))
        .singleElement()
        .satisfies(fault -> assertThat(fault.message()).contains("UTF-16", "damaged"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"a":1 // note | JSON does not allow comments
          {"a":1,} | There is an extra comma
          {"a":[1,]} | There is an extra comma
          {"a":1 "b":2} | A comma is missing
          {'a':1} | Text must be in double quotation marks
          {“a”:1} | Quotation marks must be straight ones (")
          {a:1} | A field name must be in quotation marks
          {"a":True} | A word is missing its quotation marks
          {"a":NaN} | A number is missing: NaN and Infinity are not allowed
          {"a":01} | A number is not in the form 12.5
          {"a":[1} | A closing bracket has no opening bracket
          {"a":[1 | It ends too early: a part of the file is missing
          """)
  void shouldExplainPlainlyThatAFileIsNotJson(String text, String explanation) {
    assertThat(Drawings.faults(text.getBytes(UTF_8)).getFirst().message())
        .matches("The drawing is not valid JSON at line 1, column \\d+: .*")
        .endsWith(": " + explanation + ". Export it again, or correct it there.");
  }
}
