package io.seatkeeper.server.sheets.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.server.charts.seatlist.Lists;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workbooks as scripts write them, without the optional parts. */
class UnstyledWorkbookTest {
  private static final String TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.";
  private static final String DECLARED =
      """
      <Override PartName="/xl/styles.xml" ContentType="%1$sstyles+xml"/>
      <Override PartName="/xl/sharedStrings.xml" ContentType="%1$ssharedStrings+xml"/>
      """
          .formatted(TYPE);
  private static final String STYLES =
      """
      <styleSheet><numFmts><numFmt numFmtId="164" formatCode="0000"/></numFmts>
      <cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs></styleSheet>
      """;
  private static final String CELLS =
      "<c r=\"A1\" t=\"inlineStr\"><is><t>Zoë</t></is></c><c r=\"B1\" s=\"1\"><v>7</v></c>";

  private static byte[] xlsx(String declared, Map<String, String> more, String cells)
      throws IOException {
    Map<String, String> parts = new HashMap<>(more);
    parts.put("[Content_Types].xml", "<Types>" + declared + "</Types>");
    parts.put(
        "xl/workbook.xml",
        """
        <workbook xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
        <sheets><sheet name="List" sheetId="1" r:id="one"/></sheets></workbook>
        """);
    parts.put(
        "xl/_rels/workbook.xml.rels",
        "<Relationships><Relationship Id=\"one\" Target=\"list.xml\"/></Relationships>");
    parts.put(
        "xl/list.xml",
        "<worksheet><sheetData><row r=\"1\">" + cells + "</row></sheetData></worksheet>");
    return Lists.zip(parts);
  }

  private static List<SheetRow> rows(byte[] workbook) throws IOException {
    return TableFile.read(workbook, "", _ -> RowInspector.NONE).sheets().getFirst().lines();
  }

  private static List<String> cells(byte[] workbook) throws IOException {
    return rows(workbook).getFirst().cells();
  }

  @Test
  void shouldReadAWorkbookWithoutStylesAndSharedStrings() throws IOException {
    assertThat(cells(xlsx("", Map.of(), CELLS))).containsExactly("Zoë", "7");
  }

  @Test
  void shouldReadAWorkbookThatOnlyDeclaresThem() throws IOException {
    assertThat(cells(xlsx(DECLARED, Map.of(), CELLS))).containsExactly("Zoë", "7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "<?xml version=\"1.0\"?>\n", "<styleSheet/>"})
  void shouldReadAWorkbookWithEmptyStyles(String styles) throws IOException {
    assertThat(cells(xlsx(DECLARED, Map.of("xl/styles.xml", styles), CELLS)))
        .containsExactly("Zoë", "7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<sst/>"})
  void shouldReadAWorkbookWithEmptySharedStrings(String strings) throws IOException {
    assertThat(cells(xlsx(DECLARED, Map.of("xl/sharedStrings.xml", strings), CELLS)))
        .containsExactly("Zoë", "7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "-1", "", "4294967295"})
  void shouldIgnoreOnlyTheStyleIndexThatPointsNowhere(String index) throws IOException {
    String cells = CELLS + "<c r=\"C1\" s=\"" + index + "\"><v>8</v></c>";

    assertThat(cells(xlsx(DECLARED, Map.of("xl/styles.xml", STYLES), cells)))
        .containsExactly("Zoë", "0007", "8");
  }

  @Test
  void shouldIgnoreInvalidStyleIndexesThroughoutALongSheet() throws IOException {
    String cell = "<c s=\"-1\"><v>8</v></c>";
    String cells = (cell + "</row><row>").repeat(9_999) + cell;

    assertThat(rows(xlsx("", Map.of(), cells)))
        .hasSize(10_000)
        .allMatch(row -> row.cells().equals(List.of("8")));
  }

  @Test
  void shouldRejectAnInvalidIndexOfASharedString() throws IOException {
    byte[] workbook = xlsx("", Map.of(), "<c r=\"A1\" t=\"s\"><v>first</v></c>");

    assertThatThrownBy(() -> cells(workbook))
        .isInstanceOf(TableFile.UnreadableException.class)
        .hasMessageContaining("damaged");
  }

  @Test
  void shouldReadAnOpenDocumentWithoutStyles() throws IOException {
    String content =
        """
        <document-content xmlns:t="urn:oasis:names:tc:opendocument:xmlns:table:1.0">
        <t:table t:name="List" t:style-name="missing"><t:table-row>
        <t:table-cell t:style-name="missing"><p>Zoë</p></t:table-cell>
        </t:table-row></t:table></document-content>
        """;

    assertThat(cells(Lists.zip(Map.of("content.xml", content)))).containsExactly("Zoë");
  }
}
